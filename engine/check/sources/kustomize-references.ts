/** What a kustomization refers to, found without building it: bases, components, resource files, patches and remote content. */

import { isList, isMap, type JsonObject, type JsonValue, jsonAtPath } from '../../std/json-value.ts'
import { own } from '../../std/own.ts'
import { parseYaml } from '../../std/yaml.ts'
import { type FileTree, isFolder } from './file-tree.ts'
import { join } from './paths.ts'
import { textOf } from './text.ts'
import { kustomizationFile } from './walk.ts'

export interface Reference {
  /** The kustomization file, and its folder. */
  readonly file: string
  readonly folder: string
  readonly field: string
  /** The entry as it is written. */
  readonly entry: string
  readonly path: string
  readonly state: 'present' | 'missing' | 'remote'
}

export const RESOURCE_FIELDS: readonly string[] = ['resources', 'bases', 'components']

const REMOTE = /^([a-z+]+:\/\/|git@|git::|(www\.)?(github\.com|gitlab\.com|bitbucket\.org)[/:])|\?(ref|version)=/

export function readKustomization(files: FileTree, folder: string): JsonObject {
  const file = kustomizationFile(files, folder)
  const parsed = file === undefined ? undefined : parseYaml(textOf(files, file), { allowsRepeated: true })
  return parsed?.ok && isMap(parsed.value) ? parsed.value : {}
}

const itemsOf = (value: JsonValue | undefined): readonly JsonValue[] => (isList(value) ? value : value ? [value] : [])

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

function entriesOf(kustomization: JsonObject, field: string): readonly string[] {
  const values = itemsOf(own(kustomization, field)).flatMap((item) =>
    isMap(item) ? PATH_FIELDS[field]!.flatMap((key) => itemsOf(own(item, key))) : [item],
  )
  const texts = values.filter((value): value is string => typeof value === 'string' && !/\n|: /.test(value))
  return field.endsWith('Generator') ? texts.map((text) => text.slice(text.indexOf('=') + 1)) : texts
}

function ownReferences(files: FileTree, folder: string): readonly Reference[] {
  const file = kustomizationFile(files, folder)
  if (file === undefined) return []
  const kustomization = readKustomization(files, folder)
  const reference = (field: string, entry: string, path: string, isRemote: boolean): Reference => {
    const state = files.stat(path) ? 'present' : isRemote ? 'remote' : 'missing'
    return { file, folder, field, entry, path, state }
  }
  const chartHome = join(folder, String(jsonAtPath(kustomization, 'helmGlobals', 'chartHome') ?? 'charts'))
  const charts = itemsOf(kustomization.helmCharts)
    .filter(isMap)
    .map(({ name, repo, version }) => {
      const path = join(chartHome, repo && version ? `${name}-${version}/${name}` : String(name))
      return reference('helmCharts', String(name), path, Boolean(repo))
    })
  const paths = Object.keys(PATH_FIELDS).flatMap((field) =>
    entriesOf(kustomization, field).map((entry) => reference(field, entry, join(folder, entry), REMOTE.test(entry))),
  )
  return [...paths, ...charts]
}

/** Returns a function that lists the references of a kustomization and of all that it includes. Each file is parsed once. */
export function referenceFinder(files: FileTree): (folder: string) => readonly Reference[] {
  const known = new Map<string, readonly Reference[]>()
  const collect = (folder: string, visited: Set<string>): readonly Reference[] => {
    if (visited.has(files.realPath(folder))) return []
    visited.add(files.realPath(folder))
    if (!known.has(folder)) known.set(folder, ownReferences(files, folder))
    return known.get(folder)!.flatMap((one) => [one, ...(isFolder(files, one.path) ? collect(one.path, visited) : [])])
  }
  return (folder) => collect(folder, new Set())
}
