/**
 * Finds the Deployment or StatefulSet that the process stands for, and reads its ServiceAccount and environment.
 *
 * The process has no Pod, so the downward API can give only four values: the namespace, the name and the ServiceAccount
 * of the workload, and 127.0.0.1 as the Pod's IP address. A variable that asks for another field, such as
 * `spec.nodeName`, is left out with a note. The other variables reach a real process on the host, so users should
 * install only manifests that they trust.
 */
import type { EnvFromSource, EnvVar } from '../../../engine/api/types.generated.ts'
import { DEFAULT_CONTAINER_ANNOTATION } from '../../../engine/api/well-known-names.ts'
import { isBuiltIn, nameOf, namespaceOf, titleOf } from '../../../engine/check/model/objects/identity.ts'
import type { Manifest } from '../../../engine/check/model/objects/manifest.ts'
import { getObject, type Store } from '../../../engine/etcd/store.ts'
import { type ConfigSource, sourceOfEnvFrom, sourceOfVariable } from '../../../engine/links/config-sources.ts'
import { didYouMean } from '../../../engine/std/did-you-mean.ts'
import { isList, isMap, type JsonValue, jsonAtPath } from '../../../engine/std/json-value.ts'
import { getOwn } from '../../../engine/std/own.ts'
import { expandVariables, isHostSensitive } from './environment.ts'
import { rejectField } from './errors.ts'
import type { Exploration, NamespacedName } from './spec.ts'

type Strings = Readonly<Record<string, string>>

export const keyOf = ({ namespace, name }: NamespacedName): string => `${namespace}/${name}`

const manifestKey = (manifest: Manifest): string => `${namespaceOf(manifest)}/${nameOf(manifest)}`

const podField = ({ object }: Manifest, ...path: readonly string[]): JsonValue | undefined =>
  jsonAtPath(object, 'spec', 'template', ...path)

export const accountOf = (workload: Manifest): NamespacedName => ({
  namespace: namespaceOf(workload),
  name: String(
    podField(workload, 'spec', 'serviceAccountName') || podField(workload, 'spec', 'serviceAccount') || 'default',
  ),
})

/** Undefined if the file names a ServiceAccount that no workload uses. */
export function findReplaced(spec: Exploration, manifests: readonly Manifest[]): Manifest | undefined {
  const { replaces, serviceAccount } = spec.controller
  const workloads = manifests.filter((one) => isBuiltIn(one, 'Deployment') || isBuiltIn(one, 'StatefulSet'))
  const keys = workloads.map(manifestKey)
  if (replaces) {
    const cause = `"install" has no Deployment or StatefulSet ${keyOf(replaces)}`
    const otherwise = keys.length > 0 ? `Name one of ${keys.join(', ')}.` : 'Remove this field.'
    const fix = didYouMean(keyOf(replaces), keys) ?? otherwise
    return workloads[keys.indexOf(keyOf(replaces))] ?? rejectField(spec, ['controller', 'replaces'], cause, fix)
  }
  const candidates = workloads.filter((one) => !serviceAccount || keyOf(accountOf(one)) === keyOf(serviceAccount))
  if (candidates.length <= 1) return candidates[0]
  const fix = `Set "replaces" to one of ${candidates.map(manifestKey).join(', ')}.`
  return rejectField(spec, ['controller'], 'the process could stand for several workloads', fix)
}

/** The object stays, because a controller may read it or make it an owner. */
export const withoutReplicas = (workload: Manifest): Manifest => ({
  ...workload,
  object: { ...workload.object, spec: { ...(isMap(workload.object.spec) && workload.object.spec), replicas: 0 } },
})

export const itemsOf = (value: JsonValue | undefined): readonly JsonValue[] => (isList(value) ? value : [])

/** The container that kubectl would choose, or kubebuilder's, whose first one may be a proxy. */
function mainContainer(workload: Manifest): JsonValue | undefined {
  const containers = itemsOf(podField(workload, 'spec', 'containers'))
  const name = podField(workload, 'metadata', 'annotations', DEFAULT_CONTAINER_ANNOTATION) ?? 'manager'
  return containers.find((one) => jsonAtPath(one, 'name') === name) ?? containers[0]
}

function referencedData(store: Store, namespace: string, source: ConfigSource | undefined): Strings {
  if (!source) return {}
  const key = keyOf({ namespace, name: source.name })
  if (source.kind === 'ConfigMap') return getObject(store, 'configmaps', key)?.data ?? {}
  const encoded = Object.entries(getObject(store, 'secrets', key)?.data ?? {})
  return Object.fromEntries(encoded.map(([name, value]) => [name, Buffer.from(value, 'base64').toString()]))
}

function referencedValue(store: Store, workload: Manifest, variable: unknown): string | undefined {
  const fields = {
    'metadata.namespace': namespaceOf(workload),
    'metadata.name': nameOf(workload),
    'spec.serviceAccountName': accountOf(workload).name,
    'status.podIP': '127.0.0.1',
  }
  const source = sourceOfVariable(variable as EnvVar)
  const key = source?.keys[0]
  if (key === undefined) return getOwn(fields, String(jsonAtPath(variable, 'valueFrom', 'fieldRef', 'fieldPath')))
  return getOwn(referencedData(store, namespaceOf(workload), source), key)
}

export interface Inherited {
  readonly env: Strings
  readonly notes: readonly string[]
}

/** The container's arguments are not used, because they name paths in its image and fixed ports. */
export function inheritedFrom(store: Store, workload: Manifest, own: Strings): Inherited {
  const container = mainContainer(workload)
  const env = new Map<string, string>()
  const omitted = new Map<string, string>()
  for (const source of itemsOf(jsonAtPath(container, 'envFrom'))) {
    const data = referencedData(store, namespaceOf(workload), sourceOfEnvFrom(source as EnvFromSource))
    for (const [name, value] of Object.entries(data)) env.set(`${jsonAtPath(source, 'prefix') ?? ''}${name}`, value)
  }
  for (const entry of itemsOf(jsonAtPath(container, 'env'))) {
    const name = String(jsonAtPath(entry, 'name'))
    const from = jsonAtPath(entry, 'valueFrom')
    const written = String(jsonAtPath(entry, 'value') ?? '')
    const value = from ? referencedValue(store, workload, entry) : expandVariables(written, Object.fromEntries(env))
    if (value !== undefined) env.set(name, value)
    else omitted.set(name, 'has no value here')
  }
  for (const [name, value] of env) {
    if (isHostSensitive(name)) omitted.set(name, 'is not passed on, because it would act on your machine')
    else if (value.includes('\0')) omitted.set(name, 'is not passed on, because its value has a NUL byte')
    else continue
    env.delete(name)
  }
  const notes = [...omitted]
    .filter(([name]) => !Object.hasOwn(own, name))
    .map(
      ([name, cause]) => `${name} of ${titleOf(workload)} ${cause}. If the process needs it, set it in controller.env.`,
    )
  return { env: Object.fromEntries(env), notes }
}
