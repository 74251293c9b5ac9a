/**
 * Compiles a condition that is written as a partial object, as in the assertions of Chainsaw and KUTTL. It is true if
 * some object of its kind contains its fields. Its name, namespace and labels are its identity: they select the objects
 * that it is about.
 *
 * It can be used in a `wait`, and in every kind of expectation except `steady`. Without a `namespace`, an object in any
 * namespace matches. `0` matches a field of a built-in kind that is omitted when it is zero, such as `readyReplicas`. A
 * list without a key must have the same length and order.
 *
 * Left out: JMESPath.
 */

import type { KubeObject } from '../../api/object.ts'
import type { ServedKind } from '../../api/schema.ts'
import { allServed, joinGroupVersion, resourceNameOf, splitGroupVersion } from '../../api/schema-table.ts'
import { CRD_RESOURCE } from '../../apiserver/resources.ts'
import { isObserved } from '../../cluster/world.ts'
import { EVENTS } from '../../etcd/event-store.ts'
import { collectionOf, listObjects } from '../../etcd/store.ts'
import { closestName } from '../../std/did-you-mean.ts'
import { flowYaml } from '../../std/flow-yaml.ts'
import { isList, isMap, type JsonObject, type JsonValue, jsonMapAt, jsonTextAt } from '../../std/json-value.ts'
import { isSameList } from '../../std/lists.ts'
import type { ConditionValue } from '../evaluate.ts'
import type { CelCondition } from '../expression.ts'
import { unwrittenStatusOf } from '../functions/library.ts'
import { type Snapshot, visibleObjects } from '../functions/objects.ts'
import { futurePodsIn, READ_FOR_FUTURE_PODS } from '../future-pods.ts'
import { absentNameReference, type NameReference } from '../name-reference.ts'
import { FIELDS_OF_RUNNING_PODS } from '../pod-spec-bans.ts'
import type { UnknownInput } from '../problems/unknown-input.ts'
import { schemaOfCustomKind, schemaOfKind } from '../schema/field-schema.ts'
import { suspectReference } from '../schema/schema-references.ts'
import { type CustomKindName, definitionOf, definitionReference } from './custom-kind.ts'
import { type Difference, firstDifference } from './difference.ts'
import { freeTextReferences, namespaceReference } from './free-text.ts'
import { checkPartialObject, type LocatedMistake } from './validate.ts'

export interface PartialObject extends CustomKindName {
  /** Undefined for a custom resource. */
  readonly served: ServedKind | undefined
  /** Those of `metadata.name`, `namespace` and `labels` that it has. */
  readonly identity: JsonObject
  /** All its fields but `apiVersion` and `kind`. */
  readonly fields: JsonObject
  /** It forbids something in the spec of any Pod. */
  readonly bansPodSpecs: boolean
}

const IDENTITY_FIELDS = ['name', 'namespace', 'labels']

export const keysIn = (value: JsonValue | undefined): readonly string[] => {
  if (isList(value)) return value.flatMap(keysIn)
  return isMap(value) ? Object.entries(value).flatMap(([key, field]) => [key, ...keysIn(field)]) : []
}

const isCustomGroup = (group: string): boolean => group.includes('.') && !allServed().some((one) => one.group === group)

/** The built-in kind, or undefined for a custom resource. */
function resolveKind({ apiVersion, kind }: JsonObject): ServedKind | LocatedMistake | undefined {
  if (typeof kind !== 'string') return { path: [], mistake: { type: 'without-kind' } }
  if (typeof apiVersion === 'string' && isCustomGroup(splitGroupVersion(apiVersion)[1])) return undefined
  const stored = allServed().filter(({ verbs }) => verbs.includes('list'))
  const served = stored.find((one) => one.kind === kind)
  if (!served) {
    const suggestion = closestName(
      kind,
      stored.map((one) => one.kind),
    )
    return { path: ['kind'], mistake: { type: 'unknown-kind', kind, suggestion } }
  }
  const preferred = joinGroupVersion(served.group, served.version)
  if ((apiVersion ?? preferred) === preferred) return served
  return { path: ['apiVersion'], mistake: { type: 'other-api-version', kind, apiVersion: preferred } }
}

