/**
 * Changes a field of an object that a kustomization builds: where it takes effect, or else with a new patch in the overlay. An
 * attempt is one way to make the edit, and the first whose build gives exactly the wanted objects is kept. A site is an existing
 * patch in which the edit can be made.
 */
import { type JsonObject, type JsonValue, jsonAtPath, jsonListAt, jsonTextAt } from '../../../std/json-value.ts'
import { baseName } from '../../model/files/paths.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { type Draft, textToEdit, withText } from './draft.ts'
import { layoutAround } from './edit-file.ts'
import { type FieldEdit, valueAt, withEdit } from './field-edits.ts'
import { kustomizationIn, nameBefore, withEntry, withKustomization } from './kustomization-file.ts'
import { type Attempt, type Build, firstProved } from './kustomize-build.ts'
import { kustomizationsOf, patchSitesOf, pointerOf, withMergedField } from './kustomize-patches.ts'
import { documentText } from './layout.ts'
import { setInResourceFile } from './plain-files.ts'
import { isSameSet, nameIn, unusedPath, withMetadata } from './written-object.ts'

const isReplicas = ({ path, value }: FieldEdit): boolean => path.join('.') === 'spec.replicas' && value !== undefined

function replicasEntryEdits(build: Build, object: JsonObject, edit: FieldEdit): readonly Attempt[] {
  if (!isReplicas(edit)) return []
  return kustomizationsOf(build).flatMap((path) => {
    const kustomization = kustomizationIn(build.draft, path)
    return jsonListAt(kustomization, 'replicas').flatMap((entry, index) => {
      if (!nameIn(object).includes(jsonTextAt(entry, 'name'))) return []
      const wanted = withEdit(kustomization, { path: ['replicas', String(index), 'count'], value: edit.value })
      return [() => withKustomization(build.draft, path, wanted)]
    })
  })
}

/** Writes a file into the folder of the overlay, in the layout of its kustomization. */
export function withOverlayFile(
  { draft, root, file }: Build,
  stem: string,
  content: JsonValue,
): readonly [draft: Draft, fileName: string] {
  const layout = { ...layoutAround({ path: file, text: textToEdit(draft, file) }, 0), isJson: false }
  const path = unusedPath(draft, root, stem, '.yaml')
  return [withText(draft, path, documentText(content, layout) + layout.lineBreak), baseName(path)]
}

function jsonOperation(object: JsonObject, { path, value }: FieldEdit): JsonObject {
  if (value === undefined) return { op: 'remove', path: pointerOf(path) }
  return { op: valueAt(object, path) === undefined ? 'add' : 'replace', path: pointerOf(path), value }
}

function newOverlayEntries(build: Build, object: JsonObject, edit: FieldEdit): readonly Attempt[] {
  const { draft, file } = build
  const { apiVersion = '', kind = '' } = object
  const name = (): string => nameBefore(kustomizationIn(draft, file), nameIn(object))
  const namespace = jsonAtPath(object, 'metadata', 'namespace')
  const withPatch = (content: JsonValue, target?: JsonObject): Draft => {
    const [withFile, path] = withOverlayFile(build, `${name()}-${kind}-patch`, content)
    return withEntry(withFile, file, 'patches', { path, ...(target && { target }) })
  }
  const mergePatch = (inNamespace?: JsonValue): JsonObject =>
    withMergedField(withMetadata({ apiVersion, kind }, name(), inNamespace), object, edit)
  const replicasEntry: Attempt = () => withEntry(draft, file, 'replicas', { name: name(), count: edit.value! })
  return [
    ...(isReplicas(edit) ? [replicasEntry] : []),
    () => withPatch(mergePatch()),
    () => withPatch(mergePatch(namespace)),
    () => withPatch(mergePatch(), { kind, name: name() }),
    // A JSON patch is needed where a strategic merge patch would move the items that it names to the front of their
    // list.
    () => withPatch([jsonOperation(object, edit)], { kind, name: name() }),
  ]
}

/** `manifest` is one of the build's, but its `place` is in the files before any edit. */
export function setInKustomization(build: Build, manifest: Manifest, edit: FieldEdit): Build {
  const { object } = manifest
  const sites = patchSitesOf(build, object, edit)
  const parentFile = build.manifests.find((built) => built.object === object)?.placeOf(edit.path).file
  const overriding = sites.filter(({ setsField, path }) => setsField || path === parentFile)
  const inOverlay = sites.filter((site) => !overriding.includes(site) && site.kustomization === build.file)
  const attempts = [
    ...replicasEntryEdits(build, object, edit),
    ...overriding.map(({ attempt }) => attempt),
    () => setInResourceFile(build.draft, manifest, edit),
    ...inOverlay.map(({ attempt }) => attempt),
    ...newOverlayEntries(build, object, edit),
  ]
  const wanted = build.manifests.map((built) => (built.object === object ? withEdit(object, edit) : built.object))
  return firstProved(build, attempts, (objects) => isSameSet(objects, wanted))
}
