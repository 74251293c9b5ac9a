/** The type of the risk for each cause of the diagnosis. Configs, annotations and baselines have these names, so they never change. */
import type { AnyOutageCause } from '../../../../diagnosis/outages/text/outage-text.ts'

const RENAMED: Readonly<Partial<Record<AnyOutageCause['type'], string>>> = {
  'early-shutdown': 'no-pre-stop',
  'depends-on-dns': 'probe-needs-dns',
  'undetected-hang': 'probe-misses-hang',
  'restart-needs-registry': 'pull-policy',
  'missing-budget': 'no-budget',
  'strict-budget': 'budget-blocks-drain',
  'recreate-strategy': 'rollout-strategy',
  'all-may-be-unavailable': 'rollout-strategy',
  'replicas-reset': 'replicas-and-autoscaler',
  'quota-exceeded': 'quota-blocks-pods',
  preempted: 'no-priority',
  'too-many-connections': 'connection-limit',
  'probe-waits-for-workers': 'capacity',
  'scaled-down': 'capacity',
  'autoscaler-at-maximum': 'capacity',
  'autoscaler-inactive': 'capacity',
  'autoscaler-idle': 'capacity',
  'cpu-limit': 'capacity',
  'cpu-request': 'capacity',
  'scaled-up-late': 'capacity',
  'warming-up': 'capacity',
  'overloaded-dependency': 'capacity',
  'retry-storm': 'capacity',
  'sticky-connections': 'capacity',
}

export function riskTypeOf(cause: AnyOutageCause): string {
  switch (cause.type) {
    case 'unspread-replicas':
      return `replicas-on-one-${cause.domain.type}`
    case 'confined-replicas':
      return `confined-to-one-${cause.domain.type}`
    case 'ready-too-early':
      return cause.hasReadinessProbe ? cause.type : 'no-readiness-probe'
    case 'unschedulable-pod':
      return cause.surge ? 'no-room-for-surge' : 'no-room-for-replacement'
    case 'exclusive-volume':
      return cause.isRollout ? 'volume-blocks-rollout' : 'volume-blocks-replacement'
    default:
      return RENAMED[cause.type] ?? cause.type
  }
}
