/**
 * Finds the variables and the mounted files of a container, and the place where a person changes each. Such a value is called a setting.
 *
 * Suppose that a program fails because `DB_HOST` is wrong, and that it gets this variable from the ConfigMap `app` through `envFrom`. The
 * setting has the name `DB_HOST`, its value, and the place `data.DB_HOST` in that ConfigMap, so the diagnosis can name the field to change.
 *
 * A process keeps the variables with which it started, even if its ConfigMap has changed since. `variableSettings` has the values of the
 * process, and `writtenVariables` those of the objects. In a real cluster, no process is known, so both come from the objects.
 */

import type { KubeObject } from '../../api/object.ts'
import type { Service, Volume, VolumeMount } from '../../api/types.generated.ts'
import { isObserved, storeOf } from '../../cluster/world.ts'
import { listObjects, type Store } from '../../etcd/store.ts'
import { type ConfigSource, sourceOfEnvFrom, sourceOfVariable, sourcesOfVolume } from '../../links/config-sources.ts'
import { expandReferences } from '../../node/kubelet/envvars/expansion.ts'
import { serviceVariables } from '../../node/kubelet/envvars/service-environment.ts'
import { textOfBase64 } from '../../std/base64.ts'
import { lazyTable, memoize } from '../../std/cache.ts'
import { getOwn } from '../../std/own.ts'
import { isWithin } from '../../std/paths.ts'
import { repeatsSecretValue } from '../lookup/secret-values.ts'
import type { Link } from '../model/chain.ts'
import { type ObjectReference, referenceTo } from '../model/subject.ts'
import { type ContainerInPod, containerField, isProgram, objectBeside, startingVariablesOf } from './program.ts'

/** A ConfigMap or a Secret. */
export interface DataSource {
  readonly object: KubeObject
  readonly reference: ObjectReference
  readonly isSecret: boolean
  /** The values of a Secret are decoded. Those of a real cluster are masked, apart from a final newline. */
  readonly data: Readonly<Record<string, string>>
}

/** Looks up a ConfigMap or a Secret in the namespace of the container's Pod. Undefined if it does not exist. */
export function dataSource(program: ContainerInPod, source: ConfigSource | undefined): DataSource | undefined {
  if (!source) return undefined
  const isSecret = source.kind === 'Secret'
  const resource = isSecret ? 'secrets' : 'configmaps'
  const object = objectBeside(program, resource, source.name)
  if (!object) return undefined
  const stored = object.data ?? {}
  const data =
    isSecret && !isObserved(program.world)
      ? Object.fromEntries(Object.entries(stored).map(([key, value]) => [key, textOfBase64(value)]))
      : stored
  const reference = { ...referenceTo(resource, object), kind: source.kind }
  return { object, reference, isSecret, data }
}

export interface Setting {
  /** The name of the variable, the path of the file, or '' for the command line. */
  readonly name: string
  readonly text: string
  /** Where a person changes it. */
  readonly place: Pick<Link, 'object' | 'field'>
  /** The ConfigMap or Secret and the key that it comes from. Absent if it is written in the Pod itself. */
  readonly origin?: { readonly source: DataSource; readonly key: string }
}

const fromKey = (name: string, text: string, source: DataSource, key: string): Setting => ({
  name,
  text,
  place: { object: source.reference, field: ['data', key] },
  origin: { source, key },
})

/** What `envFrom` gives the variable now, whether or not `env` overrides it. If several sources have it, the last one wins. */
export function inheritedVariable(program: ContainerInPod, name: string): Setting | undefined {
  for (const item of (program.container.envFrom ?? []).toReversed()) {
    const { prefix = '' } = item
    const source = name.startsWith(prefix) ? dataSource(program, sourceOfEnvFrom(item)) : undefined
    const key = name.slice(prefix.length)
    const text = source && getOwn(source.data, key)
    if (source && text !== undefined) return fromKey(name, text, source, key)
  }
  return undefined
}

/**
 * Adds the place to a variable whose value is `text`. The place is its entry in `env`, or a key of a ConfigMap or a Secret. Undefined if no
 * such source has it any more.
 */
function variableSetting(program: ContainerInPod, name: string, text: string): Setting | undefined {
  const { env = [] } = program.container
  const index = env.findLastIndex((variable) => variable.name === name)
  if (index < 0) {
    const inherited = inheritedVariable(program, name)
    return inherited && { ...inherited, text }
  }
  const named = sourceOfVariable(env[index]!)
  const key = named?.keys[0]
  if (key === undefined) return { name, text, place: containerField(program, 'env', index) }
  const source = dataSource(program, named)
  return source && fromKey(name, text, source, key)
}

/** References that repeat one another could otherwise make a value grow exponentially. */
const MAX_EXPANDED_LENGTH = 1000

const serviceLinksIn = memoize((store: Store) =>
  lazyTable((namespace: string) => serviceVariables(listObjects(store, 'services', namespace) as readonly Service[])),
)

/**
 * The value of a variable that the kubelet sets for a Service, such as `DB_SERVICE_HOST`, to which `$(…)` in another variable may refer.
 * Those for the API server are empty here.
 */
