/** `--fetch-images` as a user runs it, against a docker-registry that skopeo has filled. */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { sha256 } from '../../cli/fetch/cache.ts'
import { askRegistries } from '../../cli/fetch/images/ask-registries.ts'
import { temporaryFolder, testSession } from '../../cli/fetch/test-servers.ts'
import { parseImage } from '../../engine/images/registry/image-reference.ts'
import { runAction } from '../ci/runner.ts'
import { environmentIn, type Registry, run, startRegistry, writeFiles } from './programs.ts'

const COMMAND = join(import.meta.dirname, '../../cli/bin/kubefold.js')
const home = mkdtempSync(join(tmpdir(), 'kubefold-images-'))
const layout = join(home, 'layout')
let open: Registry
let locked: Registry

const skopeo = (...args) => run(home, 'skopeo', '--insecure-policy', ...args)

function blob(type, text) {
  writeFiles(layout, { [`blobs/sha256/${sha256(text)}`]: text })
  return { mediaType: `application/vnd.oci.image.${type}`, digest: `sha256:${sha256(text)}`, size: text.length }
}

function image(config, architecture = 'amd64') {
  const platform = { os: 'linux', architecture }
  const emptyLayer = blob('layer.v1.tar', '\0'.repeat(1024))
  const rootfs = { type: 'layers', diff_ids: [emptyLayer.digest] }
  const configBlob = blob('config.v1+json', JSON.stringify({ ...platform, config, rootfs }))
  const manifest = { schemaVersion: 2, config: configBlob, layers: [emptyLayer] }
  return { ...blob('manifest.v1+json', JSON.stringify(manifest)), platform }
}

const index = (...manifests) => blob('index.v1+json', JSON.stringify({ schemaVersion: 2, manifests }))

function push(name, descriptor, format = 'oci') {
  writeFiles(layout, {
    'oci-layout': '{"imageLayoutVersion":"1.0.0"}',
    'index.json': JSON.stringify({ schemaVersion: 2, manifests: [descriptor] }),
  })
  skopeo(
    'copy',
    '--all',
    `--format=${format}`,
    '--dest-tls-verify=false',
    `oci:${layout}`,
    `docker://${open.host}/${name}`,
  )
}

const SOUND = { User: '1000', Entrypoint: ['/app'], Cmd: ['serve'], ExposedPorts: { '8080/tcp': {} }, Env: ['A=b'] }

beforeAll(async () => {
  open = await startRegistry(home, 'open')
  writeFiles(home, { htpasswd: 'mia:$2y$04$kubefoldkubefoldkubefOJ9SDZ4Kp8Z1/qBQvA1EWPL.Om9G/cGa' })
  locked = await startRegistry(home, 'locked', { auth: { htpasswd: { realm: 'test', path: join(home, 'htpasswd') } } })
  const both = index(image(SOUND), image(SOUND, 'arm64'))
  push('shop:1.2.3', both)
  push('shop:docker-list', both, 'v2s2')
  push('shop:docker', image(SOUND), 'v2s2')
  push('shop:root', image({ Cmd: ['/app'] }))
  push('shop:named', image({ ...SOUND, User: 'app' }))
  push('shop:empty', image({ User: '1000' }))
  push('shop:arm', index(image(SOUND, 'arm64')))
})

afterAll(() => {
  open?.stop()
  locked?.stop()
  rmSync(home, { recursive: true })
})

const deployment = (name, tag, port = 8080) => `---
apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec:
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec:
      nodeSelector: {kubernetes.io/arch: amd64}
      securityContext: {runAsNonRoot: true}
      containers:
      - name: app
        image: images.invalid/shop:${tag}
        readinessProbe: {tcpSocket: {port: ${port}}}
`

const mirrorTo = ({ host }) => `--mirror=images.invalid=http://${host}`

function project(files, registry = open) {
  const cwd = writeFiles(temporaryFolder(), files)
  const cache = join(temporaryFolder(), 'cache')
  const env = { ...environmentIn(home), KUBEFOLD_CACHE: cache, DOCKER_CONFIG: temporaryFolder() }
  const kubefold = (...args) => spawnSync(process.execPath, [COMMAND, ...args], { cwd, env, encoding: 'utf8' })
  const check = (...args) => kubefold('check', '.', '--fetch-images', mirrorTo(registry), ...args)
  return { cwd, cache, env, kubefold, check }
}

