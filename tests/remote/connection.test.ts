/** How the commands connect to a real API server: with each kind of login, behind a gateway, and with two minor versions of kubectl. */
import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs'
import { createServer as createHttpServer } from 'node:http'
import { createServer, request } from 'node:https'
import { connect as connectSocket } from 'node:net'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest'
import { findKubectl } from '../../cli/cluster/find-kubectl.ts'
import { objectOf } from '../../cli/cluster/fixtures.ts'
import { SERVICE_ACCOUNT } from '../../cli/cluster/kubeconfig.ts'
import { connect } from '../../cli/cluster/kubectl.ts'
import { check } from '../../cli/subcommands/check.ts'
import { snapshotCommand } from '../../cli/subcommands/snapshot.ts'
import { why } from '../../cli/subcommands/why.ts'
import { runCommand } from '../helpers/run-command.ts'
import { type ControlPlane, startControlPlane } from './control-plane.ts'
import { writeFiles } from './programs.ts'

/** The folder of a kubectl that drops the path of the server's URL for `--raw`. */
const OLD_KUBECTL = process.env.KUBEFOLD_TEST_OLD_KUBECTL
const PREFIX = '/k8s/clusters/c-1'
const NAMESPACE = '/api/v1/namespaces/shop'

const PLUGIN = `#!/bin/sh
echo "$KUBERNETES_EXEC_INFO" >> "$1"
[ -n "$STATUS" ] || { echo 'Your session has ended.' >&2; exit 1; }
echo '{"apiVersion": "client.authentication.k8s.io/v1", "kind": "ExecCredential", "status": '
printf '%s}' "$STATUS"
`

const CHECK = `apiVersion: kubefold/v1
kind: Check
metadata: {name: has-settings}
spec:
  expect:
  - always: configmaps.exists(one, one.metadata.name == 'settings')
`

const home = mkdtempSync(join(tmpdir(), 'kubefold-connection-'))
const inHome = (name) => join(home, name)
const read = (name) => readFileSync(inHome(name), 'utf8')
const mountedFolder = SERVICE_ACCOUNT.folder
const servers = []
let cluster: ControlPlane
let direct: string
let gateway: string
let requested: string[]
let impersonated: Set<string>
let hanging: string | undefined
/** The number of requests that the gateway is still to answer with 401. */
let refusals: number

async function listen(server) {
  servers.push(server)
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return `127.0.0.1:${server.address().port}`
}

/** Like Rancher, it serves the cluster below a path, and has a login of its own. */
function forward({ url, headers }, response) {
  requested.push(url)
  impersonated.add(`${headers['impersonate-user']} in ${headers['impersonate-group']}`)
  if (!url.startsWith(`${PREFIX}/`)) return response.writeHead(404).end()
  if (refusals-- > 0) return response.writeHead(401).end()
  if (hanging && url.includes(hanging)) return
  if (headers.authorization === `Basic ${btoa('bob:secret')}`) headers.authorization = `Bearer ${ADMIN.token}`
  const options = { headers, ca: read('cert.pem'), servername: 'localhost' }
  request(direct + url.slice(PREFIX.length), options, (answer) =>
    answer.pipe(response.writeHead(answer.statusCode, answer.headers)),
  )
    .on('error', () => response.destroy())
    .end()
}

/** Its paths are relative to the file. */
function kubeconfigWith(user, fields = {}) {
  const trust = { 'certificate-authority': 'cert.pem', 'tls-server-name': 'localhost' }
  const config = {
    apiVersion: 'v1',
    kind: 'Config',
    'current-context': 'prod',
    contexts: [{ name: 'prod', context: { cluster: 'prod', user: 'me', namespace: 'shop' } }],
    clusters: [{ name: 'prod', cluster: { server: gateway + PREFIX, ...trust, ...fields } }],
    users: [{ name: 'me', user }],
  }
  writeFiles(home, { 'prod.json': JSON.stringify(config) })
  return inHome('prod.json')
}

