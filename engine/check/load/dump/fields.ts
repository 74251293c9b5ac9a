/**
 * Reduces a live object from `kubectl get -o yaml` to the fields that an apply can change: those that the old or the new manifest sets.
 * The others were set by the cluster or by someone else. A mask is a JSON value whose keys select the fields to keep.
 */
import {
  APP_MANAGED_BY_LABEL,
  HELM_RELEASE_NAME_ANNOTATION,
  HELM_RELEASE_NAMESPACE_ANNOTATION,
  HELM_RESOURCE_POLICY_ANNOTATION,
  LAST_APPLIED_ANNOTATION,
} from '../../../api/well-known-names.ts'
import { parsePlainJson } from '../../../std/json.ts'
import { isList, isMap, type JsonObject, type JsonValue, jsonAtPath, withJsonAtPath } from '../../../std/json-value.ts'
import { getOwn } from '../../../std/own.ts'
import { builtInKindOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { annotationText, writtenMetadata } from '../../model/objects/metadata.ts'
import { withoutServerFields } from '../files/dumps.ts'

/** The lists whose items are merged one by one, and the fields that identify an item. */
const MERGE_KEYS = new Map<string, readonly string[]>([
  ...['containers', 'initContainers', 'env', 'volumes', 'imagePullSecrets', 'secrets', 'webhooks'].map(
    (list) => [list, ['name']] as const,
  ),
  ['volumeMounts', ['mountPath']],
  ['ports', ['containerPort', 'port']],
])

type Masks = readonly (JsonValue | undefined)[]

function keepItems(live: readonly JsonValue[], masks: Masks, field: string): readonly JsonValue[] {
  const lists = masks.filter(isList)
  // An apply leaves the finalizers of others alone.
  if (field === 'finalizers') return live.filter((item) => lists.some((list) => list.includes(item)))
  const key = MERGE_KEYS.get(field)?.find((one) => live.every((item) => jsonAtPath(item, one) !== undefined))
  if (key !== undefined)
    return live.flatMap((item) => {
      const same = lists.flat().filter((one) => String(jsonAtPath(one, key)) === String(jsonAtPath(item, key)))
      return same.length > 0 ? [keepFields(item, same)] : []
    })
  // Such a list is replaced as a whole. If its items are those of the old manifest, the defaults in them can be told apart.
  const [old] = masks
  if (!isList(old) || old.length !== live.length) return live
  return live.map((item, index) =>
    keepFields(
      item,
      lists.map((list) => list[index]),
    ),
  )
}

/** Keeps the fields that any of the masks sets. The first mask is the old manifest. */
function keepFields(live: JsonValue, masks: Masks, field = ''): JsonValue {
  if (isList(live)) return keepItems(live, masks, field)
  // A selector is kept whole. Without one of its labels, it could select more Pods than it does in the real cluster.
  if (!isMap(live) || field === 'selector') return live
  const isSet = (key: string): boolean => masks.some((mask) => (jsonAtPath(mask, key) ?? null) !== null)
  const inner = (key: string): Masks => masks.map((mask) => jsonAtPath(mask, key))
  const keys = Object.keys(live).filter(isSet)
  return Object.fromEntries(keys.map((key) => [key, keepFields(getOwn(live, key)!, inner(key), key)]))
}

/** `FieldsV1` as a mask. `k:{"name":"web"}` is an item of a list, and `v:"example.com/keep"` one of a set. */
function maskOfFields(fields: JsonValue | undefined, live: JsonValue | undefined): JsonValue {
  const entries = Object.entries(isMap(fields) ? fields : {}).filter(([key]) => /^[fk]:/.test(key))
  const members = Object.keys(isMap(fields) ? fields : {}).filter((key) => key.startsWith('v:'))
  if (members.length > 0) return members.map((key) => (parsePlainJson(key.slice(2)) ?? null) as JsonValue)
  if (entries.length === 0) return live ?? null
  if (!isList(live))
    return Object.fromEntries(
      entries.map(([key, inner]) => [key.slice(2), maskOfFields(inner, jsonAtPath(live, key.slice(2)))]),
    )
  return entries.flatMap(([key, inner]) => {
    const identity = parsePlainJson(key.slice(2))
    if (!isMap(identity)) return []
    const item = live.find((one) => Object.keys(identity).every((name) => jsonAtPath(one, name) === identity[name]))
    return item === undefined ? [] : [maskOfFields(inner, item)]
  })
}

/** The field managers of Helm, Flux, Argo CD and `kubectl apply --server-side`. */
const TOOL_MANAGERS = /^(helm|helm-controller|kustomize-controller|argocd-controller|kubectl)$/

/** The fields that a tool has applied on the server side, if one has. */
export function appliedOnServer(live: Manifest): JsonValue | undefined {
  const managers = writtenMetadata(live.object).managedFields
  const applied = (isList(managers) ? managers.filter(isMap) : []).find(
    ({ manager, operation, subresource }) =>
      operation === 'Apply' && !subresource && TOOL_MANAGERS.test(String(manager)),
  )
  return applied && maskOfFields(applied.fieldsV1, live.object)
}

/**
 * What the tool sent last, or at least its fields. Undefined if the dump does not show that.
 *
 * The evidence is the object's `managedFields`, or the annotation `last-applied-configuration`. assign.ts prefers the
 * manifest in Helm's release Secret to both, and guesses the fields if it has none of the three.
 */
export function lastApplied(live: Manifest): JsonValue | undefined {
  const applied = appliedOnServer(live)
  if (applied !== undefined) return applied
  const annotated = parsePlainJson(annotationText(live.object, LAST_APPLIED_ANNOTATION) ?? 'null')
  return isMap(annotated) ? annotated : undefined
}

/** Fields that the cluster, a controller or an operator often sets, by kind. `*` is every item of a list. */
const SET_BY_OTHERS: readonly (readonly [kinds: RegExp, paths: string])[] = [
  [/./, 'metadata.annotations metadata.labels'],
  [/^(Deployment|StatefulSet|DaemonSet|ReplicaSet)$/, 'spec.replicas spec.template.metadata.annotations'],
  [/^(Deployment|DaemonSet)$/, 'spec.strategy.rollingUpdate spec.updateStrategy.rollingUpdate'],
  [/^StatefulSet$/, 'spec.volumeClaimTemplates.*.status'],
  [/^Service$/, 'spec.ports.*.nodePort spec.loadBalancerClass'],
  [/^PersistentVolumeClaim$/, 'spec.storageClassName'],
  [/^PersistentVolume$/, 'spec.claimRef'],
  [/^Ingress$/, 'spec.ingressClassName'],
  [/^ServiceAccount$/, 'secrets imagePullSecrets'],
  [/^Namespace$/, 'spec'],
  [/^Job$/, 'spec.template.metadata'],
  [/^Pod$/, 'spec.tolerations spec.serviceAccount spec.serviceAccountName spec.imagePullSecrets'],
  [/WebhookConfiguration$/, 'webhooks.*.clientConfig.caBundle'],
  [/^(APIService|CustomResourceDefinition)$/, 'spec.caBundle spec.conversion.webhook.clientConfig.caBundle'],
]

/** Removes the field at a path. A list takes one step of the path, which is written `*`. */
function withoutField(value: JsonValue, [step, ...rest]: readonly string[]): JsonValue {
  if (isList(value)) return value.map((item) => withoutField(item, rest))
  if (!isMap(value)) return value
  return Object.fromEntries(
    Object.entries(value).flatMap(([key, inner]) => {
      if (key !== step) return [[key, inner]]
      return rest.length > 0 ? [[key, withoutField(inner, rest)]] : []
    }),
  )
}

/** The fields that the old manifest probably had. The defaults of a custom resource are unknown, so none of its fields counts. */
export function probablyApplied(live: Manifest): JsonValue | undefined {
  if (!builtInKindOf(live)) return undefined
  const { kind, aggregationRule } = live.object
  const paths = SET_BY_OTHERS.flatMap(([kinds, fields]) => (kinds.test(String(kind)) ? fields.split(' ') : []))
  // The control plane fills in the rules of an aggregated ClusterRole.
  return [...paths, ...(aggregationRule ? ['rules'] : [])].reduce<JsonValue>(
    (object, path) => withoutField(object, path.split('.')),
    withoutServerFields(live.object, () => undefined),
  )
}

/** The API server moves `stringData` into `data`. */
function asStored(mask: JsonValue | undefined): JsonValue | undefined {
  const data = jsonAtPath(mask, 'data')
  const stringData = jsonAtPath(mask, 'stringData')
  return isMap(stringData) ? withJsonAtPath(mask, ['data'], { ...(isMap(data) ? data : {}), ...stringData }) : mask
}

/** The identity of an object, and the label and annotations of Helm, which decide whether a release can adopt it. */
const ALWAYS_KEPT: JsonObject = {
  apiVersion: true,
  kind: true,
  metadata: {
    name: true,
    namespace: true,
    labels: { [APP_MANAGED_BY_LABEL]: true },
    annotations: { [HELM_RELEASE_NAME_ANNOTATION]: true, [HELM_RELEASE_NAMESPACE_ANNOTATION]: true },
  },
}

/** These protect an object from deletion, also if they were added by hand. */
const POLICIES = [
  HELM_RESOURCE_POLICY_ANNOTATION,
  'kustomize.toolkit.fluxcd.io/prune',
  'argocd.argoproj.io/sync-options',
]

const PROTECTION = Object.fromEntries(POLICIES.map((key) => [key, true]))

const SERVER_FIELDS = ['status', 'metadata.creationTimestamp', 'metadata.uid', 'metadata.resourceVersion']

/**
 * The live object, reduced to the fields of its `old` and its `next` manifest.
 *
 * @param next Undefined if the change removes the object.
 */
export function deployedForm(live: JsonObject, old: JsonValue | undefined, next: JsonObject | undefined): JsonObject {
  const wanted = next ?? { metadata: { annotations: PROTECTION, labels: PROTECTION } }
  const reduced = keepFields(live, [asStored(old), asStored(wanted), ALWAYS_KEPT])
  const empty = ['labels', 'annotations'].filter((field) => {
    const map = jsonAtPath(reduced, 'metadata', field)
    return isMap(map) && Object.keys(map).length === 0
  })
  return [...SERVER_FIELDS, ...empty.map((field) => `metadata.${field}`)].reduce(
    (object, path) => withoutField(object, path.split('.')),
    reduced,
  ) as JsonObject
}
