/** Lets a controller skip the changes that cannot concern it, such as Pod updates in a cluster without Jobs. */
import { controllerOf, isDeleting, type KubeObject, type OwnerReference, type ResourceName } from '../api/object.ts'
import type { Pod } from '../api/types.generated.ts'
import { ENDING, OWNERS } from '../client/aspects.ts'
import type { Change, Controller, View } from '../client/controller.ts'

/** Who owns what has changed, and did so before. */
function ownerOf({ before, after }: Change): OwnerReference | undefined {
  const object = (after ?? before)!
  const isSame = !before || before.metadata.ownerReferences === object.metadata.ownerReferences
  return isSame ? controllerOf(object) : undefined
}

const hasAny = (view: View, resource: ResourceName): boolean =>
  (view.version ? view.version(resource).size : view.list(resource).length) > 0

/** What concerns it. */
interface Concerns {
  /** Of its own kind only what is being deleted. */
  readonly deleted?: true
  /** Of its own kind only such objects. */
  readonly only?: (object: KubeObject) => boolean
  /** Its kind, where others are owned by it. */
  readonly owner?: string
  /** What is owned by an object of the kind, or might come to be. */
  readonly owned?: readonly ResourceName[]
  /** Everything, as soon as there are objects of the kind. */
  readonly any?: readonly ResourceName[]
  /** Concerns it like its own kind. */
  readonly always?: readonly ResourceName[]
}

/** The controller of `resource`, with filters that keep unrelated changes from waking it. */
export function skipWhileIdle(
  controller: Controller,
  resource: ResourceName,
  { deleted, only, owner: kind, owned = [], any = [], always = [] }: Concerns = {},
): Controller {
  const sleepsThrough = (change: Change, view: View): boolean => {
    const { resource: changed, after } = change
    if (changed === resource) return only ? !(after && only(after)) : deleted === true && !(after && isDeleting(after))
    const owner = owned.includes(changed) ? ownerOf(change) : undefined
    return owner ? owner.kind !== kind : !always.includes(changed) && !hasAny(view, resource)
  }
  // What names an owner that never was may still bear its finalizer.
  const sleepsAmong = (kinds: readonly ResourceName[], changed: ResourceName, aspects: number): boolean =>
    !kinds.includes(resource) && (any.includes(changed) || (owned.includes(changed) && !(aspects & (OWNERS | ENDING))))
  const watched = [resource, ...owned, ...any, ...always]
  const unlisted = Object.keys(controller.watches).filter((name) => !watched.includes(name))
  if (unlisted.length > 0)
    throw new Error(
      `${controller.name} watches ${unlisted.join(', ')}: add that to its filters in controllers/index.ts`,
    )
  const watches = Object.fromEntries(watched.map((name) => [name, controller.watches[name]!]))
  return { ...controller, sleepsAmong, sleepsThrough, watches }
}

/** Whether a Pod claims devices, or was given some. */
export const claimsDevices = (pod: KubeObject): boolean => {
  const { spec, status } = pod as Partial<Pod>
  return (spec?.resourceClaims ?? status?.extendedResourceClaimStatus) !== undefined
}
