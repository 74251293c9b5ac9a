/**
 * Maps a field of a built resource to the file that set it: the resource's own file, a patch, or a line of a kustomization. A
 * `Revision` is the resource after one step of the build.
 *
 * `steps` is the path of the field, and `word` is the scalar within it that a finding is about, or empty.
 */
import type { Resource, Revision } from '../../../kubectl/kustomize/resource.ts'
import { isList, isMap, type JsonValue, jsonAtPath } from '../../../std/json-value.ts'
import { getOwn } from '../../../std/own.ts'
import { type FileTree, isFile } from '../../model/files/file-tree.ts'
import { join, parentOf } from '../../model/files/paths.ts'
import type { Place } from '../../model/findings/finding.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { writtenMetadata } from '../../model/objects/metadata.ts'
import { objectLinkKey } from '../files/links.ts'
import {
  follow,
  lazyManifest,
  type PathStep,
  pathStepsOf,
  placeInText,
  placeOfTexts,
  startOf,
} from '../files/positions.ts'
import { readManifests } from '../files/read-manifests.ts'
import { kustomizationFile } from '../files/source-folders.ts'
import { fileText } from '../files/text.ts'

/** The field of a kustomization that configures each built-in plugin. */
const PLUGIN_FIELDS: Readonly<Record<string, string>> = {
  ConfigMapGenerator: 'configMapGenerator:',
  SecretGenerator: 'secretGenerator:',
  HelmChartInflationGenerator: 'helmChart',
  PatchStrategicMergeTransformer: 'patchesStrategicMerge:',
  PatchTransformer: 'patches:',
  PatchJson6902Transformer: 'patchesJson6902:',
  NamespaceTransformer: 'namespace:',
  PrefixTransformer: 'namePrefix:',
  SuffixTransformer: 'nameSuffix:',
  // Matches both `labels:` and `commonLabels:`.
  LabelTransformer: 'abels:',
  AnnotationsTransformer: 'commonAnnotations:',
  ReplicaCountTransformer: 'replicas:',
  ImageTagTransformer: 'images:',
  ReplacementTransformer: 'replacements:',
}

const contains = (value: JsonValue | undefined, word: string): boolean =>
  isList(value) || isMap(value) ? Object.values(value).some((item) => contains(item, word)) : String(value) === word

/** The revision since which the field has had its final value (a scalar), or has existed (a mapping or list). */
function settingRevision(revisions: readonly Revision[], steps: readonly PathStep[], word: string): Revision {
  const final = follow(revisions.at(-1)!.object, steps).value
  const needsWord = word !== '' && contains(final, word)
  const isSet = ({ object }: Revision): boolean => {
    const { value } = follow(object, steps)
    if (!isList(final) && !isMap(final)) return value === final
    return value !== undefined && (!needsWord || contains(value, word))
  }
  return revisions[revisions.findLastIndex((revision) => !isSet(revision)) + 1]!
}

interface Build {
  readonly files: FileTree
  readonly root: string
  readonly manifestsIn: (file: string) => readonly Manifest[]
}

