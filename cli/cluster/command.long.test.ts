/** `--context` and `kubefold snapshot` as commands, with a kubectl that is a script. */
import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import '../../engine/parts/index.ts'
import { runCommand } from '../../tests/helpers/run-command.ts'
import { check } from '../subcommands/check.ts'
import { snapshotCommand } from '../subcommands/snapshot.ts'
import { findKubectl } from './find-kubectl.ts'
import { deploymentOf, fakeClient, nodeOf, objectOf, runningOn, snapshotFor } from './fixtures.ts'
import { SERVICE_ACCOUNT } from './kubeconfig.ts'
import { CLIENT_LIMITS, connect } from './kubectl.ts'

const KUBECTL = `#!/bin/sh
echo "$*" >> ../log
if [ "$1" = config ]; then
  [ "$4" = --context=prod ] && exit 0
  echo 'error: cannot locate context' >&2; exit 1
fi
file="../answers/$(printf %s "\${3#--raw=}" | tr / _)"
if [ -f "$file.error" ]; then cat "$file.error" >&2; exit 1; fi
cat "$file"
`
const PROD = { context: 'prod', requestMs: 60_000 }
const SHOP = objectOf('Namespace', 'shop')
const MANIFESTS = [deploymentOf('shop/web', { cpu: '1' })]
let home: string
let repository: string

function write(path, text) {
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(path, text)
  return path
}

const writeProgram = (path, text) => chmodSync(write(path, text), 0o755)
const answerFile = (path) => join(home, 'answers', path.replaceAll('/', '_'))
const logOf = () => (existsSync(join(home, 'log')) ? readFileSync(join(home, 'log'), 'utf8').trim().split('\n') : [])

/** Stores the answer to each request that the manifests cause. */
async function serve(cluster, manifests = MANIFESTS) {
  const requests = []
  await snapshotFor({ 'app.yaml': manifests }, cluster, requests)
  rmSync(join(home, 'answers'), { recursive: true, force: true })
  write(answerFile('/version'), '{"gitVersion": "v1.36.3"}')
  for (const path of requests) {
    const answer = await fakeClient(cluster).get(path)
    if (typeof answer === 'object') write(answerFile(path), JSON.stringify(answer))
    else write(`${answerFile(path)}.error`, `Error from server (${answer === 'denied' ? 'Forbidden' : 'NotFound'}): no`)
  }
  write(join(repository, 'app.yaml'), manifests.map((one) => JSON.stringify(one)).join('\n---\n'))
}

beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'kubefold-context-'))
  repository = join(home, 'repository')
  mkdirSync(repository)
  writeProgram(join(home, 'bin/kubectl'), KUBECTL)
  vi.stubEnv('PATH', `${join(home, 'bin')}:/usr/bin:/bin`)
  vi.stubEnv('KUBECONFIG', write(join(home, 'kubeconfig'), ''))
})

afterEach(() => {
  vi.unstubAllEnvs()
  rmSync(home, { recursive: true })
})

