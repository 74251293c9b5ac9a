/** Implements the injected faults that delete a Pod, slow down its network, or kill or hang its containers. */
import type { Pod } from '../../api/types.generated.ts'
import type { Fact } from '../../cluster/fact.ts'
import { machineOf, type World } from '../../cluster/world.ts'
import { getObject } from '../../etcd/store.ts'
import { isSidecar } from '../../node/kubelet/kuberuntime/container-kind.ts'
import { runningContainer } from '../../node/session.ts'
import { hasSorted } from '../../std/sorted.ts'
import { FAULT_DEFAULTS, type FaultSettings } from './fault.ts'

const FAULT_USER = 'kubefold-check'

export function deletePod({ target }: FaultSettings): readonly Fact[] {
  const [namespace, name] = target.split('/')
  const path = `/api/v1/namespaces/${namespace}/pods/${name}`
  const request = { method: 'DELETE', path, headers: { 'user-agent': 'kubefold-check' }, body: '' }
  return [{ type: 'http/arrived', request, user: { name: FAULT_USER, groups: ['system:masters'] } }]
}

/** Whether `deletePod` made this fact. A Check's own commands go through a terminal. */
export const isPodDeletionFault = (fact: Fact): boolean =>
  fact.type === 'http/arrived' &&
  fact.user?.name === FAULT_USER &&
  fact.request.method === 'DELETE' &&
  fact.request.path.includes('/pods/')

type KillFact = Extract<Fact, { type: 'process/killed' }>

/** One fact for each of the named containers that is running. */
export function containerKillFacts(world: World, pod: Pod, names: readonly string[]): readonly KillFact[] {
  const machine = pod.spec.nodeName
  if (!machine || !hasSorted(world.machines, machine)) return []
  const { uid } = pod.metadata
  return names.flatMap((name) => {
    const container = runningContainer(machineOf(world, machine), uid, name)
    return container === undefined ? [] : [{ type: 'process/killed', machine, pod: uid, container }]
  })
}

/** The containers that run for as long as the Pod does. */
const lastingContainers = ({ spec: { containers, initContainers = [] } }: Pod): readonly string[] =>
  [...containers, ...initContainers.filter(isSidecar)].map(({ name }) => name)

/** What the node really runs, which the Pod's status may not show yet. */
export const hasRunningContainer = (world: World, pod: Pod): boolean =>
  !hasSorted(world.faults.down, pod.spec.nodeName ?? '') &&
  containerKillFacts(world, pod, lastingContainers(pod)).length > 0

export function killContainers({ target, container }: FaultSettings, world: World): readonly KillFact[] {
  const pod = getObject(world.server.store, 'pods', target) as Pod | undefined
  return pod ? containerKillFacts(world, pod, container === undefined ? lastingContainers(pod) : [container]) : []
}

export const hangContainers = (fault: FaultSettings, world: World): readonly Fact[] =>
  killContainers(fault, world).map(({ machine, pod, container }) => ({
    type: 'container/hung',
    machine,
    pod,
    container,
    duration: fault.duration,
  }))

export function delayNetwork(
  { target, duration, delay = FAULT_DEFAULTS.delay }: FaultSettings,
  world: World,
): readonly Fact[] {
  const pod = getObject(world.server.store, 'pods', target) as Pod | undefined
  const machine = pod?.spec.nodeName ?? target
  if (!hasSorted(world.machines, machine)) return []
  return [{ type: 'network/delayed', machine, ...(pod && { pod: pod.metadata.uid }), delay, duration }]
}
