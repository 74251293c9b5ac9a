/**
 * Draws the route of requests for the topics that have a client (see `topic.ts`). If a customer calls `web`, and `web`
 * calls `db`, the route is: the Service `web`, its Pods, the Service `db`, and its Pods. Each link says whether
 * requests flow or fail.
 *
 * The route comes from the call graph (`engine/traffic/graph.ts`), in which a branch is one place where a request may
 * go, and a handler is what a server does with it. A proxy whose Pod is not drawn, such as an Ingress controller, is
 * skipped.
 */
import type { Pod, Service } from '../../../../api/types.generated.ts'
import { isUrl, parseDestination } from '../../../../conditions/connections/connections.ts'
import { type Snapshot, visibleObjects } from '../../../../conditions/functions/objects.ts'
import { selectedPods } from '../../../../diagnosis/lookup/selected-pods.ts'
import { isPodTerminal } from '../../../../kinds/core/pod/pod-state.ts'
import { counted } from '../../../../std/plural.ts'
import type { Millis } from '../../../../std/time.ts'
import type { Branch, CallGraph, Handler, TrafficCause, TrafficReason } from '../../../../traffic/graph.ts'
import { type ServerLoad, serverLoads } from '../../../../traffic/statistics.ts'
import { isReadyReplica } from '../../../deploy/monitor/workload.ts'
import type { Sentence } from '../../../model/runs/recorded-run.ts'
import type { LinkState, PartState } from '../../../model/runs/run-frames.ts'
import { objectsTitled } from '../../causes/words/requests.ts'
import { say } from '../../causes/words/sentences.ts'
import { untranslated } from '../properties/phrases.ts'
import { type Description, joinDescriptions, partIdFor } from './topic.ts'

export const REASON_WORDS: Readonly<Record<TrafficReason, Sentence>> = {
  'unknown-host': say('name not found', '域名无法解析'),
  'dns-unavailable': say('DNS does not answer', 'DNS无应答'),
  'no-backend-nodes': say('no eligible node', '没有可用节点'),
  'no-endpoints': say('no ready Pod', '没有就绪的Pod'),
  'no-route': say('no route', '没有路由'),
  refused: say('refused', '连接被拒绝'),
  unreachable: say('no answer', '无响应'),
  denied: say('NetworkPolicy', 'NetworkPolicy'),
  'proxy-down': say('mesh proxy is down', '网格代理未运行'),
  'call-cycle': say('cycle of calls', '循环调用'),
  status: say('error status', '错误状态码'),
  aborted: say('request aborted', '请求被中断'),
  'too-many-connections': say('too many connections', '连接数过多'),
  hung: say('no answer', '无响应'),
  'cpu-saturated': say('short of CPU', 'CPU不足'),
  'workers-busy': say('all workers busy', '工作线程全部繁忙'),
  'slow-network': say('slow network', '网络缓慢'),
  'slow-server': say('slow server', '服务器响应缓慢'),
}

/**
 * The text of a Service's box. It may have no endpoint despite a ready Pod, until the proxies have learnt of that Pod.
 */
function serviceState(selected: number, ready: number, hasNoEndpoint: boolean): Pick<PartState, 'text' | 'status'> {
  if (selected === 0) return { status: 'bad', text: say('no matching Pod', '没有匹配的Pod') }
  if (ready === 0) return { status: 'bad', text: REASON_WORDS['no-endpoints'] }
  if (hasNoEndpoint) return { status: 'bad', text: say('no endpoint', '没有端点') }
  return { text: say(counted(ready, 'ready Pod'), `${ready}个就绪的Pod`) }
}

/** A Service, with an idle link to each Pod that it selects. */
function describeService(
  { world }: Snapshot,
  service: Service,
  row: 'middle' | 'bottom',
  hasNoEndpoint = false,
): Description {
  const id = partIdFor(service)
  const pods = selectedPods(world, service).filter((pod) => !isPodTerminal(pod))
  const ready = pods.filter(isReadyReplica).length
  const state = service.spec.selector && serviceState(pods.length, ready, hasNoEndpoint)
  return {
    parts: [{ id, kind: 'Service', row, title: untranslated(id), ...state }],
    links: pods.map((pod) => ({ from: id, to: partIdFor(pod), type: 'idle' })),
  }
}

/** A destination that is no Service. */
function describeHost(destination: string): Description {
  const title = untranslated(isUrl(destination) ? parseDestination(destination).host : destination)
  return { parts: [{ id: `Host ${title.en}`, kind: 'Host', row: 'middle', title }], links: [] }
}

interface RouteWalk {
  readonly snapshot: Snapshot
  readonly graph: CallGraph
  readonly loads: readonly ServerLoad[]
  /** A mere connection makes no calls, and succeeds with a container that hangs. */
  readonly sendsRequests: boolean
  readonly pods: ReadonlyMap<string | undefined, Pod>
  /** A server is marked as slow if its own work on a request takes this long. */
  readonly slowFrom: Millis
  /** The handlers whose calls have been followed. */
  readonly followed: Set<string | undefined>
}

