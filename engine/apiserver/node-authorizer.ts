/**
 * The Node authorizer. A kubelet may access only its own Node and the objects referenced by Pods bound to it.
 *
 * Upstream: plugin/pkg/auth/authorizer/node/{node_authorizer,graph}.go
 * Left out: per-node checks for ResourceClaims and ResourceSlices, which fall back to the system:node role.
 */
import type { KubeObject } from '../api/object.ts'
import type { PersistentVolume, Pod } from '../api/types.generated.ts'
import { getObject, objectsByIndex, type Store } from '../etcd/store.ts'
import { MIRROR } from '../kinds/core/pod/pod-state.ts'
import type { Attributes } from './rbac.ts'
import type { User } from './request.ts'

const PREFIX = 'system:node:'

/** The node name, if the user is a kubelet. */
export const nodeOf = ({ name, groups }: User): string | undefined =>
  name.startsWith(PREFIX) && groups.includes('system:nodes') ? name.slice(PREFIX.length) : undefined

/** Per resource, the Pod spec fields that reference it and the key that holds the name. */
const NAMED_BY: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  secrets: { secretKeyRef: 'name', secretRef: 'name', secret: 'secretName', imagePullSecrets: 'name' },
  configmaps: { configMapKeyRef: 'name', configMapRef: 'name', configMap: 'name' },
  persistentvolumeclaims: { persistentVolumeClaim: 'claimName' },
}

type Named = Readonly<Record<string, unknown>>

/** Whether a nested field references the named object, or any object if no name is given. */
function names(value: unknown, fields: Readonly<Record<string, string>>, name?: string, field = ''): boolean {
  if (Array.isArray(value)) return value.some((item) => names(item, fields, name, field))
  if (typeof value !== 'object' || value === null) return false
  const held = value as Named
  const by = fields[field]
  if (by !== undefined && (name === undefined || (held[by] ?? held.name) === name)) return true
  return Object.entries(held).some(([key, part]) => names(part, fields, name, key))
}

/** Whether a Pod's spec names an object of the kind. */
export const refersTo = (spec: Pod['spec'], resource: string): boolean => names(spec, NAMED_BY[resource]!)

/** Whether the Pod mirrors a static Pod. */
export const isMirror = ({ metadata }: KubeObject): boolean => metadata.annotations?.[MIRROR] !== undefined

const podsOf = (store: Store, node: string): readonly Pod[] =>
  objectsByIndex(store, 'pods', 'node', node) as readonly KubeObject[] as readonly Pod[]

function usedBy(pod: Pod, resource: string, namespace: string, name: string): boolean {
  const { metadata, spec } = pod
  if (metadata.namespace !== namespace || isMirror(pod)) return false
  return resource === 'serviceaccounts' ? spec.serviceAccountName === name : names(spec, NAMED_BY[resource]!, name)
}

function isOnNode(store: Store, node: string, { resource, namespace, name }: Attributes): boolean {
  const pods = podsOf(store, node)
  if (resource === 'pods')
    return pods.some(({ metadata }) => metadata.name === name && metadata.namespace === namespace)
  if (resource !== 'persistentvolumes') return pods.some((pod) => usedBy(pod, resource, namespace, name))
  const claim = (getObject(store, resource, name) as PersistentVolume | undefined)?.spec?.claimRef
  return pods.some((pod) => usedBy(pod, 'persistentvolumeclaims', claim?.namespace ?? '', claim?.name ?? ''))
}

/** May be empty. */
type Refusal = string

/** Undefined means allowed. */
type Verdict = Refusal | undefined

type Judge = (store: Store, node: string, asked: Attributes) => Verdict

const READ = ['get', 'list', 'watch']

const related: Judge = (store, node, asked) => {
  if (asked.name === '') return 'No Object name found'
  return isOnNode(store, node, asked) ? undefined : `no relationship found between node '${node}' and this object`
}

