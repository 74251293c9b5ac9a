/** For a link that does not resolve, finds out whether it resolved in the base of `--base`, and what has become of its old target. */

import { containersOf } from '../../../api/pod-template.ts'
import { isByName } from '../../../links/edge.ts'
import { dataKeysOf } from '../../../links/resolve.ts'
import { jsonAtPath, jsonEquals, jsonTextAt, withoutKey } from '../../../std/json-value.ts'
import { kindOf, nameOf, titleOf } from '../../model/objects/identity.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import { breaksLink, type LinkChange } from '../../model/objects/link-change.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { ClusterQueries } from '../references/cluster-queries.ts'
import {
  type ObjectReference,
  type ReferenceByName,
  type ReferenceBySelector,
  targetTitle,
} from '../references/edge.ts'
import { edgesOf, selectorReferenceOf } from '../references/edges.ts'
import { lookupIn } from '../references/lookup.ts'

/** The objects around a change. In each list, the application's own come first, and then those of its neighbours. */
export interface ChangedObjects {
  readonly before: readonly ClusterQueries[]
  readonly after: readonly ClusterQueries[]
  /** Whether a tool deletes the object with this title from the cluster. */
  readonly isDeleted: (title: string) => boolean
}

/** @param hasNewOwner Something in the input, such as an operator, may create the target. */
export const unlessTakenOver = (change: LinkChange | undefined, hasNewOwner: () => boolean): LinkChange | undefined =>
  breaksLink(change) && hasNewOwner() ? 'target-moves' : change

function provides(objects: readonly ClusterQueries[], target: ObjectReference): boolean {
  const { find, createdByOperators } = lookupIn(objects)
  return find(target).length > 0 || createdByOperators(target).length > 0
}

/** The manifest before the change, which may have moved it to another namespace. */
export function formerVersionOf({ before, after }: ChangedObjects, manifest: Manifest): Manifest | undefined {
  const namesakesIn = ([own]: readonly ClusterQueries[]): readonly Manifest[] =>
    own!.withName(nameOf(manifest) ?? '').filter((one) => kindOf(one) === kindOf(manifest))
  const remaining = namesakesIn(after).map(titleOf)
  const former = namesakesIn(before)
  return (
    former.find((one) => titleOf(one) === titleOf(manifest)) ?? former.find((one) => !remaining.includes(titleOf(one)))
  )
}

const linksOf = (manifest: Manifest): readonly ReferenceByName[] => edgesOf(manifest).filter(isByName)

/** What a rename leaves as it is, even if the same change edits the object: its images, its selector, its keys, or else all its content. */
function renameFingerprintOf(manifest: Manifest): unknown {
  const { object } = manifest
  const [workload] = indexManifests([manifest]).workloads
  if (workload) return containersOf(workload).map(({ container }) => container.image?.replace(/[:@][^/]*$/, ''))
  const keys = [...dataKeysOf(object)].sort()
  return selectorReferenceOf(manifest)?.selector ?? (keys.length > 0 ? keys : withoutKey(object, 'metadata'))
}

function usersOf(objects: ClusterQueries, manifest: Manifest): readonly string[] {
  const isTarget = ({ target }: ReferenceByName): boolean => lookupIn([objects]).find(target).includes(manifest)
  return objects
    .allManifests()
    .filter((one) => linksOf(one).some(isTarget))
    .map(titleOf)
}

/** Whether the change adds the target again under another name or in another namespace. An object for new users is not a successor. */
function isRenamed({ before: [before], after: [after] }: ChangedObjects, target: ObjectReference): boolean {
  const [old] = lookupIn([before!]).find(target)
  if (!old) return false
  const isNew = (one: Manifest): boolean =>
    !before!
      .withName(nameOf(one) ?? '')
      .map(titleOf)
      .includes(titleOf(one))
  return [...after!.ofKind(target.kind, target.namespace), ...after!.withName(target.name)]
    .filter(
      (one) =>
        kindOf(one) === target.kind && isNew(one) && jsonEquals(renameFingerprintOf(one), renameFingerprintOf(old)),
    )
    .some((one) => usersOf(after!, one).every((user) => usersOf(before!, old).includes(user)))
}

