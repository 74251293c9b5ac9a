/**
 * Reports data loss when a change deletes an object whose deletion cascades: a namespace, a CRD, or a custom resource
 * that owns data.
 */
import { jsonAtPath } from '../../../std/json-value.ts'
import { unique } from '../../../std/lists.ts'
import { dataLossRule } from '../../findings/changes/data-loss.ts'
import type { CascadingLoss, OwnerDeleted } from '../../findings/changes/data-loss-owners.ts'
import { createFinding } from '../../findings/rule.ts'
import { joinNames } from '../../findings/wording.ts'
import { DATA_OWNERS, type DataOwner } from '../../knowledge/data-owners.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { crdSpecOf } from '../../model/objects/as-written.ts'
import {
  builtInKindOf,
  groupOf,
  isBuiltIn,
  kindOf,
  locationIn,
  nameOf,
  objectIdOf,
  titleOf,
} from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { writtenMetadata } from '../../model/objects/metadata.ts'
import { type ChangeContext, effectTimeline, locationOfName, removalEntry } from './change.ts'
import { claimsFromTemplate, templateNamesOf } from './mounts.ts'

/** The built-in kinds whose deletion can take data with it. */
export const KINDS_THAT_HOLD_DATA = [
  'CustomResourceDefinition',
  'Namespace',
  'PersistentVolume',
  'PersistentVolumeClaim',
]

/** The row of `DATA_OWNERS` for a custom resource whose data is deleted with it. */
const dataOwnerOf = (manifest: Manifest): DataOwner | undefined =>
  DATA_OWNERS.find(
    ({ group, kind, keepsData, hasNoClaims }) =>
      group === groupOf(manifest) &&
      kind === kindOf(manifest) &&
      !keepsData?.(manifest.object) &&
      !hasNoClaims?.(manifest.object),
  )

/** The objects that the environment declares after the change. */
const declaredAfterChange = ({ after, otherClusterObjects }: ChangeContext): readonly Manifest[] => [
  ...after.manifests,
  ...otherClusterObjects,
]

function namespaceLoss(change: ChangeContext, namespace: string): CascadingLoss {
  const isInNamespace = (manifest: Manifest): boolean =>
    builtInKindOf(manifest)?.namespaced !== false && writtenMetadata(manifest.object).namespace === namespace
  const claims = [change.oldObjects, change.otherObjects].flatMap((inventory) => [
    ...inventory.all('PersistentVolumeClaim').flatMap((claim) => (claim.namespace === namespace ? claim.name : [])),
    ...inventory.workloads
      .filter((workload) => workload.namespace === namespace)
      .flatMap((workload) => templateNamesOf(workload).flatMap((template) => claimsFromTemplate(workload, template))),
  ])
  return {
    of: 'namespace',
    claims: unique(claims),
    dataOwners: change.before.manifests
      .filter((manifest) => isInNamespace(manifest) && dataOwnerOf(manifest))
      .map(titleOf),
    stillDeclared: declaredAfterChange(change).filter(isInNamespace).map(titleOf),
  }
}

function definitionLoss(change: ChangeContext, definition: Manifest): CascadingLoss {
  const { group, names } = crdSpecOf(definition.object)
  const kind = names?.kind
  const resources = declaredAfterChange(change).filter(
    (manifest) => groupOf(manifest) === group && kindOf(manifest) === kind,
  )
  return { of: 'crd', kind: String(kind), stillDeclared: resources.map(titleOf) }
}

/** The name of a database or topic in its server. Undefined for a resource that owns claims. */
const itemNameOf = (manifest: Manifest, { item }: DataOwner): string | undefined =>
  item && String(jsonAtPath(manifest.object, 'spec', item.nameField) ?? nameOf(manifest))

