/**
 * The processes in control plane Pods and kube-proxy Pods. They check the files named by their flags at startup and
 * serve health endpoints. The components' logic runs elsewhere in the simulation.
 *
 * Upstream: cmd/kube-apiserver, cmd/kube-controller-manager, cmd/kube-scheduler, cmd/kube-proxy; go.etcd.io/etcd,
 * server/etcdmain
 * Left out: logs other than startup errors and kube-proxy's mode; the warning Event about that mode; errors for unknown
 * flags. kube-proxy's rules exist even without its Pod.
 */

import { healthy, isHealthCheck } from '../../images/grpc-health.ts'
import { isFetchFailure, type ProgramOutput } from '../../images/program.ts'
import { readSchedulerFile } from '../../images/scheduler-file.ts'
import { fileProblem } from '../../images/server-files.ts'
import { isProbe, plain, serving } from '../../images/web-server.ts'
import { type HttpRequest, type HttpResponse, pathOf } from '../../std/http.ts'
import { klogLine } from '../../std/klog.ts'
import { EPOCH, type Millis, microTimestamp, seconds } from '../../std/time.ts'
import { chosenIn } from '../proxy/choice.ts'
import type { NodeHost, NodeProgram } from './node-host.ts'

/** The value of a flag, `--kubeconfig=/etc/…` */
const flagOf = ({ argv }: NodeHost, name: string): string | undefined =>
  argv.find((word) => word.startsWith(`--${name}=`))?.slice(name.length + 3)

/** Flags that name files, in the order in which they are read, each with its error prefix. */
type Named = readonly (readonly [flag: string, says: string])[]

