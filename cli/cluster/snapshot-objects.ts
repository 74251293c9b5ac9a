/** Redacts the objects that a snapshot asks the reader for, and records what each answer proves. */
import { type SecretEntry, secretDataIn } from '../../engine/check/load/secrets/secret-data.ts'
import { redacted } from '../../engine/check/load/snapshot/redact.ts'
import type { ObjectName } from '../../engine/check/model/applications/cluster-listing.ts'
import type { UnreadItem } from '../../engine/check/model/applications/cluster-snapshot.ts'
import type { JsonObject } from '../../engine/std/json-value.ts'
import { type ClusterReader, objectNameIn, type Reading, type Request } from './reader.ts'
import { isNamespaceName, isObjectName, pathOf, type Resource } from './resources.ts'

/** The most text that the objects of one snapshot may have. */
const MAX_SNAPSHOT_LENGTH = 256 * 2 ** 20

type Objects = readonly JsonObject[]

export interface SnapshotObjects {
  /** The result is undefined if the list could not be read. */
  readonly list: (resource: Resource, namespace?: string) => Promise<Objects | undefined>
  /** The result is undefined if the object is absent or could not be read. */
  readonly lookUp: (resource: Resource, namespace: string, name: string) => Promise<JsonObject | undefined>
  /** All objects so far, by their group, kind, namespace and name. */
  readonly objects: ReadonlyMap<string, JsonObject>
  readonly completeLists: readonly Omit<ObjectName, 'name'>[]
  readonly absent: readonly ObjectName[]
  readonly unread: readonly UnreadItem[]
  /** The values that were removed from Secrets. They stay in memory, so that their copies in other objects can be found. */
  readonly secretData: readonly SecretEntry[]
}

interface State {
  readonly reader: ClusterReader
  readonly objects: Map<string, JsonObject>
  readonly completeLists: Omit<ObjectName, 'name'>[]
  readonly absent: ObjectName[]
  readonly unread: UnreadItem[]
  readonly secretData: SecretEntry[]
  /** By the path of the request. */
  readonly results: Map<string, Promise<Objects | undefined>>
  length: number
}

function redactedReading(state: State, resource: Resource, { items, failure }: Reading): Reading {
  if (resource.kind === 'Secret') state.secretData.push(...items.flatMap((live) => secretDataIn(live)))
  if (failure) return { items: [], failure }
  const objects = items.map((live) => redacted(live, resource.isCustom))
  for (const object of objects) state.length += JSON.stringify(object).length
  return state.length <= MAX_SNAPSHOT_LENGTH ? { items: objects } : { items: [], failure: 'too-large' }
}

async function record(state: State, request: Request): Promise<Objects | undefined> {
  const { resource, namespace, name } = request
  const { items, failure } = redactedReading(state, resource, await state.reader.read(request))
  const list = { kind: resource.kind, ...(namespace && { namespace }) }
  // Discovery has chosen a version that the cluster serves. If that lacks the resource, this release of Kubernetes has no such objects.
  if (failure && failure !== 'not-served') return void state.unread.push({ ...list, ...(name && { name }), failure })
  if (name === undefined) state.completeLists.push(list)
  else if (items.length === 0) state.absent.push({ ...list, name })
  for (const object of items) {
    const held = objectNameIn(object)
    state.objects.set(`${resource.group} ${resource.kind} ${held.namespace}/${held.name}`, object)
  }
  return items
}

function recordOnce(state: State, request: Request): Promise<Objects | undefined> {
  const path = pathOf(request.resource, request.namespace, request.name)
  if (!state.results.has(path)) state.results.set(path, record(state, request))
  return state.results.get(path)!
}

export function snapshotObjects(reader: ClusterReader): SnapshotObjects {
  const records = { objects: new Map(), completeLists: [], absent: [], unread: [], secretData: [] }
  const state: State = { ...records, reader, results: new Map(), length: 0 }
  return {
    ...records,
    async list(resource, namespace) {
      if (namespace !== undefined && !isNamespaceName(namespace)) return undefined
      return recordOnce(state, { resource, namespace })
    },
    async lookUp(resource, givenNamespace, name) {
      const namespace = resource.isNamespaced ? givenNamespace : undefined
      if (!isObjectName(name) || (namespace !== undefined && !isNamespaceName(namespace))) return undefined
      // A list that is recorded already proves an absence, and has the redacted object.
      const listed = await state.results.get(pathOf(resource, namespace))
      const found = listed ?? (await recordOnce(state, { resource, namespace, name }))
      return found?.find((object) => objectNameIn(object).name === name)
    },
  }
}
