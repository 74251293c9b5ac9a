/** The built-in masks: replaces or removes what legitimately differs between two runs, such as UIDs and node names. */

import { type KubeObject, keyOf, type ResourceName } from '../../api/object.ts'
import { servedKind } from '../../api/schema-table.ts'
import {
  BOUND_BY_CONTROLLER_ANNOTATION,
  REVISION_ANNOTATION,
  SELECTED_NODE_ANNOTATION,
} from '../../api/well-known-names.ts'
import { listObjects, type Store } from '../../etcd/store.ts'
import { isRecord } from '../../std/json-value.ts'
import type { KubernetesObject } from '../resource-types.ts'

const VOLATILE: readonly string[] = [
  'resourceVersion',
  'generation',
  'observedGeneration',
  'managedFields',
  'restartCount',
]

/** What the cluster allocates or counts for a built-in kind. */
const ALLOCATED: readonly string[] = [
  ...['nodeName', 'nodePort', 'healthCheckNodePort', 'nodeAffinity'],
  ...[REVISION_ANNOTATION, 'deprecated.daemonset.template.generation'],
  ...[SELECTED_NODE_ANNOTATION, BOUND_BY_CONTROLLER_ANNOTATION],
]

const BUILT_IN_STATUS: readonly string[] = ['phase', 'readyReplicas', 'numberReady', 'succeeded']

const UID = /[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/g
const TIMESTAMP = /\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[-+]\d\d:\d\d)/g
const TOKEN_VOLUME = /kube-api-access-\w{5}/g
const WORD = /\d+(?:\.\d+){3}|[a-z0-9][-a-z0-9]*/g

/** Placeholders for the generated names and the allocated IP addresses of these objects. */
function placeholdersOf(objects: readonly KubernetesObject[]): ReadonlyMap<string, string> {
  const placeholders = new Map<string, string>()
  for (const { kind, metadata, spec, status } of objects) {
    const name = isGenerated(metadata) ? `${metadata.generateName}*` : metadata.name
    if (name !== metadata.name) placeholders.set(metadata.name, name)
    const address = kind === 'Pod' ? status?.podIP : kind === 'Service' ? spec?.clusterIP : undefined
    if (address) placeholders.set(address, `<IP of ${name}>`)
  }
  return placeholders
}

/** The Pods of a StatefulSet have a `generateName` too, but no random suffix. */
export const isGenerated = ({ name, generateName }: KubeObject['metadata']): boolean =>
  generateName !== undefined && name.length === Math.min(generateName.length, 58) + 5

/** Lists whose order depends on timing. */
const UNORDERED: readonly string[] = [
  ...['conditions', 'finalizers', 'ownerReferences'],
  ...['endpoints', 'subsets', 'addresses', 'notReadyAddresses', 'ports'],
]

const sortKey = (item: unknown): string => `${isRecord(item) ? item.type : ''} ${JSON.stringify(item)}`

type Replace = (text: string) => string

const replacer =
  (placeholders: ReadonlyMap<string, string>): Replace =>
  (original) =>
    original
      .replace(UID, '<uid>')
      .replace(TIMESTAMP, '<time>')
      .replace(TOKEN_VOLUME, 'kube-api-access-*')
      .replace(WORD, (word) => placeholders.get(word) ?? word)

function normalized(value: unknown, inKeys: Replace, inValues: Replace, dropped: readonly string[]): unknown {
  if (typeof value === 'string') return inValues(value)
  if (Array.isArray(value)) return value.map((item) => normalized(item, inKeys, inValues, dropped))
  if (!isRecord(value)) return value
  const names = Object.keys(value).filter((name) => !dropped.includes(name))
  return Object.fromEntries(
    names.sort().map((name) => {
      const field = normalized(value[name], inKeys, inValues, dropped)
      const isUnordered = Array.isArray(field) && UNORDERED.includes(name)
      return [inKeys(name), isUnordered ? field.toSorted((a, b) => (sortKey(a) < sortKey(b) ? -1 : 1)) : field]
    }),
  )
}

const nodePlaceholders = (store: Store): readonly (readonly [string, string])[] =>
  listObjects(store, 'nodes').flatMap(({ metadata, status }) => [
    ...(status?.addresses ?? []).map(({ address }) => [address, '<IP of a node>'] as const),
    [metadata.name, '<node>'] as const,
  ])

export interface Normalizer {
  /** `Kind namespace/name`. Objects with generated names share a title. */
  readonly title: (object: KubeObject) => string
  readonly object: (resource: ResourceName, object: KubernetesObject) => unknown
}

/** Node names are kept in titles and keys, where they tell apart the entries of different nodes. */
export function normalizerOf(objects: readonly KubernetesObject[], store: Store): Normalizer {
  const placeholders = placeholdersOf(objects)
  const inKeys = replacer(placeholders)
  const inValues = replacer(new Map([...placeholders, ...nodePlaceholders(store)]))
  return {
    title: (object) => `${object.kind} ${inKeys(keyOf(object))}`,
    object: (resource, object) => {
      if (servedKind(resource) === undefined) return normalized(object, inKeys, inValues, VOLATILE)
      const status = Object.fromEntries(BUILT_IN_STATUS.map((name) => [name, object.status?.[name]]))
      return normalized({ ...object, status }, inKeys, inValues, [...VOLATILE, ...ALLOCATED])
    },
  }
}
