/**
 * The list verb, with pagination and resourceVersion semantics. An older revision is rebuilt from the change log; a
 * compacted one gives 410 Gone, and so does a continue token after five minutes.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/storage/{etcd3/store.go,cacher}, apis/meta/internalversion/validation
 */

import type { FieldError } from '../../api/field-error.ts'
import { type KubeObject, keyFor } from '../../api/object.ts'
import { isStatus, type Status } from '../../api/status.ts'
import { forbidden, notSupported } from '../../api/validate/field-errors.ts'
import { pageOfObjects, recordCompaction, type Store, storeAt } from '../../etcd/store.ts'
import { type Millis, minutes } from '../../std/time.ts'
import { expandForClient } from '../compact-form.ts'
import { continueToken, readContinueToken } from '../continue-token.ts'
import type { ObjectList, Options } from '../request.ts'
import type { RequestContext, Stage } from '../request-context.ts'
import { apiVersionOf, storedName } from '../resources.ts'
import { isSelected, type Selection, selectionOf, selectorSyntaxError, selectsAll } from '../selection.ts'
import { badRequest, gone, invalid, tooLargeResourceVersion, unknownError } from '../status-errors.ts'
import { asServed } from '../versions.ts'

const TOO_OLD = 'The resourceVersion for the provided list is too old.'

const MATCHES = ['Exact', 'NotOlderThan']

function validateVersionMatch({
  resourceVersion = '',
  resourceVersionMatch = '',
  continue: token,
}: Options): readonly FieldError[] {
  const field = 'resourceVersionMatch'
  if (!resourceVersionMatch) return []
  const errors: FieldError[] = []
  if (!resourceVersion) errors.push(forbidden(field, `${field} is forbidden unless resourceVersion is provided`))
  if (token) errors.push(forbidden(field, `${field} is forbidden when continue is provided`))
  if (!MATCHES.includes(resourceVersionMatch)) errors.push(notSupported(field, resourceVersionMatch, [...MATCHES, '']))
  if (resourceVersionMatch === 'Exact' && resourceVersion === '0')
    errors.push(forbidden(field, `${field} "exact" is forbidden for resourceVersion "0"`))
  return errors
}

const validateSendInitialEvents = ({ sendInitialEvents }: Options): readonly FieldError[] =>
  sendInitialEvents === undefined ? [] : [forbidden('sendInitialEvents', 'sendInitialEvents is forbidden for list')]

const VERSION = /^\d+$/

export const invalidVersionMessage = (version: string): string =>
  `resourceVersion: Invalid value: "${version}": strconv.ParseUint: parsing "${version}": invalid syntax`

/** A get returns the current object for any resourceVersion that is not in the future. */
export const checkRequestedVersion: Stage = (ctx) => {
  const version = ctx.request.options?.resourceVersion ?? ''
  if (version === '') return ctx
  if (!VERSION.test(version)) return unknownError(invalidVersionMessage(version))
  const { revision } = ctx.store
  return Number(version) > revision ? tooLargeResourceVersion(version, revision) : ctx
}

export const checkListOptions: Stage = (ctx) => {
  const options = ctx.request.options ?? {}
  const errors = [...validateVersionMatch(options), ...validateSendInitialEvents(options)]
  if (errors.length === 0) return ctx
  return selectorSyntaxError(options) ?? invalid({ group: 'meta.k8s.io', kind: 'ListOptions' }, '', errors)
}

/** The store snapshot and the first key of a list. */
interface ListStart {
  readonly store: Store
  readonly from?: string
  readonly limit?: number
  /** When the first page was read, if this is a later one. */
  readonly since?: Millis | undefined
}

const isExact = ({ resourceVersion, resourceVersionMatch }: Options, limit: number): boolean =>
  resourceVersionMatch === 'Exact' || (!resourceVersionMatch && limit > 0 && resourceVersion !== undefined)

function startOf(ctx: RequestContext, options: Options, now: Millis): ListStart | Status {
  const limit = Math.max(options.limit ?? 0, 0)
  const paged = limit > 0 ? { limit } : {}
  const version = options.resourceVersion ?? ''
  if (options.continue) return resumeFromToken(ctx, options, options.continue, paged, now)
  if (version === '') return { store: ctx.store, ...paged }
  if (!VERSION.test(version)) return badRequest(`invalid resource version: ${invalidVersionMessage(version)}`)
  if (version === '0') return { store: ctx.store }
  if (Number(version) > ctx.store.revision) return tooLargeResourceVersion(version, ctx.store.revision)
  if (!isExact(options, limit)) return { store: ctx.store, ...paged }
  const store = storeAt(ctx.store, storedName(ctx.resource.name), Number(version))
  return store ? { store, ...paged } : gone(TOO_OLD)
}

