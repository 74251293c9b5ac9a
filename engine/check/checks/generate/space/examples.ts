/**
 * Ordinary values for fields, and the smallest valid value of each type. The schema of built-in kinds says nothing about formats, so
 * the tables here do. They only save attempts: the API server decides what is valid.
 */
import type { Scalar } from '../../../../api/schema.ts'
import type { ScalarSchema } from '../../../../conditions/schema/field-schema.ts'
import { memoize } from '../../../../std/cache.ts'
import type { JsonObject, JsonValue } from '../../../../std/json-value.ts'
import { getOwn } from '../../../../std/own.ts'
import { childField, fieldText, ITEM, type SchemaField } from './field-schema.ts'
import { textsMatching } from './pattern-texts.ts'

/** Values that meet the bounds or the pattern that a CustomResourceDefinition gives a field. */
const declaredExamples = memoize(({ custom = {} }: ScalarSchema): readonly JsonValue[] => {
  const { pattern, minimum, maximum, minLength } = custom
  const longEnough = minLength ? textsMatching(`a{${minLength}}`) : []
  const examples = [custom.default, minimum, maximum, ...(pattern ? textsMatching(pattern) : longEnough)]
  return examples.filter((value) => value !== undefined) as readonly JsonValue[]
})

export const EXAMPLE = 'example'

export const CONTAINER_NAME = 'app'

export const RBAC_GROUP = 'rbac.authorization.k8s.io'

const BY_SCALAR: Readonly<Record<Scalar, readonly JsonValue[]>> = {
  string: [EXAMPLE, 'other'],
  boolean: [true, false],
  int32: [1, 0, 2, 1000],
  int64: [1, 0, 2, 1000],
  double: [1, 0, 0.5],
  bytes: ['ZXhhbXBsZQ=='],
  quantity: ['1', '0', '64'],
  time: ['2030-01-01T00:00:00Z'],
  microTime: ['2030-01-01T00:00:00.000000Z'],
  intOrString: [1, 0, '50%', '100%'],
  any: [EXAMPLE, 1, true, false],
}

/** By the end of the field's path. The first row whose values have the field's type applies. */
const BY_PATH: readonly (readonly [RegExp, readonly JsonValue[]])[] = [
  [/\.containers\[]\.name$/, [CONTAINER_NAME, 'other']],
  [/\.initContainers\[]\.name$/, ['init', 'other']],
  [/\.ephemeralContainers\[]\.name$/, ['debug', 'other']],
  [/\.apparmor\.security\./, ['runtime/default', 'unconfined', 'localhost/example']],
  [/\.iqn$/, ['iqn.2001-04.com.example:storage']],
  [/\.image$/, ['app:1.0']],
  [/\.cpu$/, ['100m', '0', '1', '64']],
  [/(memory|storage|sizeLimit)$/, ['128Mi', '0', '1Gi', '1Ti']],
  [/nodePort$/i, [30080, 32767]],
  [/port$/i, [8080, 80, 443]],
  [/fieldPath$/, ['metadata.name']],
  [/(subPath|(items\[]|Token)\.path)$/, ['data']],
  [/path$/i, ['/data', '/', '/etc']],
  [/clusterIP$/, ['None']],
  [/(\.ip|IP|IPs\[]|nameservers\[]|addresses\[])$/, ['192.0.2.1', '10.0.0.1']],
  [/(cidr|Ranges\[])$/i, ['192.0.2.0/24', '0.0.0.0/0']],
  [/(host|hosts\[]|externalName)$/, ['app.example.com', 'other.example', '*.example.com']],
  [/capabilities\.(add|drop)\[]$/, ['CHOWN', 'SYS_ADMIN', 'NET_RAW', 'ALL']],
  [/sysctls\[]\.name$/, ['kernel.shm_rmid_forced', 'kernel.msgmax']],
  [/ontainers\[]\.restartPolicy$/, ['Always']],
  [/\.os\.name$/, ['linux', 'windows']],
  [/\.operator$/, ['Exists', 'In', 'NotIn', 'DoesNotExist']],
  [/\.schedule$/, ['0 0 * * *', '* * * * *']],
  [/\.timeZone$/, ['Etc/UTC']],
  [/(finalizers\[]|\.controller|loadBalancerClass)$/, ['example.com/example']],
  [/apiVersion$/, ['apps/v1']],
  [/verbs\[]$/, ['get', 'create', '*']],
  [/apiGroups\[]$/, ['', 'apps', '*']],
  [/\.resources\[]$/, ['pods', 'secrets', '*']],
  [/^roleRef\.kind$/, ['ClusterRole', 'Role']],
  [/^roleRef\.name$/, ['view', 'edit', 'admin', 'cluster-admin']],
  [/^subjects\[]\.kind$/, ['User', 'Group', 'ServiceAccount']],
]

