/**
 * Finds the workloads whose only Pod the node autoscaler could have evicted, but happened not to.
 *
 * For example, "`web` always has a ready Pod" holds while the autoscaler removes node-3, because the only Pod of `web`
 * is on node-2. Which of two underused nodes goes is partly chance, so that pass may be luck.
 */

import { keyOf } from '../../../../api/object.ts'
import type { Pod } from '../../../../api/types.generated.ts'
import { needsEviction } from '../../../../cluster/evict-pods.ts'
import { blocksScaleDown, SYSTEM_POD_TIMEOUT } from '../../../../cluster/node-pools/drainability.ts'
import { utilizationOf } from '../../../../cluster/node-pools/scale-down.ts'
import { allPods, type World } from '../../../../cluster/world.ts'
import type { Snapshot } from '../../../../conditions/functions/objects.ts'
import { isPodActive } from '../../../../kinds/core/pod/pod-state.ts'
import { workerNodes } from '../../../../search/faults/targets.ts'
import { groupBy } from '../../../../std/group-by.ts'
import { getSorted } from '../../../../std/sorted.ts'
import { appliesThroughout, type Expectation, lastStepEndOf, START_POINTS } from '../../file/check-file.ts'
import type { CheckRun } from '../../run/check-run.ts'
import { podsInvolvedIn } from '../../run/involved-pods.ts'
import { workloadOfPod } from '../../run/pod-workload.ts'
import { runOnce } from '../../run/run.ts'

/**
 * Whether the autoscaler may remove the node of this Pod. A Pod in kube-system protects its node only for a time, which
 * is longer than most runs, so the question is asked for after that time.
 */
function mayBeEvicted(world: World, pod: Pod): boolean {
  const { members, pools } = world.autoscaler!
  const member = getSorted(members, pod.spec.nodeName ?? '')
  if (!member || !needsEviction(pod)) return false
  const { min, max, utilizationThreshold } = pools[member.pool]!
  if (utilizationOf(world.scheduler.snapshot, pod.spec.nodeName!) > utilizationThreshold) return false
  return min < max && !blocksScaleDown({ ...world, now: world.now + SYSTEM_POD_TIMEOUT }, pod, [])
}

/**
 * Returns the workloads, such as `Deployment shop/web`, whose only Pod has lasted the whole run on a node that the
 * autoscaler may remove. Only those that the expectation is about count. `final` is the end of a run that began with
 * `initial`.
 */
export function sparedSingletonsOf(expectation: Expectation, initial: Snapshot, final: World): readonly string[] {
  if (!final.autoscaler || !appliesThroughout(expectation)) return []
  const original = new Set(podsInvolvedIn(expectation, initial, final).map(({ metadata }) => metadata.uid))
  const workloads = groupBy(allPods(final).filter(isPodActive), (pod) => workloadOfPod(final, pod))
  return [...workloads].flatMap(([workload, [pod, ...others]]) =>
    others.length === 0 && original.has(pod!.metadata.uid) && mayBeEvicted(final, pod!) ? workload : [],
  )
}

/**
 * If the autoscaler has removed a node, repeats the run with the deletion of each spared Pod in turn. Returns the first
 * workload for which that violates the expectation.
 */
export function luckySingletonOf(run: CheckRun, expectation: Expectation): string | undefined {
  const { check, initial, world } = run
  const remaining = workerNodes(world)
  if (workerNodes(initial.world).every((node) => remaining.includes(node))) return undefined
  const alreadyBroken = check.expect.filter((other) => other !== expectation && other.appliesFrom !== START_POINTS.wait)
  return sparedSingletonsOf(expectation, initial, world).find((workload) => {
    const target = keyOf(allPods(world).find((pod) => isPodActive(pod) && workloadOfPod(world, pod) === workload)!)
    const eviction = { at: lastStepEndOf(check), fault: 'PodDeletion', target, duration: 0 } as const
    return runOnce({ ...check, alreadyBroken }, initial, [eviction]).violation?.monitor.expectation === expectation
  })
}
