/** Lists and looks up the objects of a real cluster, and records what each answer proves. An object is redacted as soon as it arrives. */
import { type SecretEntry, secretDataIn } from '../../engine/check/load/secrets/secret-data.ts'
import { redacted } from '../../engine/check/load/snapshot/redact.ts'
import type { ObjectName } from '../../engine/check/model/cluster-listing.ts'
import type { ReadFailure, UnreadItem } from '../../engine/check/model/cluster-snapshot.ts'
import { isMap, type JsonObject, jsonListAt, jsonTextAt } from '../../engine/std/json-value.ts'
import type { ClusterClient } from './kubectl.ts'
import { isNamespaceName, isObjectName, pathOf, type Resource } from './resources.ts'

const PAGE_SIZE = 500

/** 500,000 objects, which is more than the Pods of the largest supported cluster. */
const MAX_PAGES = 1000

/** The most text that the objects of one snapshot may have. */
const MAX_HELD_LENGTH = 256 * 2 ** 20

export interface PageRequest {
  readonly resource: Resource
  readonly namespace?: string | undefined
  readonly fieldSelector?: string
  /** Gets the items of each page, which are dropped afterwards. It returns false to end the list as too large. */
  readonly onPage: (items: readonly JsonObject[]) => boolean
}

/** Returns why the list is incomplete, if it is. */
export async function readPages(
  client: ClusterClient,
  { resource, namespace, fieldSelector, onPage }: PageRequest,
): Promise<ReadFailure | 'not-found' | undefined> {
  const { apiVersion, kind } = resource
  let token = ''
  for (let page = 0; page < MAX_PAGES; page++) {
    const query = new URLSearchParams({
      limit: String(PAGE_SIZE),
      ...(fieldSelector && { fieldSelector }),
      ...(token && { continue: token }),
    })
    const answer = await client.get(`${pathOf(resource, namespace)}?${query}`)
    if (typeof answer === 'string') return answer === 'not-found' && page > 0 ? 'failed' : answer
    if (!jsonTextAt(answer, 'kind').endsWith('List')) return 'failed'
    const items = jsonListAt(answer, 'items').filter(isMap)
    if (!onPage(items.map((item) => ({ apiVersion, kind, ...item })))) return 'too-large'
    token = jsonTextAt(answer, 'metadata', 'continue')
    if (!token) return undefined
  }
  return 'too-large'
}

export const objectNameIn = (object: JsonObject): ObjectName => {
  const namespace = jsonTextAt(object, 'metadata', 'namespace')
  return { kind: String(object.kind), ...(namespace && { namespace }), name: jsonTextAt(object, 'metadata', 'name') }
}

export interface ObjectReader {
  /** Each request is sent once. The result is undefined if the list could not be read. */
  readonly list: (resource: Resource, namespace?: string) => Promise<readonly JsonObject[] | undefined>
  /** Reads the lists of these namespaces with one request for the whole cluster. If that fails, `list` asks for each. */
  readonly listTogether: (resource: Resource, namespaces: readonly string[]) => Promise<void>
  /** Uses a list if that was read. The result is undefined if the object is absent or could not be read. */
  readonly lookUp: (resource: Resource, namespace: string, name: string) => Promise<JsonObject | undefined>
  /** All objects so far, by their group, kind, namespace and name. */
  readonly objects: ReadonlyMap<string, JsonObject>
  readonly completeLists: readonly Omit<ObjectName, 'name'>[]
  readonly absent: readonly ObjectName[]
  readonly unread: readonly UnreadItem[]
  /** The values that were removed from Secrets. They stay in memory, so that their copies in other objects can be found. */
  readonly secretData: readonly SecretEntry[]
}

function once<Result>(results: Map<string, Result>, key: string, compute: () => Result): Result {
  if (!results.has(key)) results.set(key, compute())
  return results.get(key)!
}

interface ReaderState {
  readonly client: ClusterClient
  readonly objects: Map<string, JsonObject>
  readonly completeLists: Omit<ObjectName, 'name'>[]
  readonly absent: ObjectName[]
  readonly unread: UnreadItem[]
  readonly secretData: SecretEntry[]
  /** By the path of the request. */
  readonly lists: Map<string, ReturnType<ObjectReader['list']>>
  heldLength: number
}

