/**
 * Reports data loss when a change of the manifests deletes PersistentVolumeClaims, PersistentVolumes or StatefulSets, or scales a
 * StatefulSet down.
 */
import { keyFor } from '../../../api/object.ts'
import type { PersistentVolume, PersistentVolumeClaim } from '../../../api/types.generated.ts'
import { counted } from '../../../std/plural.ts'
import { dataLossRule } from '../../findings/changes/data-loss.ts'
import { isDataLost } from '../../findings/changes/data-loss-wording.ts'
import { createFinding } from '../../findings/rule.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { locationIn, titleOf } from '../../model/objects/identity.ts'
import type { DecodedManifest, Workload } from '../../model/objects/workload.ts'
import {
  type ChangeContext,
  effectTimeline,
  locationOfName,
  removalEntry,
  workloadsAfterChange,
  writeEntry,
} from './change.ts'
import {
  boundVolumeName,
  outcomeOfClaim,
  outcomeOfDeletion,
  outcomeOfTemplate,
  templateSpecOf,
} from './claim-outcome.ts'
import { claimsFromTemplate, mountsClaim, statefulSetSpecOf, successorOf, templateNamesOf } from './mounts.ts'

/** The workloads that used the claim go with it, as when a component is turned off. */
function isRemovedWithItsUsers(change: ChangeContext, { namespace, name }: DecodedManifest<unknown>): boolean {
  const uses = (workload: Workload): boolean => mountsClaim(workload, namespace, name)
  if (workloadsAfterChange(change).some(uses)) return false
  const users = change.oldObjects.workloads.filter(uses)
  return change.isApplicationRemoved || (users.length > 0 && users.every((user) => !successorOf(change, user)))
}

function claimFindings(change: ChangeContext, claim: DecodedManifest<PersistentVolumeClaim>): readonly Finding[] {
  const { manifest, namespace, name } = claim
  const removal = change.removalOf(manifest)
  if (!removal) return []
  const user = workloadsAfterChange(change).find((workload) => mountsClaim(workload, namespace, name))
  const outcome = user
    ? `${titleOf(user.manifest)} still mounts the claim, which delays the deletion until its Pods stop`
    : 'the claim is gone as soon as no Pod mounts it'
  return [
    createFinding(dataLossRule, locationOfName(change, manifest), {
      type: 'claim-deleted',
      tool: change.toolForFixes,
      actionName: change.delivery.actionName,
      fate: outcomeOfClaim(change, namespace, name).fate,
      isRecreated: removal.isRecreated,
      isMoved: change.inOtherApplication(manifest) !== undefined,
      isRemovedWithItsUsers: isRemovedWithItsUsers(change, claim),
      timeline: effectTimeline(change, [removalEntry(change, manifest, removal)], outcome),
    }),
  ]
}

function volumeFindings(
  change: ChangeContext,
  { manifest, object, name }: DecodedManifest<PersistentVolume>,
): readonly Finding[] {
  const removal = change.removalOf(manifest)
  if (!removal) return []
  const isStorageDeleted = object.spec?.persistentVolumeReclaimPolicy === 'Delete'
  const user = [change.newObjects, change.otherObjects]
    .flatMap((inventory) => inventory.all<PersistentVolumeClaim>('PersistentVolumeClaim'))
    .find((claim) => (boundVolumeName(change, 'before', claim) ?? claim.object.spec?.volumeName) === name)
  if (!isStorageDeleted && !user) return []
  const outcome = user ? 'the volume is Terminating for as long as its claim exists' : 'the volume is gone'
  return [
    createFinding(dataLossRule, locationOfName(change, manifest), {
      type: 'volume-deleted',
      tool: change.toolForFixes,
      actionName: change.delivery.actionName,
      claim: user && titleOf(user.manifest),
      isStorageDeleted,
      isRecreated: removal.isRecreated,
      isApplicationRemoved: change.isApplicationRemoved,
      timeline: effectTimeline(change, [removalEntry(change, manifest, removal)], outcome),
    }),
  ]
}

