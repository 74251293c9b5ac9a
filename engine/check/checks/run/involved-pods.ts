/**
 * Finds the Pods and workloads that an expectation is about. Each function casts a wider net than the one before. For a
 * condition that names the Service `web`, the first two find the Pods of `web`, and `workloadsBehind` adds the `db`
 * that they may call.
 */
import type { Pod } from '../../../api/types.generated.ts'
import { allPods, type World } from '../../../cluster/world.ts'
import { type Snapshot, visibleObjects } from '../../../conditions/functions/objects.ts'
import { objectsSeenBy } from '../../../conditions/seen-objects.ts'
import { activePodsOf } from '../../../search/faults/targets.ts'
import { unique } from '../../../std/lists.ts'
import { serverLoads } from '../../../traffic/statistics.ts'
import { conditionsOf, type Expectation, trafficQueriesOf } from '../file/check-file.ts'
import { workloadOfObject, workloadOfPod } from './pod-workload.ts'
import { possibleCalleesOf } from './possible-callees.ts'
import { relatedTo } from './related-objects.ts'

/**
 * Returns the Pods that belong to the objects which the conditions name. If the expectation measures traffic, it adds
 * the Pods of the workloads that serve requests in the given world.
 */
export function podsInvolvedIn(expectation: Expectation, initial: Snapshot, { traffic }: World): readonly Pod[] {
  const pods = allPods(initial.world)
  const involved = conditionsOf(expectation).flatMap((condition) => condition.involvedObjects(initial))
  const isRelated = relatedTo(involved, [...pods, ...visibleObjects(initial, 'replicasets.apps')])
  const loads = traffic && trafficQueriesOf(expectation).length > 0 ? serverLoads(traffic) : []
  const serving = new Set(loads.map(({ workload }) => workload))
  return pods.filter((pod) => isRelated(pod) || serving.has(workloadOfPod(initial.world, pod)))
}

/** All active Pods of the workloads that it is about. `final` is the end of a run. */
export function podsOfWorkloadsIn(expectation: Expectation, state: Snapshot, final: World): readonly Pod[] {
  const { world } = state
  const named = podsInvolvedIn(expectation, state, final)
  const objects = named.length > 0 ? named : conditionsOf(expectation).flatMap((one) => objectsSeenBy(one, state))
  const workloads = new Set(objects.map((object) => workloadOfObject(world, object)))
  return activePodsOf(world).filter((pod) => workloads.has(workloadOfPod(world, pod)))
}

/**
 * Returns the workloads that the expectations are about, and those which these may call, directly or not. Each is given
 * by its title, such as `Deployment shop/web`. `final` is the end of a run.
 */
export function workloadsBehind(
  expectations: readonly Expectation[],
  state: Snapshot,
  final: World,
): ReadonlySet<string> {
  let pods = unique(expectations.flatMap((expectation) => podsOfWorkloadsIn(expectation, state, final)))
  let previousCount = 0
  while (pods.length > previousCount) {
    previousCount = pods.length
    pods = unique([...pods, ...possibleCalleesOf(state, pods)])
  }
  return new Set(pods.map((pod) => workloadOfPod(state.world, pod)))
}