const pluginUser = (status, fields = {}) => ({
  exec: {
    apiVersion: 'client.authentication.k8s.io/v1',
    command: './login',
    args: [inHome('logins')],
    env: [{ name: 'STATUS', value: JSON.stringify(status) ?? '' }],
    interactiveMode: 'IfAvailable',
    ...fields,
  },
})

const ADMIN = { token: 'admin-token' }
const logins = () => read('logins').split('\n').filter(Boolean)
const clientFor = (kubeconfig) => connect(findKubectl([]), { kubeconfig, requestMs: 60_000 })

async function namespaceSeenBy(user, fields) {
  const client = await clientFor(kubeconfigWith(user, fields))
  const answer = await client.get(NAMESPACE).finally(client.close)
  return answer.metadata?.name ?? answer
}

async function askWhy(...flags) {
  const { code, text, errors } = await runCommand(why, ...flags, '-o', 'json')
  return { code, errors, ...JSON.parse(text) }
}

beforeAll(async () => {
  if (!OLD_KUBECTL) throw new Error('Set KUBEFOLD_TEST_OLD_KUBECTL to a folder with kubectl 1.33, as .ci/run does.')
  cluster = await startControlPlane(home, ['--client-ca-file=cert.pem'])
  await cluster.kubectl('create', 'namespace', 'shop')
  await cluster.kubectl('create', 'configmap', 'settings', '--namespace=shop')
  const subjects = ['--user=localhost', '--group=admins']
  await cluster.kubectl('create', 'clusterrolebinding', 'admins', '--clusterrole=cluster-admin', ...subjects)
  direct = JSON.parse(read('kubeconfig')).clusters[0].cluster.server
  gateway = `https://${await listen(createServer({ cert: read('cert.pem'), key: read('key.pem') }, forward))}`
  const manifest = JSON.stringify(objectOf('ConfigMap', 'shop/settings'))
  writeFiles(home, { login: PLUGIN, 'app/app.yaml': manifest, 'checks/check.yaml': CHECK })
  chmodSync(inHome('login'), 0o755)
  mkdirSync(inHome('tmp'))
}, 300_000)

beforeEach(() => {
  requested = []
  impersonated = new Set()
  hanging = undefined
  refusals = 0
  writeFiles(home, { logins: '', empty: '' })
  vi.stubEnv('HOME', home)
  vi.stubEnv('TMPDIR', inHome('tmp'))
  vi.stubEnv('KUBECONFIG', inHome('empty'))
  vi.stubEnv('KUBERNETES_SERVICE_HOST', '')
})

afterEach(() => {
  vi.unstubAllEnvs()
  SERVICE_ACCOUNT.folder = mountedFolder
  expect(readdirSync(inHome('tmp'))).toEqual([])
})

afterAll(async () => {
  for (const server of servers) server.close().closeAllConnections()
  await cluster?.stop()
  rmSync(home, { recursive: true })
})

test('the two kubectls are plain builds of different minor versions', () => {
  const versionOf = (program) => JSON.parse(execFileSync(program, ['version', '--client', '-ojson'])).clientVersion
  // The kubectl of the Google Cloud SDK logs in and sends a request of its own before each command, which these tests would count.
  expect(versionOf('kubectl').gitVersion).not.toContain('dispatcher')
  expect(versionOf(join(OLD_KUBECTL, 'kubectl')).minor).not.toBe(versionOf('kubectl').minor)
})

