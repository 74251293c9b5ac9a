/** Properties of priority and preemption. */
import type { Node, Pod } from '../api/types.generated.ts'
import { storeOf, type World } from '../cluster/world.ts'
import { changesSince, compactedTo, type LoggedChange, listObjects } from '../etcd/store.ts'
import { eachStep, eventually, type Property } from '../search/property.ts'
import { minutes } from '../std/time.ts'
import { milli, podsOn, requestedCpu } from './pod.ts'
import { hasNodes } from './preconditions.ts'
import { forEach } from './violations.ts'

const priorityOf = ({ spec }: Pod): number => spec.priority ?? 0

const isVictim = (pod: unknown): boolean =>
  (pod as Pod | undefined)?.status?.conditions?.some(({ reason }) => reason === 'PreemptionByScheduler') ?? false

const isPreemption = ({ before, after }: LoggedChange): boolean => isVictim(after) && !isVictim(before)

/** Includes the retained history, because the preemptor may have been deleted or bound since the scheduler saw it. */
function recentlyPending(world: World): readonly Pod[] {
  const store = storeOf(world)
  const earlier = (changesSince(store, compactedTo(store)) ?? []).flatMap(({ resource, before }) =>
    resource === 'pods' && before ? [before as Pod] : [],
  )
  return [...listObjects(store, 'pods'), ...earlier].filter(({ spec }) => !spec.nodeName)
}

/** Whether only CPU and taints decide where the Pod fits. */
const needsOnlyCpu = ({ spec }: Pod): boolean =>
  !spec.affinity &&
  !spec.nodeSelector &&
  !spec.topologySpreadConstraints &&
  !spec.schedulingGates &&
  !spec.resourceClaims &&
  !spec.initContainers &&
  spec.schedulerName === 'default-scheduler' &&
  spec.preemptionPolicy !== 'Never' &&
  (spec.volumes ?? []).every(({ projected }) => projected) &&
  spec.containers.every(
    ({ ports = [], resources }) =>
      ports.every(({ hostPort }) => !hostPort) && Object.keys(resources?.requests ?? {}).every((key) => key === 'cpu'),
  )

function fitsAfterPreemption(world: World, pod: Pod, { metadata, spec, status }: Node): boolean {
  if (spec?.unschedulable || (spec?.taints ?? []).length > 0) return false
  const staying = podsOn(world, metadata.name).filter((other) => priorityOf(other) >= priorityOf(pod))
  const cpu = [pod, ...staying].reduce((sum, one) => sum + requestedCpu(one.spec), 0)
  return cpu <= milli(status?.allocatable?.['cpu'] ?? '0') && staying.length < Number(status?.allocatable?.['pods'])
}

function needlesslyPending(pod: Pod, world: World): string | undefined {
  if (pod.spec.nodeName || !needsOnlyCpu(pod)) return undefined
  const node = listObjects(storeOf(world), 'nodes').find((one) => fitsAfterPreemption(world, pod, one))
  return node && `it is Pending, although it fits on ${node.metadata.name} without the Pods of lower priority`
}

export const preemptionProperties: readonly Property[] = [
  eachStep('a Pod is preempted only for a Pod of higher priority', {
    because: 'Pods of equal priority would preempt each other without end',
    appliesTo: hasNodes,
    of: 'pods',
    exercised: isPreemption,
    check: (change, world) =>
      isPreemption(change) && !recentlyPending(world).some((pod) => priorityOf(pod) > priorityOf(change.after as Pod))
        ? 'no Pod of higher priority was waiting for a node'
        : undefined,
  }),
  eventually('no Pod stays Pending while a node has room for it, or runs Pods of lower priority in its place', {
    because: 'the scheduler retries unschedulable Pods, and preempts for them',
    within: minutes(8),
    appliesTo: hasNodes,
    of: 'pods',
    exercised: isPreemption,
    check: forEach('pods', needlesslyPending),
  }),
]