const schemaFindingsOf = ({ served, kind, fields }: PartialObject) =>
  checkPartialObject(fields, served ? schemaOfKind(served) : schemaOfCustomKind(kind))

function mistakesOf(partial: PartialObject): readonly LocatedMistake[] {
  const { served, kind, identity, fields } = partial
  const { mistakes } = schemaFindingsOf(partial)
  if (!served) return mistakes
  if (kind === 'Secret' && 'stringData' in fields)
    mistakes.push({ path: ['stringData'], mistake: { type: 'string-data' } })
  if (!served.namespaced && identity.namespace)
    mistakes.push({ path: ['metadata', 'namespace'], mistake: { type: 'cluster-scoped', kind } })
  return mistakes
}

const resourceOf = (partial: PartialObject, snapshot: Snapshot): string | undefined =>
  partial.served ? resourceNameOf(partial.served) : definitionOf(snapshot, partial)?.metadata.name

/** A namespace that is named is searched even if lists leave it out, as they do kube-system. */
function objectsOfKind(partial: PartialObject, snapshot: Snapshot): readonly KubeObject[] {
  const resource = resourceOf(partial, snapshot)
  if (resource === undefined) return []
  const { namespace } = partial.identity
  // Of a real cluster, perhaps only that namespace can be read.
  const stored = namespace
    ? listObjects(snapshot.world.server.store, resource, isObserved(snapshot.world) ? String(namespace) : undefined)
    : visibleObjects(snapshot, resource)
  return partial.bansPodSpecs ? [...stored, ...futurePodsIn(snapshot)] : stored
}

export const differenceFrom = (
  { served }: PartialObject,
  fields: JsonObject,
  object: KubeObject,
): Difference | undefined =>
  firstDifference(fields, object as unknown as JsonObject, { type: served && { type: served.type } })

export const selectedObjects = (partial: PartialObject, snapshot: Snapshot): readonly KubeObject[] =>
  objectsOfKind(partial, snapshot).filter((object) => !differenceFrom(partial, { metadata: partial.identity }, object))

export const matchingObjects = (partial: PartialObject, snapshot: Snapshot): readonly KubeObject[] =>
  selectedObjects(partial, snapshot).filter((object) => !differenceFrom(partial, partial.fields, object))

/** `Pod`, or `Pod with {name: web}` */
export const selectionText = ({ kind, identity }: PartialObject): string =>
  Object.keys(identity).length > 0 ? `${kind} with ${flowYaml(identity)}` : kind

function unmodelledDependencyOf(partial: PartialObject, snapshot: Snapshot): UnknownInput | undefined {
  const { served, fields, identity } = partial
  const resource = resourceOf(partial, snapshot)
  if (!served) return resource && 'status' in fields ? unwrittenStatusOf(snapshot, resource) : undefined
  const named = [identity.name ?? [], Object.values(jsonMapAt(identity, 'labels'))].flat().map(String)
  const keys = keysIn(fields)
  // The name of a made-up object matters only if the condition gives it, and not the name of a container.
  const isRead = (field: string) => (field === 'name' ? named.length > 0 : keys.includes(field))
  // A Pod's name begins with that of its workload.
  const isNamed = (identifier: string) => named.some((name) => name === identifier || name.startsWith(`${identifier}-`))
  const maySelect = (identifiers: readonly string[]) => named.length === 0 || identifiers.some(isNamed)
  const assumed = snapshot.assumed?.fields.find(
    ({ resources, field, identifiers }) => resources.includes(served.plural) && isRead(field) && maySelect(identifiers),
  )
  return assumed && { type: 'assumed-field', object: assumed.object, field: assumed.field }
}

