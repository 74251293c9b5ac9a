/**
 * Finds workloads that cannot start because of the order in which Helm or Argo CD applies hooks and sync waves: an object that they
 * need, such as a Secret, is created only later or has already been deleted.
 */

import type { Deployment, Job } from '../../../api/types.generated.ts'
import type { World } from '../../../cluster/world.ts'
import { hookFailedRule } from '../../findings/cluster/hook-failed.ts'
import { createFinding } from '../../findings/rule.ts'
import { targetTitle } from '../../load/references/edge.ts'
import type { DeliveryStep, ToolName } from '../../model/applications/delivery.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { asWritten } from '../../model/objects/as-written.ts'
import { kindOf, locationIn, pathText, titleOf } from '../../model/objects/identity.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { type Reference, referencesOf } from '../../model/objects/references.ts'
import { existsIn } from '../setup/exists-in.ts'
import { type StalledStepFailure, stalledStepFailure } from './stalled-steps.ts'

export const manifestsWrittenBy = (steps: readonly DeliveryStep[]): readonly Manifest[] =>
  steps.flatMap((step) => (step.type === 'apply' || step.type === 'hook' ? step.manifests : []))

/** Admission rejects a Pod that lacks one of these. Without the others, the Pod is created and does not start. */
const REQUIRED_BY_ADMISSION = ['ServiceAccount', 'PriorityClass', 'RuntimeClass']

/** The references without which a workload cannot run a Pod. */
function requiredReferencesOf(manifest: Manifest): readonly Reference[] {
  const inventory = indexManifests([manifest])
  const isIdle =
    asWritten<Job>(manifest.object).spec?.suspend === true ||
    asWritten<Deployment>(manifest.object).spec?.paused === true
  if (isIdle || kindOf(manifest) === 'CronJob' || !inventory.workloads[0]?.replicas) return []
  return referencesOf(inventory).filter(({ podsStartWithoutIt, kind }) => !podsStartWithoutIt && kind !== 'Namespace')
}

/**
 * @param hookPhase When the hook runs, such as `pre-upgrade`; undefined for an object of a sync wave.
 * @param later The manifests that are written after the tool has waited for this one.
 */
export function applyOrderFailure(
  world: World,
  tool: ToolName,
  manifest: Manifest,
  hookPhase: string | undefined,
  later: readonly Manifest[],
): StalledStepFailure | undefined {
  for (const reference of requiredReferencesOf(manifest).filter((one) => !existsIn(world, one))) {
    const needed = targetTitle(reference)
    const provider = later.find((one) => titleOf(one) === needed)
    if (!provider) continue
    return stalledStepFailure(manifest, locationIn(manifest, reference.path), {
      type: 'needs-later-object',
      tool,
      hookPhase,
      field: pathText(reference.path),
      target: needed,
      definedAt: provider.place,
      isRequiredByAdmission: REQUIRED_BY_ADMISSION.includes(reference.kind),
    })
  }
  return undefined
}

/** The hooks that are gone after the last step, each with the index of the step that deletes it. */
export const hooksDeletedBy = (steps: readonly DeliveryStep[]): readonly (readonly [Manifest, number])[] =>
  steps.flatMap((step, index) => {
    if (step.type !== 'delete' || !step.isHook) return []
    const rewritten = new Set(manifestsWrittenBy(steps.slice(index)).map(titleOf))
    return step.manifests.filter((hook) => !rewritten.has(titleOf(hook))).map((hook) => [hook, index] as const)
  })

/** Workloads that need a hook which the tool deletes. One that is applied before the deletion works until its Pods are replaced. */
export function deletedHookFindings(steps: readonly DeliveryStep[], tool: ToolName): readonly Finding[] {
  const deleted = new Map(hooksDeletedBy(steps).map(([hook, index]) => [titleOf(hook), index]))
  if (deleted.size === 0) return []
  const findingsFor = (manifest: Manifest, index: number): readonly Finding[] =>
    requiredReferencesOf(manifest).flatMap((reference) => {
      const target = targetTitle(reference)
      const deletedAt = deleted.get(target)
      if (deletedAt === undefined) return []
      const isAlreadyDeleted = deletedAt < index
      // A Job or a Pod that starts before the deletion needs no later Pod.
      if (!isAlreadyDeleted && ['Job', 'Pod'].includes(kindOf(manifest))) return []
      return createFinding(hookFailedRule, locationIn(manifest, reference.path), {
        type: 'needs-deleted-hook',
        tool,
        field: pathText(reference.path),
        target,
        isAlreadyDeleted,
      })
    })
  return steps.flatMap((step, index) =>
    step.type === 'apply' ? step.manifests.flatMap((one) => findingsFor(one, index)) : [],
  )
}