function placeInPatch(build: Build, file: string, revision: Revision, steps: readonly PathStep[], word: string): Place {
  const text = fileText(build.files, file)
  // A JSON patch is a list of operations. A strategic merge patch has the shape of the object.
  const isJsonPatch = /^\s*(-\s|\[)/.test(text.replace(/^(#.*|---)$/gm, ''))
  if (!isJsonPatch) return placeInText(file, text, revision.object, steps, word)
  const { path } = follow(revision.object, steps)
  const pointers = path.map((_, index) => `/${path.slice(0, index + 1).join('/')}`)
  return placeOfTexts(file, text, pointers.filter((pointer) => text.includes(pointer)).slice(-1))
}

/** Of the patch files of a transformer, the one that most likely set a field: it has the name of the object, the key, or both. */
function likeliestPatch(files: FileTree, patches: readonly string[], name: string, key: string): string | undefined {
  const score = (patch: string): number =>
    [`name: ${name}`, key].filter((part) => fileText(files, patch).includes(part)).length
  return patches.filter((patch) => isFile(files, patch)).sort((a, b) => score(b) - score(a))[0]
}

/** The texts that lead, one after the other, from a plugin's field in the kustomization to the line that set `key`. */
function textsOfEntry({ config }: Revision, name: string, key: string): readonly string[] {
  // A generator has no configuration here, and its entry has the name of the object.
  if (!config) return [`name: ${name}`]
  const entryName = jsonAtPath(config, 'replica', 'name') ?? jsonAtPath(config, 'imageTag', 'name')
  if (entryName) return [`name: ${entryName}`]
  const inlinePatch = String(config.patch ?? config.jsonOp ?? '')
    .split('\n')
    .map((line) => line.trim())
  return inlinePatch.slice(0, inlinePatch.findLastIndex((line) => line.includes(key)) + 1)
}

/** The place of a field that a generator or a transformer set: in a patch file, or else in the kustomization. */
function placeInPlugin(build: Build, revision: Revision, steps: readonly PathStep[], word: string): Place {
  const { files, root } = build
  const { object, origin, config = {} } = revision
  const configured = join(root, String(origin.configuredIn))
  const file = isFile(files, configured) ? configured : (kustomizationFile(files, parentOf(configured)) ?? configured)
  const key = steps.findLast((step) => typeof step === 'string') ?? ''
  const name = String(writtenMetadata(object).name)
  const patches = [config.path ?? config.paths ?? []].flat().map((path) => join(parentOf(file), String(path)))
  const patch = likeliestPatch(files, patches, name, key)
  if (patch !== undefined) return placeInPatch(build, patch, revision, steps, word)
  const text = fileText(files, file)
  const field = getOwn(PLUGIN_FIELDS, String(jsonAtPath(origin, 'configuredBy', 'kind'))) ?? ''
  // The text before the field is blanked, because a nested key may have the same name.
  const start = [...text.matchAll(/^\w+:/gm)].find(([topLevelKey]) => topLevelKey.includes(field))?.index ?? 0
  const fromField = text.slice(0, start).replace(/[^\n]/g, '') + text.slice(start)
  return placeOfTexts(file, fromField, [field, ...textsOfEntry(revision, name, key)])
}

function placeOfBuiltField(build: Build, { revisions = [] }: Resource, path: readonly string[], word: string): Place {
  if (revisions.length === 0) return startOf(kustomizationFile(build.files, build.root) ?? build.root)
  const steps = pathStepsOf(revisions.at(-1)!.object, path)
  const revision = settingRevision(revisions, steps, word)
  const { object, origin } = revision
  // The origin of a step is the `path` of a resource file, or else a plugin (`configuredBy`) and its file (`configuredIn`).
  if (origin.path === undefined) return placeInPlugin(build, revision, steps, word)
  const file = join(build.root, String(origin.path))
  const source = build.manifestsIn(file).find((manifest) => objectLinkKey(manifest.object) === objectLinkKey(object))
  return source?.placeOf(follow(object, steps).path, word) ?? startOf(file)
}

/** The manifests of files whose positions are known without reading them. */
export type KnownFiles = ReadonlyMap<string, readonly Manifest[]>

export function locatedResources(
  files: FileTree,
  root: string,
  resources: readonly Resource[],
  known?: KnownFiles,
): readonly Manifest[] {
  const parsed = new Map(known)
  const manifestsIn = (file: string): readonly Manifest[] => {
    if (!parsed.has(file)) parsed.set(file, readManifests(fileText(files, file), file).manifests)
    return parsed.get(file)!
  }
  return resources.map((resource) =>
    lazyManifest(resource.object, (path, word = '') =>
      placeOfBuiltField({ files, root, manifestsIn }, resource, path, word),
    ),
  )
}
