/** Finds out whether a simulated Pod listens on a port. */
import { matchesSelector } from '../../../api/selector.ts'
import type { Pod, Service } from '../../../api/types.generated.ts'
import { machinesOf } from '../../../cluster/network.ts'
import type { World } from '../../../cluster/world.ts'
import { listObjects } from '../../../etcd/store.ts'
import { conditionOf } from '../../../kinds/core/pod/pod-state.ts'
import { mentionsPort } from '../../../links/pod-ports.ts'
import { connect } from '../../../node/network/trace.ts'
import { memoize, optimizationsEnabled } from '../../../std/cache.ts'
import type { DecodedManifest } from '../../model/objects/workload.ts'

const externalIpsIn = memoize(
  (world: World) =>
    new Set(
      (listObjects(world.server.store, 'services') as readonly Service[]).flatMap(({ spec }) => spec.externalIPs ?? []),
    ),
)

/**
 * Fast path: a connection to a Pod's own address is not refused if the Pod listens and no Service claims that address.
 * A packet trace would first compute the rules of every Service on the Pod's node.
 * `engine/check/plain-check/optimizations.long.test.ts` compares both modes.
 */
function listensAtOwnAddress(world: World, { metadata, spec, status }: Pod, port: number): boolean {
  const node = spec.nodeName ?? ''
  const address = status?.podIP ?? ''
  if (!optimizationsEnabled() || spec.hostNetwork || externalIpsIn(world).has(address)) return false
  return machinesOf(world).listens({ kind: 'pod', node, uid: metadata.uid }, 'tcp', address, port)
}

export function refusesConnections(world: World, pod: Pod, port: number): boolean {
  if (listensAtOwnAddress(world, pod, port)) return false
  const from = { kind: 'machine', node: pod.spec.nodeName ?? '' } as const
  return connect(machinesOf(world), from, pod.status?.podIP ?? '', port).verdict.outcome === 'closed'
}

/** Whether the Pod is ready and refuses connections to a port that nothing in it mentions. */
export const lacksPort = (world: World, pod: Pod, port: number): boolean =>
  conditionOf(pod, 'Ready')?.status === 'True' &&
  !pod.spec.containers.some((container) => mentionsPort(container, port)) &&
  refusesConnections(world, pod, port)

/** The target port on which all Pods of a Service refuse connections, although they are ready and nothing in them mentions it. */
export function refusedTargetPort(
  world: World,
  { namespace, object }: Pick<DecodedManifest<Service>, 'namespace' | 'object'>,
  port: number | undefined,
): number | undefined {
  const { ports = [], selector, clusterIP } = object.spec ?? {}
  const called = ports.find((one) => one?.port === port && (one.protocol ?? 'TCP') === 'TCP')
  const target = called && (called.targetPort || called.port)
  if (typeof target !== 'number' || !selector || clusterIP === 'None') return undefined
  const pods = (listObjects(world.server.store, 'pods', namespace) as readonly Pod[]).filter(({ metadata }) =>
    matchesSelector({ matchLabels: selector }, metadata.labels ?? {}),
  )
  return pods.length > 0 && pods.every((pod) => lacksPort(world, pod, target)) ? target : undefined
}