/** Most facts change no object of the kind. Events are stored outside the collections. */
function cachedEvaluator(partial: PartialObject): CelCondition['evaluate'] {
  const { served } = partial
  let cached: { readonly inputs: readonly unknown[]; readonly value: ConditionValue } | undefined
  return (snapshot) => {
    const { store } = snapshot.world.server
    const resources = served
      ? [resourceNameOf(served), ...(partial.bansPodSpecs ? READ_FOR_FUTURE_PODS : [])]
      : [CRD_RESOURCE, 'pods', resourceOf(partial, snapshot) ?? 'pods']
    const inputs = resources.map((resource) => (resource === EVENTS ? store.events : collectionOf(store, resource)))
    if (cached && !isObserved(snapshot.world) && isSameList(cached.inputs, inputs)) return cached.value
    const holds = matchingObjects(partial, snapshot).length > 0
    const unmodelled = unmodelledDependencyOf(partial, snapshot)
    cached = { inputs, value: { mustHold: holds, mayHold: holds, ...(unmodelled && { unmodelled }) } }
    return cached.value
  }
}

function identityReference(partial: PartialObject): NameReference {
  const { name } = partial.identity
  return {
    matches: (snapshot) => selectedObjects(partial, snapshot).length > 0,
    mismatchIn: (snapshot) => {
      const others = objectsOfKind(partial, snapshot).flatMap(({ metadata }) =>
        metadata.name === name ? [] : metadata.name,
      )
      const suggestion = typeof name === 'string' ? closestName(name, others) : undefined
      return { type: 'unmatched-object', selection: selectionText(partial), suggestion }
    },
  }
}

function absentIdentityReferences(partial: PartialObject): readonly NameReference[] {
  const labels = Object.keys(jsonMapAt(partial.identity, 'labels')).map((key) => ['labels', key])
  return [['name'], ...labels].flatMap((path) => {
    const value = jsonTextAt(partial.identity, ...path)
    const namesIn = (snapshot: Snapshot): readonly string[] =>
      objectsOfKind(partial, snapshot).map((object) => jsonTextAt(object, 'metadata', ...path))
    return value
      ? absentNameReference(
          { field: `metadata.${path.join('.')}`, value, list: `the ${partial.kind} objects` },
          namesIn,
        )
      : []
  })
}

/**
 * The names that must occur in some run. A partial object with only an identity asks whether the object exists, so its
 * identity need not match.
 */
function referencesOf(partial: PartialObject): readonly NameReference[] {
  const { metadata, ...content } = partial.fields
  const { namespace } = partial.identity
  const selected = (snapshot: Snapshot) => selectedObjects(partial, snapshot)
  const hasOtherFields = Object.keys({ ...content, ...jsonMapAt(metadata) }).some(
    (key) => !IDENTITY_FIELDS.includes(key),
  )
  return [
    ...(partial.served ? [] : [definitionReference(partial, content)]),
    ...(typeof namespace === 'string' ? [namespaceReference(namespace)] : []),
    ...(hasOtherFields ? [identityReference(partial)] : absentIdentityReferences(partial)),
    ...freeTextReferences(content, selected),
    ...schemaFindingsOf(partial).suspects.map((suspect) => suspectReference(suspect, selected)),
  ]
}

/** `text` stands for the condition in reports, so it should have no credentials. */
export function compilePartialObject(
  written: JsonObject,
  text: string,
  expected?: boolean,
): CelCondition | readonly LocatedMistake[] {
  const served = resolveKind(written)
  if (served && 'mistake' in served) return [served]
  const { apiVersion, kind, ...fields } = written
  const identity = Object.fromEntries(
    Object.entries(jsonMapAt(fields, 'metadata')).filter(([key]) => IDENTITY_FIELDS.includes(key)),
  )
  const bansPodSpecs =
    expected === false &&
    kind === 'Pod' &&
    'spec' in fields &&
    !keysIn(fields).some((key) => FIELDS_OF_RUNNING_PODS.includes(key))
  const partial: PartialObject = {
    bansPodSpecs,
    apiVersion: String(apiVersion),
    kind: String(kind),
    served,
    identity,
    fields,
  }
  const mistakes = mistakesOf(partial)
  if (mistakes.length > 0) return mistakes
  return {
    text,
    isPartialObject: true,
    readsReady: false,
    readsStatus: 'status' in fields,
    readsCounts: keysIn(fields).some((key) => /replicas$|^currentMetrics$/i.test(key)),
    trafficQueries: [],
    connectionTests: [],
    view: 'api',
    evaluate: cachedEvaluator(partial),
    source: partial,
    references: referencesOf(partial),
    involvedObjects: (snapshot) => selectedObjects(partial, snapshot),
  }
}
