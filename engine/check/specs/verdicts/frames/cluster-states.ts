/**
 * Reads what a frame shows from the cluster: the state of each node, Pod and Service port, by its label. A label is the name under which
 * the HTML report shows an object: `web`, `shop/web`, or `shop/web:80` for a Service port.
 *
 * Left out: for a Service, NetworkPolicies and traffic policies, which depend on the client.
 */

import { controllerOf, isDeleting, type KubeObject, keyFor } from '../../../../api/object.ts'
import type { Pod, Service } from '../../../../api/types.generated.ts'
import { proxyBackendsOf, type ServiceTarget } from '../../../../cluster/traffic/observer/backends.ts'
import { requestFailuresAt } from '../../../../cluster/traffic/observer/failures.ts'
import { sharedInformerOf, type World } from '../../../../cluster/world.ts'
import {
  allContainerStatuses,
  reportsReady,
  type Snapshot,
  visibleObjects,
} from '../../../../conditions/functions/objects.ts'
import { clusterNodes, isNodeUp, zoneOf } from '../../../../diagnosis/lookup/cluster-state.ts'
import { topWorkloadOf } from '../../../../diagnosis/model/pod-owner.ts'
import { isPodReady, isPodTerminal } from '../../../../kinds/core/pod/pod-state.ts'
import { podStatusText } from '../../../../kinds/core/pod/table.ts'
import type { Service as ProxiedService } from '../../../../node/proxy/objects.ts'
import { servicePorts } from '../../../../node/proxy/service-port.ts'
import { sum } from '../../../../std/lists.ts'
import { isForMetrics } from '../../../deploy/monitor/routes.ts'
import { FRAME_LIMITS, type NodeState, type PodState, type ServiceState } from '../../../model/run-frames.ts'

export type LabelledStates<State> = ReadonlyMap<string, State>

type FrameView = Pick<Snapshot, 'world' | 'added'>

const labelFor = (namespace: string | undefined, name: string): string =>
  namespace === 'default' ? name : keyFor(namespace, name)

const objectLabel = ({ metadata }: KubeObject): string => labelFor(metadata.namespace, metadata.name)

/** Zones are noted only if the nodes differ in them. */
export function nodeStates(world: World): LabelledStates<NodeState> {
  const nodes = clusterNodes(world)
  const zones = nodes.map(zoneOf)
  const hasZones = new Set(zones).size > 1
  return new Map(
    nodes.map((node, index) => [
      node.metadata.name,
      {
        isReady: reportsReady(node),
        isDown: !isNodeUp(world, node.metadata.name),
        isCordoned: node.spec?.unschedulable === true,
        ...(hasZones &&
          zones[index] !== undefined && { note: { en: `zone ${zones[index]}`, 'zh-cn': `可用区 ${zones[index]}` } }),
      },
    ]),
  )
}

const NORMAL_WAITING_REASONS = ['ContainerCreating', 'PodInitializing']

function podTypeOf(pod: Pod): PodState['type'] {
  if (pod.status?.phase === 'Failed') return 'failing'
  if (isDeleting(pod)) return 'terminating'
  if (isPodTerminal(pod)) return 'completed'
  if (isPodReady(pod)) return 'ready'
  const isFailing = allContainerStatuses(pod).some(({ state }) =>
    state?.waiting?.reason ? !NORMAL_WAITING_REASONS.includes(state.waiting.reason) : state?.terminated?.exitCode,
  )
  return isFailing ? 'failing' : 'not-ready'
}

const podStateOf = (world: World, pod: Pod): PodState => ({
  type: podTypeOf(pod),
  statusText: podStatusText(pod),
  restarts: sum(allContainerStatuses(pod).map(({ restartCount }) => restartCount)),
  ...(pod.spec.nodeName && { node: pod.spec.nodeName }),
  ...(pod.metadata.generateName &&
    controllerOf(pod)?.kind !== 'StatefulSet' && { owner: topWorkloadOf(world, pod).metadata.name }),
})

export const podStates = (view: FrameView): LabelledStates<PodState> =>
  new Map(visibleObjects(view, 'pods').map((pod) => [objectLabel(pod), podStateOf(view.world, pod as Pod)]))

/** The `type` of the result says which requests to the port fail: `all`, `some` or `none`. */
function serviceStateOf(world: World, target: ServiceTarget): ServiceState {
  const receiving = proxyBackendsOf(sharedInformerOf(world, 'kube-proxies').seen, target)
  const failures = requestFailuresAt(world, receiving)
  const backends = receiving
    .map((backend) => {
      const reason = failures.find((failure) => failure.backend === backend)?.cause.reason
      return { pod: labelFor(target.service.metadata.namespace, backend.name), ...(reason && { failure: reason }) }
    })
    // Failing backends come first, so that the limit below leaves out healthy ones.
    .sort((one, other) => Number(!one.failure) - Number(!other.failure))
  // A failure with a path leaves the other paths of its Pod working. Without backends, both counts are 0 and all
  // requests fail.
  const failsAll = failures.filter(({ path }) => path === undefined).length === receiving.length
  const typeIfServed = failures.length > 0 ? 'some' : 'none'
  return {
    type: failsAll ? 'all' : typeIfServed,
    backends: backends.slice(0, FRAME_LIMITS.backends),
    omittedBackends: Math.max(0, backends.length - FRAME_LIMITS.backends),
  }
}

/** The TCP ports of the Services that select Pods, except those for metrics. */
export function serviceStates(view: FrameView): LabelledStates<ServiceState> {
  const services = visibleObjects(view, 'services') as readonly Service[]
  const selecting: readonly Service[] = services.filter(({ spec }) => Object.keys(spec?.selector ?? {}).length > 0)
  return new Map(
    (selecting as readonly ProxiedService[]).flatMap((service) =>
      servicePorts(service)
        .filter(({ protocol, portName }) => protocol === 'tcp' && !isForMetrics(service.metadata.name, portName))
        .map(
          (port) => [`${objectLabel(service)}:${port.port}`, serviceStateOf(view.world, { service, port })] as const,
        ),
    ),
  )
}