describe.skipIf(process.platform === 'win32')('with a kubectl', () => {
  const checkCommand = (...flags) => runCommand(check, repository, '--jobs=1', ...flags)

  test('a live read and its snapshot give the same report, and only GET requests are sent', async () => {
    await serve({ objects: [SHOP, nodeOf('a', '2'), ...runningOn(['a'], 'other/big', { cpu: '1500m' })] })
    const file = join(home, 'cluster.json')
    const live = await checkCommand('--context=prod')
    expect(live).toMatchObject({ code: 1, text: expect.stringContaining('no node that it can use has more than') })
    expect(live.errors).toContain('Read the cluster of context "prod" (v1.36.3): 1 node')
    const written = await runCommand(snapshotCommand, repository, '--context=prod', '-o', file)
    expect(written).toMatchObject({ code: 0, errors: expect.stringContaining(`Wrote ${file}.`) })
    expect((await checkCommand('--snapshot', file)).text).toBe(live.text)
    expect(
      logOf().filter(
        (line) =>
          !/^(config view --minify --context=prod --flatten --output=json|get --context=prod --raw=\/\S*)$/.test(line),
      ),
    ).toEqual([])
  })

  test('a cached result is not reused for another state of the cluster', async () => {
    vi.stubEnv('KUBEFOLD_NO_CACHE', '')
    const codeWith = async (cpu) => {
      await serve({ objects: [SHOP, nodeOf('a', cpu)] })
      return (await checkCommand('--context=prod', '--cache', join(home, 'cache'))).code
    }
    expect([await codeWith('2'), await codeWith('500m'), await codeWith('2')]).toEqual([0, 1, 0])
    expect(readdirSync(join(home, 'cache'))).not.toEqual([])
  })

  test('a snapshot with a denied request is written, names it, and exits with 4', async () => {
    await serve({ objects: [SHOP], denied: /nodes/ })
    const file = join(home, 'cluster.json')
    const { code, errors } = await runCommand(snapshotCommand, repository, '--context=prod', '--output', file)
    expect([code, existsSync(file)]).toEqual([4, true])
    expect(errors).toContain('denied: the Node list')
    expect((await checkCommand('--snapshot', file)).code).toBe(0)
    expect((await checkCommand('--snapshot', file, '--require-coverage')).code).toBe(4)
  })

  test('the Config cannot name a context, and without the flag kubectl does not run', async () => {
    await serve({ objects: [] })
    expect((await checkCommand()).code).toBe(0)
    write(join(repository, 'kubefold.yaml'), 'cluster: {context: prod}')
    await expect(checkCommand()).rejects.toThrow('is not a valid Config')
    expect(logOf()).toEqual([])
  })

  test('an unknown context and an unreachable cluster are errors of usage', async () => {
    await serve({ objects: [] })
    await expect(checkCommand('--context=other')).rejects.toThrow('--context "other": error: cannot locate context')
    write(`${answerFile('/version')}.error`, 'Unable to connect to the server')
    await expect(checkCommand('--context=prod')).rejects.toThrow(
      'cannot read the cluster of context "prod": Unable to connect',
    )
  })

  test.each([
    [
      'before advice',
      'getting credentials: exec: executable gke-gcloud-auth-plugin not found\n\nSee:\n   https://kubernetes.io/docs',
      'getting credentials: exec: executable gke-gcloud-auth-plugin not found See: https://kubernetes.io/docs',
    ],
    [
      'from a login plugin, between lines of the log',
      'Token has expired.\nE0105 09:00:00.000000   812 memcache.go:265] no list\nToken has expired.\naws failed.',
      'Token has expired. aws failed',
    ],
  ])("kubectl's error keeps a cause %s", async (_where, stderr, shown) => {
    write(`${answerFile('/version')}.error`, stderr)
    await expect(connect(findKubectl([repository]), PROD)).rejects.toThrow(`context "prod": ${shown}. Make`)
  })

  test('the cause of a later request that fails is shown too', async () => {
    await serve({ objects: [SHOP] })
    write(`${answerFile('/api/v1/nodes?limit=500')}.error`, 'error: You must be logged in to the server (Unauthorized)')
    const { errors } = await runCommand(snapshotCommand, repository, '--context=prod', '-o', join(home, 'cluster.json'))
    expect(errors).toContain('failed: error: You must be logged in to the server (Unauthorized).')
  })

  test('a request that fails makes the result inconclusive, even if a denied one would not', async () => {
    await serve({ objects: [SHOP] })
    write(`${answerFile('/api/v1/nodes?limit=500')}.error`, 'Error from server (Timeout): no answer')
    expect(await checkCommand('--context=prod')).toMatchObject({ code: 4, text: expect.stringContaining('Node list') })
  })

  test('a 404 tells a missing object from a resource that is not served', async () => {
    await serve({ objects: [SHOP] })
    write(`${answerFile('/object')}.error`, 'Error from server (NotFound): deployments.apps "web" not found')
    write(
      `${answerFile('/resource')}.error`,
      'Error from server (NotFound): the server could not find the requested resource',
    )
    const client = await connect(findKubectl([repository]), PROD)
    expect(await Promise.all(['/object', '/resource'].map(client.get))).toEqual(['not-found', 'not-served'])
  })

  test('a request that hangs, or whose answer is too large or no JSON, fails', async () => {
    await serve({ objects: [] })
    write(answerFile('/large'), JSON.stringify({ text: 'x'.repeat(2000) }))
    write(answerFile('/html'), '<html>')
    const client = await connect(findKubectl([repository]), PROD, { ...CLIENT_LIMITS, answerBytes: 1000 })
    expect(await Promise.all(['/large', '/html', '/missing'].map(client.get))).toEqual([
      'too-large',
      'failed',
      'failed',
    ])
    writeProgram(join(home, 'bin/kubectl'), '#!/bin/sh\n[ "$1" = config ] || exec sleep 60\n')
    const connecting = connect(findKubectl([repository]), { ...PROD, requestMs: 50 })
    await expect(connecting).rejects.toThrow('kubectl did not finish in time')
  })

  test('in a Pod, kubectl gets no flag that would make it ignore the ServiceAccount', async () => {
    await serve({ objects: [] })
    const script = `#!/bin/sh
echo "$*" >> ../log
case "$*" in *--minify*) exit 1;; config*) cat ../kubeconfig;; *) cat ../answers/_version;; esac
`
    writeProgram(join(home, 'bin/kubectl'), script)
    write(join(home, 'kubeconfig'), '{}')
    write(join(home, 'pod/token'), 'token')
    write(join(home, 'pod/namespace'), 'shop')
    const { folder } = SERVICE_ACCOUNT
    SERVICE_ACCOUNT.folder = join(home, 'pod')
    onTestFinished(() => {
      SERVICE_ACCOUNT.folder = folder
    })
    vi.stubEnv('KUBERNETES_SERVICE_HOST', 'cluster.invalid')
    vi.stubEnv('KUBERNETES_SERVICE_PORT', '443')
    vi.stubEnv('POD_NAMESPACE', '')
    const connectTo = (context) => connect(findKubectl([repository]), { ...PROD, context })
    for (const context of [undefined, 'in-cluster']) {
      expect(await connectTo(context)).toMatchObject({ context: 'in-cluster', namespace: 'shop' })
      expect(logOf().at(-1)).toBe('get --raw=/version')
    }
    await expect(connectTo('misspelt')).rejects.toThrow('--context in-cluster names the cluster of this Pod')
    write(join(home, 'kubeconfig'), '{"current-context": "broken"}')
    await expect(connectTo(undefined)).rejects.toThrow('kubectl has no current context')
  })

  test.each([
    [['--kubeconfig=prod'], '--kubeconfig has no effect, because no cluster is read'],
    [['--context=prod', '--kubeconfig='], '--kubeconfig is empty'],
    [['--context=prod', '--as='], '--as is empty'],
    [['--context=prod', '--as-group=admins'], '--as-group needs a user'],
    [['--context=prod', '--request-timeout=soon'], '--request-timeout must be a duration'],
  ])('%s is rejected before kubectl runs', async (flags, message) => {
    await serve({ objects: [] })
    await expect(checkCommand(...flags)).rejects.toThrow(message)
    expect(logOf()).toEqual([])
  })

  test('kubectl and its plugins never come from the checked repository', () => {
    const own = join(repository, 'node_modules/.bin')
    writeProgram(join(own, 'kubectl'), '')
    mkdirSync(join(repository, '.git'))
    symlinkSync(own, join(home, 'link'))
    const paths = [write(join(repository, 'deploy/app.yaml'), '')]
    const { path, env } = findKubectl(paths, { PATH: `${own}:${join(home, 'link')}:.::${join(home, 'bin')}` })
    expect([path, env.PATH]).toEqual([join(home, 'bin/kubectl'), join(home, 'bin')])
    expect(() => findKubectl(paths, { PATH: own })).toThrow('is in the checked folder')
    expect(() => findKubectl(paths, { PATH: '' })).toThrow('there is none on the PATH')
  })

  test('nor from a folder that npx puts on the PATH, if the repository is no git work tree', () => {
    const own = join(repository, 'node_modules/.bin')
    writeProgram(join(own, 'kubectl'), '')
    const { env } = findKubectl([join(repository, 'deploy')], { PATH: `${own}:${join(home, 'bin')}` })
    expect(env.PATH).toBe(join(home, 'bin'))
  })

  test.each(['--shard=1/2', '--watch', '--emit-job', '--snapshot=a.json'])('--context rejects %s', (flag) =>
    expect(checkCommand('--context=prod', flag)).rejects.toThrow('--context cannot be combined with'),
  )
})
