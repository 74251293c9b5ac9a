/**
 * `kubectl port-forward`: forwards local ports to a Pod, bypassing Services and NetworkPolicies. The forwards are
 * stored in the running command's state, where connections to a local port look them up.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/cmd/portforward
 * Left out: the "Handling connection" lines; --address has no effect.
 */
import { goQuote } from '../../std/go-text.ts'
import { isList, type Tree, type TreeMap, treeAt } from '../../std/tree.ts'
import { awaitingPods } from '../awaiting-pods.ts'
import type { Ending, Invocation } from '../command.ts'
import { podThenPort } from '../complete-values.ts'
import { anyPort, stay } from '../local-port.ts'
import { POD_TIMEOUT_FLAG, podFor, podTimeoutProblem } from '../pods.ts'
import { isRefusal, type Refusal, refuse, refusedByServer, usageRefusal } from '../refusal.ts'
import { ACCEPT_TYPED, ask, type Session, say, send, statusOf } from '../session.ts'
import { findObjects, namespaceOf } from '../targets.ts'

/** A local port and the Pod port that it is forwarded to. */
export interface Forward {
  readonly local: number
  readonly namespace: string
  readonly pod: string
  readonly port: number
}

/** A port argument: `8080:80`, `8080`, `:80` or `8080:http`. */
interface PortPair {
  readonly local: string
  readonly remote: string
}

const pairOf = (text: string): PortPair => {
  const colon = text.indexOf(':')
  return colon < 0 ? { local: text, remote: text } : { local: text.slice(0, colon), remote: text.slice(colon + 1) }
}

const items = (value: Tree | undefined): readonly Tree[] => (isList(value) ? value : [])

const containerPorts = (pod: TreeMap): readonly Tree[] =>
  ['containers', 'initContainers'].flatMap((list) =>
    items(treeAt(pod, 'spec', list)).flatMap((container) => items(treeAt(container, 'ports'))),
  )

const isNumber = (text: string): boolean => /^\d+$/.test(text)

/** Resolves a named container port to its number. */
function podPort(pod: TreeMap, port: string): string | Refusal {
  if (isNumber(port)) return port
  const named = containerPorts(pod).find((one) => treeAt(one, 'name') === port)
  const name = String(treeAt(pod, 'metadata', 'name'))
  return named === undefined
    ? refuse(`Pod '${name}' does not have a named port '${port}'`)
    : String(treeAt(named, 'containerPort'))
}

/** Translates a Service port to its target port. The local port defaults to the Service port. */
function servicePair(service: TreeMap, pod: TreeMap, { local, remote }: PortPair): PortPair | Refusal {
  const ports = items(treeAt(service, 'spec', 'ports'))
  const found = ports.find((port) => String(treeAt(port, isNumber(remote) ? 'port' : 'name')) === remote)
  const name = String(treeAt(service, 'metadata', 'name'))
  if (found === undefined)
    return refuse(
      isNumber(remote)
        ? `Service ${name} does not have a service port ${remote}`
        : `Service '${name}' does not have a named port '${remote}'`,
    )
  const isHeadless = treeAt(service, 'spec', 'clusterIP') === 'None'
  const target = podPort(pod, String((isHeadless ? undefined : treeAt(found, 'targetPort')) ?? treeAt(found, 'port')))
  if (isRefusal(target)) return target
  return { local: local === remote ? String(treeAt(found, 'port')) : local, remote: target }
}

function podPair(pod: TreeMap, { local, remote }: PortPair): PortPair | Refusal {
  const port = podPort(pod, remote)
  return isRefusal(port) ? port : { local: local === remote ? port : local, remote: port }
}

const LARGEST_PORT = 65_535

const outOfRange = (which: 'local' | 'remote', port: string): Refusal =>
  refuse(`error parsing ${which} port '${port}': strconv.ParseUint: parsing ${goQuote(port)}: value out of range`)

