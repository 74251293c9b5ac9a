/**
 * Finds an `always` or a `never` that holds only because it counts terminating Pods as ready.
 *
 * A deleted Pod keeps its Ready condition until it stops, although Services and PodDisruptionBudgets no longer count
 * it. So "at least two Pods are ready" can hold throughout a drain in which only one Pod gets requests. To notice that,
 * the condition is evaluated again with the terminating Pods marked as not ready.
 */

import { isDeleting } from '../../../api/object.ts'
import type { Pod } from '../../../api/types.generated.ts'
import { allPods } from '../../../cluster/world.ts'
import { valueOfPart } from '../../../conditions/evaluate.ts'
import type { CelCondition } from '../../../conditions/expression.ts'
import type { Snapshot } from '../../../conditions/functions/objects.ts'
import { allNodes, isCallOf, stringLiteral } from '../../../conditions/functions/syntax.ts'
import { isPodReady } from '../../../kinds/core/pod/pod-state.ts'
import { memoize } from '../../../std/cache.ts'
import { appliesThroughout, type Expectation } from '../file/check-file.ts'
import { workloadOfPod } from './pod-workload.ts'
import { isSatisfied, type StateExpectation } from './satisfaction.ts'
import { withStoredObjects } from './stored-objects.ts'

const readsPodReadiness = memoize(({ source, view }: CelCondition): boolean => {
  const nodes = 'root' in source && view === 'api' ? allNodes(source.root) : []
  return (
    nodes.some((node) => node.kind === 'name' && node.name === 'pods') &&
    nodes.some((node) => isCallOf(node, 'ready') || stringLiteral(node) === 'Ready')
  )
})

const isAboutReadyPods = (expectation: Expectation): expectation is StateExpectation =>
  appliesThroughout(expectation) && readsPodReadiness(expectation.condition)

function asUnready(pod: Pod): Pod {
  const conditions = (pod.status?.conditions ?? []).map((condition) =>
    condition.type === 'Ready' ? { ...condition, status: 'False' } : condition,
  )
  return { ...pod, status: { ...pod.status, conditions } }
}

/** Whether it is an invariant on the readiness of Pods that is satisfied even if these are not ready. */
function holdsIfUnready(expectation: Expectation, snapshot: Snapshot, pods: readonly Pod[]): boolean {
  if (!isAboutReadyPods(expectation)) return false
  const { source } = expectation.condition
  const unready = pods.map(asUnready)
  return (
    'root' in source && isSatisfied(expectation, valueOfPart(source, source.root, withStoredObjects(snapshot, unready)))
  )
}

/**
 * Whether an expectation that is satisfied in this state would not be without its terminating Pods. One that mentions
 * `deletionTimestamp` is exempt, because its author has thought of them.
 * @param areRequestsTested The Check also sends requests. If a workload has only terminating Pods, they may then count,
 *   because kube-proxy falls back on them, and the Check will notice if that fails.
 */
export function needsTerminatingPods(
  expectation: Expectation,
  snapshot: Snapshot,
  areRequestsTested: boolean,
): boolean {
  if (!isAboutReadyPods(expectation) || expectation.text.includes('deletionTimestamp')) return false
  const { world } = snapshot
  const ready = allPods(world).filter(isPodReady)
  const isLastResort = (pod: Pod): boolean =>
    ready.every((other) => isDeleting(other) || workloadOfPod(world, other) !== workloadOfPod(world, pod))
  const terminating = ready.filter((pod) => isDeleting(pod) && !(areRequestsTested && isLastResort(pod)))
  return terminating.length > 0 && !holdsIfUnready(expectation, snapshot, terminating)
}
