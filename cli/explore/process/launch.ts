/** Opens the session of one run: an API server on a copy of the prepared cluster, a temporary folder, and the controller's process. */
import { randomBytes } from 'node:crypto'
import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { stringify } from 'yaml'
import { groupsOf } from '../../../engine/apiserver/implicit-groups.ts'
import type { User } from '../../../engine/apiserver/request.ts'
import { getObject } from '../../../engine/etcd/store.ts'
import { type Server, startServer } from '../../serve/server.ts'
import { adviceFor } from './advice.ts'
import { type ControllerProcess, controllerProcess, findProgram } from './controller-process.ts'
import { expandVariables, fixedWebhookPort, portVariables, processEnvironment } from './environment.ts'
import { rejectField } from './errors.ts'
import { hasOnlyLoopback } from './loopback.ts'
import { type NamespaceTools, type NetworkNamespace, openNetworkNamespace } from './network-namespace.ts'
import { acceptsConnections, isPortFree, releasePort, reservePort } from './ports.ts'
import { keyOf } from './replaced-workload.ts'
import type { Prepared, Session } from './session.ts'
import { performStep } from './steps.ts'
import { startSupervisor } from './supervisor.ts'
import { withWebhooksAt } from './webhooks.ts'

type Variables = Readonly<
  Record<string, string> & Record<'TMPDIR' | 'KUBECONFIG' | 'WEBHOOK_CERT_DIR' | 'WEBHOOK_PORT', string>
>

/** What `close` does, last entry first. */
type Cleanups = (() => unknown)[]

const DEFAULT_CERT_DIR = '$(TMPDIR)/k8s-webhook-server/serving-certs'

async function chooseVariables(
  { spec, webhooks }: Prepared,
  cleanups: Cleanups,
  network?: NetworkNamespace,
): Promise<Variables> {
  const { controller, directory } = spec
  const fixedPort = fixedWebhookPort(controller)
  if (!network && webhooks.length > 0 && fixedPort !== undefined && !(await isPortFree(fixedPort))) {
    const fix = 'Stop the program that uses it, or pass $(WEBHOOK_PORT) to the process and set no port.'
    rejectField(spec, ['controller', 'webhooks', 'port'], `port ${fixedPort} is already in use`, fix)
  }
  const ports: Record<string, string> = {}
  for (const name of portVariables(controller)) {
    const port = await reservePort()
    cleanups.push(() => releasePort(port))
    ports[name] = String(port)
  }
  const TMPDIR = resolve(tmpdir(), `kubefold-${randomBytes(8).toString('hex')}`)
  const certDir = expandVariables(controller.webhooks.certDir ?? DEFAULT_CERT_DIR, { TMPDIR })
  return {
    ...ports,
    WEBHOOK_PORT: String(fixedPort ?? ports.WEBHOOK_PORT),
    WEBHOOK_CERT_DIR: resolve(directory, certDir),
    KUBECONFIG: join(TMPDIR, '.kube', 'config'),
    TMPDIR,
  }
}

/** The texts by path. The user's own certificates are never replaced. */
function certificateFiles({ spec, credentials }: Prepared, folder: string): Readonly<Record<string, string>> {
  const { cert, key } = credentials.webhook.server
  const files = { [join(folder, 'tls.crt')]: cert, [join(folder, 'tls.key')]: key }
  const existing = Object.keys(files).find(existsSync)
  if (existing === undefined) return files
  const fix = 'Move the file away, or pass $(WEBHOOK_CERT_DIR) to the process and remove this field.'
  return rejectField(spec, ['controller', 'webhooks', 'certDir'], `"${existing}" already exists`, fix)
}

function accountUser({ world, user, serviceAccount }: Prepared): User {
  const { uid } = getObject(world.server.store, 'serviceaccounts', keyOf(serviceAccount))!.metadata
  return { name: user, groups: groupsOf({ name: user, groups: [] }), ...(uid && { uid }) }
}

function accountKubeconfig({ credentials, serviceAccount }: Prepared, server: string, token: string): string {
  const name = 'kubefold'
  const authority = Buffer.from(credentials.apiServer.authority.cert).toString('base64')
  return stringify({
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{ name, cluster: { server, 'certificate-authority-data': authority } }],
    users: [{ name, user: { token } }],
    contexts: [{ name, context: { cluster: name, user: name, namespace: serviceAccount.namespace } }],
    'current-context': name,
  })
}

