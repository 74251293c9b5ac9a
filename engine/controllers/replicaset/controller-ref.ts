/**
 * Claims objects for a controller: adopts orphans that match its selector, and releases owned objects that no longer
 * match.
 *
 * Upstream: pkg/controller/controller_ref_manager.go
 */

import {
  controllerOf,
  isDeleting,
  type Key,
  type KubeObject,
  keyOf,
  keyOfOwner,
  type OwnerReference,
  type ResourceName,
} from '../../api/object.ts'
import { type LabelSelector, type Labels, matchesSelector } from '../../api/selector.ts'
import { POD_TEMPLATE_HASH_LABEL } from '../../api/well-known-names.ts'
import type { Change, Command, View } from '../../client/controller.ts'
import { adopt, release } from '../requests.ts'

export interface Claimed<T extends KubeObject> {
  readonly owned: readonly T[]
  /** The adoption and release requests. */
  readonly commands: readonly Command[]
}

/** The selector label that is likely to match the fewest objects. */
function narrowestLabel(labels: Labels | undefined): readonly [string, string] | undefined {
  if (!labels) return undefined
  const hash = labels[POD_TEMPLATE_HASH_LABEL]
  return hash === undefined ? Object.entries(labels)[0] : [POD_TEMPLATE_HASH_LABEL, hash]
}

/** A superset of the selector's matches, from the label index where possible. */
export function listByLabel<T extends KubeObject>(
  view: View,
  resource: ResourceName,
  namespace: string,
  selector: LabelSelector,
): readonly T[] {
  const label = narrowestLabel(selector.matchLabels)
  if (!label) return view.list<T>(resource, namespace)
  return view.byIndex<T>(resource, 'label', `${namespace}/${label[0]}=${label[1]}`)
}

export const ownedBy = <T extends KubeObject>(view: View, resource: ResourceName, uid: string): readonly T[] =>
  view.byIndex<T>(resource, 'owner', uid).filter((object) => controllerOf(object)?.uid === uid)

type WithSelector = KubeObject & { readonly spec: { readonly selector: LabelSelector } }

/** The keys of the controllers whose selector matches an orphan. */
export const selectingOwners =
  (resource: ResourceName) =>
  (view: View, orphan: KubeObject): readonly Key[] =>
    view
      .list<WithSelector>(resource, orphan.metadata.namespace)
      .filter(({ spec }) => matchesSelector(spec.selector, orphan.metadata.labels))
      .map(keyOf)

const isNewOrRelabelledOrphan = (before: KubeObject | undefined, after: KubeObject): boolean =>
  !before || before.metadata.labels !== after.metadata.labels || controllerOf(before) !== undefined

export type IsOwnerKind = (owner: OwnerReference | undefined) => owner is OwnerReference

export type SelectingKeys = (view: View, orphan: KubeObject) => readonly Key[]

/** Enqueues an object's current and former owner, or for an orphan, every controller that selects it. */
export const keysOfDependent =
  (isOwnerKind: IsOwnerKind, selectingKeys: SelectingKeys) =>
  ({ before, after }: Change, view: View): readonly Key[] => {
    const object = (after ?? before)!
    const owner = controllerOf(object)
    const former = before && controllerOf(before)
    const keys: Key[] = []
    if (isOwnerKind(owner)) keys.push(keyOfOwner(owner, object.metadata.namespace))
    if (isOwnerKind(former) && former.uid !== owner?.uid) keys.push(keyOfOwner(former, object.metadata.namespace))
    if (after && !owner && !isDeleting(after) && isNewOrRelabelledOrphan(before, after))
      keys.push(...selectingKeys(view, after))
    return keys
  }

const NO_COMMANDS: readonly Command[] = []

/** Whether the owner is of this kind in the `apps` group. */
export const isAppsKind =
  (kind: string) =>
  (owner: OwnerReference | undefined): owner is OwnerReference =>
    owner?.kind === kind && (owner.apiVersion === 'apps/v1' || owner.apiVersion.startsWith('apps/'))

/** Adoptions and releases run in one parallel batch. */
const CLAIM_BATCH = -1

/** `filter` limits the objects considered. `finalizers` are added on adoption and removed on release. */
export function claimObjects<T extends KubeObject>(
  view: View,
  resource: ResourceName,
  owner: KubeObject,
  selector: LabelSelector,
  filter: (object: T) => boolean,
  finalizers?: readonly string[],
): Claimed<T> {
  const { uid, namespace = '' } = owner.metadata
  const matches = (object: T) => matchesSelector(selector, object.metadata.labels)
  const owned = ownedBy<T>(view, resource, uid).filter(filter)
  if (isDeleting(owner)) return { owned: owned.filter(matches), commands: NO_COMMANDS }
  const orphans = view
    .byIndex<T>(resource, 'orphan', namespace)
    .filter((object) => !isDeleting(object) && filter(object) && matches(object))
  if (orphans.length === 0 && owned.every(matches)) return { owned: owned, commands: NO_COMMANDS }
  const commands = [
    ...owned
      .filter((object) => !matches(object))
      .map((object) => release(resource, object, uid, CLAIM_BATCH, finalizers)),
    ...orphans.map((object) => adopt(resource, object, owner, CLAIM_BATCH, finalizers)),
  ]
  return { owned: [...owned.filter(matches), ...orphans], commands }
}
