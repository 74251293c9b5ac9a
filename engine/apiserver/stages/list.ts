/**
 * The list verb, with pagination and resourceVersion semantics. An older revision is rebuilt from the change log; a
 * compacted one gives 410 Gone.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/storage/{etcd3/store.go,cacher}, apis/meta/internalversion/validation
 */
import { type KubeObject, keyFor } from '../../api/object.ts'
import type { Problem } from '../../api/problem.ts'
import { isStatus, type Status } from '../../api/status.ts'
import { forbidden, notSupported } from '../../api/validate/problems.ts'
import { pageOfObjects, type Store, storeAt } from '../../etcd/store.ts'
import { continueToken, readContinueToken } from '../continue-token.ts'
import type { Exchange, Stage } from '../exchange.ts'
import { asSeen } from '../in-few-words.ts'
import { badRequest, futureVersion, gone, invalid, unforeseen } from '../refusals.ts'
import type { ObjectList, Options } from '../request.ts'
import { apiVersionOf, storedName } from '../resources.ts'
import { isSelected, type Selection, selectionOf, selectsAll, unreadableSelector } from '../selection.ts'
import { asServed } from '../versions.ts'

const TOO_OLD = 'The resourceVersion for the provided list is too old.'

const MATCHES = ['Exact', 'NotOlderThan']

function matchProblems({
  resourceVersion = '',
  resourceVersionMatch = '',
  continue: token,
}: Options): readonly Problem[] {
  const field = 'resourceVersionMatch'
  if (!resourceVersionMatch) return []
  const problems: Problem[] = []
  if (!resourceVersion) problems.push(forbidden(field, `${field} is forbidden unless resourceVersion is provided`))
  if (token) problems.push(forbidden(field, `${field} is forbidden when continue is provided`))
  if (!MATCHES.includes(resourceVersionMatch))
    problems.push(notSupported(field, resourceVersionMatch, [...MATCHES, '']))
  if (resourceVersionMatch === 'Exact' && resourceVersion === '0')
    problems.push(forbidden(field, `${field} "exact" is forbidden for resourceVersion "0"`))
  return problems
}

const initialEventsProblems = ({ sendInitialEvents }: Options): readonly Problem[] =>
  sendInitialEvents === undefined ? [] : [forbidden('sendInitialEvents', 'sendInitialEvents is forbidden for list')]

const VERSION = /^\d+$/

export const versionMistake = (version: string): string =>
  `resourceVersion: Invalid value: "${version}": strconv.ParseUint: parsing "${version}": invalid syntax`

/** A get returns the current object for any resourceVersion that is not in the future. */
export const checkVersionAsked: Stage = (exchange) => {
  const version = exchange.request.options?.resourceVersion ?? ''
  if (version === '') return exchange
  if (!VERSION.test(version)) return unforeseen(versionMistake(version))
  const { revision } = exchange.store
  return Number(version) > revision ? futureVersion(version, revision) : exchange
}

export const checkListOptions: Stage = (exchange) => {
  const options = exchange.request.options ?? {}
  const problems = [...matchProblems(options), ...initialEventsProblems(options)]
  if (problems.length === 0) return exchange
  return unreadableSelector(options) ?? invalid({ group: 'meta.k8s.io', kind: 'ListOptions' }, '', problems)
}

/** The store snapshot and the first key of a list. */
interface Start {
  readonly store: Store
  readonly from?: string
  readonly limit?: number
}

const isExact = ({ resourceVersion, resourceVersionMatch }: Options, limit: number): boolean =>
  resourceVersionMatch === 'Exact' || (!resourceVersionMatch && limit > 0 && resourceVersion !== undefined)

function startOf(exchange: Exchange, options: Options): Start | Status {
  const limit = Math.max(options.limit ?? 0, 0)
  const paged = limit > 0 ? { limit } : {}
  const version = options.resourceVersion ?? ''
  if (options.continue) return continued(exchange, options, options.continue, paged)
  if (version === '') return { store: exchange.store, ...paged }
  if (!VERSION.test(version)) return badRequest(`invalid resource version: ${versionMistake(version)}`)
  if (version === '0') return { store: exchange.store }
  if (Number(version) > exchange.store.revision) return futureVersion(version, exchange.store.revision)
  if (!isExact(options, limit)) return { store: exchange.store, ...paged }
  const store = storeAt(exchange.store, storedName(exchange.resource.name), Number(version))
  return store ? { store, ...paged } : gone(TOO_OLD)
}