function serviceLinkValue({ world, pod }: ContainerInPod, name: string): string | undefined {
  if (/^KUBERNETES_(?:SERVICE_|PORT)/.test(name)) return ''
  if (pod.spec.enableServiceLinks === false || !/_(?:SERVICE_HOST|PORT)/.test(name)) return undefined
  return serviceLinksIn(storeOf(world))(pod.metadata.namespace!).get(name)
}

/** The variables that the container would get if it started now. Those from the fields of its Pod are empty. */
const currentVariablesOf = memoize((subject: ContainerInPod): ReadonlyMap<string, string> => {
  const { env = [], envFrom = [] } = subject.container
  const variables = new Map<string, string>()
  const lookUp = (name: string): string | undefined =>
    variables.get(name)?.slice(0, MAX_EXPANDED_LENGTH) ?? serviceLinkValue(subject, name)
  for (const item of envFrom)
    for (const [key, text] of Object.entries(dataSource(subject, sourceOfEnvFrom(item))?.data ?? {}))
      variables.set((item.prefix ?? '') + key, text)
  for (const variable of env) {
    const source = sourceOfVariable(variable)
    const text = source
      ? getOwn(dataSource(subject, source)?.data, source.keys[0] ?? '')
      : expandReferences(variable.value ?? '', lookUp)
    if (text !== undefined) variables.set(variable.name, text)
  }
  return variables
})

/**
 * What `env` and `envFrom` give the container. For a simulated process, these are the values with which it started. No process is known in
 * a real cluster, so there they are computed from the present objects.
 */
export const variablesOf = (subject: ContainerInPod): ReadonlyMap<string, string> =>
  isProgram(subject) ? startingVariablesOf(subject) : currentVariablesOf(subject)

/** The variables with the values that the process has. Those whose ConfigMap or Secret is gone are left out. */
export const variableSettings = (program: ContainerInPod): readonly Setting[] =>
  [...variablesOf(program)].flatMap(([name, text]) => variableSetting(program, name, text) ?? [])

/** The variables as the Pod and its ConfigMaps have them now, without those from Secrets. */
export function writtenVariables(program: ContainerInPod): readonly Setting[] {
  const { env = [], envFrom = [] } = program.container
  const own = env.flatMap((variable) => {
    const setting = variableSetting(program, variable.name, variable.value ?? '')
    const { source, key = '' } = setting?.origin ?? {}
    return setting ? { ...setting, text: source ? (getOwn(source.data, key) ?? '') : setting.text } : []
  })
  const inherited = envFrom.flatMap((item) => {
    const source = dataSource(program, sourceOfEnvFrom(item))
    return source
      ? Object.entries(source.data).map(([key, text]) => fromKey((item.prefix ?? '') + key, text, source, key))
      : []
  })
  return [...own, ...inherited].filter((setting) => !isSecret(setting))
}

export const isSecret = ({ origin }: Setting): boolean => origin?.source.isSecret === true

export interface MountedVolume {
  readonly mount: VolumeMount
  /** The index in `volumeMounts`. */
  readonly index: number
  /** Without a final slash. */
  readonly path: string
  readonly volume: Volume | undefined
  /** The ConfigMap or Secret of the volume. Undefined for any other type of volume, and if that object does not exist. */
  readonly source: DataSource | undefined
  /** Maps the path of each file within the volume to its key in `source`. */
  readonly keys: ReadonlyMap<string, string>
}

export const mountedVolumes = (program: ContainerInPod): readonly MountedVolume[] =>
  (program.container.volumeMounts ?? []).map((mount, index) => {
    const volume = program.pod.spec.volumes?.find(({ name }) => name === mount.name)
    const { configMap, secret } = volume ?? {}
    const source = (configMap ?? secret) && dataSource(program, sourcesOfVolume(volume!)[0])
    const items = (configMap ?? secret)?.items ?? Object.keys(source?.data ?? {}).map((key) => ({ key, path: key }))
    const keys = new Map(items.map(({ key, path }) => [path, key]))
    return { mount, index, path: mount.mountPath.replace(/\/+$/, ''), volume, source, keys }
  })

/** The innermost mount that contains the path. */
export const volumeAt = (volumes: readonly MountedVolume[], path: string): MountedVolume | undefined =>
  volumes.filter((volume) => isWithin(path, volume.path)).sort((one, other) => other.path.length - one.path.length)[0]

/** The files that come from ConfigMaps and Secrets, with the text that these have now. */
export const fileSettings = (program: ContainerInPod): readonly Setting[] =>
  mountedVolumes(program).flatMap(({ mount: { subPath }, path, source, keys }) =>
    [...keys].flatMap(([file, key]) => {
      const text = source && getOwn(source.data, key)
      if (!source || text === undefined || (subPath && subPath !== file)) return []
      return fromKey(subPath ? path : `${path}/${file}`, text, source, key)
    }),
  )

/**
 * Whether a text from the log repeats a value that the container has from a Secret. Other Secrets do not count, because
 * they often hold the name of a host or a database that this container has from its manifest.
 */
export function revealsOwnSecret(program: ContainerInPod, text: string): boolean {
  // The secrets in what comes from a real cluster were masked when it was read.
  if (isObserved(program.world)) return false
  const settings = [...variableSettings(program), ...fileSettings(program)]
  const values = settings.filter(isSecret).map((setting) => setting.text.trim())
  // Its own values are few, so even a very short one counts wherever it occurs.
  return repeatsSecretValue(text, values) || values.some((value) => value !== '' && text.includes(value))
}
