/**
 * The asks that controllers make, by name: what is written to the API server, and what a note about it says.
 */
import { controllerReference, type Draft, type KubeObject, type ResourceName } from '../api/object.ts'
import type { Reason } from '../api/status.ts'
import type { Ask, Command, EventNote } from '../client/controller.ts'

export type AskCommand = Extract<Command, { do: 'ask' }>

/** What may stand beside an ask in a plan. */
export type AskTerms = Omit<AskCommand, 'do' | 'ask'>

export const asking = (ask: Ask, terms?: AskTerms): AskCommand =>
  terms ? { ...terms, do: 'ask', ask } : { do: 'ask', ask }

const place = ({ metadata }: KubeObject) =>
  metadata.namespace === undefined ? { name: metadata.name } : { namespace: metadata.namespace, name: metadata.name }

export const update = (resource: ResourceName, object: KubeObject, terms?: AskTerms): AskCommand =>
  asking({ verb: 'update', resource, ...place(object), body: object }, terms)

/**
 * For objects of a namespace that are long and often written: they are made as the store keeps them, and nobody looks what might be missing.
 */
export function updateComplete(resource: ResourceName, body: KubeObject, terms?: AskTerms): AskCommand {
  const { namespace, name } = body.metadata
  return asking({ verb: 'update', resource, namespace: namespace!, name, body, isComplete: true }, terms)
}

/** Who tells of an object puts a status, made as the store keeps it, into what he has seen. */
export function updateStatus(resource: ResourceName, body: KubeObject, terms?: AskTerms): AskCommand {
  const { namespace, name } = body.metadata
  const subresource = 'status'
  const ask: Ask =
    namespace === undefined
      ? { verb: 'update', resource, subresource, name, body, isComplete: true }
      : { verb: 'update', resource, subresource, namespace, name, body, isComplete: true }
  return asking(ask, terms)
}

export const create = (
  resource: ResourceName,
  namespace: string | undefined,
  body: Draft | KubeObject,
  terms?: AskTerms,
) => asking({ verb: 'create', resource, ...(namespace !== undefined && { namespace }), body }, terms)

/** In which batch the next one goes: one first, then two, four and so on, so that what cannot work is not tried for all. */
export const doublingBatch = (index: number): number => Math.floor(Math.log2(index + 1))

const GONE: readonly Reason[] = ['NotFound']

/** Deletes what is seen; that it is gone already is as good. */
export const remove = (resource: ResourceName, object: KubeObject, options?: Ask['options'], terms?: AskTerms) =>
  asking({ verb: 'delete', resource, ...place(object), ...(options && { options }) }, { tolerate: GONE, ...terms })

export const patch = (
  resource: ResourceName,
  object: KubeObject,
  patchType: 'strategic' | 'merge' | 'json',
  body: Draft,
  terms?: AskTerms,
): AskCommand => asking({ verb: 'patch', resource, ...place(object), patchType, body }, terms)

export const patchStatus = (
  resource: ResourceName,
  object: KubeObject,
  patchType: 'strategic' | 'merge' | 'json',
  body: Draft,
): AskCommand => asking({ verb: 'patch', resource, subresource: 'status', ...place(object), patchType, body })

/**
 * The orphan gets an owner, and the finalizers by which that owner holds what is its own. The uid in the patch makes sure that it is the one
 * that was meant.
 */
export function adopt(
  resource: ResourceName,
  object: KubeObject,
  owner: KubeObject,
  batch: number,
  finalizers: readonly string[] = [],
): AskCommand {
  const held = finalizers.length > 0 && { finalizers }
  const metadata = { ownerReferences: [controllerReference(owner)], uid: object.metadata.uid, ...held }
  return patch(resource, object, 'strategic', { metadata }, { batch })
}

const GONE_OR_ANOTHER: readonly Reason[] = ['NotFound', 'Invalid']

/** The owner lets go, and takes its finalizers with it. */
export function release(
  resource: ResourceName,
  object: KubeObject,
  ownerUid: string,
  batch: number,
  finalizers?: readonly string[],
): AskCommand {
  const freed = finalizers && { '$deleteFromPrimitiveList/finalizers': finalizers }
  const ownerReferences = [{ $patch: 'delete', uid: ownerUid }]
  const metadata = { uid: object.metadata.uid, ownerReferences, ...freed }
  return patch(resource, object, 'strategic', { metadata }, { tolerate: GONE_OR_ANOTHER, batch })
}

export const note = (about: KubeObject, type: EventNote['type'], reason: string, message: string): EventNote => ({
  about,
  type,
  reason,
  message,
})

export const record = (about: KubeObject, type: EventNote['type'], reason: string, message: string): Command => ({
  do: 'record',
  about,
  type,
  reason,
  message,
})
