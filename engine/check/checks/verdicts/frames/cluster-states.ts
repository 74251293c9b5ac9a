/**
 * Reads from a world how the player should draw each node and Pod, such as cordoned, starting or evicted. The states
 * are keyed by label, which is `web`, or `shop/web` outside the default namespace.
 */

import { controllerOf, isDeleting, type KubeObject, keyFor } from '../../../../api/object.ts'
import type { Pod } from '../../../../api/types.generated.ts'
import { POD_TEMPLATE_HASH_LABEL, REVISION_HASH_LABEL } from '../../../../api/well-known-names.ts'
import type { World } from '../../../../cluster/world.ts'
import {
  allContainerStatuses,
  reportsReady,
  runningPods,
  type Snapshot,
  visibleObjects,
} from '../../../../conditions/functions/objects.ts'
import { clusterNodes, isNodeUp, zoneOf } from '../../../../diagnosis/lookup/cluster-state.ts'
import { topWorkloadOf } from '../../../../diagnosis/model/pod-owner.ts'
import { isPodReady, isPodTerminal } from '../../../../kinds/core/pod/pod-state.ts'
import { podStatusText } from '../../../../kinds/core/pod/table.ts'
import { containerKillFacts, hasRunningContainer } from '../../../../search/faults/pod-faults.ts'
import { memoize } from '../../../../std/cache.ts'
import { sum } from '../../../../std/lists.ts'
import { serverLoads } from '../../../../traffic/statistics.ts'
import type { NodeState, PodState } from '../../../model/runs/run-frames.ts'
import { isOnLostNode } from '../../causes/words/pods.ts'

export type LabelledStates<State> = ReadonlyMap<string, State>

type FrameView = Pick<Snapshot, 'world' | 'added'>

const labelFor = (namespace: string | undefined, name: string): string =>
  namespace === 'default' ? name : keyFor(namespace, name)

const objectLabel = ({ metadata }: KubeObject): string => labelFor(metadata.namespace, metadata.name)

/** Returns the state of each node. Its zone is noted only if the nodes are in several zones. */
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
        ...(hasZones && zones[index] !== undefined && { zone: zones[index] }),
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

/** Says why a deleted or finished Pod ends, or that it still runs because its node has not heard of the deletion. */
function endingStatusOf(world: World, pod: Pod): PodState['status'] {
  if (isDeleting(pod) && isOnLostNode(world, pod) && hasRunningContainer(world, pod)) return 'unlisted'
  const reason = pod.status?.conditions?.find(({ type }) => type === 'DisruptionTarget')?.reason
  if (!reason) return undefined
  return reason === 'PreemptionByScheduler' ? 'preempted' : 'evicted'
}

function isHung(world: World, pod: Pod): boolean {
  const names = pod.spec.containers.map(({ name }) => name)
  return containerKillFacts(world, pod, names).some(({ container }) =>
    world.faults.hangs!.some((hang) => hang.container === container && hang.until > world.now),
  )
}

/** The UIDs of the Pods that get more requests than they can serve. */
const overloadedPods = memoize((traffic: NonNullable<World['traffic']>): readonly string[] =>
  serverLoads(traffic).flatMap(({ server, rate, capacity }) =>
    rate > capacity ? traffic.graph.servers[server]!.pod : [],
  ),
)

/** Says what is happening to a Pod, including what the API does not show, such as a container that hangs. */
function detailedStatusOf(world: World, pod: Pod, { type, restarts, statusText }: PodState): PodState['status'] {
  if (isDeleting(pod) || isPodTerminal(pod)) return endingStatusOf(world, pod)
  if (type === 'failing') return ['Error', 'Unknown'].includes(statusText) ? 'crashed' : undefined
  if (pod.status?.phase !== 'Running') return 'starting'
  if (world.faults.hangs && isHung(world, pod)) return 'hung'
  // The container of a Job ends just before its Pod does.
  if (pod.spec.restartPolicy === 'Always' && !hasRunningContainer(world, pod)) return 'crashed'
  if (world.traffic && overloadedPods(world.traffic).includes(pod.metadata.uid)) return 'overloaded'
  return type === 'not-ready' && restarts > 0 ? 'restarting' : undefined
}

function podStateOf(world: World, pod: Pod): PodState {
  // A script that creates Pods may end their names with a random number. So `worker-4711` is treated as if it had the
  // `generateName` `worker-`.
  const { name, generateName = /^.+-(?=\d{3,}$)/.exec(name)?.[0], labels = {} } = pod.metadata
  const workload = topWorkloadOf(world, pod)
  const hash = labels[POD_TEMPLATE_HASH_LABEL] ?? labels[REVISION_HASH_LABEL]
  const owner = workload === pod ? generateName?.replace(/-$/, '') : workload.metadata.name
  const state = {
    type: podTypeOf(pod),
    statusText: podStatusText(pod),
    restarts: sum(allContainerStatuses(pod).map(({ restartCount }) => restartCount)),
    ...(pod.spec.nodeName && { node: pod.spec.nodeName }),
    ...(generateName && owner && controllerOf(pod)?.kind !== 'StatefulSet' && { owner }),
    ...(hash && { revision: `${objectLabel(workload)} ${hash}` }),
  }
  const status = detailedStatusOf(world, pod, state)
  return status ? { ...state, status } : state
}

/**
 * Returns the state of each Pod, including those that still run after the API server has forgotten them. If the
 * replacement of such a Pod has taken its name, its label also has its node: `db-0 (node-1)`.
 */
export function podStates(view: FrameView): LabelledStates<PodState> {
  const stored = visibleObjects(view, 'pods') as readonly Pod[]
  const states = new Map(stored.map((pod) => [objectLabel(pod), podStateOf(view.world, pod)]))
  const uids = new Set(stored.map(({ metadata }) => metadata.uid))
  for (const pod of runningPods(view) as readonly Pod[]) {
    if (uids.has(pod.metadata.uid) || !pod.metadata.resourceVersion) continue
    const label = objectLabel(pod)
    states.set(states.has(label) ? `${label} (${pod.spec.nodeName})` : label, {
      ...podStateOf(view.world, pod),
      status: 'unlisted',
    })
  }
  return states
}
