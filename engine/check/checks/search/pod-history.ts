/** Records when and where each Pod ran in a run without faults, so that faults can be planned for when it is there. */
import { keyOf } from '../../../api/object.ts'
import type { Pod } from '../../../api/types.generated.ts'
import { allPods, type World } from '../../../cluster/world.ts'
import { isVisible } from '../../../conditions/functions/objects.ts'
import { collectionOf } from '../../../etcd/store.ts'
import { isPodActive, isPodReady } from '../../../kinds/core/pod/pod-state.ts'
import { hasRunningContainer } from '../../../search/faults/pod-faults.ts'
import type { Millis } from '../../../std/time.ts'
import { nodeOf } from '../../deploy/monitor/workload.ts'
import type { InitialState } from '../run/check-run.ts'
import { identityOfPod, workloadOfPod } from '../run/pod-workload.ts'

/** How far a Pod has come. */
export const POD_STAGES = { created: 0, running: 1, ready: 2 } as const

/** A time in which a Pod stayed in one stage on one node. Times count from the start of the run. */
export interface PodPeriod {
  /** `namespace/name` */
  readonly pod: string
  readonly workload: string
  readonly identity: string
  /** It comes from the Check's manifests or steps, and not with the cluster. */
  readonly isUnderTest: boolean
  readonly node: string
  readonly stage: number
  /** Negative for the state in which the run starts. */
  readonly from: Millis
  until: Millis
}

export interface PodHistory {
  readonly periods: readonly PodPeriod[]
  readonly observe: (before: World, after: World) => void
}

function stageOf(world: World, pod: Pod): number {
  if (!hasRunningContainer(world, pod)) return POD_STAGES.created
  return isPodReady(pod) ? POD_STAGES.ready : POD_STAGES.running
}

const storedPods = ({ server }: World): unknown => collectionOf(server.store, 'pods')

export function podHistoryFrom(initial: InitialState): PodHistory {
  const periods: PodPeriod[] = []
  const appliedKeys = new Set(initial.applied.map(({ key }) => key))
  let ongoing = new Map<string, PodPeriod>()
  const describe = (world: World, pod: Pod) => {
    const workload = workloadOfPod(world, pod)
    // The manifests may have workloads in kube-system, which conditions do not list.
    const isUnderTest = isVisible(initial, pod) || appliedKeys.has(workload.split(' ')[1]!)
    return { pod: keyOf(pod), workload, identity: identityOfPod(world, pod), isUnderTest }
  }
  const record = (world: World, at: Millis): void => {
    const current = new Map<string, PodPeriod>()
    for (const pod of allPods(world).filter(isPodActive)) {
      const previous = ongoing.get(pod.metadata.uid)
      const stage = stageOf(world, pod)
      const node = nodeOf(pod)
      const isSame = previous?.stage === stage && previous.node === node
      const period = isSame
        ? previous
        : { ...(previous ?? describe(world, pod)), stage, node, from: at, until: Infinity }
      if (!isSame) periods.push(period)
      current.set(pod.metadata.uid, period)
    }
    for (const [uid, period] of ongoing) if (current.get(uid) !== period) period.until = at
    ongoing = current
  }
  record(initial.world, -1)
  return {
    periods,
    observe(before, after) {
      const hasChanged = before.machines !== after.machines || storedPods(before) !== storedPods(after)
      if (hasChanged) record(after, after.now - initial.world.now)
    },
  }
}
