/** Reads lists and objects of a real cluster with their status, and records which lookups that has answered. It sends only GET requests. */
import type { ResourceName } from '../../engine/api/object.ts'
import { servedKind } from '../../engine/api/schema-table.ts'
import type { CustomResourceDefinition } from '../../engine/api/types.generated.ts'
import { apiVersionOf, CRD_RESOURCE } from '../../engine/apiserver/resources.ts'
import { acceptObject } from '../../engine/check/load/observed/accept.ts'
import type { ReadFailure } from '../../engine/check/model/cluster-snapshot.ts'
import type { ObservedObject } from '../../engine/cluster/observed/observation.ts'
import { type Lookup, lookupKey } from '../../engine/etcd/coverage.ts'
import type { JsonObject } from '../../engine/std/json-value.ts'
import type { ClusterClient } from './kubectl.ts'
import { readPages } from './reader.ts'
import { isNamespaceName, isObjectName, pathOf, type Resource } from './resources.ts'

export interface Observer {
  /** Each request is sent once. A lookup that fails is left unanswered. */
  readonly read: (lookup: Lookup) => Promise<void>
  readonly hasTried: (lookup: Lookup) => boolean
  readonly failureOf: (lookup: Lookup) => ReadFailure | undefined
  /** They still have the values of Secrets. */
  readonly objects: readonly ObservedObject[]
  readonly answered: readonly Lookup[]
}

interface State {
  readonly client: ClusterClient
  readonly objects: ObservedObject[]
  readonly answered: Lookup[]
  /** By `lookupKey`. */
  readonly requests: Map<string, Promise<ReadFailure | undefined>>
}

/** More than the largest supported cluster has of any kind. */
const MAX_OBJECTS = 300_000

function hold(state: State, resource: ResourceName, items: readonly JsonObject[]): ReadFailure | undefined {
  const accepted = items.map((item) => acceptObject(item, resource))
  for (const one of accepted) if (typeof one !== 'string') state.objects.push(one)
  return accepted.some((one) => typeof one === 'string') ? 'failed' : undefined
}

function customResourceOf({ spec: { group, names, scope, versions } }: CustomResourceDefinition): Resource | undefined {
  const version = versions.find(({ served, storage }) => served && storage) ?? versions.find(({ served }) => served)
  const { kind, plural } = names
  const isValid = version && [group, version.name, plural].every((part) => /^[a-z0-9][a-z0-9.-]*$/.test(part))
  const apiVersion = `${group}/${version?.name}`
  return isValid ? { apiVersion, group, kind, plural, isNamespaced: scope === 'Namespaced', isCustom: true } : undefined
}

/** It needs no discovery, so an aggregated API that does not answer delays nothing. Undefined if the cluster has no such resource. */
async function resourceNamed(state: State, name: ResourceName): Promise<Resource | ReadFailure | undefined> {
  const served = servedKind(name)
  if (served) return { ...served, apiVersion: apiVersionOf(served), isNamespaced: served.namespaced, isCustom: false }
  const failure = await once(state, { resource: CRD_RESOURCE, name })
  const found = state.objects.find(({ resource, object }) => resource === CRD_RESOURCE && object.metadata.name === name)
  return found ? (customResourceOf(found.object as CustomResourceDefinition) ?? 'failed') : failure
}

async function readList(state: State, lookup: Lookup, resource: Resource): Promise<ReadFailure | undefined> {
  const items: JsonObject[] = []
  const namespace = resource.isNamespaced ? lookup.namespace : undefined
  const onPage = (page: readonly JsonObject[]): boolean => state.objects.length + items.push(...page) <= MAX_OBJECTS
  let failure = await readPages(state.client, { resource, namespace, onPage })
  // The token of a later page expires after some minutes, and the list must then start again.
  if (failure === 'failed' && items.length > 0) {
    items.length = 0
    failure = await readPages(state.client, { resource, namespace, onPage })
  }
  // `not-found`: the cluster may serve the kind in another version.
  return hold(state, lookup.resource, items) ?? (failure === 'not-found' ? 'failed' : failure)
}

async function readObject(state: State, lookup: Lookup, resource: Resource): Promise<ReadFailure | undefined> {
  const answer = await state.client.get(
    pathOf(resource, resource.isNamespaced ? lookup.namespace : undefined, lookup.name),
  )
  if (typeof answer === 'string') return answer === 'not-found' ? undefined : answer
  return hold(state, lookup.resource, [answer])
}

async function request(state: State, lookup: Lookup): Promise<ReadFailure | undefined> {
  const { namespace, name } = lookup
  const canExist = (namespace === undefined || isNamespaceName(namespace)) && (name === undefined || isObjectName(name))
  const resource = canExist ? await resourceNamed(state, lookup.resource) : undefined
  const failure =
    typeof resource === 'object' ? await (name ? readObject : readList)(state, lookup, resource) : resource
  if (!failure) state.answered.push(lookup)
  return failure
}

function once(state: State, lookup: Lookup): Promise<ReadFailure | undefined> {
  const key = lookupKey(lookup)
  if (!state.requests.has(key)) state.requests.set(key, request(state, lookup))
  return state.requests.get(key)!
}

/** A list also shows the names that may have been meant. Secrets are only ever asked for by name, and definitions are large. */
async function readWidely(state: State, lookup: Lookup): Promise<ReadFailure | undefined> {
  const { resource, namespace, name } = lookup
  if (resource === 'secrets' && !name) return undefined
  const isListed = name && resource !== 'secrets' && resource !== CRD_RESOURCE
  return isListed && !(await once(state, { resource, namespace })) ? undefined : once(state, lookup)
}

export function observerOf(client: ClusterClient): Observer {
  const state: State = { client, objects: [], answered: [], requests: new Map() }
  const results = new Map<string, ReadFailure | undefined>()
  return {
    objects: state.objects,
    answered: state.answered,
    read: async (lookup) => void results.set(lookupKey(lookup), await readWidely(state, lookup)),
    hasTried: (lookup) => results.has(lookupKey(lookup)),
    failureOf: (lookup) => results.get(lookupKey(lookup)),
  }
}