const INCONSISTENT =
  'The provided continue parameter is too old to display a consistent list result. You can start a new list without ' +
  'the continue parameter, or use the continue token in this response to retrieve the remainder of the results. ' +
  'Continuing with the provided token results in an inconsistent list - objects that were created, modified, or ' +
  'deleted between the time the first chunk was returned and now may show up in the list.'

function continued(
  exchange: Exchange,
  options: Options,
  text: string,
  paged: { readonly limit?: number },
): Start | Status {
  const version = options.resourceVersion ?? ''
  if (version !== '' && version !== '0')
    return badRequest('specifying resource version is not allowed when using continue')
  const token = readContinueToken(text)
  if ('mistake' in token) return badRequest(`invalid continue token: ${token.mistake}`)
  const from = exchange.request.namespace ? `${exchange.request.namespace}/${token.start}` : token.start
  if (token.version < 0) return { store: exchange.store, from, ...paged }
  if (token.version > exchange.store.revision) return futureVersion(String(token.version), exchange.store.revision)
  const store = storeAt(exchange.store, storedName(exchange.resource.name), token.version)
  if (store) return { store, from, ...paged }
  return { ...gone(INCONSISTENT), metadata: { continue: continueToken({ version: -1, start: token.start }) } }
}

interface Found {
  readonly objects: readonly KubeObject[]
  readonly metadata: ObjectList['metadata']
}

/** The remainingItemCount, which is reported only without selectors. */
function countFrom(exchange: Exchange, store: Store, from: string): number {
  const { namespace } = exchange.request
  const name = storedName(exchange.resource.name)
  const page = pageOfObjects(store, name, { namespace, from }, Number.MAX_SAFE_INTEGER, () => true)
  return page.objects.length
}

function found(exchange: Exchange, { store, from, limit }: Start, selection: Selection): Found {
  const { resource, request, served } = exchange
  const keep = (object: KubeObject) =>
    isNamed(exchange, object) && isSelected(selection, resource, asServed(resource, served, object))
  const range = { namespace: request.namespace, from }
  const page = pageOfObjects(store, storedName(resource.name), range, limit ?? Number.MAX_SAFE_INTEGER, keep)
  const resourceVersion = String(store.revision)
  if (page.next === undefined || (from === undefined && namesOne(exchange, selection)))
    return { objects: page.objects, metadata: { resourceVersion } }
  const last = page.objects.at(-1)!
  const start = `${keyFor(request.namespace ? undefined : last.metadata.namespace, last.metadata.name)}\u0000`
  const token = continueToken({ version: store.revision, start })
  const remaining = selectsAll(selection) ? { remainingItemCount: countFrom(exchange, store, page.next) } : {}
  return { objects: page.objects, metadata: { resourceVersion, continue: token, ...remaining } }
}

/** A selector for a single name is served as a get, so there is no continue token. */
const namesOne = ({ request, resource }: Exchange, { fields }: Selection): boolean =>
  resource.namespaced === (request.namespace !== undefined) &&
  fields.some(({ field, equal }) => field === 'metadata.name' && equal)

const isNamed = ({ request }: Exchange, { metadata }: KubeObject): boolean =>
  request.name === undefined || metadata.name === request.name

export const list: Stage = (exchange) => {
  const options = exchange.request.options ?? {}
  const selection = selectionOf(options, exchange.resource)
  if (isStatus(selection)) return selection
  const start = startOf(exchange, options)
  if (isStatus(start)) return start
  const { objects, metadata } = found(exchange, start, selection)
  const { kind } = exchange.resource
  const { resource, served } = exchange
  const items = objects.map((object) => asSeen(resource, served, object))
  const body: ObjectList = {
    apiVersion: apiVersionOf(served),
    kind: served.custom?.listKind ?? `${kind}List`,
    metadata,
    items,
  }
  return { ...exchange, response: { code: 200, body } }
}