function accept(state: ReaderState, resource: Resource, live: JsonObject): JsonObject {
  if (resource.kind === 'Secret') state.secretData.push(...secretDataIn(live))
  const object = redacted(live, resource.isCustom)
  state.heldLength += JSON.stringify(object).length
  return object
}

const hasRoom = ({ heldLength }: ReaderState): boolean => heldLength <= MAX_HELD_LENGTH

function hold({ objects }: ReaderState, { group, kind }: Resource, object: JsonObject): void {
  const { namespace, name } = objectNameIn(object)
  objects.set(`${group} ${kind} ${namespace}/${name}`, object)
}

function holdList(
  state: ReaderState,
  resource: Resource,
  namespace: string | undefined,
  items: readonly JsonObject[],
): void {
  state.completeLists.push({ kind: resource.kind, ...(namespace && { namespace }) })
  for (const object of items) hold(state, resource, object)
}

async function readList(state: ReaderState, resource: Resource, namespace?: string): ReturnType<ObjectReader['list']> {
  const items: JsonObject[] = []
  const onPage = (page: readonly JsonObject[]): boolean => {
    for (const live of page) items.push(accept(state, resource, live))
    return hasRoom(state)
  }
  const failure = await readPages(state.client, { resource, namespace, onPage })
  // `not-found`: this version of Kubernetes does not have the kind.
  if (failure && failure !== 'not-found')
    return void state.unread.push({ kind: resource.kind, ...(namespace && { namespace }), failure })
  holdList(state, resource, namespace, items)
  return items
}

async function readTogether(state: ReaderState, resource: Resource, namespaces: readonly string[]): Promise<void> {
  const wanted = namespaces.filter((namespace) => !state.lists.has(pathOf(resource, namespace)))
  const found = new Map<string | undefined, JsonObject[]>(wanted.map((namespace) => [namespace, []]))
  const onPage = (page: readonly JsonObject[]): boolean => {
    for (const live of page) found.get(objectNameIn(live).namespace)?.push(accept(state, resource, live))
    return hasRoom(state)
  }
  if (found.size === 0 || (await readPages(state.client, { resource, onPage }))) return
  for (const [namespace, items] of found) {
    holdList(state, resource, namespace, items)
    state.lists.set(pathOf(resource, namespace), Promise.resolve(items))
  }
}

async function readObject(
  state: ReaderState,
  resource: Resource,
  namespace: string | undefined,
  name: string,
): ReturnType<ObjectReader['lookUp']> {
  const listed = await state.lists.get(pathOf(resource, namespace))
  if (listed) return listed.find((object) => objectNameIn(object).name === name)
  const answer = hasRoom(state) ? await state.client.get(pathOf(resource, namespace, name)) : 'too-large'
  const item = { kind: resource.kind, ...(namespace && { namespace }), name }
  if (answer === 'not-found') return void state.absent.push(item)
  if (typeof answer === 'string') return void state.unread.push({ ...item, failure: answer })
  if (objectNameIn(answer).name !== name) return void state.unread.push({ ...item, failure: 'failed' })
  const object = accept(state, resource, { ...answer, apiVersion: resource.apiVersion, kind: resource.kind })
  hold(state, resource, object)
  return object
}

export function objectReader(client: ClusterClient): ObjectReader {
  const results = { objects: new Map(), completeLists: [], absent: [], unread: [], secretData: [] }
  const state: ReaderState = { ...results, client, lists: new Map(), heldLength: 0 }
  const lookups = new Map<string, ReturnType<ObjectReader['lookUp']>>()
  return {
    ...results,
    listTogether: (resource, namespaces) => readTogether(state, resource, namespaces),
    async list(resource, namespace) {
      if (namespace !== undefined && !isNamespaceName(namespace)) return undefined
      return once(state.lists, pathOf(resource, namespace), () => readList(state, resource, namespace))
    },
    async lookUp(resource, givenNamespace, name) {
      const namespace = resource.isNamespaced ? givenNamespace : undefined
      if (!isObjectName(name) || (namespace !== undefined && !isNamespaceName(namespace))) return undefined
      return once(lookups, pathOf(resource, namespace, name), () => readObject(state, resource, namespace, name))
    },
  }
}