function forwardOf(session: Session, pod: TreeMap, { local, remote }: PortPair): Forward | Refusal {
  if (Number(local) > LARGEST_PORT) return outOfRange('local', local)
  if (Number(remote) > LARGEST_PORT) return outOfRange('remote', remote)
  if (remote === '' || Number(remote) === 0) return refuse('remote port must be > 0')
  return {
    local: Number(local) || anyPort(session),
    namespace: String(treeAt(pod, 'metadata', 'namespace') ?? namespaceOf(session)),
    pod: String(treeAt(pod, 'metadata', 'name')),
    port: Number(remote),
  }
}

const podPath = (namespace: string, name: string): string => `/api/v1/namespaces/${namespace}/pods/${name}`

/** Fetches the Pod again and requires it to be Running. */
function idleProblem(session: Session, path: string): Refusal | undefined {
  const pod = ask(session, { method: 'GET', path, accept: ACCEPT_TYPED })
  if (isRefusal(pod)) return pod
  const phase = treeAt(pod, 'status', 'phase')
  return phase === 'Running'
    ? undefined
    : refuse(`unable to forward port because pod is not running. Current status=${String(phase)}`)
}

/** Opens the stream through the API server to the Pod's kubelet. */
function connect(session: Session, path: string): Refusal | undefined {
  const answer = send(session, { method: 'POST', path: `${path}/portforward`, streams: true, body: {} })
  if (isRefusal(answer) || answer.code < 400) return isRefusal(answer) ? answer : undefined
  const refusal = refusedByServer(statusOf(answer))
  const why = refusal.by === 'server' ? refusal.message : ''
  return refuse(`error upgrading connection: unable to upgrade connection: ${why}`)
}

const forwardText = ({ local, port }: Forward): string =>
  ['127.0.0.1', '[::1]'].map((address) => `Forwarding from ${address}:${local} -> ${port}\n`).join('')

function run(invocation: Invocation): Ending {
  const { args, path, session } = invocation
  if (args.length < 2) return usageRefusal(path, 'TYPE/NAME and list of ports are required for port-forward')
  const late = podTimeoutProblem(invocation)
  if (late) return late
  const found = findObjects(session, { args: args.slice(0, 1), defaultType: 'pods' })
  if (isRefusal(found)) return found
  if (found.refusals[0]) return found.refusals[0]
  const { object } = found.targets[0]!
  const choice = podFor(session, object, namespaceOf(session), false)
  if (isRefusal(choice)) return choice
  const { pod } = choice
  const pairs = args.slice(1).map((text) => {
    const pair = pairOf(text)
    return object.kind === 'Service' ? servicePair(object, pod, pair) : podPair(pod, pair)
  })
  return pairs.find(isRefusal) ?? forward(session, pod, pairs as readonly PortPair[])
}

function forward(session: Session, pod: TreeMap, pairs: readonly PortPair[]): Ending {
  const namespace = String(treeAt(pod, 'metadata', 'namespace') ?? namespaceOf(session))
  const path = podPath(namespace, String(treeAt(pod, 'metadata', 'name')))
  const idle = idleProblem(session, path)
  if (idle) return idle
  const forwards = pairs.map((pair) => forwardOf(session, pod, pair))
  const problem = forwards.find(isRefusal) ?? connect(session, path)
  if (problem) return problem
  for (const one of forwards as readonly Forward[]) say(session, forwardText(one))
  return stay({ forwards })
}

export const portForwardCommand = awaitingPods({
  name: 'port-forward',
  usage: 'TYPE/NAME [options] [LOCAL_PORT:]REMOTE_PORT [...[LOCAL_PORT_N:]REMOTE_PORT_N]',
  short: 'Forward one or more local ports to a pod',
  group: 'Troubleshooting and Debugging Commands',
  help: 'Forward local ports to a Pod until you press Ctrl-C. Append & to run it in the background, then use curl localhost:PORT.',
  examples: ['kubectl port-forward pod/web 8080:80 &', 'kubectl port-forward service/web 8080:80 &'],
  flags: {
    address: { kind: 'stringSlice', default: '[localhost]', help: 'The addresses to listen on.' },
    ...POD_TIMEOUT_FLAG,
  },
  run,
  follow: (_invocation, progress) => stay(progress),
  complete: podThenPort,
})