test.each(['1.2.3', 'docker-list', 'docker', 'root'])(
  'the facts about shop:%s are those that skopeo reads',
  async (tag) => {
    const name = `${open.host}/shop:${tag}`
    const inspect = (...flags) =>
      JSON.parse(
        skopeo(
          '--override-os=linux',
          '--override-arch=amd64',
          'inspect',
          '--tls-verify=false',
          ...flags,
          `docker://${name}`,
        ),
      )
    const network = testSession({ allow: [open.host] })
    const facts = await askRegistries({ images: [parseImage(name)], cache: temporaryFolder(), network })
    const { User = '', Entrypoint = [], Cmd, ExposedPorts = {}, Env = [] } = inspect('--config').config
    const config = { user: User, entrypoint: Entrypoint, cmd: Cmd, exposedPorts: Object.keys(ExposedPorts), env: Env }
    expect(facts[name]).toMatchObject({ type: 'found', digest: inspect().Digest })
    expect(facts[name].platforms[0]).toEqual({ os: 'linux', architecture: 'amd64', config })
  },
)

test.each([
  ['1.2.3', 8080, 0, 'Passed'],
  ['1.2.3', 9090, 0, '8080'],
  ['1.2.4', 8080, 1, '1.2.3'],
  [`1.2.3@sha256:${'ab'.repeat(32)}`, 8080, 1, 'digest'],
  ['arm', 8080, 1, 'linux/arm64'],
  ['root', 8080, 1, 'runAsNonRoot'],
  ['named', 8080, 1, 'non-numeric user'],
  ['empty', 8080, 1, 'no command'],
])('shop:%s with a probe on port %i exits with %i', (tag, port, status, text) => {
  const { check } = project({ 'shop.yaml': deployment('shop', tag, port) })
  expect(check()).toMatchObject({ status, stdout: expect.stringContaining(text) })
})

test('a refused login is a gap, and a stored login is used', () => {
  const { check, env } = project({ 'shop.yaml': deployment('shop', 'root') }, locked)
  expect(check('--verbose')).toMatchObject({ status: 0, stdout: expect.stringContaining('docker login') })
  const authFile = join(env.DOCKER_CONFIG, 'config.json')
  skopeo(
    'login',
    '--tls-verify=false',
    `--authfile=${authFile}`,
    '--username=mia',
    '--password=open-sesame',
    locked.host,
  )
  expect(check()).toMatchObject({ status: 1, stdout: expect.stringContaining('runAsNonRoot') })
})

test('with --base, an unchanged workload is not asked about', () => {
  const unchanged = deployment('other', 'gone')
  const base = writeFiles(temporaryFolder(), { 'shop.yaml': unchanged + deployment('shop', '1.2.3') })
  const { status, stdout, stderr } = project({ 'shop.yaml': unchanged + deployment('shop', 'root') }).check(
    '--base',
    base,
  )
  expect({ status, stdout }).toEqual({ status: 1, stdout: expect.stringContaining('runAsNonRoot') })
  expect(stderr).toMatch(/images?: \d found\./)
})

test('threads and shards give the report of one process', () => {
  const files = Array.from({ length: 24 }, (_, index) => [
    [`app-${index}/kustomization.yaml`, 'resources: [shop.yaml]\n'],
    [`app-${index}/shop.yaml`, deployment(`shop-${index}`, index % 2 ? 'root' : '1.2.4')],
  ])
  const { check, kubefold, cache } = project({ ...Object.fromEntries(files.flat()), 'kubefold.yaml': 'confirm: [.]' })
  expect(check('--shard=1/2')).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('kubefold fetch --fetch-images'),
  })
  expect(kubefold('fetch', '--fetch-images', mirrorTo(open)).stdout).toContain('2 images: 1 found, 1 not found.')
  const shards = check('--shard=1/2').stdout + check('--shard=2/2').stdout
  const log = join(writeFiles(temporaryFolder(), { shards }), 'shards')
  const { stdout } = check('--jobs=1', '--json')
  expect(check('--jobs=2', '--json')).toMatchObject({ status: 1, stdout })
  expect(kubefold('merge', log, '--json')).toMatchObject({ status: 1, stdout })
  rmSync(cache, { recursive: true })
  expect(kubefold('merge', log)).toMatchObject({ status: 2, stderr: expect.stringContaining('are not in the cache') })
})

test('the Action asks about images, and caches the answers', () => {
  const { cwd } = project({ 'shop.yaml': deployment('shop', 'root') })
  const { status, log, context } = runAction(cwd, { 'fetch-images': true, args: mirrorTo(open), 'sarif-file': '' })
  expect({ status, log }).toEqual({ status: 1, log: expect.stringContaining('runAsNonRoot') })
  expect(context.get('steps.check.outputs.cache-digest')).toMatch(/^\d+-\d+$/)
})
