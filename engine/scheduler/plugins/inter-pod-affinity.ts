/**
 * The InterPodAffinity plugin: required and preferred Pod affinity and anti-affinity, both of the new Pod and of
 * existing Pods. It is skipped if no Pod has any.
 *
 * Upstream: pkg/scheduler/framework/plugins/interpodaffinity
 */

import type { Pod } from '../objects.ts'
import type { Cluster, Plugin } from '../plugin.ts'
import type { Musts, Rated } from './nearby-pods.ts'
import { mustsOf, ratedBy, refusalAt, scoreAll, wakes } from './nearby-pods.ts'

export interface InterPodAffinityArgs {
  readonly hardPodAffinityWeight?: number
  readonly ignorePreferredTermsOfExistingPods?: boolean
}

const isChoosy = ({ spec: { affinity } }: Pod): boolean =>
  affinity?.podAffinity !== undefined || affinity?.podAntiAffinity !== undefined

const anybodyMinds = (pod: Pod, { snapshot }: Cluster): boolean => isChoosy(pod) || snapshot.choosy.size > 0

export const interPodAffinity = (args: InterPodAffinityArgs): Plugin<Musts, Rated> => ({
  name: 'InterPodAffinity',
  looksAt: 'cluster',
  prepare: ({ pod }, cluster) => (anybodyMinds(pod, cluster) ? mustsOf(cluster, pod) : undefined),
  filter: (_, { slot }, musts) => refusalAt(slot, musts),
  rate: ({ pod }, cluster) => (anybodyMinds(pod, cluster) ? ratedBy(args, pod, cluster) : undefined),
  scoreAll: (scores, feasible, rated) => scoreAll(scores, feasible, rated),
  wakes: (event, pod) => wakes(event, pod),
})