/** The first one is the most ordinary. */
export function examplesOf(field: SchemaField, schema: ScalarSchema): readonly JsonValue[] {
  if (schema.enum) return schema.enum
  const general = BY_SCALAR[schema.scalar]
  const text = fieldText(field)
  const row = BY_PATH.find(([pattern, [value]]) => typeof value === typeof general[0] && pattern.test(text))
  return [...declaredExamples(schema), ...(row?.[1] ?? general)]
}

export const exampleKeysOf = ({ schema }: SchemaField): readonly string[] =>
  schema.is === 'map' && schema.item.is === 'scalar' && schema.item.scalar === 'quantity'
    ? ['cpu', 'memory']
    : [EXAMPLE]

const LABELS = { [EXAMPLE]: EXAMPLE }
const POD_SPEC = { containers: [{ name: CONTAINER_NAME, image: 'app:1.0' }] }
const TEMPLATE = { metadata: { labels: LABELS }, spec: POD_SPEC }
const WORKLOAD = { selector: { matchLabels: LABELS }, template: TEMPLATE }
const BACKEND = { service: { name: EXAMPLE, port: { number: 80 } } }
const VOLUME_SIZE = { storage: '1Gi' }

/** What validation requires of a type beyond the fields that its schema marks as required. */
const ALSO_REQUIRED: Readonly<Record<string, JsonObject>> = {
  'apps.v1.DaemonSetSpec': WORKLOAD,
  'apps.v1.DeploymentSpec': WORKLOAD,
  'apps.v1.ReplicaSetSpec': WORKLOAD,
  'apps.v1.StatefulSetSpec': WORKLOAD,
  'autoscaling.v2.CrossVersionObjectReference': { apiVersion: 'apps/v1', kind: 'Deployment' },
  'batch.v1.JobSpec': { template: { spec: { ...POD_SPEC, restartPolicy: 'Never' } } },
  'core.v1.AppArmorProfile': { type: 'RuntimeDefault' },
  'core.v1.ConfigMapEnvSource': { name: EXAMPLE },
  'core.v1.ConfigMapKeySelector': { name: EXAMPLE },
  'core.v1.ConfigMapProjection': { name: EXAMPLE },
  'core.v1.ConfigMapVolumeSource': { name: EXAMPLE },
  'core.v1.Container': { image: 'app:1.0' },
  'core.v1.EnvFromSource': { configMapRef: { name: EXAMPLE } },
  'core.v1.EnvVarSource': { fieldRef: { fieldPath: 'metadata.name' } },
  'core.v1.EphemeralContainer': { image: 'app:1.0' },
  'core.v1.ExecAction': { command: ['true'] },
  'core.v1.LifecycleHandler': { exec: { command: ['true'] } },
  'core.v1.LocalObjectReference': { name: EXAMPLE },
  'core.v1.PersistentVolumeClaimSpec': { accessModes: ['ReadWriteOnce'], resources: { requests: VOLUME_SIZE } },
  'core.v1.PersistentVolumeSpec': {
    accessModes: ['ReadWriteOnce'],
    capacity: VOLUME_SIZE,
    csi: { driver: EXAMPLE, volumeHandle: EXAMPLE },
  },
  'core.v1.PodTemplate': { template: TEMPLATE },
  'core.v1.Probe': { tcpSocket: { port: 8080 } },
  'core.v1.ReplicationControllerSpec': { template: TEMPLATE },
  'core.v1.SeccompProfile': { type: 'RuntimeDefault' },
  'core.v1.SecretEnvSource': { name: EXAMPLE },
  'core.v1.SecretKeySelector': { name: EXAMPLE },
  'core.v1.SecretProjection': { name: EXAMPLE },
  'core.v1.SecretVolumeSource': { secretName: EXAMPLE },
  'core.v1.ServiceSpec': { ports: [{ name: 'http', port: 80 }] },
  'core.v1.Toleration': { key: EXAMPLE, operator: 'Exists' },
  'core.v1.Volume': { emptyDir: {} },
  'networking.v1.IngressBackend': BACKEND,
  'networking.v1.HTTPIngressPath': { path: '/' },
  'networking.v1.IngressSpec': { rules: [{ http: { paths: [{ path: '/', pathType: 'Prefix', backend: BACKEND }] } }] },
  'networking.v1.NetworkPolicyPeer': { podSelector: {} },
  'rbac.v1.PolicyRule': { apiGroups: [''], resources: ['pods'] },
  'rbac.v1.RoleRef': { apiGroup: RBAC_GROUP },
}

/** The smallest value of a field that is likely to be valid. A list has one item, and a map has no entry. */
export function smallestValue(field: SchemaField): JsonValue {
  const { schema } = field
  if (schema.is === 'scalar') return examplesOf(field, schema)[0] ?? null
  if (schema.is === 'list') return [smallestValue(childField(field, ITEM)!)]
  if (schema.is === 'map') return {}
  const required = [...schema.required, 'spec'].flatMap((name) => {
    const child = childField(field, name)
    return child ? [[name, smallestValue(child)] as const] : []
  })
  return { ...Object.fromEntries(required), ...getOwn(ALSO_REQUIRED, schema.name) }
}