function statefulSetFindings(change: ChangeContext, workload: Workload, isReported: IsReported): readonly Finding[] {
  const { manifest, namespace } = workload
  const removal = change.removalOf(manifest)
  const templates = templateNamesOf(workload).filter((template) =>
    claimsFromTemplate(workload, template).some((claim) => !isReported(namespace, claim)),
  )
  if (!removal || templates.length === 0) return []
  const claims = templates.flatMap((template) => claimsFromTemplate(workload, template))
  const outcomes = templates.map((template) => outcomeOfTemplate(change, workload, template))
  const { fate, deletion } = outcomes.find((outcome) => isDataLost(outcome.fate)) ?? outcomes[0]!
  const isStillUsed = workloadsAfterChange(change).some((user) =>
    claims.some((claim) => mountsClaim(user, namespace, claim)),
  )
  if (isStillUsed && !deletion) return []
  const field = deletion ? ['spec', 'persistentVolumeClaimRetentionPolicy', 'whenDeleted'] : ['metadata', 'name']
  const timeline = deletion
    ? effectTimeline(change, [deletion], 'the claims are gone')
    : effectTimeline(change, [removalEntry(change, manifest, removal)], 'no Pod mounts the claims')
  return [
    createFinding(dataLossRule, locationIn(change.inNewRevision(manifest) ?? manifest, field), {
      type: 'statefulset-deleted',
      actionName: change.delivery.actionName,
      claims,
      fate,
      isDataNeeded: isStillUsed || successorOf(change, workload) !== undefined,
      timeline,
    }),
  ]
}

function scaleDownFindings(change: ChangeContext, from: Workload): readonly Finding[] {
  if (!change.inNewRevision(from.manifest) || change.removalOf(from.manifest)) return []
  const to = successorOf(change, from)
  if (!to) return []
  const spec = statefulSetSpecOf(to)
  if (spec.persistentVolumeClaimRetentionPolicy?.whenScaled !== 'Delete') return []
  // Without the field, the number of replicas is left to an autoscaler.
  if (spec.replicas === undefined && to.maxReplicas > to.replicas) return []
  const templates = templateNamesOf(from)
  const claims = templates.flatMap((template) => {
    const kept = new Set(claimsFromTemplate(to, template))
    return claimsFromTemplate(from, template).filter((claim) => !kept.has(claim))
  })
  if (claims.length === 0) return []
  const scaled = writeEntry(
    change,
    to.manifest,
    `${titleOf(to.manifest)} goes from ${from.replicas} to ${counted(to.replicas, 'replica')}`,
  )
  const firstClaim = { namespace: to.namespace, name: claims[0]! }
  const { fate } = outcomeOfDeletion(change, firstClaim, templateSpecOf(from, templates[0]!), scaled)
  const timeline = effectTimeline(change, [scaled], 'the claims of the removed Pods are gone')
  const location = locationIn(to.manifest, ['spec', 'replicas'])
  return [createFinding(dataLossRule, location, { type: 'scaled-down', claims, fate, timeline })]
}

type IsReported = (namespace: string, claim: string) => boolean

/** Skips the claims that another finding covers: those whose keys are in `reported`, and those in a deleted namespace. */
export function deletedStorage(change: ChangeContext, reported: ReadonlySet<string>): readonly Finding[] {
  const { oldObjects, removalOf } = change
  const namespaces = new Set(
    oldObjects.all('Namespace').flatMap(({ manifest, name }) => (removalOf(manifest) ? name : [])),
  )
  const isReported: IsReported = (namespace, claim) =>
    namespaces.has(namespace) || reported.has(keyFor(namespace, claim))
  return [
    ...oldObjects
      .all<PersistentVolumeClaim>('PersistentVolumeClaim')
      .flatMap((claim) => (isReported(claim.namespace, claim.name) ? [] : claimFindings(change, claim))),
    ...oldObjects.all<PersistentVolume>('PersistentVolume').flatMap((volume) => volumeFindings(change, volume)),
    ...oldObjects.workloads.flatMap((workload) => [
      ...statefulSetFindings(change, workload, isReported),
      ...scaleDownFindings(change, workload),
    ]),
  ]
}
