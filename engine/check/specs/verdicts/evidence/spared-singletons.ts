/** Finds the workloads whose only Pod the node autoscaler may evict, but did not. Which nodes it removes is partly chance. */

import type { Pod } from '../../../../api/types.generated.ts'
import { needsEviction } from '../../../../cluster/evict-pods.ts'
import { blocksScaleDown, SYSTEM_POD_TIMEOUT } from '../../../../cluster/node-pools/drainability.ts'
import { allPods, type World } from '../../../../cluster/world.ts'
import type { Snapshot } from '../../../../conditions/functions/objects.ts'
import { isPodActive } from '../../../../kinds/core/pod/pod-state.ts'
import { groupBy } from '../../../../std/group-by.ts'
import { getSorted } from '../../../../std/sorted.ts'
import type { Expectation } from '../../file/check-file.ts'
import { workloadOfPod } from '../../run/pod-workload.ts'
import { podsInvolvedIn } from './involved-pods.ts'

/** A Pod in kube-system keeps its node only for a time, which is longer than most runs. */
function mayBeEvicted(world: World, pod: Pod): boolean {
  const { members, pools } = world.autoscaler!
  const member = getSorted(members, pod.spec.nodeName ?? '')
  if (!member || !needsEviction(pod)) return false
  const { min, max } = pools[member.pool]!
  return min < max && !blocksScaleDown({ ...world, now: world.now + SYSTEM_POD_TIMEOUT }, pod, [])
}

/** Returns their titles. `final` is the end of a run that began with `initial`. */
export function sparedSingletonsOf(expectation: Expectation, initial: Snapshot, final: World): readonly string[] {
  if (!final.autoscaler || (expectation.is !== 'always' && expectation.is !== 'never')) return []
  const original = new Set(podsInvolvedIn(expectation, initial, final).map(({ metadata }) => metadata.uid))
  const workloads = groupBy(allPods(final).filter(isPodActive), (pod) => workloadOfPod(final, pod))
  return [...workloads].flatMap(([workload, [pod, ...others]]) =>
    others.length === 0 && original.has(pod!.metadata.uid) && mayBeEvicted(final, pod!) ? workload : [],
  )
}
