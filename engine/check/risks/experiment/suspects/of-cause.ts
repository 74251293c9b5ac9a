/** Gives the suspects for a cause that the diagnosis of outages has found. Causes that lie in load or in the images have none here. */
import type { IncidentCause } from '../../../../diagnosis/outages/traffic/causes.ts'
import type { Subject, Suspect } from '../experiment.ts'
import type { SubjectWorkload } from '../targets.ts'
import type { Blame } from './blame.ts'
import { overlappingBudgetSuspects, strictBudgetSuspects } from './budgets.ts'
import { remedyTargetOf } from './fixes.ts'
import {
  confinedSuspects,
  missingBudgetSuspects,
  singleReplicaSuspects,
  strategySuspects,
  unspreadSuspects,
} from './redundancy.ts'
import { exclusiveVolumeSuspects, quotaSuspects, unschedulableSuspects, webhookSuspects } from './replacements.ts'
import { earlyShutdownSuspects, readinessSuspects } from './shutdown.ts'

/** Blames the workload itself. */
export const blameOf = (subject: Subject, workload: SubjectWorkload, field: Blame['at']['field'] = []): Blame => ({
  subject,
  workload,
  target: remedyTargetOf(subject, workload),
  who: workload.model.name,
  at: { manifest: workload.manifest, field },
})

function suspectsOfBlame(blame: Blame, cause: IncidentCause['cause']): readonly Suspect[] {
  switch (cause.type) {
    case 'single-replica':
      return singleReplicaSuspects(blame)
    case 'unspread-replicas':
      return unspreadSuspects(blame, cause)
    case 'confined-replicas':
      return confinedSuspects(blame, cause)
    case 'missing-budget':
      return missingBudgetSuspects(blame)
    case 'recreate-strategy':
    case 'all-may-be-unavailable':
      return strategySuspects(blame)
    case 'early-shutdown':
      return earlyShutdownSuspects(blame, cause)
    case 'ready-too-early':
      return cause.hasReadinessProbe ? [] : readinessSuspects(blame)
    case 'strict-budget':
      return strictBudgetSuspects(blame, cause)
    case 'overlapping-budgets':
      return overlappingBudgetSuspects(blame, cause)
    case 'webhook-unavailable':
      return webhookSuspects(blame, cause)
    case 'quota-exceeded':
      return quotaSuspects(blame, cause)
    case 'unschedulable-pod':
      // Whether an inferred cluster has a spare node says nothing about the user's.
      return blame.subject.config.nodes ? unschedulableSuspects(blame, cause) : []
    case 'exclusive-volume':
      return exclusiveVolumeSuspects(blame, cause)
    default:
      return []
  }
}

/** Empty if the object to change is not among the manifests. */
export function suspectsOfCause(
  blame: Blame,
  found: Pick<IncidentCause, 'cause' | 'object' | 'field'> | undefined,
): readonly Suspect[] {
  if (!found) return []
  const { kind, namespace = '', name } = found.object
  const manifest = blame.subject.index.find(kind, namespace, name)?.manifest
  return manifest ? suspectsOfBlame({ ...blame, at: { manifest, field: found.field } }, found.cause) : []
}