/**
 * Finds the Service that selects the Pod, or that the failure names. One with a cluster IP is preferred to a headless
 * one.
 */
function serviceOfBranch(
  { snapshot }: RouteWalk,
  pod: Pod | undefined,
  failure: TrafficCause | undefined,
): Service | undefined {
  const { world } = snapshot
  const services = visibleObjects(snapshot, 'services') as readonly Service[]
  const [failing] = objectsTitled(world, failure ? [failure.subject] : [])
  const leading = services.filter(
    (one) => one === failing || (pod && one.spec.selector && selectedPods(world, one).includes(pod)),
  )
  return leading.find(({ spec }) => spec.clusterIP !== 'None') ?? leading[0]
}

function linkFor(from: string, to: string, reason: TrafficReason | undefined): LinkState {
  if (!reason) return { from, to, type: 'flowing' }
  return {
    from,
    to,
    type: reason === 'denied' ? 'blocked' : 'failing',
    ...(reason === 'unreachable' && { isUnreachable: true }),
  }
}

/**
 * Adjusts the link to a server to the traffic: idle if it gets no requests, and `bad` if it is slow or gets more than
 * it can serve.
 */
function withLoad({ loads, slowFrom }: RouteWalk, handler: Handler | undefined, link: LinkState): LinkState {
  if (loads.length === 0 || link.type !== 'flowing') return link
  const load = loads.find((one) => one.server === handler?.server)
  if (!load) return { ...link, type: 'idle' }
  if (handler!.latency + handler!.cpu >= slowFrom) return { ...link, status: 'bad', isSlow: true }
  return load.rate > load.capacity ? { ...link, status: 'bad' } : link
}

/**
 * Draws one branch: its Service, the link to its Pod, and then the branches that this Pod calls.
 * @param caller The ID of the calling Pod. Without one, the requests come from the client, which has dialled `entry`.
 */
function describeBranch(walk: RouteWalk, branch: Branch, caller: string | undefined, entry?: Service): Description {
  const { snapshot, graph, sendsRequests, pods, followed } = walk
  const handler = branch.handler === undefined ? undefined : graph.handlers[branch.handler]!
  const server = handler && graph.servers[handler.server]!
  const pod = pods.get(server?.pod ?? branch.pod)
  const calls = sendsRequests && handler && !followed.has(branch.handler) ? handler.calls : []
  followed.add(branch.handler)
  const downstream = calls
    .flatMap(({ route }) => graph.routes[route]!)
    .map((next) => describeBranch(walk, next, pod ? partIdFor(pod) : caller))
  const service = entry ?? serviceOfBranch(walk, pod, branch.failure)
  if (!service) return joinDescriptions(downstream)
  const serverFailure = server?.hungUntil === undefined ? handler?.failure?.reason : 'hung'
  const reason = branch.failure?.reason ?? (sendsRequests ? serverFailure : undefined)
  const id = partIdFor(service)
  const { parts, links } = describeService(snapshot, service, caller ? 'bottom' : 'middle', reason === 'no-endpoints')
  const toPod = pod && reason !== 'denied' ? [withLoad(walk, handler, linkFor(id, partIdFor(pod), reason))] : []
  const fromCaller = caller ? [linkFor(caller, id, reason)] : []
  return joinDescriptions([{ parts, links: [...fromCaller, ...toPod, ...links] }, ...downstream])
}

/**
 * Draws the whole route of a source. The first part is where the client's requests enter. Of two links with the same
 * ends, the first counts, so the links are sorted with the worst first.
 */
export function describeRoute(
  snapshot: Snapshot,
  graph: CallGraph,
  { name, url }: { readonly name: string; readonly url: string },
  entry: Service | undefined,
  slowFrom: Millis = Number.POSITIVE_INFINITY,
): Description {
  const visible = visibleObjects(snapshot, 'pods') as readonly Pod[]
  const pods = new Map(visible.map((pod) => [pod.metadata.uid, pod]))
  const { traffic } = snapshot.world
  const loads = traffic?.graph === graph ? serverLoads(traffic) : []
  const walk: RouteWalk = { snapshot, graph, loads, pods, slowFrom, sendsRequests: isUrl(url), followed: new Set() }
  const branches = graph.routes[graph.sources[name] ?? ''] ?? []
  const { parts, links } = joinDescriptions(branches.map((branch) => describeBranch(walk, branch, undefined, entry)))
  if (parts.length === 0) return entry ? describeService(snapshot, entry, 'middle') : describeHost(url)
  const order = ['blocked', 'failing', 'flowing', 'idle']
  return { parts, links: links.toSorted((one, other) => order.indexOf(one.type) - order.indexOf(other.type)) }
}