/**
 * @param target What the link names now.
 * @param formerTargets What the same field named in the base.
 */
export function changeOfTarget(
  objects: ChangedObjects,
  target: ObjectReference,
  formerTargets: readonly ObjectReference[],
): LinkChange | undefined {
  const { before, after, isDeleted } = objects
  const former = [target, ...formerTargets].find((one) => provides(before, one))
  if (!former) return undefined
  if (provides(after, target)) return 'target-moves'
  if (former === target && isRenamed(objects, target)) return 'target-renamed'
  if (former === target) return isDeleted(targetTitle(target)) ? 'broken' : 'target-stays'
  // A different name in a namespace with none of our workloads probably belongs to another team.
  const isForeign =
    ![former.namespace, ''].includes(target.namespace) &&
    !after.some(({ hasSelected }) => hasSelected(target.namespace, {}))
  if (isForeign && target.name !== former.name) return 'target-moves'
  // If the change removes the old target without a successor, the new target is assumed to be defined elsewhere.
  return provides(after, former) || isRenamed(objects, former) ? 'broken' : 'target-moves'
}

type NamingField = Pick<ReferenceByName, 'from' | 'path' | 'target'>

/** Names a field in a way that survives new items in its lists. An item counts by its name, unless that name is the link itself. */
function fieldKeyOf({ from, path }: NamingField): string {
  const itemName = (index: number): string =>
    index === path.length - 2 ? '' : jsonTextAt(jsonAtPath(from.object, ...path.slice(0, index + 1)), 'name')
  return path.map((step, index) => (typeof step === 'number' ? itemName(index) : step)).join('.')
}

/** The objects that the field named before the change, and names no more. */
function formerTargetsOf(objects: ChangedObjects, link: NamingField): readonly ObjectReference[] {
  const title = targetTitle(link.target)
  const former = formerVersionOf(objects, link.from)
  // Each platform has classes of its own.
  if (!former || link.target.kind.endsWith('Class')) return []
  const targetsIn = (manifest: Manifest): readonly ObjectReference[] =>
    linksOf(manifest).flatMap((one) => (fieldKeyOf(one) === fieldKeyOf(link) ? one.target : []))
  const current = targetsIn(link.from).map(targetTitle)
  const dropped = targetsIn(former).filter((one) => !current.includes(targetTitle(one)))
  // If the base relies on the new target too, the cluster has it.
  const isReliedOn = (manifest: Manifest): boolean =>
    linksOf(manifest).some(({ target, isOptional }) => !isOptional && targetTitle(target) === title)
  return dropped.length > 0 && objects.before[0]!.allManifests().some(isReliedOn) ? [] : dropped
}

export const changeOfLink = (objects: ChangedObjects | undefined, link: NamingField): LinkChange | undefined =>
  objects && changeOfTarget(objects, link.target, formerTargetsOf(objects, link))

/** For a selector that matches nothing. Only a Service is broken by the deletion of what it selected: a policy or a budget is left over. */
export function changeOfSelector(
  objects: ChangedObjects | undefined,
  edge: ReferenceBySelector,
): LinkChange | undefined {
  if (!objects || lookupIn(objects.after).selected(edge).length > 0) return undefined
  const { selected } = lookupIn(objects.before)
  const remains = (target: ObjectReference): boolean => provides(objects.after, target)
  const matching = selected(edge)
  if (matching.some((one) => !remains(one) && isRenamed(objects, one))) return 'target-renamed'
  if (matching.some((one) => !remains(one) && !objects.isDeleted(targetTitle(one)))) return 'target-stays'
  const formerManifest = formerVersionOf(objects, edge.from)
  const formerEdge = formerManifest && selectorReferenceOf(formerManifest)
  const formerTargets = [...matching, ...(formerEdge ? selected(formerEdge) : [])]
  if (formerTargets.some(remains)) return 'broken'
  if (edge.purpose !== 'endpoints' || formerTargets.length === 0) return undefined
  return matching.length > 0 ? 'broken' : 'target-moves'
}
