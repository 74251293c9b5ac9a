/** The suspects for a workload that has lost all of its replicas at once. */
import type { Confinement } from '../../../../diagnosis/outages/causes.ts'
import { isRecreated, whyNoMoreReplicas } from '../../../fixes/remedies/single-instance.ts'
import { isNeeded } from '../dependents.ts'
import type { CandidateFix, Suspect } from '../experiment.ts'
import type { Blame, CauseOfType } from './blame.ts'
import { combinedFix, mildestRemedies, remediesNamed, separateFixes } from './fixes.ts'

/** Requests still fail with a second replica if a Pod stops or starts without a hook or a probe. */
export function secondReplicaFixes({ target }: Blame): readonly CandidateFix[] {
  const replicas = mildestRemedies(target, 'replicas')
  const companions = (['spreading', 'pre-stop-sleep', 'readiness-probe'] as const).flatMap((name) =>
    mildestRemedies(target, name),
  )
  return [...combinedFix(replicas), ...(companions.length > 0 ? combinedFix(replicas, ...companions) : [])]
}

export function singleReplicaSuspects(blame: Blame): readonly Suspect[] {
  const { subject, workload, target, who, at } = blame
  if (!isNeeded(subject, workload) || workload.kind === 'DaemonSet') return []
  const { name } = workload.model
  const obstacle = whyNoMoreReplicas(target)
  const suggestion = obstacle
    ? `Give ${name} a standby that can take over, or let its clients work without it. It cannot simply get a second replica: ${obstacle.split('. ')[0]}.`
    : `Run at least two replicas of ${name}.`
  const cause = workload.maxReplicas > 1 ? `${who} may be scaled down to one replica` : `${who} has a single replica`
  return [{ type: 'single-replica', ...at, cause, fixes: secondReplicaFixes(blame), suggestion }]
}

export function unspreadSuspects(
  { target, workload, who, at }: Blame,
  { domain }: CauseOfType<'unspread-replicas'>,
): readonly Suspect[] {
  const spreadings = remediesNamed(target, 'spreading').filter(({ summary }) => summary.includes(domain.type))
  return [
    {
      type: `replicas-on-one-${domain.type}`,
      ...at,
      cause: `${who} has no rule that forces its replicas into different ${domain.type}s`,
      fixes: separateFixes(spreadings),
      suggestion: `Spread the replicas of ${workload.model.name} over ${domain.type}s, with topologySpreadConstraints.`,
    },
  ]
}

function confinementText(confinement: Confinement): string {
  return confinement.by === 'shared-claim' ? `the claim ${confinement.claim}` : `its ${confinement.by}`
}

/** Which nodes an affinity or a selector matches is known only if the user has described them, unless it names a host. */
export function confinedSuspects(
  { subject, workload, who, at }: Blame,
  { confinement, domain }: CauseOfType<'confined-replicas'>,
): readonly Suspect[] {
  const { nodeName, nodeSelector, affinity } = workload.spec
  const namedDomain = domain.type === 'zone' ? /\/zone"/ : /\/hostname"|"metadata\.name"/
  const namesDomain = nodeName !== undefined || namedDomain.test(JSON.stringify([nodeSelector, affinity?.nodeAffinity]))
  const isCertain = ['shared-claim', 'podAffinity'].includes(confinement.by) || namesDomain || subject.config.nodes
  if (!isCertain || confinement.by === 'taints') return []
  return [
    {
      type: `confined-to-one-${domain.type}`,
      ...at,
      cause: `${who} is kept in one ${domain.type} by ${confinementText(confinement)}`,
      fixes: [],
      suggestion: `Let the Pods of ${workload.model.name} run in several ${domain.type}s, which ${confinementText(confinement)} prevents.`,
    },
  ]
}

export function missingBudgetSuspects({ target, workload, who, at }: Blame): readonly Suspect[] {
  const fixes = separateFixes(remediesNamed(target, 'budget'))
  const cause = `${who} has no PodDisruptionBudget that keeps a replica running`
  const suggestion = `Give ${workload.model.name} a PodDisruptionBudget with maxUnavailable: 1.`
  return [{ type: 'no-budget', ...at, cause, fixes, suggestion }]
}

/** A single Pod with a volume of its own has to stop before the next one starts, so its strategy is not to blame. */
export function strategySuspects(blame: Blame): readonly Suspect[] {
  const { subject, target, workload, who, at } = blame
  const [strategy] = remediesNamed(target, 'strategy')
  if (workload.replicas === 1 && workload.kind !== 'DaemonSet' && whyNoMoreReplicas(target) && !strategy)
    return singleReplicaSuspects({ ...blame, at: { manifest: workload.manifest, field: ['spec', 'replicas'] } })
  if (workload.replicas === 1 && !isNeeded(subject, workload)) return []
  const setting = isRecreated(target) ? 'the strategy Recreate' : 'its maxUnavailable'
  const main = strategy ? [strategy] : []
  return [
    {
      type: 'rollout-strategy',
      ...at,
      cause: `with ${setting}, ${who} stops all old Pods before a new one is ready`,
      fixes: [...combinedFix(main), ...combinedFix(main, ...mildestRemedies(target, 'pre-stop-sleep'))],
      suggestion: `If two versions of ${workload.model.name} can run side by side, use a rolling update with maxUnavailable: 0.`,
    },
  ]
}