describe.each(['old', 'new'])('with the %s kubectl', (age) => {
  beforeEach(() => {
    if (age === 'old') vi.stubEnv('PATH', OLD_KUBECTL + delimiter + process.env.PATH)
  })

  test('why reads the cluster behind a path, and runs the login plugin once', async () => {
    const answer = await askWhy('--kubeconfig', kubeconfigWith(pluginUser(ADMIN)))
    expect(answer).toMatchObject({ code: 0, unread: [] })
    expect(requested.filter((url) => !url.startsWith(PREFIX))).toEqual([])
    expect(logins()).toHaveLength(1)
  })

  test('a token, and a client certificate from a file or from a plugin, log in', async () => {
    const files = { 'client-certificate': 'cert.pem', 'client-key': 'key.pem' }
    const plugin = pluginUser({ clientCertificateData: read('cert.pem'), clientKeyData: read('key.pem') })
    expect(await namespaceSeenBy(ADMIN)).toBe('shop')
    expect(await namespaceSeenBy(files, { server: direct })).toBe('shop')
    expect(await namespaceSeenBy(plugin, { server: direct })).toBe('shop')
  })

  test('in a Pod, impersonation uses the ServiceAccount and its namespace', async () => {
    SERVICE_ACCOUNT.folder = writeFiles(inHome('pod'), { ...ADMIN, namespace: 'shop', 'ca.crt': read('cert.pem') })
    vi.stubEnv('KUBERNETES_SERVICE_HOST', 'localhost')
    vi.stubEnv('KUBERNETES_SERVICE_PORT', new URL(direct).port)
    const client = await connect(findKubectl([]), { impersonation: ['--as=nobody'], requestMs: 60_000 })
    expect(client).toMatchObject({ context: 'in-cluster', namespace: 'shop' })
    expect(await client.get(NAMESPACE).finally(client.close)).toBe('denied')
  })
})

test('in a Pod, a context without a namespace has that of the Pod', async () => {
  SERVICE_ACCOUNT.folder = writeFiles(inHome('pod'), { ...ADMIN, namespace: 'runners' })
  vi.stubEnv('KUBERNETES_SERVICE_HOST', 'localhost')
  vi.stubEnv('KUBERNETES_SERVICE_PORT', new URL(direct).port)
  const kubeconfig = kubeconfigWith(ADMIN)
  writeFiles(home, { 'prod.json': read('prod.json').replace(',"namespace":"shop"', '') })
  const client = await clientFor(kubeconfig)
  client.close()
  expect(client.namespace).toBe('runners')
})

test('a plugin gets the same input as from kubectl', async () => {
  const extensions = [{ name: 'client.authentication.k8s.io/exec', extension: { audience: 'prod' } }]
  const user = pluginUser(ADMIN, { provideClusterInfo: true })
  await namespaceSeenBy(user, { server: direct, extensions })
  await cluster.kubectl('get', '--raw=/version', `--kubeconfig=${inHome('prod.json')}`)
  const [ours, theirs] = logins().map((line) => JSON.parse(line))
  expect(ours).toEqual(theirs)
})

test('the temporary kubeconfig is private, and has no credential', async () => {
  const client = await clientFor(kubeconfigWith(pluginUser(ADMIN)))
  const folder = join('tmp', readdirSync(inHome('tmp'))[0])
  const mode = statSync(inHome(folder)).mode & 0o777
  const text = read(join(folder, 'config'))
  client.close()
  expect(mode).toBe(0o700)
  expect(text).not.toContain(ADMIN.token)
})

test('a relative command starts at the file that defines the user', async () => {
  const other = join(writeFiles(inHome('other'), { config: '' }), 'config')
  vi.stubEnv('KUBECONFIG', other + delimiter + kubeconfigWith(pluginUser(ADMIN)))
  const client = await clientFor(undefined)
  await client.get(NAMESPACE).finally(client.close)
  expect(logins()).toHaveLength(1)
})

test('an expired credential is renewed', async () => {
  expect(await namespaceSeenBy(pluginUser({ ...ADMIN, expirationTimestamp: '2020-01-01T00:00:00Z' }))).toBe('shop')
  expect(logins().length).toBeGreaterThan(1)
})

/** The plugin runs `script` with the number of its run in `$n`, and then prints a credential in YAML. */
function scriptedUser(script) {
  const credential = 'apiVersion: client.authentication.k8s.io/v1\nkind: ExecCredential\nstatus: {token: admin-token}'
  const lines = `echo run >> "$1"; n=$(wc -l < "$1"); ${script}; printf '${credential}'`
  return pluginUser(ADMIN, { command: 'sh', args: ['-c', lines, 'sh', inHome('logins')] })
}