const INCONSISTENT =
  'The provided continue parameter is too old to display a consistent list result. You can start a new list without ' +
  'the continue parameter, or use the continue token in this response to retrieve the remainder of the results. ' +
  'Continuing with the provided token results in an inconsistent list - objects that were created, modified, or ' +
  'deleted between the time the first chunk was returned and now may show up in the list.'

/** kube-apiserver's --etcd-compaction-interval, which is the least time that a revision is kept. */
const COMPACTION_INTERVAL = minutes(5)

function resumeFromToken(
  ctx: RequestContext,
  options: Options,
  text: string,
  paged: { readonly limit?: number },
  now: Millis,
): ListStart | Status {
  const version = options.resourceVersion ?? ''
  if (version !== '' && version !== '0')
    return badRequest('specifying resource version is not allowed when using continue')
  const token = readContinueToken(text)
  if ('error' in token) return badRequest(`invalid continue token: ${token.error}`)
  const from = ctx.request.namespace ? `${ctx.request.namespace}/${token.start}` : token.start
  // The rest of the list has a newer resourceVersion, even in an idle cluster.
  if (token.version < 0) return { store: recordCompaction(ctx.store), from, ...paged }
  if (token.version > ctx.store.revision) return tooLargeResourceVersion(String(token.version), ctx.store.revision)
  const { since = now } = token
  const store = now - since < COMPACTION_INTERVAL && storeAt(ctx.store, storedName(ctx.resource.name), token.version)
  if (store) return { store, from, since, ...paged }
  return { ...gone(INCONSISTENT), metadata: { continue: continueToken({ version: -1, start: token.start }) } }
}

interface ListPage {
  readonly objects: readonly KubeObject[]
  readonly metadata: ObjectList['metadata']
}

/** The remainingItemCount, which is reported only without selectors. */
function countFrom(ctx: RequestContext, store: Store, from: string): number {
  const { namespace } = ctx.request
  const name = storedName(ctx.resource.name)
  const page = pageOfObjects(store, name, { namespace, from }, Number.MAX_SAFE_INTEGER, () => true)
  return page.objects.length
}

function readPage(ctx: RequestContext, { store, from, limit, since }: ListStart, selection: Selection): ListPage {
  const { resource, request, served } = ctx
  const keep = (object: KubeObject) =>
    isNamed(ctx, object) && isSelected(selection, resource, asServed(resource, served, object))
  const range = { namespace: request.namespace, from }
  const page = pageOfObjects(store, storedName(resource.name), range, limit ?? Number.MAX_SAFE_INTEGER, keep)
  const resourceVersion = String(store.revision)
  if (page.next === undefined || (from === undefined && matchesSingle(ctx, selection)))
    return { objects: page.objects, metadata: { resourceVersion } }
  const last = page.objects.at(-1)!
  const start = `${keyFor(request.namespace ? undefined : last.metadata.namespace, last.metadata.name)}\u0000`
  const token = continueToken({ version: store.revision, start, since })
  const remaining = selectsAll(selection) ? { remainingItemCount: countFrom(ctx, store, page.next) } : {}
  return { objects: page.objects, metadata: { resourceVersion, continue: token, ...remaining } }
}

/** A selector for a single name is served as a get, so there is no continue token. */
const matchesSingle = ({ request, resource }: RequestContext, { fields }: Selection): boolean =>
  resource.namespaced === (request.namespace !== undefined) &&
  fields.some(({ field, equal }) => field === 'metadata.name' && equal)

/** Whether the object has the name in the request, if the request has one. */
const isNamed = ({ request }: RequestContext, { metadata }: KubeObject): boolean =>
  request.name === undefined || metadata.name === request.name

export const list: Stage = (ctx, _server, env) => {
  const options = ctx.request.options ?? {}
  const selection = selectionOf(options, ctx.resource)
  if (isStatus(selection)) return selection
  const start = startOf(ctx, options, env.now)
  if (isStatus(start)) return start
  const { objects, metadata } = readPage(ctx, { since: env.now, ...start }, selection)
  const { kind } = ctx.resource
  const { resource, served } = ctx
  const items = objects.map((object) => expandForClient(resource, served, object))
  const body: ObjectList = {
    apiVersion: apiVersionOf(served),
    kind: served.custom?.listKind ?? `${kind}List`,
    metadata,
    items,
  }
  const store = start.store.revision > ctx.store.revision ? start.store : ctx.store
  return { ...ctx, store, response: { code: 200, body } }
}
