/**
 * Deletion. An object with finalizers or a grace period gets a deletionTimestamp and is removed later. The propagation
 * policy is passed to the garbage collector as the `orphan` or `foregroundDeletion` finalizer.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/registry/{rest/delete.go,generic/registry/store.go}
 */
import type { KubeObject, ResourceName } from '../../api/object.ts'
import { put } from '../../etcd/store.ts'
import { instantOf, seconds, timestamp } from '../../std/time.ts'
import { type Exchange, isDryRun, type Stage } from '../exchange.ts'
import { asAnswered, asStored } from '../in-few-words.ts'
import { indexRules } from '../indexes.ts'
import { conflict } from '../refusals.ts'
import { storedName } from '../resources.ts'
import { withMetadata } from '../with-metadata.ts'
import { removed } from './persist.ts'

const ORPHAN = 'orphan'
const FOREGROUND = 'foregroundDeletion'

/** Upstream names the kind in these errors, not the resource. */
export const checkPreconditions: Stage = (exchange) => {
  const { uid, resourceVersion } = exchange.request.options?.preconditions ?? {}
  const { resource, request } = exchange
  const { metadata } = exchange.old!
  const about = { group: resource.group, plural: resource.kind }
  const name = request.name ?? metadata.name
  if (uid !== undefined && uid !== metadata.uid) return conflict(about, name, otherUid(uid, metadata.uid))
  if (resourceVersion !== undefined && resourceVersion !== metadata.resourceVersion)
    return conflict(about, name, otherVersion(resourceVersion, metadata.resourceVersion))
  return exchange
}

const otherUid = (asked: string, found: string): string =>
  `the UID in the precondition (${asked}) does not match the UID in record (${found}). ` +
  'The object might have been deleted and then recreated'

const otherVersion = (asked: string, found: string): string =>
  `the ResourceVersion in the precondition (${asked}) does not match the ResourceVersion in record (${found}). ` +
  'The object might have been modified'

/** These orphan their dependents by default, except in requests from built-in components. */
const LEAVING_PODS: readonly ResourceName[] = ['replicationcontrollers', 'jobs.batch']

const usualWish = ({ request, resource }: Exchange): string | undefined =>
  !request.trusted && LEAVING_PODS.includes(resource.name) ? ORPHAN : undefined

/**
 * The request's propagationPolicy takes precedence over existing finalizers, which take precedence over the default.
 */
function wishFor(finalizers: readonly string[], exchange: Exchange): string | undefined {
  switch (exchange.request.options?.propagationPolicy) {
    case 'Orphan':
      return ORPHAN
    case 'Foreground':
      return FOREGROUND
    case 'Background':
      return undefined
    default:
      return finalizers.find((finalizer) => finalizer === ORPHAN || finalizer === FOREGROUND) ?? usualWish(exchange)
  }
}

function withWish(object: KubeObject, exchange: Exchange): KubeObject {
  const finalizers = object.metadata.finalizers ?? []
  const wish = wishFor(finalizers, exchange)
  const others = finalizers.filter((finalizer) => finalizer !== ORPHAN && finalizer !== FOREGROUND)
  const wanted = wish ? [...others, wish] : others
  const same = wanted.length === finalizers.length && wanted.every((finalizer) => finalizers.includes(finalizer))
  return same ? object : withMetadata(object, { finalizers: wanted.length > 0 ? wanted : undefined })
}

const countedUp = (generation: number | undefined): { readonly generation?: number } =>
  generation ? { generation: generation + 1 } : {}

const marked = (object: KubeObject, grace: number, now: number): KubeObject =>
  withMetadata(object, {
    deletionTimestamp: timestamp(now + seconds(grace)),
    deletionGracePeriodSeconds: grace,
    ...countedUp(object.metadata.generation),
  })

