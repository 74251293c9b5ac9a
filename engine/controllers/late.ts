/** Controllers of kinds that few clusters use: their code is loaded when there is something for them to look at. */
import {
  controllerOf,
  isDeleting,
  type Key,
  type KubeObject,
  type OwnerReference,
  type ResourceName,
} from '../api/object.ts'
import type { Pod } from '../api/types.generated.ts'
import { ENDING, OWNERS } from '../client/aspects.ts'
import type { Change, Controller, View } from '../client/controller.ts'
import { part } from '../std/part.ts'

export const seldom = part<typeof import('./seldom.ts')>('controllers')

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

type Facts = Pick<Controller, 'inCloud' | 'asksBeyond' | 'readsLive' | 'goesBy'>

/** Stands for a controller of this name until its code is needed. */
export function late(
  name: string,
  workers: number,
  resource: ResourceName,
  { deleted, only, owner: kind, owned = [], any = [], always = [], ...facts }: Concerns & Facts = {},
): Controller {
  const code = (): Controller => seldom().SELDOM.get(name)!
  const sleepsThrough = (change: Change, view: View): boolean => {
    const { resource: changed, after } = change
    if (changed === resource) return only ? !(after && only(after)) : deleted === true && !(after && isDeleting(after))
    const owner = owned.includes(changed) ? ownerOf(change) : undefined
    return owner ? owner.kind !== kind : !always.includes(changed) && !hasAny(view, resource)
  }
  // What names an owner that never was may still bear its finalizer.
  const sleepsAmong = (kinds: readonly ResourceName[], changed: ResourceName, aspects: number): boolean =>
    !kinds.includes(resource) && (any.includes(changed) || (owned.includes(changed) && !(aspects & (OWNERS | ENDING))))
  const keysOf =
    (watched: ResourceName) =>
    (change: Change, view: View): readonly Key[] =>
      code().watches[watched]!(change, view)
  return {
    name,
    workers,
    ...facts,
    whole: code,
    sleepsAmong,
    sleepsThrough,
    watches: Object.fromEntries([resource, ...owned, ...any, ...always].map((watched) => [watched, keysOf(watched)])),
    reconcile: (view, key, memory) => code().reconcile(view, key, memory),
  }
}

/** What the cloud-controller-manager is. */
export const IN_CLOUD = { inCloud: true, asksBeyond: true } as const

/** Whether a Pod claims devices, or was given some. */
export const claimsDevices = (pod: KubeObject): boolean => {
  const { spec, status } = pod as Partial<Pod>
  return (spec?.resourceClaims ?? status?.extendedResourceClaimStatus) !== undefined
}
