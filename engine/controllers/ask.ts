/** Builders for the API requests and Events that controllers return as commands. */
import { controllerReference, type Draft, type KubeObject, type ResourceName } from '../api/object.ts'
import type { Reason } from '../api/status.ts'
import type { Ask, Command, EventNote } from '../client/controller.ts'

export type AskCommand = Extract<Command, { do: 'ask' }>

/** Options of a request command: batching, tolerated errors and Events. */
export type AskTerms = Omit<AskCommand, 'do' | 'ask'>

export const asking = (ask: Ask, terms?: AskTerms): AskCommand =>
  terms ? { ...terms, do: 'ask', ask } : { do: 'ask', ask }

const place = ({ metadata }: KubeObject) =>
  metadata.namespace === undefined ? { name: metadata.name } : { namespace: metadata.namespace, name: metadata.name }

export const update = (resource: ResourceName, object: KubeObject, terms?: AskTerms): AskCommand =>
  asking({ verb: 'update', resource, ...place(object), body: object }, terms)

/**
 * For large, frequently written namespaced objects. The body must already be in stored form, because defaulting is
 * skipped.
 */
export function updateComplete(resource: ResourceName, body: KubeObject, terms?: AskTerms): AskCommand {
  const { namespace, name } = body.metadata
  return asking({ verb: 'update', resource, namespace: namespace!, name, body, isComplete: true }, terms)
}

/** Updates the status subresource. The body must be the cached object with a status in stored form. */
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

/** Slow start: batches of 1, 2, 4 and so on, so that a failing request is not repeated for every object. */
export const doublingBatch = (index: number): number => Math.floor(Math.log2(index + 1))

const GONE: readonly Reason[] = ['NotFound']

/** Deletes the object, ignoring NotFound. */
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

/** Adds the controller reference and the owner's finalizers to an orphan. The uid in the patch is a precondition. */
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

/** Removes the owner reference and the owner's finalizers. */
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
