/** The suspects for a workload that has lost all of its replicas at once. */

import type { TypedRemedy } from '../../../fixes/remedies/remedy.ts'
import { deliberateSingleReplica, whyNoMoreReplicas } from '../../../fixes/remedies/single-instance.ts'
import { isNeeded } from '../dependents.ts'
import type { Suspect } from '../experiment.ts'
import { hasLostSpreading } from '../lost-safeguards.ts'
import { type Blame, type CauseOfType, guessOfNodes, type Refinement, wordedSuspect } from './blame.ts'
import { fixesFor, fixOf, remediesOfFix } from './fixes.ts'

export function refineSingleReplica({ subject, workload, target, who }: Blame): Refinement {
  const { name } = workload.model
  if (workload.kind === 'DaemonSet') {
    const suggestion = `Let ${name} run on at least two nodes.`
    return { cause: `${who} runs on a single node`, fixes: [], suggestion, ...guessOfNodes(subject) }
  }
  const obstacle = whyNoMoreReplicas(target)
  if (!obstacle) return {}
  if (obstacle === deliberateSingleReplica(target))
    return { suggestion: `If one replica is enough here, accept this risk: ${obstacle}.` }
  const advice = isNeeded(subject, workload)
    ? `Give ${name} a standby that can take over, or let its clients work without it.`
    : `If the work of ${name} can wait that long, accept this risk.`
  return { suggestion: `${advice} It cannot simply get a second replica: ${obstacle}.` }
}

/** For a workload whose only Pod has to stop before the next one starts, so that no other field is to blame. */
export function singleInstanceSuspect(blame: Blame): Suspect {
  const { manifest, model } = blame.workload
  const details = { autoscaler: undefined, declaresReplicas: true, hasExclusiveVolume: false, acceptsDowntime: true }
  const at = { manifest, field: ['spec', 'replicas'] }
  return {
    ...wordedSuspect({ type: 'single-replica', ...details }, at, model.name, blame.who),
    ...refineSingleReplica(blame),
  }
}

const PREFERENCE_CAVEAT =
  "The trial trusts this preference, but the scheduler's other preferences can outweigh it. Only DoNotSchedule enforces it."

const withPreferenceCaveat = (remedy: TypedRemedy): TypedRemedy =>
  remedy.parameters.isRequired === false ? { ...remedy, caveat: PREFERENCE_CAVEAT } : remedy

export function refineSpreading(
  { subject, target, workload, who }: Blame,
  cause: CauseOfType<'unspread-replicas'>,
): Refinement {
  const fixes = fixesFor(target, cause).map((fix) => fixOf(remediesOfFix(fix).map(withPreferenceCaveat)))
  if (!hasLostSpreading(subject, workload, cause.domain.type)) return { fixes }
  return {
    cause: `${who} no longer has a rule that forces its replicas ${cause.domain.type === 'zone' ? 'into several zones' : 'apart'}`,
    fixes,
    suggestion:
      'Restore that rule. If you have relaxed it on purpose, for example to let a drain finish, accept this risk.',
  }
}

/** Which nodes an affinity or a selector matches is known only if the user has described them, unless it names a host. */
export function refineConfinement(
  { subject, workload }: Blame,
  { confinement, domain }: CauseOfType<'confined-replicas'>,
): Refinement {
  const { nodeName, nodeSelector, affinity } = workload.spec
  const namedDomain = domain.type === 'zone' ? /\/zone"/ : /\/hostname"|"metadata\.name"/
  const namesDomain = nodeName !== undefined || namedDomain.test(JSON.stringify([nodeSelector, affinity?.nodeAffinity]))
  const isCertain =
    ['shared-claim', 'podAffinity'].includes(confinement.by) || (namesDomain && confinement.by !== 'taints')
  return isCertain ? {} : guessOfNodes(subject)
}

export function refineStrategy(
  blame: Blame,
  cause: CauseOfType<'recreate-strategy' | 'all-may-be-unavailable'>,
): Refinement {
  const { target, workload } = blame
  const fixes = fixesFor(target, cause)
  const mustStaySingle = workload.replicas === 1 && workload.kind !== 'DaemonSet' && whyNoMoreReplicas(target)
  if (!mustStaySingle || fixes.length > 0) return { fixes }
  // No other strategy would help, so it is one risk with the other outages of that replica.
  return { type: 'single-replica', field: ['spec', 'replicas'], fixes, ...refineSingleReplica(blame) }
}
