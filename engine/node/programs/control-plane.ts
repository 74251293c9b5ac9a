/**
 * The processes in control plane Pods. They check the files named by their flags at startup and
 * serve health endpoints. The components' logic runs elsewhere in the simulation.
 *
 * Upstream: cmd/kube-apiserver, cmd/kube-controller-manager, cmd/kube-scheduler; go.etcd.io/etcd,
 * server/etcdmain
 * Left out: logs other than startup errors.
 */

import { validateConfigFile } from '../../images/apiserver-config.ts'
import { healthCheckResponse, isHealthCheck } from '../../images/grpc-health.ts'
import type { ProgramOutput } from '../../images/program.ts'
import { kubeconfigPathIn, parseSchedulerConfig } from '../../images/scheduler-config.ts'
import { httpServer, isProbe, textResponse } from '../../images/web-server.ts'
import type { HttpRequest, HttpResponse } from '../../std/http.ts'
import { type Millis, microTimestamp, seconds } from '../../std/time.ts'
import { isKubeconfigFault, loadClientConfig, NO_CONFIGURATION } from '../host/client-config.ts'
import { admissionConfigExit } from './admission-startup.ts'
import { commandFailed, flagOf, health } from './component-process.ts'
import { etcdConnectionErrors } from './etcd-connection.ts'
import { refusedEtcdExit } from './etcd-startup.ts'
import { kubeProxy } from './kube-proxy.ts'
import type { NodeHost, NodeProgram } from './node-host.ts'

/** Flags that name files, in the order in which they are read, each with its error prefix. `{flag}` is a flag's value. */
type FileFlags = readonly (readonly [flag: string, says: string])[]

const API_SERVER: FileFlags = [
  ['tls-cert-file', 'open'],
  ['tls-private-key-file', 'open'],
  ['service-account-signing-key-file', 'failed to parse service-account-issuer-key-file: open'],
  ['client-ca-file', 'open'],
  ['requestheader-client-ca-file', 'open'],
  ['service-account-key-file', 'open'],
  ['etcd-cafile', 'error creating storage factory: open'],
  ['etcd-certfile', 'error creating storage factory: open'],
  ['etcd-keyfile', 'error creating storage factory: open'],
]

const DELEGATED = 'failed to get delegated authentication kubeconfig: '

const SIGNER =
  'failed to start kubernetes.io/kubelet-serving certificate controller: error reading CA cert file "{cluster-signing-cert-file}": open'

const CONTROLLER_MANAGER: FileFlags = [
  ['kubeconfig', 'stat'],
  ['authentication-kubeconfig', `${DELEGATED}${DELEGATED}stat`],
  ['client-ca-file', 'unable to load client CA provider: open'],
  ['requestheader-client-ca-file', 'unable to create request header authentication config: open'],
  ['authorization-kubeconfig', 'failed to get delegated authorization kubeconfig: stat'],
  ['service-account-private-key-file', 'error reading key for service account token controller: open'],
  ['root-ca-file', 'error parsing root-ca-file at {root-ca-file}: open'],
  ['cluster-signing-cert-file', SIGNER],
  ['cluster-signing-key-file', SIGNER],
]

const SCHEDULER: FileFlags = [
  ['kubeconfig', 'stat'],
  ['authentication-kubeconfig', `${DELEGATED}${DELEGATED}stat`],
  ['authorization-kubeconfig', 'failed to get delegated authorization kubeconfig: stat'],
]

const ETCD: FileFlags = [
  ['peer-cert-file', 'discovery failed'],
  ['peer-key-file', 'discovery failed'],
  ['peer-trusted-ca-file', 'discovery failed'],
  ['cert-file', 'listener failed'],
  ['key-file', 'listener failed'],
  ['trusted-ca-file', 'listener failed'],
]

interface MissingFile {
  readonly message: string
  readonly path: string
}

function findMissingFile(fileFlags: FileFlags, host: NodeHost): MissingFile | undefined {
  for (const [flag, log] of fileFlags) {
    const path = flagOf(host, flag)
    if (!path || typeof host.files().read(path) === 'string') continue
    return { message: log.replace(/\{(.*)\}/, (_, name: string) => flagOf(host, name) ?? ''), path }
  }
  return undefined
}

const checkFiles =
  (fileFlags: FileFlags) =>
  (host: NodeHost): string | undefined => {
    const missingFile = findMissingFile(fileFlags, host)
    return missingFile && commandFailed(host, `${missingFile.message} ${missingFile.path}: no such file or directory`)
  }

function checkEtcdFiles(host: NodeHost): string | undefined {
  const missingFile = findMissingFile(ETCD, host)
  if (!missingFile) return undefined
  const caller = `etcdmain/etcd.go:${missingFile.message === 'discovery failed' ? 183 : 198}`
  const error = `open ${missingFile.path}: no such file or directory`
  return `${JSON.stringify({ level: 'fatal', ts: microTimestamp(host.now()), caller, msg: missingFile.message, error })}\n`
}

/** Forwards requests to the simulated component, which has the stored data. */
const forwardTo =
  (component: 'etcd' | 'kube-apiserver') =>
  (request: HttpRequest, host: NodeHost): HttpResponse => {
    if (isHealthCheck(request) && component === 'etcd') return healthCheckResponse()
    if (isProbe(request) && component === 'etcd') return textResponse('ok')
    const { ctx } = host.nodeState()
    const forwarded = isProbe(request) ? { ...request, isSecure: true } : request
    const handle = ctx.env.cluster!().component(ctx.machine.name, component, forwarded)
    return isProbe(request) && handle.code !== 200 ? textResponse('etcd failed: reason withheld', 500) : handle
  }

