/** Builds a kustomization that exists only in memory, as Flux and Argo CD do, and maps its lines to those that the user can edit. */

import { isList, isMap, type JsonObject, type JsonValue, jsonAtPath } from '../../../std/json-value.ts'
import { getOwn } from '../../../std/own.ts'
import { formatYaml } from '../../../std/yaml.ts'
import type { SourceLoadResult } from '../../model/applications/application.ts'
import { type FileTree, memoryFiles } from '../../model/files/file-tree.ts'
import { join } from '../../model/files/paths.ts'
import type { Place } from '../../model/findings/finding.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { readKustomization, referenceFinder } from '../files/kustomize-references.ts'
import { withPlaces } from '../files/positions.ts'
import { readManifests } from '../files/read-manifests.ts'
import { withLocalPlaces } from '../files/remote-parts.ts'
import { kustomizationFile } from '../files/source-folders.ts'
import { fileText } from '../files/text.ts'
import { withFile } from '../files/with-file.ts'
import { loadKustomization } from './kustomize.ts'
import type { ChartCapabilities } from './kustomize-run.ts'

export interface Overlay {
  /**
   * The kustomize base: a folder, or manifests that are already rendered. For a folder without a kustomization, list its files in
   * `fields.resources`.
   */
  readonly base: string | readonly Manifest[]
  /**
   * Fields of a kustomization, merged into the folder's own as by `kustomize edit`: lists are appended, but an entry of `images` or
   * `replicas` replaces the one with the same name; mappings are merged; scalars are replaced.
   */
  readonly fields: JsonObject
  /** Takes the place of the content of the folder's own kustomization file. */
  readonly rewritten?: JsonObject | undefined
  /** Returns the line of the Flux or Argo CD object for a path in `fields`, such as `['patches', '0', 'patch']`. `[]` means the whole. */
  readonly placeOf: (path: readonly string[]) => Place
  /** Decides the random values and the time that the charts of the kustomization see. */
  readonly seed?: number | undefined
  readonly capabilities?: ChartCapabilities | undefined
  /** The tool that builds it cannot run plugins, so nothing stands in for KSOPS. */
  readonly refusesPlugins?: boolean | undefined
}

const KEYED_BY_NAME: readonly string[] = ['images', 'replicas']

function mergeField(field: string, old: JsonValue | undefined, added: JsonValue): JsonValue {
  if (isMap(old) && isMap(added)) return { ...old, ...added }
  if (!isList(old) || !isList(added)) return added
  const names = KEYED_BY_NAME.includes(field) ? added.map((item) => jsonAtPath(item, 'name')) : []
  return [...old.filter((item) => !names.includes(jsonAtPath(item, 'name'))), ...added]
}

const innerPaths = (value: JsonValue): readonly (readonly string[])[] =>
  isList(value) || isMap(value)
    ? Object.entries(value).flatMap(([key, item]) => [[key], ...innerPaths(item).map((path) => [key, ...path])])
    : []

const mergedValueAt = (value: JsonValue | undefined, path: readonly string[]): JsonValue | undefined =>
  path.reduce((above, key) => jsonAtPath(above, isList(above) ? Number(key) : key), value)

/** Returns where a path of the merged kustomization was written: in the Flux or Argo CD object, or else in the folder's own file. */
function placeOfMergedField(
  overlay: Overlay,
  merged: JsonObject,
  written: Manifest | undefined,
  path: readonly string[],
): Place {
  const [field = '', key, ...rest] = path
  const all = getOwn(merged, field)
  const added = getOwn(overlay.fields, field)
  const old = jsonAtPath(written?.object, field)
  const isLeftAsWritten = added === undefined || (key !== undefined && isMap(added) && getOwn(added, key) === undefined)
  if (written && isLeftAsWritten) return written.placeOf(path)
  if (key === undefined || !isList(all) || !isList(added)) return overlay.placeOf(path)
  // In a merged list, the overlay's items come last.
  const index = Number(key) - (all.length - added.length)
  if (index >= 0 || !written || !isList(old)) return overlay.placeOf([field, String(index), ...rest])
  const name = jsonAtPath(all[Number(key)], 'name')
  const at = KEYED_BY_NAME.includes(field) ? old.findIndex((item) => jsonAtPath(item, 'name') === name) : key
  return written.placeOf([field, String(at), ...rest])
}

