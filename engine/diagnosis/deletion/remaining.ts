/** The objects that must be gone before another one can go. */

import { isDeleting, type KubeObject, type ResourceName } from '../../api/object.ts'
import { storeOf, type World } from '../../cluster/world.ts'
import { lenientStore, listObjects } from '../../etcd/store.ts'
import { sortedKeys } from '../../std/sorted.ts'
import { isFault } from '../causes/lookup.ts'
import { type Chain, followObject, type Inquiry, type Link } from '../model/chain.ts'
import { referenceTo } from '../model/subject.ts'

export interface Remaining {
  readonly resource: ResourceName
  readonly stored: KubeObject
}

/** Enough to find what is stuck, without a chain for each Pod of a large namespace. */
const MAX_FOLLOWED = 20

/** The objects of every resource, in one namespace or in the whole cluster. */
export const storedObjects = (world: World, namespace: string | undefined): readonly Remaining[] =>
  sortedKeys(storeOf(world).collections).flatMap((resource) =>
    listObjects(lenientStore(storeOf(world)), resource, namespace).map((stored) => ({ resource, stored })),
  )

/** Continues `link` with the reasons why the objects remain. Those that are stuck come first. */
export function remainingChains(inquiry: Inquiry, link: Link, remaining: readonly Remaining[]): readonly Chain[] {
  const hasFinalizers = ({ stored }: Remaining): number => Number(stored.metadata.finalizers !== undefined)
  const chains = remaining
    .filter(({ stored }) => isDeleting(stored))
    .sort((one, other) => hasFinalizers(other) - hasFinalizers(one))
    .slice(0, MAX_FOLLOWED)
    .flatMap(({ resource, stored }) => followObject(inquiry, referenceTo(resource, stored)))
  const stuck = chains.filter(isFault)
  return (stuck.length > 0 ? stuck : chains.slice(0, 1)).map((chain) => [link, ...chain])
}
