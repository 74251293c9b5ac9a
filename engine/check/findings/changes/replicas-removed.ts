/** The rule `replicas-removed`. */
import type { Rule } from '../rule.ts'

interface ReplicasRemovedCause {
  readonly type: 'reset-to-default'
  /** The number of replicas before the change. */
  readonly from: number
  readonly isAppliedByKubectl: boolean
}

const WITH_KUBECTL =
  'Keep spec.replicas. To leave it to an autoscaler, first remove it from the last applied configuration with `kubectl apply edit-last-applied`.'
const WITH_ANY_TOOL = 'Keep spec.replicas, or deploy the change at a time when one Pod can serve all requests.'

export const replicasRemovedRule: Rule<ReplicasRemovedCause> = {
  name: 'replicas-removed',
  severity: 'warning',
  description: 'A change removes spec.replicas, which scales a running workload down to one Pod.',
  why: 'A field that is removed from a manifest returns to its default, which is 1. A HorizontalPodAutoscaler adds Pods only afterwards, so one Pod gets all requests until they are ready.',
  fix: WITH_KUBECTL,
  requires: ['simulation', 'base'],
  describe: ({ from, isAppliedByKubectl }) => ({
    message: `it drops from ${from} replicas to 1, because the change removes spec.replicas`,
    fix: isAppliedByKubectl ? WITH_KUBECTL : WITH_ANY_TOOL,
  }),
}