/** Startup depends on files, so the program has no precomputed start output. */
function componentProgram(ports: readonly number[], handle: Handler, checkStartup: StartupCheck): NodeProgram<string> {
  const earlyExit = (host: NodeHost) => {
    const reason = checkStartup(host)
    return typeof reason === 'string' ? { stderr: reason, exit: 1 } : reason
  }
  const { precomputedStart: _, ...program } = httpServer({ ports, handle, runInstead: earlyExit })
  return program
}

type Handler = (request: HttpRequest, host: NodeHost) => HttpResponse
type StartupCheck = (host: NodeHost) => string | ProgramOutput | undefined

/** How long kube-apiserver tries to reach etcd before it exits. */
const ETCD_CONNECT_TIMEOUT: Millis = seconds(20)
const ETCD_RETRY_INTERVAL: Millis = seconds(1)

const CONNECTING = 'connecting since '

const AUTHORIZATION_MODES = ['AlwaysAllow', 'AlwaysDeny', 'ABAC', 'Webhook', 'RBAC', 'Node']

function checkApiServerOptions(host: NodeHost): string | undefined {
  if (!flagOf(host, 'etcd-servers')) return commandFailed(host, '--etcd-servers must be specified')
  const modes = flagOf(host, 'authorization-mode')?.split(',')
  const unknown = modes?.find((mode) => !AUTHORIZATION_MODES.includes(mode))
  return unknown ? commandFailed(host, `authorization-mode "${unknown}" is not a valid mode`) : undefined
}

/** Flags that name configuration files which are validated at startup. */
const CONFIG_FILE_FLAGS = ['encryption-provider-config', 'audit-policy-file']

function checkConfigFiles(host: NodeHost): string | undefined {
  for (const flag of CONFIG_FILE_FLAGS) {
    const path = flagOf(host, flag)
    const text = path === undefined ? undefined : host.files().read(path)
    const reason = path && validateConfigFile(flag, path, typeof text === 'string' ? text : undefined)
    if (reason) return commandFailed(host, reason)
  }
  return undefined
}

const SERVICE_ACCOUNT_TOKEN = '/var/run/secrets/kubernetes.io/serviceaccount/token'

/** Without a kubeconfig, a component uses its Pod's ServiceAccount, which a static Pod does not have. */
function checkKubeconfig(host: NodeHost, path = flagOf(host, 'kubeconfig')): string | undefined {
  const read = (file: string) => {
    const text = host.files().read(file)
    return typeof text === 'string' ? text : undefined
  }
  if (!path) {
    const hasOtherSource =
      read(SERVICE_ACCOUNT_TOKEN) || host.argv.some((word) => /^--(?:kubeconfig$|master)/.test(word))
    return hasOtherSource ? undefined : commandFailed(host, NO_CONFIGURATION)
  }
  const text = read(path)
  if (text === undefined) return commandFailed(host, `stat ${path}: no such file or directory`)
  const config = loadClientConfig(path, text, read)
  return isKubeconfigFault(config) ? commandFailed(host, config.error) : undefined
}

/** With `--config`, the scheduler ignores `--kubeconfig`. */
function checkSchedulerConfig(host: NodeHost): string | undefined {
  const path = flagOf(host, 'config')
  if (path === undefined) return checkFiles(SCHEDULER)(host) ?? checkKubeconfig(host)
  const text = host.files().read(path)
  if (typeof text !== 'string') return commandFailed(host, `open ${path}: no such file or directory`)
  const read = parseSchedulerConfig(text)
  if ('problem' in read) return commandFailed(host, read.problem)
  return checkFiles(SCHEDULER.slice(1))(host) ?? checkKubeconfig(host, kubeconfigPathIn(text))
}

const server = componentProgram(
  [6443],
  forwardTo('kube-apiserver'),
  (host) => checkApiServerOptions(host) ?? checkFiles(API_SERVER)(host) ?? checkConfigFiles(host),
)

/** kube-apiserver does not listen until it has connected to etcd. */
const apiServer: NodeProgram<string> = {
  ...server,
  run: (state, input, host) => {
    const isConnecting = state?.startsWith(CONNECTING) ?? false
    if (input.type !== 'start' && !(isConnecting && input.type === 'timer')) return server.run(state, input, host)
    const started = server.run(undefined, { type: 'start' }, host)
    if (started[1].exit !== undefined) return started
    const admissionExit = admissionConfigExit(host)
    if (admissionExit) return ['', admissionExit]
    const logged = etcdConnectionErrors(host)
    if (logged === undefined) return started
    const since = isConnecting ? Number(state!.slice(CONNECTING.length)) : host.now()
    if (host.now() - since < ETCD_CONNECT_TIMEOUT)
      return [
        `${CONNECTING}${since}`,
        { ...(logged && !isConnecting && { stderr: logged }), wakeAt: host.now() + ETCD_RETRY_INTERVAL },
      ]
    return ['', { stderr: commandFailed(host, 'error creating storage factory: context deadline exceeded'), exit: 1 }]
  },
}

export const CONTROL_PLANE: Readonly<Record<string, NodeProgram<string>>> = {
  etcd: componentProgram(
    [2379, 2380, 2381],
    forwardTo('etcd'),
    (host) => checkEtcdFiles(host) ?? refusedEtcdExit(host),
  ),
  'kube-apiserver': apiServer,
  'kube-controller-manager': componentProgram(
    [10_257],
    health,
    (host) => checkFiles(CONTROLLER_MANAGER)(host) ?? checkKubeconfig(host),
  ),
  'kube-scheduler': componentProgram([10_259], health, checkSchedulerConfig),
  'kube-proxy': kubeProxy,
}