test('a credential that the server revokes is renewed, also after one renewal has failed', async () => {
  const client = await clientFor(kubeconfigWith(scriptedUser('[ $n != 2 ] || exit 1')))
  refusals = 1
  const answers = [await client.get(NAMESPACE), await client.get(NAMESPACE)]
  client.close()
  expect(answers).toMatchObject(['failed', { metadata: { name: 'shop' } }])
  expect(logins()).toHaveLength(3)
})

test('if no temporary file can be written, only kubectl runs the plugin, once for each request', async () => {
  vi.stubEnv('TMPDIR', inHome('empty'))
  expect(await namespaceSeenBy(pluginUser(ADMIN))).toBe('shop')
  expect(logins()).toHaveLength(requested.length)
})

test.each([
  ['names a key that it does not need', () => [{ ...ADMIN, 'client-key': 'gone.pem' }, {}]],
  [
    'has a login and a path in its URL',
    () => [{ token: 'unused' }, { server: gateway.replace('//', '//bob:secret@') + PREFIX }],
  ],
  [
    'has such a URL and a relative token file',
    () => [{ tokenFile: 'cert.pem' }, { server: gateway.replace('//', '//bob:secret@') + PREFIX }],
  ],
  [
    'has such a URL and names a key that it does not need',
    () => [{ token: 'unused', 'client-key': 'gone.pem' }, { server: gateway.replace('//', '//bob:secret@') + PREFIX }],
  ],
])('a kubeconfig that %s works', async (_title, entriesOf) => {
  expect(await namespaceSeenBy(...entriesOf())).toBe('shop')
})

test('a plugin that fails runs once, and one that is missing is explained by kubectl', async () => {
  await expect(namespaceSeenBy(pluginUser(undefined))).rejects.toThrow('Your session has ended')
  expect(logins()).toHaveLength(1)
  const missing = pluginUser(ADMIN, { command: 'no-such-login', installHint: 'Ask the platform team.' })
  await expect(namespaceSeenBy(missing)).rejects.toThrow('Ask the platform team')
})

test('proxy-url and the impersonation of the kubeconfig apply after a login', async () => {
  let tunnels = 0
  const proxy = createHttpServer().on('connect', (_request, socket) => {
    tunnels++
    const upstream = connectSocket(new URL(gateway).port, '127.0.0.1').on('error', () => socket.destroy())
    socket.on('error', () => upstream.destroy()).write('HTTP/1.1 200 OK\r\n\r\n')
    socket.pipe(upstream).pipe(socket)
  })
  const fields = { 'proxy-url': `http://${await listen(proxy)}` }
  expect(await namespaceSeenBy({ ...pluginUser(ADMIN), as: 'nobody' }, fields)).toBe('denied')
  expect(tunnels).toBe(2)
})

test.each([
  ['why', why, []],
  ['check', check, [inHome('app'), '--jobs=1']],
  ['check --audit', check, [inHome('checks'), '--audit']],
  ['snapshot', snapshotCommand, [inHome('app'), '-o', inHome('cluster.json')]],
])('%s takes the flags of kubectl', async (_name, command, words) => {
  const flags = ['--context=prod', `--kubeconfig=${kubeconfigWith(ADMIN)}`, '--request-timeout=60', '--as=nobody']
  expect((await runCommand(command, ...words, ...flags, '--as-group=admins')).code).toBe(0)
  expect([...impersonated]).toEqual(['nobody in admins'])
})

test('a list that hangs is asked for once, and the answer is no all-clear', async () => {
  hanging = '/nodes?'
  const answer = await askWhy('--kubeconfig', kubeconfigWith(ADMIN), '--request-timeout=4s')
  expect(answer).toMatchObject({ code: 4, unread: [{ resource: 'nodes', failure: 'failed' }] })
  expect(answer.errors).toContain('GET /api/v1/nodes: kubectl did not finish in time')
  expect(requested.filter((url) => url.includes(hanging))).toHaveLength(1)
})
