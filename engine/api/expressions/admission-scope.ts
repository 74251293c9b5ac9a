/**
 * The CEL variable types for admission policies and match conditions: object, oldObject, request, namespaceObject and
 * authorizer.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/admission/plugin/cel/compile.go
 */
import { DYN, listOf, mapOf, objectType, STRING, type Type, typeOf } from '../../lang/cel/types.ts'

/** Builds an object type. Field types may be given as text, such as `map(string, string)`. */
const fields = (name: string, texts: Readonly<Record<string, string | Type>>): Type =>
  objectType(
    `kubernetes.${name}`,
    Object.fromEntries(
      Object.entries(texts).map(([field, type]) => [field, typeof type === 'string' ? typeOf(type) : type]),
    ),
  )

const KIND = fields('GroupVersionKind', { group: 'string', version: 'string', kind: 'string' })
const RESOURCE = fields('GroupVersionResource', { group: 'string', version: 'string', resource: 'string' })

const REQUEST = fields('AdmissionRequest', {
  kind: KIND,
  resource: RESOURCE,
  subResource: 'string',
  requestKind: KIND,
  requestResource: RESOURCE,
  requestSubResource: 'string',
  name: 'string',
  namespace: 'string',
  operation: 'string',
  userInfo: fields('UserInfo', {
    username: 'string',
    uid: 'string',
    groups: 'list(string)',
    extra: mapOf(STRING, listOf(STRING)),
  }),
  dryRun: 'bool',
  options: 'dyn',
})

const CONDITION = fields('NamespaceCondition', {
  status: 'string',
  type: 'string',
  lastTransitionTime: 'timestamp',
  message: 'string',
  reason: 'string',
})

const NAMESPACE = fields('Namespace', {
  metadata: fields('NamespaceMetadata', {
    name: 'string',
    generateName: 'string',
    namespace: 'string',
    labels: 'map(string, string)',
    annotations: 'map(string, string)',
    UID: 'string',
    creationTimestamp: 'timestamp',
    deletionGracePeriodSeconds: 'int',
    deletionTimestamp: 'timestamp',
    generation: 'int',
    resourceVersion: 'string',
    finalizers: 'list(string)',
  }),
  spec: fields('NamespaceSpec', { finalizers: 'list(string)' }),
  status: fields('NamespaceStatus', { conditions: listOf(CONDITION), phase: 'string' }),
})

/** Excludes `params`, which only some policies have. */
export const ADMISSION_VARIABLES: Readonly<Record<string, Type>> = {
  object: DYN,
  oldObject: DYN,
  request: REQUEST,
  namespaceObject: NAMESPACE,
  authorizer: {
    ...typeOf('kubernetes.authorization.Authorizer'),
    field: (name) => (name === 'requestResource' ? typeOf('kubernetes.authorization.ResourceCheck') : undefined),
  },
}