const reading: Judge = (store, node, asked) => {
  if (!READ.includes(asked.verb)) return 'can only read resources of this type'
  if (asked.subresource) return 'cannot read subresource'
  return asked.namespace ? related(store, node, asked) : 'can only read namespaced object of this type'
}

const getting: Judge = (store, node, asked) => {
  if (asked.verb !== 'get') return 'can only get individual resources of this type'
  return asked.subresource ? 'cannot get subresource' : related(store, node, asked)
}

const writingClaimStatus: Judge = (store, node, asked) =>
  asked.verb === 'update' || asked.verb === 'patch'
    ? related(store, node, asked)
    : 'can only get/update/patch this type'

const makingToken: Judge = (store, node, asked) => {
  if (asked.verb !== 'create' || asked.name === '') return 'can only create tokens for individual service accounts'
  return asked.subresource === 'token'
    ? related(store, node, asked)
    : 'can only create token subresource of serviceaccount'
}

const LEASE_VERBS = ['get', 'create', 'update', 'patch', 'delete']

/** The name is unknown on create, so the NodeRestriction plugin checks it. */
const isForeign = (node: string, { verb, name }: Attributes): boolean => verb !== 'create' && name !== node

const lease: Judge = (_store, node, asked) => {
  if (!LEASE_VERBS.includes(asked.verb)) return 'can only get, create, update, patch, or delete a node lease'
  if (asked.namespace !== 'kube-node-lease') return 'can only access leases in the "kube-node-lease" system namespace'
  return isForeign(node, asked) ? 'can only access node lease with the same name as the requesting node' : undefined
}

const csiNode: Judge = (_store, node, asked) => {
  if (!LEASE_VERBS.includes(asked.verb)) return 'can only get, create, update, patch, or delete a CSINode'
  if (asked.subresource) return 'cannot authorize CSINode subresources'
  return isForeign(node, asked) ? 'can only access CSINode with the same name as the requesting node' : undefined
}

const ownNode: Judge = (_store, node, { verb, subresource, name }) => {
  if (subresource === '' && READ.includes(verb)) {
    if (name === node) return undefined
    return `node '${node}' cannot read ${name ? `'${name}'` : 'all nodes'}, only its own Node object`
  }
  const writes =
    subresource === 'status' ? ['update', 'patch'] : subresource === '' ? ['create', 'update', 'patch'] : []
  return writes.includes(verb) ? undefined : ''
}

const POD_WRITES: Readonly<Record<string, readonly string[]>> = {
  '': ['create', 'delete'],
  status: ['update', 'patch'],
  eviction: ['create'],
}

const ownPods: Judge = (store, node, asked) => {
  const { verb, subresource, name } = asked
  if (POD_WRITES[subresource]?.includes(verb)) return undefined
  if (subresource !== '' || !READ.includes(verb)) return ''
  if (verb === 'get' || name !== '') return related(store, node, asked)
  return asked.fieldSelector === `spec.nodeName=${node}`
    ? undefined
    : 'can only list/watch pods with spec.nodeName field selector'
}

const JUDGES: Readonly<Record<string, Judge>> = {
  '/secrets': reading,
  '/configmaps': reading,
  '/persistentvolumeclaims': (store, node, asked) =>
    (asked.subresource === 'status' ? writingClaimStatus : getting)(store, node, asked),
  '/persistentvolumes': getting,
  '/serviceaccounts': (store, node, asked) =>
    (asked.verb === 'get' && !asked.subresource ? reading : makingToken)(store, node, asked),
  'coordination.k8s.io/leases': lease,
  'storage.k8s.io/csinodes': csiNode,
  '/nodes': ownNode,
  '/pods': ownPods,
}

/** The rule for a resource, or undefined if the system:node role decides. */
export const judgeOf = ({ group, resource }: Attributes): Judge | undefined => JUDGES[`${group}/${resource}`]
