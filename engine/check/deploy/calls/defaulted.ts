/**
 * Puts a manifest into the form in which the API server stores it: decoded and defaulted. For comparing two versions, it also removes
 * what the server and the deployment tools add.
 */

import type { Shape } from '../../../api/apply/shape.ts'
import { coerceToSchema, schemaOf } from '../../../api/custom/coerce.ts'
import { decode } from '../../../api/decode.ts'
import type { Draft, KubeObject } from '../../../api/object.ts'
import type { ServedKind } from '../../../api/schema.ts'
import { kindOfObject, resourceNameOf } from '../../../api/schema-table.ts'
import { APP_MANAGED_BY_LABEL } from '../../../api/well-known-names.ts'
import { wholeShapeOf } from '../../../apiserver/resources.ts'
import { strategyFor } from '../../../kinds/index.ts'
import { memoize } from '../../../std/cache.ts'
import { isList, isMap, type JsonObject, type JsonValue, jsonAtPath, toPlainJson } from '../../../std/json-value.ts'
import { builtInKindOf, namespaceOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'

/** The object of a built-in kind in its storage version, with its namespace. Fields that cannot be decoded are missing. */
export const storedFormOf = memoize((manifest: Manifest): KubeObject => {
  const served = builtInKindOf(manifest)!
  const { object, error } = decode(toPlainJson(manifest.object), served.type, 'Ignore')
  const { namespace: _, ...metadata } = (object.metadata ?? {}) as KubeObject['metadata']
  const placed = {
    ...object,
    metadata: { ...metadata, ...(served.namespaced && { namespace: namespaceOf(manifest) }) },
  }
  const strategy = error === undefined ? strategyFor(resourceNameOf(served)) : undefined
  const defaulted = strategy?.defaults?.(placed as KubeObject & Draft) ?? (placed as KubeObject & Draft)
  return strategy?.toStored?.(defaulted) ?? defaulted
})

/** Labels and annotations that Helm, Flux, Argo CD, kubectl and the controllers add. */
const TOOL_KEY =
  /^(?:meta\.helm\.sh\/|(?:helm|kustomize)\.toolkit\.fluxcd\.io\/name(?:space)?$|argocd\.argoproj\.io\/(?:tracking-id|instance)$|kubectl\.kubernetes\.io\/last-applied-configuration$|deployment\.kubernetes\.io\/revision$|deprecated\.daemonset\.template\.generation$)/

const filteredMap = (map: JsonValue | undefined, keeps: (key: string, value: JsonValue) => boolean): JsonObject =>
  Object.fromEntries(Object.entries(isMap(map) ? map : {}).filter(([key, value]) => keeps(key, value)))

const isUsersKey = (key: string, value: JsonValue): boolean =>
  !TOOL_KEY.test(key) && !(key === APP_MANAGED_BY_LABEL && value === 'Helm')

const usersMetadata = (metadata: JsonValue | undefined): JsonObject => ({
  ...filteredMap(metadata, (key) => key === 'finalizers' || key === 'ownerReferences'),
  labels: filteredMap(jsonAtPath(metadata, 'labels'), isUsersKey),
  annotations: filteredMap(jsonAtPath(metadata, 'annotations'), isUsersKey),
})

/** What the API server fills in when it creates an object, later than the defaults: the kind, the field of its spec, and the value. */
const SERVER_ASSIGNED: ReadonlySet<string> = new Set([
  'Service ipFamilyPolicy SingleStack',
  'Service ipFamilies IPv4',
  'Namespace finalizers kubernetes',
])

function usersFields(object: JsonObject): JsonObject {
  const { apiVersion: _, kind, status: __, metadata, ...fields } = object
  const isAssigned = (key: string, value: JsonValue): boolean => {
    const texts = [value].flat().filter((item) => typeof item === 'string')
    return SERVER_ASSIGNED.has(`${kind} ${key} ${texts.join(',')}`)
  }
  const spec = isMap(fields.spec) && { spec: filteredMap(fields.spec, (key, value) => !isAssigned(key, value)) }
  return { metadata: usersMetadata(metadata), ...fields, ...spec }
}

/** In a custom resource `{}` often selects a variant, as in `selfSigned: {}`. For these fields it means nothing. */
const PLAIN_MAP = /^(?:metadata|labels|annotations|resources|nodeSelector|values|valuesObject|spec)$/

function meansNothing(key: string, value: JsonValue): boolean {
  if (isList(value)) return value.length === 0
  if (isMap(value)) return PLAIN_MAP.test(key) && Object.keys(value).length === 0
  return value === null
}

/** In the values of a chart, null and an empty list override a default. */
function withoutEmptyFields(value: JsonValue): JsonValue {
  if (isList(value)) return value.map(withoutEmptyFields)
  if (!isMap(value)) return value
  const fields = Object.entries(value).map(
    ([key, inner]) => [key, /^values(?:Object)?$/.test(key) ? inner : withoutEmptyFields(inner)] as const,
  )
  return Object.fromEntries(fields.filter(([key, inner]) => !meansNothing(key, inner)))
}

export interface Comparable {
  readonly fields: JsonObject
  /** How server-side apply merges the fields, such as the keys of lists. Undefined for a custom resource whose CRD is unknown. */
  readonly shape: Shape | undefined
}

/** @param custom The kind that the CRD of a custom resource defines. */
export function comparableOf(manifest: Manifest, custom: ServedKind | undefined): Comparable {
  if (builtInKindOf(manifest)) {
    const stored = storedFormOf(manifest)
    const served = kindOfObject(stored.apiVersion, stored.kind) ?? builtInKindOf(manifest)!
    return { fields: usersFields(stored as unknown as JsonObject), shape: wholeShapeOf(served) }
  }
  const plain = toPlainJson(manifest.object) as JsonObject
  const object = custom?.custom ? (coerceToSchema(plain, schemaOf(custom.custom)).object as JsonObject) : plain
  return { fields: withoutEmptyFields(usersFields(object)) as JsonObject, shape: custom && wholeShapeOf(custom) }
}
