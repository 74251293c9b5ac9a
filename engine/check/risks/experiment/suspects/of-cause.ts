/** Gives the suspects for a cause that the diagnosis of outages has found. */

import type { IncidentCause } from '../../../../diagnosis/outages/outage.ts'
import type { Subject, Suspect } from '../experiment.ts'
import type { SubjectWorkload } from '../targets.ts'
import { type Blame, guessOfNodes, type Refinement, wordedSuspect } from './blame.ts'
import { refineStrictBudget } from './budgets.ts'
import { fixesFor, policyFixes, remedyTargetOf } from './fixes.ts'
import { refineConfinement, refineSingleReplica, refineSpreading, refineStrategy } from './redundancy.ts'
import { refineExclusiveVolume, refinePullPolicy, refineWebhook } from './replacements.ts'
import { refineEarlyShutdown } from './shutdown.ts'

/** Blames the workload itself. */
export const blameOf = (subject: Subject, workload: SubjectWorkload, field: Blame['at']['field'] = []): Blame => ({
  subject,
  workload,
  target: remedyTargetOf(subject, workload),
  who: workload.model.name,
  at: { manifest: workload.manifest, field },
})

function refinementOf(blame: Blame, cause: IncidentCause['cause']): Refinement {
  switch (cause.type) {
    case 'single-replica':
      return refineSingleReplica(blame)
    case 'unspread-replicas':
      return refineSpreading(blame, cause)
    case 'confined-replicas':
      return refineConfinement(blame, cause)
    case 'recreate-strategy':
    case 'all-may-be-unavailable':
      return refineStrategy(blame, cause)
    case 'early-shutdown':
      return refineEarlyShutdown(blame, cause)
    case 'ready-too-early':
      // Every container that serves gets the probe.
      return { fixes: cause.hasReadinessProbe ? [] : fixesFor(blame.target, { type: cause.type }) }
    case 'strict-budget':
      return refineStrictBudget(blame, cause)
    case 'webhook-unavailable':
      return refineWebhook(blame, cause)
    case 'unschedulable-pod':
      return guessOfNodes(blame.subject)
    case 'exclusive-volume':
      return refineExclusiveVolume(blame, cause)
    case 'restart-needs-registry':
      return refinePullPolicy(blame)
    case 'local-traffic-policy':
      return { fixes: policyFixes(cause.type, blame.at.manifest, ['spec', cause.policy]) }
    default:
      return {}
  }
}

export function suspectOf(blame: Blame, cause: IncidentCause['cause']): Suspect {
  const { at, workload, who, target, demand } = blame
  const { fixes = fixesFor(target, cause, demand), ...refinement } = refinementOf(blame, cause)
  return { ...wordedSuspect(cause, at, workload.model.name, who), fixes, ...refinement }
}

type FoundCause = Pick<IncidentCause, 'cause' | 'object' | 'field'>

/** If the object to change is not among the manifests, the blame stays where it is. */
export function blameAt(blame: Blame, { object: { kind, namespace = '', name }, field }: FoundCause): Blame {
  const manifest = blame.subject.index.find(kind, namespace, name)?.manifest
  return manifest ? { ...blame, at: { manifest, field } } : blame
}

/** Empty only if the diagnosis has found no cause. */
export function suspectsOfCause(blame: Blame, found: FoundCause | undefined): readonly Suspect[] {
  if (!found || found.cause.type === 'unexplained-outage' || found.cause.type === 'replacements-not-ready') return []
  return [suspectOf(blameAt(blame, found), found.cause)]
}
