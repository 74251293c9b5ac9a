/**
 * Lists the objects that a change creates, updates, replaces, deletes or leaves behind, for the plan that `kubefold check --base` prints.
 * The tool is kubectl, Helm, Flux or Argo CD.
 */
import type { ServedKind } from '../../../api/schema.ts'
import { jsonEquals } from '../../../std/json-value.ts'
import { definedKind } from '../../deploy/custom-resources/definitions.ts'
import type { AppliedChange } from '../../model/applications/applied-change.ts'
import type { DeliveryStep } from '../../model/applications/delivery.ts'
import { isDeletedAfterInstall } from '../../model/objects/hooks.ts'
import { kindOf, nameOf, namespaceOf, titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { Secrets } from '../../model/objects/secrets.ts'
import type { FieldChange, ObjectChange } from '../../model/results/change-result.ts'
import { plannedFieldChanges } from './fields.ts'
import { byKey, type Hook, type ObjectsAndHooks, plannedObjectKey } from './revision.ts'

/** A change with the manifests that it is about. */
export interface PlannedObjectChange extends ObjectChange {
  readonly manifest: Manifest
}

export interface ComparedRevisions {
  readonly appliedChange: AppliedChange
  readonly before: ObjectsAndHooks
  readonly after: ObjectsAndHooks
  /** All steps of the tool, including those that it did not reach. */
  readonly steps: readonly DeliveryStep[]
  readonly secrets: Secrets
}

const planned = (
  manifest: Manifest,
  action: ObjectChange['action'],
  details: Partial<ObjectChange> = {},
): PlannedObjectChange => ({
  manifest,
  object: titleOf(manifest),
  action,
  place: manifest.place,
  fields: [],
  ...details,
})

function fieldChangesBetween(
  old: Manifest,
  next: Manifest,
  { appliedChange, secrets }: ComparedRevisions,
): readonly FieldChange[] {
  if (jsonEquals(old.object, next.object)) return []
  const { before, after, otherClusterObjects } = appliedChange
  const customKindOf = (manifest: Manifest): ServedKind | undefined => {
    const side = manifest === old ? before : after
    return definedKind(manifest, side.world, [...side.manifests, ...otherClusterObjects])
  }
  return plannedFieldChanges(old, next, customKindOf, secrets)
}

function writtenObjects(comparison: ComparedRevisions): readonly PlannedObjectChange[] {
  const { appliedChange, before, after } = comparison
  const recreated = byKey(
    appliedChange.deliveryResult.deletions.filter(({ isRecreated }) => isRecreated).map(({ manifest }) => manifest),
  )
  const refused = byKey(appliedChange.deliveryResult.failures.map(({ manifest }) => manifest))
  const deleted = byKey(
    comparison.steps.flatMap((step) => (step.type === 'delete' && !step.isHook ? step.manifests : [])),
  )
  return [...after.objects].flatMap(([key, next]) => {
    const old = before.objects.get(key)
    const exists = old !== undefined
    // Helm deletes a CRD that moves from templates/ to crds/.
    if (old && deleted.has(key) && !after.writes(key, exists)) return [planned(old, 'delete')]
    const skipped = after.writes(key, exists)
      ? {}
      : ({ isSkipped: true, reason: `${appliedChange.delivery.actionName} does not apply it` } as const)
    if (!old) return [planned(next, 'create', skipped)]
    const fields = fieldChangesBetween(old, next, comparison)
    if (recreated.has(key)) return [planned(next, 'replace', { fields })]
    // An update that was refused is listed even if no field differs in meaning.
    if (fields.length === 0)
      return refused.has(key) && !jsonEquals(old.object, next.object) ? [planned(next, 'update')] : []
    return [planned(next, 'update', { fields, ...skipped })]
  })
}

/** An object that the tool leaves to another application has only moved. */
function removedObjects({ appliedChange, before, after, steps }: ComparedRevisions): readonly PlannedObjectChange[] {
  const { deliveryResult, delivery, otherClusterObjects } = appliedChange
  const removed = [...before.objects].filter(([key]) => !after.objects.has(key))
  if (removed.length === 0) return []
  const kept = steps.flatMap((step) =>
    step.type === 'keep' ? step.manifests.map((manifest) => ({ ...step, manifest })) : [],
  )
  const reasons = new Map(
    [...kept, ...deliveryResult.leftBehind].map(({ manifest, reason }) => [plannedObjectKey(manifest), reason]),
  )
  const deleted = byKey([
    ...deliveryResult.deletions.map(({ manifest }) => manifest),
    ...steps.flatMap((step) =>
      step.type === 'delete' ? step.manifests.filter((manifest) => !reasons.has(plannedObjectKey(manifest))) : [],
    ),
  ])
  const moved = byKey(otherClusterObjects)
  return removed.flatMap(([key, old]) => {
    if (deleted.has(key)) return [planned(old, 'delete')]
    return moved.has(key)
      ? []
      : [planned(old, 'leave', { reason: reasons.get(key) ?? `${delivery.actionName} does not delete it` })]
  })
}

/** The name of a hook often ends in a revision number, a version or a random suffix: `migrate-7`, `migrate-v1.2.0`, `migrate-x7k2p`. */
function hookFamily({ manifest, hookPhase }: Hook): string {
  const stem = nameOf(manifest)?.replace(/(?:-v?\d[\w.]*)+$|-[a-z0-9]+$/, '')
  return `${hookPhase} ${kindOf(manifest)} ${namespaceOf(manifest)}/${stem}`
}

/** A hook that only runs again, perhaps with new version labels, is no change. */
function changedHooks(comparison: ComparedRevisions): readonly PlannedObjectChange[] {
  const { appliedChange, before, after } = comparison
  const refused = byKey(appliedChange.deliveryResult.failures.map(({ manifest }) => manifest))
  const names = byKey(after.hooks.map(({ manifest }) => manifest))
  const unpaired = new Set(before.hooks)
  const running = after.hooks.flatMap((hook) => {
    const { manifest, hookPhase } = hook
    const old =
      before.hooks.find((oldHook) => plannedObjectKey(oldHook.manifest) === plannedObjectKey(manifest)) ??
      [...unpaired].find(
        (oldHook) => !names.has(plannedObjectKey(oldHook.manifest)) && hookFamily(oldHook) === hookFamily(hook),
      )
    if (!old) return [planned(manifest, 'create', { hook: hookPhase })]
    unpaired.delete(old)
    const fields = fieldChangesBetween(old.manifest, manifest, comparison)
    const isShown = refused.has(plannedObjectKey(manifest)) || fields.some(({ isVersionLabel }) => !isVersionLabel)
    return isShown ? [planned(manifest, 'update', { fields, hook: hookPhase })] : []
  })
  // The hooks that the new revision no longer has. They are not listed if the whole application is removed.
  const dropped =
    appliedChange.after.manifests.length === 0
      ? []
      : [...unpaired].filter(
          ({ manifest }) => !after.objects.has(plannedObjectKey(manifest)) && !isDeletedAfterInstall(manifest.object),
        )
  return [
    ...running,
    ...dropped.map(({ manifest, hookPhase }) =>
      planned(manifest, 'leave', { hook: hookPhase, reason: 'it no longer runs, and has no policy that deletes it' }),
    ),
  ]
}

export function plannedObjects(comparison: ComparedRevisions): readonly PlannedObjectChange[] {
  const { failures } = comparison.appliedChange.deliveryResult
  // After a timeout the object is not rejected: the tool only gave up waiting for it.
  const refused = byKey(failures.filter(({ cause }) => cause !== 'timeout').map(({ manifest }) => manifest))
  return [...writtenObjects(comparison), ...changedHooks(comparison), ...removedObjects(comparison)].map((change) =>
    refused.has(plannedObjectKey(change.manifest)) ? { ...change, isRejected: true } : change,
  )
}
