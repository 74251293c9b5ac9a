/** The ConfigMaps and Secrets whose data a change alters, and the keys of them that a workload reads. */

import { containersOf } from '../../../api/pod-template.ts'
import type { Container, Volume } from '../../../api/types.generated.ts'
import { type ConfigSource, sourceOfEnvFrom, sourceOfVariable } from '../../../links/config-sources.ts'
import { objectSourceOf } from '../../../node/kubelet/volumes/projection.ts'
import { base64OfText } from '../../../std/base64.ts'
import { isMap, jsonAtPath } from '../../../std/json-value.ts'
import { unique } from '../../../std/lists.ts'
import { isWithin } from '../../../std/paths.ts'
import type { ConfigUseType } from '../../findings/changes/stale-config.ts'
import { type FieldPath, kindOf } from '../../model/objects/identity.ts'
import type { DecodedManifest, Workload } from '../../model/objects/workload.ts'
import { type ChangeContext, storedIn } from './change.ts'

export interface ChangedData {
  /** In the new revision. */
  readonly entry: DecodedManifest
  /** The keys that are added, removed or changed. */
  readonly keys: readonly string[]
}

const DATA_FIELDS = ['data', 'binaryData', 'stringData']

/** The values by key, as the API server stores them. */
export const storedDataOf = (object: unknown): ReadonlyMap<string, string> =>
  new Map(
    DATA_FIELDS.flatMap((field) => {
      const values = jsonAtPath(object, field)
      const isBase64 = field === 'binaryData' || jsonAtPath(object, 'kind') === 'Secret'
      // kustomize breaks base64 into lines, which the API server joins.
      const unwrapped = (text: string): string => (isBase64 ? text.replace(/[\r\n]/g, '') : text)
      const stored = (value: unknown): string =>
        field === 'stringData' ? base64OfText(String(value)) : unwrapped(String(value))
      return Object.entries(isMap(values) ? values : {}).map(([key, value]) => [key, stored(value ?? '')] as const)
    }),
  )

export function fieldOfKey({ manifest }: DecodedManifest, key: string): FieldPath {
  const field = DATA_FIELDS.findLast((dataField) => jsonAtPath(manifest.object, dataField, key) !== undefined)
  return field ? [field, key] : ['metadata', 'name']
}

export function changedData({ oldObjects, newObjects, before, after }: ChangeContext): readonly ChangedData[] {
  return [...newObjects.all('ConfigMap'), ...newObjects.all('Secret')].flatMap((entry) => {
    const { manifest, namespace, name } = entry
    const stored = storedIn(after.world, manifest)
    if (!stored || !oldObjects.find(kindOf(manifest), namespace, name)) return []
    const oldData = storedDataOf(storedIn(before.world, manifest))
    const newData = storedDataOf(stored)
    const keys = unique([...newData.keys(), ...oldData.keys()]).filter((key) => oldData.get(key) !== newData.get(key))
    return keys.length > 0 ? [{ entry, keys }] : []
  })
}

export interface ConfigKeyUse {
  readonly type: ConfigUseType
  readonly container: Container
  readonly keys: readonly string[]
}

interface ChangedKeys {
  readonly entry: { readonly kind: string; readonly name: string }
  readonly keys: readonly string[]
}

/** The files of a volume that come from the object, as pairs of key and path. */
function changedFilesIn(
  volume: Volume | undefined,
  { entry, keys }: ChangedKeys,
): readonly (readonly [string, string])[] {
  return [volume, ...(volume?.projected?.sources ?? [])].flatMap((holder) => {
    const source = holder && objectSourceOf(holder)
    if (source?.name !== entry.name || source.kind.toLowerCase() !== entry.kind.toLowerCase()) return []
    if (!source.items?.length) return keys.map((key) => [key, key] as const)
    return source.items.filter(({ key }) => keys.includes(key)).map(({ key, path }) => [key, path] as const)
  })
}

export function containerUses(
  { spec }: Pick<Workload, 'spec'>,
  container: Container,
  changed: ChangedKeys,
): readonly ConfigKeyUse[] {
  const { env = [], envFrom = [], volumeMounts = [] } = container
  const { entry, keys } = changed
  const isChanged = (source: ConfigSource | undefined): source is ConfigSource =>
    source?.kind === entry.kind && source.name === entry.name
  const named = env
    .map(sourceOfVariable)
    .filter(isChanged)
    .flatMap((source) => source.keys.filter((key) => keys.includes(key)))
  const imported = envFrom
    .filter((item) => isChanged(sourceOfEnvFrom(item)))
    .flatMap(({ prefix = '' }) => keys.filter((key) => !env.some(({ name }) => name === prefix + key)))
  const mounted = volumeMounts.map(({ name, subPath, subPathExpr }): ConfigKeyUse => {
    const files = changedFilesIn(
      spec.volumes?.find((volume) => volume.name === name),
      changed,
    )
    const visible = files.filter(([, path]) => !subPath || isWithin(path, subPath))
    return { type: subPath || subPathExpr ? 'subPath' : 'file', container, keys: visible.map(([key]) => key) }
  })
  return [{ type: 'env', container, keys: named }, { type: 'envFrom', container, keys: imported }, ...mounted]
}

/** How the containers of a workload read the changed keys. */
export const configKeyUsesOf = (workload: Workload, changed: ChangedData): readonly ConfigKeyUse[] =>
  workload.namespace === changed.entry.namespace
    ? containersOf(workload)
        .flatMap(({ container }) => containerUses(workload, container, changed))
        .filter(({ keys }) => keys.length > 0)
    : []
