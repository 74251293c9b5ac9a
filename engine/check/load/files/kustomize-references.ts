/** Lists what a kustomization refers to, without building it: bases, components, resource files, patches and remote content. */

import { withDeprecatedChartsConverted } from '../../../kubectl/kustomize/deprecated-charts.ts'
import { parseKustomizationYaml } from '../../../kubectl/kustomize/kustomization.ts'
import { isList, isMap, type JsonObject, type JsonValue, jsonAtPath } from '../../../std/json-value.ts'
import { getOwn } from '../../../std/own.ts'
import { isWithin } from '../../../std/paths.ts'
import { type FileTree, isFolder } from '../../model/files/file-tree.ts'
import { join } from '../../model/files/paths.ts'
import { type ChartSource, isRemotePath, type RemoteSource } from '../../model/files/remote-source.ts'
import { ask, type Query } from '../../queries/store.ts'
import { type RemoteAddress, remoteAddressesOf } from './kustomize-addresses.ts'
import { downloadOf } from './remote-parts.ts'
import { kustomizationFile } from './source-folders.ts'
import { fileText } from './text.ts'

export interface KustomizationReference {
  /** The kustomization file, and its folder. */
  readonly file: string
  readonly folder: string
  readonly field: string
  /** The entry as it is written. */
  readonly entry: string
  readonly path: string
  /** `remote` has no local copy and `fetched` has one. `outside` leads out of the download that holds the entry. */
  readonly state: 'present' | 'missing' | 'remote' | 'fetched' | 'outside'
  readonly source?: RemoteSource
}

export const RESOURCE_FIELDS: readonly string[] = ['resources', 'bases', 'components']

const FOLDER_FIELDS: readonly string[] = [...RESOURCE_FIELDS, 'generators', 'transformers', 'validators']

export function readKustomization(files: FileTree, folder: string): JsonObject {
  const file = kustomizationFile(files, folder)
  const parsed = file === undefined ? undefined : parseKustomizationYaml(fileText(files, file))
  return parsed?.ok && isMap(parsed.value) ? withDeprecatedChartsConverted(parsed.value) : {}
}

function oneOrMany(value: JsonValue | undefined): readonly JsonValue[] {
  if (isList(value)) return value
  return value ? [value] : []
}

/** The fields that hold paths, with the keys under which their items do. */
const PATH_FIELDS: Readonly<Record<string, readonly string[]>> = {
  ...Object.fromEntries(
    [...RESOURCE_FIELDS, 'crds', 'configurations', 'generators', 'transformers', 'validators'].map((field) => [
      field,
      [],
    ]),
  ),
  patchesStrategicMerge: [],
  patches: ['path'],
  patchesJson6902: ['path'],
  replacements: ['path'],
  openapi: ['path'],
  configMapGenerator: ['files', 'envs', 'env'],
  secretGenerator: ['files', 'envs', 'env'],
  helmCharts: ['valuesFile', 'additionalValuesFiles'],
}