function ownedDataLoss(change: ChangeContext, manifest: Manifest, owner: DataOwner): CascadingLoss {
  const oldIds = new Set(change.before.manifests.map(objectIdOf))
  const itemName = itemNameOf(manifest, owner)
  // A new resource of the same kind is taken for the old one under another name, unless it stands for another database or topic.
  const isRenamed = (candidate: Manifest): boolean =>
    groupOf(candidate) === owner.group &&
    kindOf(candidate) === owner.kind &&
    !oldIds.has(objectIdOf(candidate)) &&
    itemNameOf(candidate, owner) === itemName
  const successor =
    change.inNewRevision(manifest) ?? change.inOtherApplication(manifest) ?? change.after.manifests.find(isRenamed)
  // These fields fill a new resource from a backup or from another instance.
  const { restoreFields = [], item, howToKeep } = owner
  const startsEmpty =
    successor && restoreFields.every((path) => jsonAtPath(successor.object, 'spec', ...path) === undefined)
  return {
    of: 'data-owner',
    emptySuccessor: startsEmpty ? titleOf(successor) : undefined,
    ...(item && { item: `the ${item.noun} "${itemName}"` }),
    ...(howToKeep && { howToKeep }),
  }
}

function cascadingLossOf(change: ChangeContext, manifest: Manifest): CascadingLoss | undefined {
  if (isBuiltIn(manifest, 'Namespace')) return namespaceLoss(change, nameOf(manifest) ?? '')
  if (isBuiltIn(manifest, 'CustomResourceDefinition')) return definitionLoss(change, manifest)
  const owner = dataOwnerOf(manifest)
  if (!owner) return undefined
  const isProtected = declaredAfterChange(change).some(({ object }) => owner.isProtectedBy?.(object, manifest.object))
  return isProtected ? undefined : ownedDataLoss(change, manifest, owner)
}

/** The last entry of the timeline. */
function stateAfterCascade(manifest: Manifest, loss: CascadingLoss): string {
  if (loss.of === 'data-owner') {
    if (loss.emptySuccessor) return `${loss.emptySuccessor} starts without the data`
    return loss.item ? `the operator deletes ${loss.item}` : 'the claims are deleted with their owner'
  }
  if (loss.stillDeclared.length === 0)
    return loss.of === 'crd'
      ? `the API server has deleted all objects of ${nameOf(manifest)}`
      : 'the namespace and its objects are gone'
  const needed = `${joinNames(loss.stillDeclared)}, which the change keeps`
  return loss.of === 'crd' ? `the API server has deleted ${needed}` : `the namespace is deleted with ${needed}`
}

function whereStillDeclared(change: ChangeContext, manifest: Manifest): OwnerDeleted['declaredIn'] {
  if (change.inNewRevision(manifest)) return 'new-revision'
  return change.inOtherApplication(manifest) ? 'other-application' : undefined
}

function ownerFindings(change: ChangeContext, manifest: Manifest): readonly Finding[] {
  const removal = change.removalOf(manifest)
  const loss = removal && cascadingLossOf(change, manifest)
  if (!loss) return []
  return [
    createFinding(dataLossRule, locationOfName(change, manifest), {
      type: 'owner-deleted',
      tool: change.toolForFixes,
      actionName: change.delivery.actionName,
      loss,
      isRecreated: removal.isRecreated,
      declaredIn: whereStillDeclared(change, manifest),
      timeline: effectTimeline(change, [removalEntry(change, manifest, removal)], stateAfterCascade(manifest, loss)),
    }),
  ]
}

/** Reports an object that holds data and moves to another application, because the old one may prune it first. */
function handOverFindings(change: ChangeContext, manifest: Manifest): readonly Finding[] {
  const holdsData = KINDS_THAT_HOLD_DATA.some((kind) => isBuiltIn(manifest, kind)) || dataOwnerOf(manifest)
  if (!holdsData || !change.isMovedToOtherApplication(manifest)) return []
  const location = locationIn(manifest, ['metadata', 'name'])
  return [createFinding(dataLossRule, location, { type: 'handed-over', tool: change.toolForFixes })]
}

export const deletedOwners = (change: ChangeContext): readonly Finding[] =>
  change.before.manifests.flatMap((manifest) => [
    ...ownerFindings(change, manifest),
    ...handOverFindings(change, manifest),
  ])
