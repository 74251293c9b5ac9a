/** The remedies that run more replicas, and that leave their number to a HorizontalPodAutoscaler. */

import { jsonAtPath } from '../../../std/json-value.ts'
import { setField } from '../../model/applications/remedy.ts'
import { isVersionOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { addedRequestsText } from './added-requests.ts'
import { autoscalerOf, minReplicasOf } from './related-objects.ts'
import type { Proposal, Target } from './remedy.ts'
import { whyNoMoreReplicas } from './single-instance.ts'

const TO_CONFIRM =
  'Confirm that the program has no sessions in memory, no files or database inside its container, and no scheduled jobs, which manifests cannot show. If it has any, add --skip-remedy replicas (after --fix, revert the files first).'

/** An autoscaler whose minimum reaches its maximum would have nothing to do, so the maximum grows too. */
function higherMinimum(autoscaler: Manifest, count: number, maximum: number): Pick<Proposal, 'summary' | 'changes'> {
  const limits = Object.entries({ minReplicas: count, ...(count === maximum && { maxReplicas: count + 1 }) })
  return {
    summary: `set ${limits.map((limit) => limit.join(': ')).join(' and ')} in its HorizontalPodAutoscaler`,
    changes: limits.map(([field, value]) => setField(autoscaler, ['spec', field], value)),
  }
}

/** @param wanted The numbers of replicas to propose. By default, up to three more. */
export function moreReplicas(target: Target, wanted?: readonly number[]): readonly Proposal[] {
  const { workload } = target
  if (workload.kind !== 'Deployment' || workload.replicas === 0 || whyNoMoreReplicas(target)) return []
  const autoscaler = autoscalerOf(target)
  const current = minReplicasOf(target)
  const counts = (wanted ?? [current + 1, current + 2, current + 3]).filter(
    (count) => !autoscaler || count <= workload.maxReplicas,
  )
  return counts.map((count, rank) => {
    const { summary, changes } = autoscaler
      ? higherMinimum(autoscaler.manifest, count, workload.maxReplicas)
      : { summary: `run ${count} replicas`, changes: [setField(workload.manifest, ['spec', 'replicas'], count)] }
    return {
      remedy: 'replicas',
      summary: `${summary}${addedRequestsText(workload.spec)}`,
      changes,
      parameters: { count },
      rank,
      ...(workload.maxReplicas === 1 && { toConfirm: TO_CONFIRM }),
    }
  })
}

/** Whether a step of the Check applies the workload without the `spec.replicas` that it had, which resets them to 1. */
export function isResetByStep({ workload: { manifest }, settings }: Target): boolean {
  const setsReplicas = ({ object }: Manifest): boolean => jsonAtPath(object, 'spec', 'replicas') !== undefined
  const versions = (settings.appliedInSteps ?? []).filter((one) => isVersionOf(one, manifest))
  return setsReplicas(manifest) && !versions.every(setsReplicas)
}

export function autoscaledReplicas(target: Target): readonly Proposal[] {
  const { manifest } = target.workload
  const declared = jsonAtPath(manifest.object, 'spec', 'replicas')
  if (!autoscalerOf(target) || declared === undefined) return []
  // Removing the field earlier would only move the same reset out of the Check's sight.
  if (isResetByStep(target)) return []
  return [
    {
      remedy: 'autoscaled-replicas',
      summary: 'leave spec.replicas to its HorizontalPodAutoscaler',
      changes: [setField(manifest, ['spec', 'replicas'], undefined)],
      parameters: {},
      rank: 0,
      caveat:
        'The first apply without spec.replicas may scale a running workload to 1, so remove the field with `kubectl apply edit-last-applied` first.',
      ...(declared !== 1 && { needsDecision: true }),
    },
  ]
}
