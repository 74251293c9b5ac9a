/** The suspects for a workload that does not get its new Pods. */

import { matchesSelector } from '../../../../api/selector.ts'
import type { Service } from '../../../../api/types.generated.ts'
import { NAMESPACE_NAME_LABEL } from '../../../../api/well-known-names.ts'
import type { SchedulingObstacle } from '../../../../diagnosis/outages/causes.ts'
import { jsonListAt, jsonTextAt } from '../../../../std/json-value.ts'
import { unique } from '../../../../std/lists.ts'
import { joinWords } from '../../../../std/sentences.ts'
import type { FieldPath } from '../../../model/identity.ts'
import type { Manifest } from '../../../model/manifest.ts'
import { setField } from '../../../model/remedy.ts'
import type { CandidateFix, Suspect } from '../experiment.ts'
import type { Blame, CauseOfType } from './blame.ts'
import { remediesNamed, separateFixes } from './fixes.ts'

/** @param webhook The path of the webhook in its configuration. */
export function namespaceExemption(manifest: Manifest, webhook: FieldPath): CandidateFix {
  const own = jsonTextAt(manifest.object, ...webhook, 'clientConfig', 'service', 'namespace')
  const values = [...unique([own || 'kube-system', 'kube-system'])]
  const path = [...webhook, 'namespaceSelector', 'matchExpressions']
  const exemption = { key: NAMESPACE_NAME_LABEL, operator: 'NotIn', values }
  return {
    summary: `exempt ${joinWords(values, 'and')} from the webhook, with a namespaceSelector`,
    changes: [setField(manifest, path, [...jsonListAt(manifest.object, ...path), exemption])],
    caveat: 'The webhook then checks and changes no object in those namespaces.',
    // This weakens a policy.
    needsDecision: true,
  }
}

export function webhookSuspects(
  { subject, workload, at: { manifest, field } }: Blame,
  { webhook }: CauseOfType<'webhook-unavailable'>,
): readonly Suspect[] {
  if (field[0] !== 'webhooks') return []
  const path = field.slice(0, 2)
  const serviceField = (name: string): string => jsonTextAt(manifest.object, ...path, 'clientConfig', 'service', name)
  const selector = subject.index.find<Service>('Service', serviceField('namespace'), serviceField('name'))?.object.spec
    ?.selector
  const isOwn =
    workload.namespace === serviceField('namespace') &&
    matchesSelector({ matchLabels: selector ?? {} }, workload.labels)
  // The other workloads only wait for the webhook's own Pods.
  if (!isOwn) return []
  return [
    {
      type: 'webhook-deadlock',
      manifest,
      field: [...path, 'namespaceSelector'],
      cause: `the webhook ${webhook} must admit its own new Pods, and rejects them while it is down`,
      fixes: [namespaceExemption(manifest, path)],
      suggestion: `Exempt the Pods of ${workload.model.name} from the webhook, or set failurePolicy: Ignore.`,
    },
  ]
}

/** Lets an old Pod stop first, which makes room for a new one. A single replica is down meanwhile. */
function makeRoomFixes({ target, workload }: Blame): readonly CandidateFix[] {
  const fixes = separateFixes(
    remediesNamed(target, 'strategy').filter(({ summary }) => summary.includes('maxUnavailable: 1')),
  ).map((fix) => ({ ...fix, summary: `set maxUnavailable: 1 in the strategy of ${workload.model.name}` }))
  const caveat = `${workload.model.name} is then down during each rollout.`
  return workload.replicas > 1 ? fixes : fixes.map((fix) => ({ ...fix, caveat, needsDecision: true }))
}

export function quotaSuspects(blame: Blame, { quota, surge }: CauseOfType<'quota-exceeded'>): readonly Suspect[] {
  const { workload, at } = blame
  return [
    {
      type: 'quota-blocks-pods',
      ...at,
      cause: `the ResourceQuota ${quota} has no room for another Pod of ${workload.model.name}`,
      fixes: surge ? makeRoomFixes(blame) : [],
      suggestion: `Raise ${quota} by what one more Pod of ${workload.model.name} needs.`,
    },
  ]
}

const OBSTACLE_CLAUSES: Readonly<Partial<Record<SchedulingObstacle, string>>> = {
  'anti-affinity': 'its podAntiAffinity keeps it away from the old ones',
  'host-port': 'the old ones hold its hostPort',
  'topology-spread': 'its topologySpreadConstraints allow no node',
  capacity: 'no node has room for its requests',
}

export function unschedulableSuspects(
  blame: Blame,
  { obstacle, surge }: CauseOfType<'unschedulable-pod'>,
): readonly Suspect[] {
  const { workload, at } = blame
  const clause = OBSTACLE_CLAUSES[obstacle]
  if (!clause) return []
  return [
    {
      type: surge ? 'no-room-for-surge' : 'no-room-for-replacement',
      ...at,
      cause: `a new Pod of ${workload.model.name} stays Pending, because ${clause}`,
      fixes: surge ? makeRoomFixes(blame) : [],
      suggestion: `Keep a spare node on which ${workload.model.name} may run.`,
    },
  ]
}

export function exclusiveVolumeSuspects(
  { workload: { manifest, model, replicas } }: Blame,
  { claim, isRollout }: CauseOfType<'exclusive-volume'>,
): readonly Suspect[] {
  if (!isRollout) return []
  const recreate: CandidateFix = {
    summary: 'use the Recreate strategy',
    changes: [setField(manifest, ['spec', 'strategy'], { type: 'Recreate' })],
    caveat: `${model.name} is then down during each rollout.`,
    needsDecision: true,
  }
  return [
    {
      type: 'volume-blocks-rollout',
      manifest,
      field: ['spec', 'strategy'],
      cause: `the new Pod waits for ${claim ? `the claim ${claim}` : 'a volume'}, which the old Pod keeps until the new one is ready`,
      fixes: replicas === 1 ? [recreate] : [],
      suggestion: `Make ${model.name} a StatefulSet with a claim for each Pod, or use a ReadWriteMany volume.`,
    },
  ]
}
