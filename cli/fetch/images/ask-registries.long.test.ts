/** What the client makes of each answer of a registry, and which requests it sends. */
import { readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { parseImage } from '../../../engine/images/registry/image-reference.ts'
import { DOCKER_HUB } from '../credentials.ts'
import { LIMITS } from '../limits.ts'
import { openRepository } from '../registry.ts'
import { serve, temporaryFolder, testSession } from '../test-servers.ts'
import { askRegistries } from './ask-registries.ts'
import { describeImage } from './platforms.ts'
import { testRegistry, withTokens } from './test-registry.ts'

const WEB = 'images.invalid/web'

async function setUp(wrap = (listener) => listener, { from = 'images.invalid', ...options } = {}) {
  const registry = testRegistry()
  const image = registry.addImage({ User: 'app', Cmd: ['serve'], Entrypoint: null, ExposedPorts: { '80/tcp': {} } })
  registry.tag('web', '1', image)
  const server = await serve(wrap(registry.listener))
  const cache = temporaryFolder()
  const network = testSession({ mirror: [`${from}=${server.url}`], ...options })
  const ask = async (...names) =>
    Object.values(await askRegistries({ images: names.map((name) => parseImage(name)), cache, network }))
  const takeRequests = () => server.requests.splice(0).map(({ method, url }) => `${method} ${url}`)
  return { registry, image, server, cache, network, ask, takeRequests }
}

const failing =
  (status, applies = () => true, headers = {}) =>
  (listener) =>
  (request, response) =>
    applies(request) ? response.writeHead(status, headers).end() : listener(request, response)

const issuingToken = (token) => (listener) => (request, response) =>
  request.url.startsWith('/token') ? response.end(JSON.stringify({ token })) : withTokens(listener)(request, response)

const unknown = (reason) => ({ type: 'unknown', reason: expect.stringContaining(reason) })

test('a second run asks only whether tags have moved', async () => {
  const { registry, image, ask, takeRequests } = await setUp()
  const names = [`${WEB}:1`, `${WEB}:ignored@${image.digest}`]
  const config = { user: 'app', entrypoint: [], cmd: ['serve'], exposedPorts: ['80/tcp'], env: [] }
  const platforms = [{ os: 'linux', architecture: 'amd64', config }]
  const found = { type: 'found', digest: image.digest, isSingleManifest: true, platforms }
  expect(await ask(...names)).toEqual([found, found])
  expect(takeRequests()).toHaveLength(4)
  expect(await ask(...names)).toEqual([found, found])
  expect(takeRequests()).toEqual(['HEAD /v2/web/manifests/1'])
  registry.tag('web', '1', registry.addImage({ User: '1000' }))
  expect(await ask(...names)).toMatchObject([{ platforms: [{ config: { user: '1000' } }] }, found])
  expect(await ask(`images.invalid/other@${image.digest}`)).toEqual([
    { type: 'missing', tags: [], lacksRepository: true },
  ])
})

test('damaged entries of the cache are fetched again', async () => {
  const { ask, cache } = await setUp()
  const first = await ask(`${WEB}:1`)
  for (const name of readdirSync(cache)) writeFileSync(join(cache, name), 'damaged')
  expect(await ask(`${WEB}:1`)).toEqual(first)
})

test('an index gives its platforms without attestations, and Docker Hub is asked for one of them', async () => {
  const { registry, ask, cache, network } = await setUp()
  const names = ['linux/arm/v7', 'linux/arm64', 'linux/amd64', 'unknown/unknown']
  const index = registry.add({ manifests: names.map((name) => registry.addImage({ User: name }, name)) })
  registry.tag('web', 'nested', registry.add({ manifests: [index] }))
  const usersOf = ({ platforms }) => platforms.map(({ config }) => config?.user)
  const [plain, nested] = await ask(`${WEB}@${index.digest}`, `${WEB}:nested`)
  expect(usersOf(plain)).toEqual([undefined, 'linux/arm64', 'linux/amd64'])
  expect(plain.platforms[0]).toEqual({ os: 'linux', architecture: 'arm', variant: 'v7' })
  expect(nested.platforms).toEqual(plain.platforms)
  const labelledAsHub = { ...openRepository(network, `oci://${WEB}`), host: DOCKER_HUB }
  const fromHub = await describeImage({ session: network, cache }, labelledAsHub, index.digest)
  expect(usersOf(fromHub)).toEqual([undefined, undefined, 'linux/amd64'])
})

test('a mirror may lack the second platform of an index', async () => {
  const { registry, image, ask } = await setUp()
  const arm = registry.addImage({}, 'linux/arm64')
  registry.documents.delete(arm.digest)
  registry.tag('web', '2', registry.add({ manifests: [image, arm] }))
  expect(await ask(`${WEB}:2`)).toMatchObject([{ platforms: [{ config: { user: 'app' } }, { architecture: 'arm64' }] }])
})

test('missing tags share one token and all pages of one list', async () => {
  const { registry, image, ask, takeRequests } = await setUp(withTokens)
  for (const tag of ['2', 'not a tag', '3', '4']) registry.tag('web', tag, image)
  const missing = { type: 'missing', tags: ['1', '2', '3', '4'] }
  expect(await ask(`${WEB}:5`, WEB)).toEqual([missing, missing])
  expect(takeRequests().filter((line) => line.startsWith('GET'))).toHaveLength(1 + 3)
})

test('a repository is missing only if the registry says so', async () => {
  const { ask } = await setUp()
  expect(await ask('images.invalid/wbe:1')).toEqual([{ type: 'missing', tags: [], lacksRepository: true }])
  const withoutLists = await setUp(failing(404, ({ url }) => url.includes('/tags/')))
  expect(await withoutLists.ask(`${WEB}:2`)).toEqual([{ type: 'missing', tags: [] }])
})

test('a repository that may be hidden from anonymous users is not missing', async () => {
  const { ask } = await setUp(withTokens)
  expect(await ask('images.invalid/private:1')).toEqual([unknown('is private or does not exist')])
})

test.each(['docker.io', 'index.docker.io', DOCKER_HUB])(
  'a mirror of %s serves all names of Docker Hub',
  async (from) => {
    const { registry, image, ask } = await setUp(undefined, { from })
    registry.tag('library/nginx', 'latest', image)
    expect(await ask('nginx', `${DOCKER_HUB}/library/nginx`)).toMatchObject([{ type: 'found' }, { type: 'found' }])
  },
)

test.each([
  ['docker login', failing(401)],
  ['access was denied', issuingToken({ toString: 0 })],
  ['token is larger than the limit', issuingToken('x'.repeat(LIMITS.tokenBytes))],
  ['more than 256 entries', () => (_, response) => response.end(JSON.stringify({ manifests: Array(257).fill({}) }))],
  ['answered 403', failing(403)],
  ['answered 429', failing(429)],
  ['asks to wait 21600 seconds', failing(429, undefined, { 'retry-after': '21600' })],
  ['answered 503', failing(503)],
  ['answered 404', failing(404, ({ url }) => url.includes('/blobs/'))],
  ['lists the tag', failing(404, ({ url }) => url.includes('/manifests/'))],
  ['is not a JSON object', () => (_, response) => response.end('<html>')],
  ['without an image configuration', () => (_, response) => response.end('{"schemaVersion":1}')],
  ['invalid manifest', () => (_, response) => response.end('{"manifests":[null]}')],
  ['larger than the limit', () => (_, response) => response.end(Buffer.alloc(LIMITS.imageDocumentBytes + 1))],
])('the image is unknown: %s', async (reason, wrap) => {
  const { ask } = await setUp(wrap)
  expect(await ask(`${WEB}:1`)).toEqual([unknown(reason)])
})

test('a silent registry leaves the image unknown', async () => {
  const { ask } = await setUp(() => () => {}, { timeoutMillis: 20 })
  expect(await ask(`${WEB}:1`)).toEqual([unknown('timed out')])
})

test('content with another digest is refused', async () => {
  const { registry, image, ask } = await setUp()
  registry.documents.set(image.digest, '{}')
  expect(await ask(`${WEB}:1`)).toEqual([unknown('does not have the digest')])
})

test('a name with a secret is not sent', async () => {
  const { cache, network, takeRequests } = await setUp()
  const facts = await askRegistries({ images: [{ ...parseImage(`${WEB}:1`), hasSecret: true }], cache, network })
  expect(Object.values(facts)).toEqual([{ ...unknown('the value of a Secret'), hasSecret: true }])
  expect(takeRequests()).toEqual([])
})

test('a private address needs a flag', async () => {
  const { server, ask, takeRequests } = await setUp(undefined, { mirror: [] })
  expect(await ask(`${server.host}/web:1`)).toEqual([unknown('--allow-host')])
  expect(takeRequests()).toEqual([])
})

test('a registry without HEAD is asked with GET', async () => {
  const { ask } = await setUp(failing(405, ({ method }) => method === 'HEAD'))
  expect(await ask(`${WEB}:1`, `${WEB}:2`)).toMatchObject([{ type: 'found' }, { type: 'missing' }])
})

test('a short rate limit is waited for', async () => {
  let count = 0
  const { ask } = await setUp(failing(429, () => count++ === 0, { 'retry-after': '0' }))
  expect(await ask(`${WEB}:1`)).toMatchObject([{ type: 'found' }])
})

test('at a pull limit, pulls stop and cached images are still confirmed', async () => {
  let isLimited = false
  const isRefused = ({ method }) => isLimited && method === 'GET'
  const { registry, ask, takeRequests } = await setUp(failing(429, isRefused, { 'retry-after': '21600' }))
  await ask(`${WEB}:1`)
  takeRequests()
  isLimited = true
  const tags = Array.from({ length: 150 }, (_, index) => `v${index}`)
  for (const tag of tags) registry.tag('web', tag, registry.addImage({ User: tag }))
  const answers = await ask(...[...tags, '1'].map((tag) => `${WEB}:${tag}`))
  expect(answers).toMatchObject([...tags.map(() => unknown('answered 429')), { type: 'found' }])
  const pulls = takeRequests().filter((line) => line.startsWith('GET'))
  expect(pulls.length).toBeLessThan(LIMITS.imageConcurrency + LIMITS.serverFailures)
})

test('a user or platform that cannot be quoted leaves the image unknown', async () => {
  const { registry, ask } = await setUp()
  registry.tag('web', '1', registry.addImage({ User: 'app\n::error::' }))
  registry.tag('web', '2', registry.addImage({}, `linux/${'x'.repeat(257)}`))
  expect(await ask(`${WEB}:1`, `${WEB}:2`)).toEqual(Array(2).fill(unknown('invalid platform or user')))
})

test('a large configuration counts for each image that shares it', async () => {
  const lowered = vi.spyOn(LIMITS, 'imageFactsBytes', 'get').mockReturnValue(2 * LIMITS.imageDocumentBytes)
  onTestFinished(() => lowered.mockRestore())
  const { registry, ask } = await setUp()
  const size = LIMITS.imageDocumentBytes - 1000
  const { digest } = registry.addImage({ Env: ['x'.repeat(size)] })
  const length = Math.ceil(LIMITS.imageFactsBytes / size)
  const answers = await ask(...Array.from({ length }, (_, index) => `${WEB}:${index}@${digest}`))
  expect(answers.filter(({ type }) => type !== 'found')).toEqual([unknown('the facts about images exceed')])
})

test('cached documents count towards the limit of a run', async () => {
  const { image, ask, cache, network } = await setUp()
  await ask(`${WEB}:1`)
  const run = { session: network, cache, bytes: LIMITS.imageTotalBytes }
  await expect(describeImage(run, openRepository(network, `oci://${WEB}`), image.digest)).rejects.toThrow('MiB in all')
})