const API_SERVER: Named = [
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

const CONTROLLER_MANAGER: Named = [
  ['kubeconfig', 'stat'],
  ['authentication-kubeconfig', `${DELEGATED}${DELEGATED}stat`],
  ['client-ca-file', 'unable to load client CA provider: open'],
  ['requestheader-client-ca-file', 'unable to create request header authentication config: open'],
  ['authorization-kubeconfig', 'failed to get delegated authorization kubeconfig: stat'],
]

const SCHEDULER: Named = [
  ['kubeconfig', 'stat'],
  ['authentication-kubeconfig', `${DELEGATED}${DELEGATED}stat`],
  ['authorization-kubeconfig', 'failed to get delegated authorization kubeconfig: stat'],
]

const ETCD: Named = [
  ['peer-cert-file', 'discovery failed'],
  ['peer-key-file', 'discovery failed'],
  ['peer-trusted-ca-file', 'discovery failed'],
  ['cert-file', 'listener failed'],
  ['key-file', 'listener failed'],
  ['trusted-ca-file', 'listener failed'],
]

interface Lost {
  readonly says: string
  readonly path: string
}

function lostIn(named: Named, host: NodeHost): Lost | undefined {
  for (const [flag, says] of named) {
    const path = flagOf(host, flag)
    if (path !== undefined && typeof host.files().read(path) !== 'string') return { says, path }
  }
  return undefined
}

/** Quotes a value like klog: multi-line values become an indented block. */
const quoted = (why: string): string =>
  why.includes('\n') ? `<\n\t${why.trimEnd().replaceAll('\n', '\n\t')}\n >` : JSON.stringify(why)

const failed = (host: NodeHost, why: string): string =>
  klogLine('E', EPOCH + host.now(), 'run.go:72', `"command failed" err=${quoted(why)}`)

const missing =
  (named: Named) =>
  (host: NodeHost): string | undefined => {
    const lost = lostIn(named, host)
    return lost && failed(host, `${lost.says} ${lost.path}: no such file or directory`)
  }

function missingForEtcd(host: NodeHost): string | undefined {
  const lost = lostIn(ETCD, host)
  if (!lost) return undefined
  const caller = `etcdmain/etcd.go:${lost.says === 'discovery failed' ? 183 : 198}`
  const error = `open ${lost.path}: no such file or directory`
  return `${JSON.stringify({ level: 'fatal', ts: microTimestamp(host.now()), caller, msg: lost.says, error })}\n`
}

const HEALTH: ReadonlySet<string> = new Set(['/healthz', '/livez', '/readyz'])

/** Forwards requests to the simulated component, which has the stored data. */
const answeredBy =
  (component: 'etcd' | 'kube-apiserver') =>
  (request: HttpRequest, host: NodeHost): HttpResponse => {
    if (isHealthCheck(request) && component === 'etcd') return healthy()
    if (isProbe(request) && component === 'etcd') return plain('ok')
    const { turn } = host.kernel()
    const asked = isProbe(request) ? { ...request, isSecure: true } : request
    const answer = turn.at.outside!().component(turn.machine.name, component, asked)
    return isProbe(request) && answer.code !== 200 ? plain('etcd failed: reason withheld', 500) : answer
  }

const health = (request: HttpRequest): HttpResponse =>
  HEALTH.has(pathOf(request)) ? plain('ok') : plain('404 page not found\n', 404)

/** Startup depends on files, so the program has no precomputed start output. */
function starting(ports: readonly number[], answer: Answer, hindrance: Hindrance): NodeProgram<string> {
  const instead = (host: NodeHost) => {
    const why = hindrance(host)
    return why === undefined ? undefined : { stderr: why, exit: 1 }
  }
  const { beginning: _, ...program } = serving({ ports, answer, instead })
  return program
}

type Answer = (request: HttpRequest, host: NodeHost) => HttpResponse
type Hindrance = (host: NodeHost) => string | undefined

/** How long kube-apiserver tries to reach etcd before it exits. */
const PATIENCE: Millis = seconds(20)
const RETRY: Millis = seconds(1)

const CONNECTING = 'connecting since '

/** Whether the first address in `--etcd-servers` accepts connections. */
function findsEtcd(host: NodeHost): boolean {
  const [, address = '', port = ''] = /^https?:\/\/([^:]+):(\d+)/.exec(flagOf(host, 'etcd-servers') ?? '') ?? []
  const request = { method: 'GET', path: '/health', headers: [], body: '', remote: '', local: `${address}:${port}` }
  return !isFetchFailure(host.fetch(address, Number(port), request))
}

/** Flags that name configuration files which are validated at startup. */
const TOLD = ['encryption-provider-config', 'audit-policy-file']

function wrongFile(host: NodeHost): string | undefined {
  for (const flag of TOLD) {
    const path = flagOf(host, flag)
    const text = path === undefined ? undefined : host.files().read(path)
    const why = path && fileProblem(flag, path, typeof text === 'string' ? text : undefined)
    if (why) return failed(host, why)
  }
  return undefined
}

/** With `--config`, the scheduler ignores `--kubeconfig`. */
function schedulerProblem(host: NodeHost): string | undefined {
  const path = flagOf(host, 'config')
  if (path === undefined) return missing(SCHEDULER)(host)
  const text = host.files().read(path)
  if (typeof text !== 'string') return failed(host, `open ${path}: no such file or directory`)
  const read = readSchedulerFile(text)
  return 'problem' in read ? failed(host, read.problem) : missing(SCHEDULER.slice(1))(host)
}

const server = starting([6443], answeredBy('kube-apiserver'), (host) => missing(API_SERVER)(host) ?? wrongFile(host))

/** kube-apiserver does not listen until it has connected to etcd. */
const apiServer: NodeProgram<string> = {
  ...server,
  run: (state, input, host) => {
    const isConnecting = state?.startsWith(CONNECTING) ?? false
    if (input.type !== 'start' && !(isConnecting && input.type === 'woke')) return server.run(state, input, host)
    const begun = server.run(undefined, { type: 'start' }, host)
    if (begun[1].exit !== undefined || findsEtcd(host)) return begun
    const since = isConnecting ? Number(state!.slice(CONNECTING.length)) : host.now()
    if (host.now() - since < PATIENCE) return [`${CONNECTING}${since}`, { wakeAt: host.now() + RETRY }]
    return ['', { stderr: failed(host, 'error creating storage factory: context deadline exceeded'), exit: 1 }]
  },
}

const METRICS_PORT = 10_249

const proxy = serving({ ports: [METRICS_PORT, 10_256], answer: health })

const MODES = ['iptables', 'ipvs', 'nftables']

const UNKNOWN_MODE =
  'must be iptables, ipvs, nftables or blank (blank means the best-available proxy [currently iptables])'

const DEPRECATED =
  "The ipvs proxier is now deprecated and may be removed in a future release. Please use 'nftables' instead."

const LINES: Readonly<Record<string, number>> = { iptables: 137, ipvs: 194, nftables: 254 }

/**
 * Validates and logs the proxy mode. The machine's network stack reads the mode and the IPVS scheduler from the
 * returned state.
 */
function proxyBegins(host: NodeHost): readonly [string, ProgramOutput] {
  const path = flagOf(host, 'config') ?? ''
  const text = host.files().read(path)
  if (path && typeof text !== 'string')
    return ['', { stderr: failed(host, `failed complete: open ${path}: no such file or directory`), exit: 1 }]
  const { mode, scheduler } = chosenIn(typeof text === 'string' ? text : '')
  const wrong = `KubeProxyConfiguration.Mode.ProxyMode: Invalid value: ${JSON.stringify(mode)}: ${UNKNOWN_MODE}`
  if (mode && !MODES.includes(mode)) return ['', { stderr: failed(host, `failed validate: ${wrong}`), exit: 1 }]
  const used = mode || 'iptables'
  const says = (level: 'E' | 'I', line: number, words: string) =>
    klogLine(level, EPOCH + host.now(), `server_linux.go:${line}`, JSON.stringify(words))
  const stderr = [
    ...(mode ? [] : [says('I', 49, 'Using iptables proxy')]),
    says('I', LINES[used]!, `Using ${used} Proxier`),
    ...(used === 'ipvs' ? [says('E', 196, DEPRECATED)] : []),
  ]
  return [`${used} ${scheduler || 'rr'}`, { stderr: stderr.join('') }]
}

const kubeProxy: NodeProgram<string> = {
  ignoresEnvironment: true,
  run: (state, input, host) => {
    const isAsked = input.type === 'http' && input.port === METRICS_PORT && pathOf(input.request) === '/proxyMode'
    if (isAsked) return [state ?? '', { response: plain((state ?? '').split(' ', 1)[0]!) }]
    const [, output] = proxy.run(state, input, host)
    if (input.type !== 'start' || output.exit !== undefined) return [state ?? '', output]
    const [begun, said] = proxyBegins(host)
    return [begun, { ...output, ...said }]
  },
}

export const CONTROL_PLANE: Readonly<Record<string, NodeProgram<string>>> = {
  etcd: starting([2379, 2380, 2381], answeredBy('etcd'), missingForEtcd),
  'kube-apiserver': apiServer,
  'kube-controller-manager': starting([10_257], health, missing(CONTROLLER_MANAGER)),
  'kube-scheduler': starting([10_259], health, schedulerProblem),
  'kube-proxy': kubeProxy,
}