/** Maps a place in the generated text to the field at that place, and a line of an inline patch to the same line of its origin. */
function placeMapper(text: string, merged: JsonObject, placeOf: Overlay['placeOf']): (place: Place) => Place {
  return ({ line }) => {
    const [generated] = readManifests(text, '').manifests
    const starts = innerPaths(merged).map((path) => ({ path, line: generated?.placeOf(path).line ?? 1 }))
    const start = starts.toSorted((a, b) => a.line - b.line).findLast((field) => field.line <= line)
    const origin = placeOf(start?.path ?? [])
    const isBlock = start !== undefined && String(mergedValueAt(merged, start.path)).includes('\n')
    return isBlock ? { ...origin, line: origin.line + line - start.line } : origin
  }
}

function loadFolder(
  files: FileTree,
  folder: string,
  overlay: Overlay,
  known?: ReadonlyMap<string, readonly Manifest[]>,
): SourceLoadResult {
  const options = {
    known,
    isFromGit: true,
    seed: overlay.seed,
    capabilities: overlay.capabilities,
    refusesPlugins: overlay.refusesPlugins,
  }
  const existing = kustomizationFile(files, folder)
  const old = overlay.rewritten ?? readKustomization(files, folder)
  const added = Object.entries(overlay.fields).filter(([, value]) => value !== undefined)
  // A file that is empty or does not parse is built as it is, because merging fields into it would hide kustomize's error.
  if (existing !== undefined && !overlay.rewritten && (added.length === 0 || Object.keys(old).length === 0))
    return loadKustomization(files, folder, referenceFinder(files)(folder), options)
  const file = existing ?? join(folder, 'kustomization.yaml')
  const merged: JsonObject = {
    ...(existing === undefined && { resources: [] }),
    ...old,
    ...Object.fromEntries(added.map(([field, value]) => [field, mergeField(field, getOwn(old, field), value)])),
  }
  const [written] = existing === undefined ? [] : readManifests(fileText(files, file), file).manifests
  const text = formatYaml(merged)
  const tree = withFile(files, file, text)
  const mapped = placeMapper(text, merged, (path) => placeOfMergedField(overlay, merged, written, path))
  const loaded = loadKustomization(tree, folder, referenceFinder(tree)(folder), options)
  return withPlaces(loaded, (place) => (place.file === file ? mapped(place) : place))
}

/** The folder in memory that holds manifests which are already rendered. */
const RENDERED = '/<rendered>'

/** That folder means nothing to the user. This changes only how a path is shown. */
const withoutRenderedFolder = (text: string): string =>
  text.replaceAll(`${RENDERED}/`, '').replaceAll(RENDERED, 'the rendered manifests')

export function loadOverlay(files: FileTree, overlay: Overlay): SourceLoadResult {
  const { base, fields, placeOf } = overlay
  if (typeof base === 'string') return withLocalPlaces(loadFolder(files, base, overlay), () => placeOf([]))
  const resources = base.map((_, index) => `${index}.yaml`)
  const known = new Map(resources.map((name, index) => [join(RENDERED, name), [base[index]!]]))
  const texts = [...known].map(([path, [manifest]]) => [path, formatYaml(manifest!.object)])
  // The empty file makes the folder exist even without manifests.
  const tree = memoryFiles({ ...Object.fromEntries(texts), [join(RENDERED, 'empty')]: '' })
  // `resources` is generated here, so it has no line of its own in the Flux or Argo CD object.
  const placeOfField: Overlay['placeOf'] = (path) => placeOf(path[0] === 'resources' ? [] : path)
  const loaded = loadFolder(tree, RENDERED, { base, fields: { ...fields, resources }, placeOf: placeOfField }, known)
  const findings = loaded.findings.map((finding) => ({ ...finding, message: withoutRenderedFolder(finding.message) }))
  return withPlaces({ ...loaded, findings }, (place) => known.get(place.file)?.[0]?.place ?? place)
}
