/**
 * Follows each value from a ConfigMap or a Secret into a container of one Pod, as a variable or as a file. What the
 * container has is read from its process and its file system.
 */
import type { Container, KeyToPath, Pod, Volume } from '#engine/api/types.generated.ts'
import { storeOf, type World } from '#engine/cluster/world.ts'
import { filesOf, runningPrograms, startingVariablesOf } from '#engine/diagnosis/applications/program.ts'
import { getObject } from '#engine/etcd/store.ts'
import { textOfBase64 } from '#engine/std/base64.ts'
import { getOwn } from '#engine/std/own.ts'
import { type PodDisplayState, podView } from '../../../ui/cluster/scene.ts'
import type { PictureData, PictureInFigure } from '../picture.ts'
import { activePods, findPod, keyOf, labelOf } from '../pod-choice.ts'

interface Source {
  readonly kind: 'ConfigMap' | 'Secret'
  readonly name: string
}

interface Use extends Source {
  /** Empty if all keys are used, and the object does not exist. */
  readonly key: string
  readonly route: 'env' | 'envFrom' | 'volume' | 'subPath'
  /** The name of the variable, or the path of the file. */
  readonly target: string
}

export interface ConfigValue extends Use {
  /** As the object stores it, so in base64 for a Secret. Undefined if the object or the key does not exist. */
  readonly stored: string | undefined
  /** Undefined while the container does not have it. */
  readonly seen: string | undefined
  readonly state: 'current' | 'outdated' | 'absent'
  /** Whether its container runs. */
  readonly isRunning: boolean
}

export interface ConfigValues {
  readonly pod: string
  /** Empty until the Pod is scheduled. */
  readonly node: string
  readonly status: string
  readonly health: PodDisplayState
  readonly values: readonly ConfigValue[]
}

type DataOf = (source: Source) => Readonly<Record<string, string>> | undefined

function sourceOf(configMap: string | undefined, secret: string | undefined): Source | undefined {
  if (configMap !== undefined) return { kind: 'ConfigMap', name: configMap }
  return secret === undefined ? undefined : { kind: 'Secret', name: secret }
}

const keysOf = (source: Source, dataOf: DataOf): readonly string[] => Object.keys(dataOf(source) ?? { '': '' })

function variableUses({ env = [], envFrom = [] }: Container, dataOf: DataOf): readonly Use[] {
  const single = env.flatMap(({ name, valueFrom: { configMapKeyRef, secretKeyRef } = {} }): readonly Use[] => {
    const source = sourceOf(configMapKeyRef?.name, secretKeyRef?.name)
    return source ? [{ ...source, key: (configMapKeyRef ?? secretKeyRef)!.key, route: 'env', target: name }] : []
  })
  const imported = envFrom.flatMap(({ configMapRef, secretRef, prefix = '' }): readonly Use[] => {
    const source = sourceOf(configMapRef?.name, secretRef?.name)
    if (!source) return []
    return keysOf(source, dataOf).map((key) => ({ ...source, key, route: 'envFrom', target: prefix + key }))
  })
  // `env` overrides `envFrom`, and a later `envFrom` an earlier one.
  const isEffective = (use: Use): boolean =>
    !env.some(({ name }) => name === use.target) && imported.findLast(({ target }) => target === use.target) === use
  return [...single, ...imported.filter(isEffective)]
}

interface Projection {
  readonly source: Source
  readonly items: readonly KeyToPath[] | undefined
}

/** Every Pod has the volume of its ServiceAccount token, which is left out. */
function projectionsOf({ name, configMap, secret, projected }: Volume): readonly Projection[] {
  if (name.startsWith('kube-api-access-')) return []
  const parts = projected?.sources ?? [{ configMap, secret: secret && { ...secret, name: secret.secretName } }]
  return parts.flatMap((part) => {
    const source = sourceOf(part.configMap?.name, part.secret?.name)
    return source ? [{ source, items: (part.configMap ?? part.secret)!.items }] : []
  })
}

function fileUses({ spec }: Pod, { volumeMounts = [] }: Container, dataOf: DataOf): readonly Use[] {
  return volumeMounts.flatMap(({ name, mountPath, subPath }) => {
    const projections = (spec.volumes ?? []).filter((volume) => volume.name === name).flatMap(projectionsOf)
    const directory = mountPath.replace(/\/$/, '')
    return projections.flatMap(({ source, items }): readonly Use[] => {
      const files = items ?? keysOf(source, dataOf).map((key) => ({ key, path: subPath && !key ? subPath : key }))
      if (!subPath)
        return files.map(({ key, path }) => ({ ...source, key, route: 'volume', target: `${directory}/${path}` }))
      return files
        .filter(({ path }) => path === subPath)
        .map(({ key }) => ({ ...source, key, route: 'subPath', target: mountPath }))
    })
  })
}

function valuesOf(world: World, pod: Pod): readonly ConfigValue[] {
  const dataOf: DataOf = ({ kind, name }) => {
    const resource = kind === 'Secret' ? 'secrets' : 'configmaps'
    const object = getObject(storeOf(world), resource, `${pod.metadata.namespace}/${name}`)
    return object && (object.data ?? {})
  }
  const programs = runningPrograms(world, pod)
  return pod.spec.containers.flatMap((container) => {
    const program = programs.find((one) => one.container.name === container.name)
    const read = ({ route, target }: Use): unknown =>
      program &&
      (route === 'env' || route === 'envFrom'
        ? startingVariablesOf(program).get(target)
        : filesOf(program).read(target))
    return [...variableUses(container, dataOf), ...fileUses(pod, container, dataOf)].map((use): ConfigValue => {
      const stored = getOwn(dataOf(use) ?? {}, use.key)
      const seen = read(use)
      if (typeof seen !== 'string')
        return { ...use, stored, seen: undefined, state: 'absent', isRunning: program !== undefined }
      const plain = stored !== undefined && use.kind === 'Secret' ? textOfBase64(stored) : stored
      return { ...use, stored, seen, state: seen === plain ? 'current' : 'outdated', isRunning: true }
    })
  })
}

const usesConfiguration = (pod: Pod): boolean =>
  pod.spec.containers.some(
    (one) => variableUses(one, () => undefined).length + fileUses(pod, one, () => undefined).length > 0,
  )

export const pictureData: PictureData<ConfigValues> = (world, _history, { subject, namespace, system }) => {
  const pods = activePods(world, system)
    .filter(usesConfiguration)
    .toSorted((a, b) => Number(!!a.metadata.deletionTimestamp) - Number(!!b.metadata.deletionTimestamp))
  const pod = findPod(pods, subject, namespace) ?? pods[0]
  if (!pod) return { data: undefined }
  const { node, status, health } = podView(pod)
  return {
    subject: keyOf(pod),
    subjects: pods.map((one) => ({ value: keyOf(one), label: labelOf(one) })),
    data: { pod: labelOf(pod), node, status, health, values: valuesOf(world, pod) },
  }
}

export const inFigure: PictureInFigure<ConfigValues> = {
  measures: ({ values, status }) => {
    const seenBy = (route: Use['route']): string => values.find((value) => value.route === route)?.seen ?? ''
    return {
      status,
      outdated: values.filter(({ state }) => state === 'outdated').length,
      stored: values[0]?.stored,
      env: seenBy('env'),
      volume: seenBy('volume'),
      subPath: seenBy('subPath'),
    }
  },
}