const PATH_KEYS = Object.entries(PATH_FIELDS).flat(2)
const PATH_KEY_IN_ANY_CASE = new RegExp(`\\b(${PATH_KEYS.join('|')})(?=["']?\\s*:)`, 'gi')
const PLUGIN_OR_CHART_KEY = /\b(generators|transformers|validators|helmChart\w*)["']?\s*:/i

/** Whether a kustomization may read files that are not among its references: through a plugin, a chart, or a key such as `Resources`. */
export const mayHaveUnlistedReferences = (text: string): boolean =>
  PLUGIN_OR_CHART_KEY.test(text) || (text.match(PATH_KEY_IN_ANY_CASE) ?? []).some((key) => !PATH_KEYS.includes(key))

function pathEntries(kustomization: JsonObject, field: string): readonly string[] {
  const values = oneOrMany(getOwn(kustomization, field)).flatMap((item) =>
    isMap(item) ? PATH_FIELDS[field]!.flatMap((key) => oneOrMany(getOwn(item, key))) : [item],
  )
  // An entry with a line break or `: ` is an inline patch or object, not a path.
  const texts = values.filter((value): value is string => typeof value === 'string' && !/\n|: /.test(value))
  // The file of a generator may be written as `KEY=PATH`.
  return field.endsWith('Generator') ? texts.map((text) => text.replace(/^[^=:]*=/, '')) : texts
}

export const chartSourceOf = ({ name, repo, version }: JsonObject): ChartSource => ({
  type: 'chart',
  repository: String(repo),
  name: String(name),
  version: version ? String(version) : undefined,
})

type ReferenceTarget = Pick<KustomizationReference, 'path' | 'state' | 'source'>

/** Resolves a remote entry. The next address is tried only if the server had no manifest at the first. */
function remoteTarget(files: FileTree, path: string, [address, ...others]: readonly RemoteAddress[]): ReferenceTarget {
  if (!address) return { path, state: 'missing' }
  const { source, inner } = address
  const located = files.locate?.(source) ?? { state: 'not-fetched' }
  const isUnavailableOrHtml = (): boolean => located.state !== 'present' || /^\s*</.test(fileText(files, located.path))
  if (others.length > 0 && located.state !== 'not-fetched' && isUnavailableOrHtml())
    return remoteTarget(files, path, others)
  if (located.state !== 'present') return { path, state: 'remote', source }
  const copy = join(located.path, `./${inner}`)
  if (!isWithin(copy, located.path)) return { path, state: 'outside', source }
  return { path: copy, state: files.stat(copy) ? 'fetched' : 'missing', source }
}

function ownReferences(files: FileTree, folder: string): readonly KustomizationReference[] {
  const file = kustomizationFile(files, folder)
  if (file === undefined) return []
  const kustomization = readKustomization(files, folder)
  const reference = (
    field: string,
    entry: string,
    path: string,
    addresses: readonly RemoteAddress[],
  ): KustomizationReference => {
    const written = { file, folder, field, entry }
    if (isRemotePath(folder) && !isWithin(path, downloadOf(folder)))
      return { ...written, path: folder, state: 'outside' }
    return { ...written, ...(files.stat(path) ? { path, state: 'present' } : remoteTarget(files, path, addresses)) }
  }
  const chartHome = join(folder, String(jsonAtPath(kustomization, 'helmGlobals', 'chartHome') ?? 'charts'))
  const charts = oneOrMany(kustomization.helmCharts)
    .filter(isMap)
    .map((chart) => {
      const { name, repo, version } = chart
      // kustomize keeps a chart that it pulls at a given version in `NAME-VERSION/NAME`.
      const path = join(chartHome, repo && version ? `${name}-${version}/${name}` : String(name))
      return reference('helmCharts', String(name), path, repo ? [{ source: chartSourceOf(chart), inner: '' }] : [])
    })
  const paths = Object.keys(PATH_FIELDS).flatMap((field) =>
    pathEntries(kustomization, field).map((entry) =>
      reference(field, entry, join(folder, entry), remoteAddressesOf(entry, FOLDER_FIELDS.includes(field))),
    ),
  )
  return [...paths, ...charts]
}

const REFERENCES: Query<{ readonly files: FileTree }, string, readonly KustomizationReference[]> = {
  name: 'references',
  subjectOf: (folder) => folder,
  compute: ({ files }, folder) => ownReferences(files, folder),
  isShared: true,
}

/** Returns a function that lists the references of a kustomization and of all that it includes. */
export function referenceFinder(files: FileTree): (folder: string) => readonly KustomizationReference[] {
  const known = new Map<string, readonly KustomizationReference[]>()
  const referencesBelow = (folder: string, visited: Set<string>): readonly KustomizationReference[] => {
    if (visited.has(files.realPath(folder))) return []
    visited.add(files.realPath(folder))
    if (!known.has(folder)) known.set(folder, ask(files.queries, REFERENCES, { files }, folder))
    return known
      .get(folder)!
      .flatMap((reference) =>
        isFolder(files, reference.path) ? [reference, ...referencesBelow(reference.path, visited)] : [reference],
      )
  }
  return (folder) => referencesBelow(folder, new Set())
}
