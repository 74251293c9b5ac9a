/**
 * The InterPodAffinity plugin: required and preferred Pod affinity and anti-affinity, both of the new Pod and of
 * existing Pods. It is skipped if no Pod has any.
 *
 * Upstream: pkg/scheduler/framework/plugins/interpodaffinity
 */

import type { Pod } from '../../api/types.generated.ts'
import type { Cluster, Plugin } from '../plugin.ts'
import type { AffinityFilterState, AffinityScoreState, InterPodAffinityArgs } from './inter-pod-affinity-terms.ts'
import {
  affinityFilterStateOf,
  affinityQueueingHint,
  affinityScoreStateOf,
  filterByAffinity,
  scoreAll,
} from './inter-pod-affinity-terms.ts'

const hasAffinityTerms = ({ spec: { affinity } }: Pod): boolean =>
  affinity?.podAffinity !== undefined || affinity?.podAntiAffinity !== undefined

const isApplicable = (pod: Pod, { snapshot }: Cluster): boolean =>
  hasAffinityTerms(pod) || snapshot.podsWithAffinity.size > 0

export const interPodAffinity = (args: InterPodAffinityArgs): Plugin<AffinityFilterState, AffinityScoreState> => ({
  name: 'InterPodAffinity',
  dependsOn: 'cluster',
  preFilter: ({ pod }, cluster) => (isApplicable(pod, cluster) ? affinityFilterStateOf(cluster, pod) : undefined),
  filter: (_, { slot }, state) => filterByAffinity(slot, state),
  preScore: ({ pod }, cluster) => (isApplicable(pod, cluster) ? affinityScoreStateOf(args, pod, cluster) : undefined),
  scoreAll: (scores, feasible, preScoreState) => scoreAll(scores, feasible, preScoreState),
  queueingHint: (event, pod) => affinityQueueingHint(event, pod),
})