/** Shortens the grace period. If the new deadline has passed, the period becomes at most one second. */
function shortened(object: KubeObject, grace: number, now: number): KubeObject {
  const { deletionTimestamp, deletionGracePeriodSeconds = 0 } = object.metadata
  const ends = (instantOf(deletionTimestamp!) ?? 0) - seconds(deletionGracePeriodSeconds - grace)
  return withMetadata(object, {
    deletionTimestamp: timestamp(Math.max(now, ends)),
    deletionGracePeriodSeconds: ends < now ? Math.min(grace, 1) : grace,
  })
}

type Namespace = KubeObject & { readonly spec?: { readonly finalizers?: readonly string[] } }

/** A Namespace becomes Terminating and stays until its spec.finalizers are removed. */
function namespaceVerdict(namespace: Namespace, now: number): Verdict {
  if (namespace.metadata.deletionTimestamp) return (namespace.spec?.finalizers?.length ?? 0) > 0 ? 'wait' : 'now'
  const ending = { ...namespace, status: { phase: 'Terminating' } }
  return { marked: withMetadata(ending, { deletionTimestamp: timestamp(now) }), grace: Number.MAX_SAFE_INTEGER }
}

/** 'now' deletes immediately and 'wait' leaves a pending deletion alone. Otherwise the object is marked first. */
type Verdict = 'now' | 'wait' | { readonly marked: KubeObject; readonly grace: number }

const positive = (grace: number): number => (grace < 0 ? 1 : grace)

function whenPending(object: KubeObject, asked: number | undefined, now: number): Verdict {
  const pending = object.metadata.deletionGracePeriodSeconds ?? 0
  if (pending === 0) return 'now'
  if (asked === undefined || asked >= pending) return 'wait'
  return { marked: shortened(object, asked, now), grace: asked }
}

function gracefully({ resource, request }: Exchange, object: KubeObject, now: number): Verdict {
  const { gracePeriodSeconds, ending } = resource.strategy
  const said = request.options?.gracePeriodSeconds
  const asked = said === undefined ? undefined : positive(said)
  if (resource.name === 'namespaces') return namespaceVerdict(object, now)
  if (ending && !object.metadata.deletionTimestamp)
    return { marked: ending(object as never, now), grace: Number.MAX_SAFE_INTEGER }
  if (!gracePeriodSeconds) return 'now'
  if (object.metadata.deletionTimestamp) return whenPending(object, asked, now)
  const grace = gracePeriodSeconds(object as never, asked)
  return grace === undefined ? 'now' : { marked: marked(object, grace, now), grace }
}

function rewritten(exchange: Exchange, object: KubeObject): Exchange {
  if (object === exchange.old) return { ...exchange, object }
  if (isDryRun(exchange)) return { ...exchange, old: object, object }
  const name = storedName(exchange.resource.name)
  const [store, written] = put(exchange.store, indexRules, name, exchange.key!, asStored(exchange, object))
  const after = asAnswered(exchange, written)
  return { ...exchange, store, old: after, object: after }
}

const isHeld = ({ metadata }: KubeObject): boolean => (metadata.finalizers ?? []).length > 0

/** Removes or marks the object. `object` stays set if it still exists. */
export const remove: Stage = (exchange, _server, at) => {
  const old = exchange.old!
  const verdict = gracefully(exchange, old, at.now)
  if (verdict === 'wait') return { ...exchange, object: old }
  const wished = withWish(verdict === 'now' ? old : verdict.marked, exchange)
  if (verdict === 'now') {
    if (!isHeld(wished)) return { ...removed(exchange), object: undefined }
    const { deletionTimestamp, deletionGracePeriodSeconds } = old.metadata
    if (!deletionTimestamp) return rewritten(exchange, marked(wished, 0, at.now))
    const isOver = deletionGracePeriodSeconds === 0
    return rewritten(exchange, isOver ? wished : withMetadata(wished, { deletionGracePeriodSeconds: 0 }))
  }
  const after = rewritten(exchange, wished)
  return isHeld(wished) || verdict.grace > 0 ? after : { ...removed(after), object: undefined }
}
