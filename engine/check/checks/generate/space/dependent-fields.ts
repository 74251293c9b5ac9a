/**
 * Keeps an object valid after one of its fields has changed, by adjusting the fields that validation ties to it. For example, a volume
 * mount needs a volume. This only saves attempts: the API server decides what is valid.
 */

import type { StructSchema } from '../../../../conditions/schema/field-schema.ts'
import {
  type JsonObject,
  jsonAtPath,
  jsonListAt,
  jsonMapAt,
  jsonTextAt,
  withoutKey,
} from '../../../../std/json-value.ts'
import { unique } from '../../../../std/lists.ts'
import { getOwn } from '../../../../std/own.ts'
import { compareQuantities, parseQuantity } from '../../../../std/quantity.ts'
import { EXAMPLE } from './examples.ts'

type Adjust = (value: JsonObject, changed: string, schema: StructSchema) => JsonObject

export const PROBES_AND_HOOKS = ['livenessProbe', 'readinessProbe', 'startupProbe', 'lifecycle']

const ALL_CONTAINER_LISTS = ['containers', 'initContainers', 'ephemeralContainers']

/** Of the fields that are structs, only one may be set. */
const oneSource: Adjust = (value, changed, { fields }) => {
  const isSource = (name: string) => fields().get(name)?.is === 'struct' && !['claimRef', 'nodeAffinity'].includes(name)
  if (!isSource(changed) || !(changed in value)) return value
  return Object.fromEntries(Object.entries(value).filter(([name]) => name === changed || !isSource(name)))
}

const eitherOf =
  (one: string, other: string): Adjust =>
  (value, changed) =>
    one in value && other in value ? withoutKey(value, changed === one ? other : one) : value

const profile: Adjust = (value, changed) => {
  if (changed === 'localhostProfile' && changed in value) return { ...value, type: 'Localhost' }
  return value.type === 'Localhost' ? { localhostProfile: EXAMPLE, ...value } : withoutKey(value, 'localhostProfile')
}

const securityContext: Adjust = (value, changed, schema) =>
  value.privileged === true && value.allowPrivilegeEscalation === false
    ? eitherOf('privileged', 'allowPrivilegeEscalation')(value, changed, schema)
    : value

/** A request may not exceed its limit. */
const resources: Adjust = (value, changed) => {
  const other = changed === 'limits' ? 'requests' : 'limits'
  const crossed = Object.entries(jsonMapAt(value, changed)).filter(([name]) => {
    const request = parseQuantity(jsonTextAt(value, 'requests', name))
    const limit = parseQuantity(jsonTextAt(value, 'limits', name))
    return request && limit && compareQuantities(request, limit) > 0
  })
  if (crossed.length === 0) return value
  return { ...value, [other]: { ...jsonMapAt(value, other), ...Object.fromEntries(crossed) } }
}

const podSpec: Adjust = (value) => {
  const containers = ALL_CONTAINER_LISTS.flatMap((list) => jsonListAt(value, list))
  const contexts = [value, ...containers].map((owner) => jsonMapAt(owner, 'securityContext'))
  const volumes = jsonListAt(value, 'volumes')
  const mounted = containers.flatMap((one) => jsonListAt(one, 'volumeMounts')).map((one) => jsonTextAt(one, 'name'))
  const missing = unique(mounted).filter((name) => !volumes.some((volume) => jsonTextAt(volume, 'name') === name))
  const initContainers = (jsonListAt(value, 'initContainers') as readonly JsonObject[]).map((one) =>
    PROBES_AND_HOOKS.some((name) => name in one) ? { ...one, restartPolicy: 'Always' } : one,
  )
  return {
    ...value,
    ...(initContainers.length > 0 && { initContainers }),
    ...(missing.length > 0 && { volumes: [...volumes, ...missing.map((name) => ({ name, emptyDir: {} }))] }),
    ...(contexts.some(({ procMount }) => procMount === 'Unmasked') && { hostUsers: false }),
    ...(contexts.some((one) => jsonAtPath(one, 'windowsOptions', 'hostProcess')) && { hostNetwork: true }),
    ...(value.dnsPolicy === 'None' && !value.dnsConfig && { dnsConfig: { nameservers: ['192.0.2.1'] } }),
  }
}