/** The token is static: one from the TokenRequest API would expire when the clock is advanced. */
function serve(prepared: Prepared, webhookPort: number, token: string): Promise<Server> {
  const { apiServer, webhook, keys } = prepared.credentials
  const world = withWebhooksAt(prepared.world, prepared.webhooks, webhookPort, webhook.authority.cert)
  return startServer(world, {
    speed: 0,
    certificates: apiServer,
    keys,
    tokens: new Map([[token, accountUser(prepared)]]),
  })
}

function createPrivateFiles(files: Readonly<Record<string, string>>): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(resolve(path, '..'), { recursive: true, mode: 0o700 })
    writeFileSync(path, text, { flag: 'wx', mode: 0o600 })
  }
}

async function setUp(
  prepared: Prepared,
  variables: Variables,
  cleanups: Cleanups,
  network?: NetworkNamespace,
): Promise<readonly [Server, ControllerProcess]> {
  const { spec, inheritedEnv } = prepared
  const expand = (text: string): string => expandVariables(text, variables)
  const env = processEnvironment(spec.controller, inheritedEnv, variables)
  const [program = '', ...args] = spec.controller.command.map(expand)
  const command = [...(network?.enter ?? []), findProgram(spec, program, env.PATH), ...args]
  const certificates = certificateFiles(prepared, variables.WEBHOOK_CERT_DIR)
  const supervisor = await startSupervisor([variables.TMPDIR, ...Object.keys(certificates)])
  cleanups.push(supervisor.close)
  mkdirSync(variables.TMPDIR, { mode: 0o700 })
  const token = randomBytes(24).toString('hex')
  const webhookPort = Number(variables.WEBHOOK_PORT)
  const server = await serve(prepared, (await network?.publish(webhookPort)) ?? webhookPort, token)
  cleanups.push(server.close)
  await network?.share(server.port)
  const own = Object.entries(spec.controller.files).map(([name, text]) => [join(variables.TMPDIR, name), expand(text)])
  const kubeconfig = accountKubeconfig(prepared, server.url, token)
  createPrivateFiles({ ...Object.fromEntries(own), ...certificates, [variables.KUBECONFIG]: kubeconfig })
  const child = controllerProcess(supervisor, { command, cwd: spec.directory, env, now: () => server.live.now().now })
  cleanups.push(child.kill)
  return [server, child]
}

function requireNetwork({ spec }: Prepared): void {
  if (spec.controller.network === 'host' || hasOnlyLoopback()) return
  const fix = 'Run the file with `kubefold explore`, or run this program in a network namespace that has only loopback.'
  rejectField(spec, ['controller', 'network'], 'is "loopback", but this program has other network interfaces', fix)
}

/** The URL at which kubefold reaches a server of the process. */
async function reachableUrl(text: string, network?: NetworkNamespace): Promise<string> {
  if (!network || !URL.canParse(text)) return text
  const url = new URL(text)
  url.host = `127.0.0.1:${await network.publish(Number(url.port || 80))}`
  return url.href
}

/** The process is not started yet. Call `close` in any case. */
export async function openSession(prepared: Prepared, namespaces?: NamespaceTools): Promise<Session> {
  requireNetwork(prepared)
  const cleanups: Cleanups = []
  let closed: Promise<void> | undefined
  async function cleanUp(): Promise<void> {
    for (const cleanup of cleanups.toReversed()) await cleanup()
  }
  try {
    const network = namespaces && openNetworkNamespace(namespaces)
    if (network) cleanups.push(network.close)
    const accepts = network?.acceptsConnections ?? acceptsConnections
    const variables = await chooseVariables(prepared, cleanups, network)
    const [server, child] = await setUp(prepared, variables, cleanups, network)
    const { metrics } = prepared.spec.controller
    return {
      server,
      user: prepared.user,
      start: () => (closed ? Promise.resolve() : child.start()),
      kill: child.kill,
      isRunning: child.isRunning,
      get exit() {
        return child.exit()
      },
      get pid() {
        return child.pid()
      },
      log: child.log,
      onOutput: child.onOutput,
      advice: () => adviceFor(child.log),
      metricsUrl: metrics && (await reachableUrl(expandVariables(metrics, variables), network)),
      servesWebhooks: async () => prepared.webhooks.length === 0 || accepts(Number(variables.WEBHOOK_PORT)),
      performStep: (step, isRepeated = false) =>
        performStep(prepared, server.live, step, isRepeated, () => closed !== undefined),
      close: () => (closed ??= cleanUp()),
    }
  } catch (error) {
    await cleanUp()
    throw error
  }
}