const container: Adjust = (value) =>
  jsonListAt(value, 'volumeMounts').some((mount) => jsonTextAt(mount, 'mountPropagation') === 'Bidirectional')
    ? { ...value, securityContext: { ...jsonMapAt(value, 'securityContext'), privileged: true } }
    : value

const serviceSpec: Adjust = (value, changed) => {
  if (value.type === 'ExternalName') return { externalName: 'app.example.com', ...value }
  if (changed === 'type' || !(changed in value)) return value
  if (/loadBalancer|externalTraffic/i.test(changed)) return { type: 'LoadBalancer', ...value }
  return jsonListAt(value, 'ports').some((port) => jsonAtPath(port, 'nodePort'))
    ? { type: 'NodePort', ...value }
    : value
}

const requirement: Adjust = (value, changed) => {
  const takesValues = value.operator !== 'Exists' && value.operator !== 'DoesNotExist'
  if (takesValues) return { values: ['1'], ...value }
  return changed === 'values' && value.values ? { ...value, operator: 'In' } : withoutKey(value, 'values')
}

const workloadSpec: Adjust = (value, changed) => {
  if (changed !== 'selector') return value
  const template = jsonMapAt(value, 'template')
  const labels = { ...jsonMapAt(template, 'metadata', 'labels'), ...jsonMapAt(value, 'selector', 'matchLabels') }
  return { ...value, template: { ...template, metadata: { ...jsonMapAt(template, 'metadata'), labels } } }
}

const ADJUSTMENTS: Readonly<Record<string, Adjust>> = {
  'apps.v1.DaemonSetSpec': workloadSpec,
  'apps.v1.DeploymentSpec': workloadSpec,
  'apps.v1.ReplicaSetSpec': workloadSpec,
  'apps.v1.StatefulSetSpec': workloadSpec,
  'autoscaling.v2.HorizontalPodAutoscalerSpec': (value) =>
    Number(value.minReplicas) > Number(value.maxReplicas) ? { ...value, maxReplicas: value.minReplicas! } : value,
  'core.v1.AppArmorProfile': profile,
  'core.v1.Container': container,
  'core.v1.EnvFromSource': oneSource,
  'core.v1.EnvVar': eitherOf('value', 'valueFrom'),
  'core.v1.EnvVarSource': oneSource,
  'core.v1.LifecycleHandler': oneSource,
  'core.v1.NodeSelectorRequirement': requirement,
  'core.v1.PersistentVolumeSpec': oneSource,
  'core.v1.PodSpec': podSpec,
  'core.v1.Probe': oneSource,
  'core.v1.ResourceRequirements': resources,
  'core.v1.SeccompProfile': profile,
  'core.v1.SecurityContext': securityContext,
  'core.v1.ServiceSpec': serviceSpec,
  'core.v1.Toleration': (value) => (value.value ? { ...value, operator: 'Equal' } : value),
  'core.v1.Volume': oneSource,
  'core.v1.VolumeProjection': oneSource,
  'meta.v1.LabelSelectorRequirement': requirement,
  'networking.v1.IngressBackend': oneSource,
  'networking.v1.NetworkPolicyPeer': eitherOf('ipBlock', 'podSelector'),
  'networking.v1.ServiceBackendPort': eitherOf('name', 'number'),
  'policy.v1.PodDisruptionBudgetSpec': eitherOf('minAvailable', 'maxUnavailable'),
  'rbac.v1.Subject': (value, changed) =>
    changed === 'kind' && value.kind === 'ServiceAccount' ? { namespace: 'default', ...value } : value,
}

/** Whether the type is a choice among its structs, as a volume is among its sources. */
export const isChoice = ({ name }: StructSchema): boolean => getOwn(ADJUSTMENTS, name) === oneSource

export const withDependentFields: Adjust = (value, changed, schema) =>
  getOwn(ADJUSTMENTS, schema.name)?.(value, changed, schema) ?? value
