/** Finds the patches of a kustomization and of its bases, in files and inline, and edits a field in one of them. */

import { isScalar, type Scalar } from 'yaml'
import {
  isList,
  isMap,
  type JsonObject,
  type JsonValue,
  jsonAtPath,
  jsonListAt,
  jsonTextAt,
} from '../../../std/json-value.ts'
import { isWithin } from '../../../std/paths.ts'
import { parseYaml } from '../../../std/yaml.ts'
import { pathStepsOf } from '../../load/files/positions.ts'
import { kustomizationFile } from '../../load/files/source-folders.ts'
import { isFolder } from '../../model/files/file-tree.ts'
import { type Draft, isEditable, textToEdit, withText } from './draft.ts'
import { editDocument, parseText } from './edit-document.ts'
import { objectsIn, requireNoVariable, rewriteObject } from './edit-file.ts'
import { editsBetween, type FieldEdit, pathIn, valueAt, withEdit } from './field-edits.ts'
import { kustomizationIn } from './kustomization-file.ts'
import type { Build } from './kustomize-build.ts'
import { lineEnd } from './layout.ts'
import { isNotEditable, unlessNotEditable } from './not-editable.ts'
import { nameIn } from './written-object.ts'

/** The text of a patch: a whole file, or a block scalar in a kustomization. */
interface PatchText {
  readonly path: string
  readonly start: number
  readonly text: string
}

function inlinePatches(draft: Draft, path: string): readonly PatchText[] {
  const { text, document } = parseText(textToEdit(draft, path))
  const nodes = ['patches', 'patchesJson6902', 'patchesStrategicMerge'].flatMap((field) =>
    jsonListAt(kustomizationIn(draft, path), field).map((entry, index) =>
      document.getIn(isMap(entry) ? [field, index, 'patch'] : [field, index], true),
    ),
  )
  return nodes
    .filter((node): node is Scalar => isScalar(node) && node.type === 'BLOCK_LITERAL')
    .map(({ range }) => {
      const start = text.indexOf('\n', lineEnd(text, range![0])) + 1
      return { path, start, text: text.slice(start, range![1]) }
    })
}

/** The kustomization files of the build that may be edited. The outermost comes first. */
export function kustomizationsOf({ draft, file, references }: Build): readonly string[] {
  const folders = references.filter(({ path }) => isFolder(draft.files, path))
  const below = folders.flatMap(({ path }) => kustomizationFile(draft.files, path) ?? [])
  return [...new Set([file, ...below])].filter((path) => isEditable(draft, path))
}

/**
 * The patches of one kustomization that can be edited, in reverse order, because a later patch overrides an earlier
 * one.
 */
function patchesOf({ draft, references }: Build, kustomization: string): readonly PatchText[] {
  const read = (attempt: () => readonly PatchText[]): readonly PatchText[] => {
    const patches = unlessNotEditable(attempt)
    return isNotEditable(patches) ? [] : patches
  }
  const inFiles = references
    .filter(({ file, field }) => file === kustomization && field.startsWith('patches'))
    .flatMap(({ path }) => read(() => [{ path, start: 0, text: textToEdit(draft, path) }]))
  return [...inFiles, ...read(() => inlinePatches(draft, kustomization))].toReversed()
}

function withPatchText(draft: Draft, { path, start, text }: PatchText, edited: string): Draft {
  const whole = textToEdit(draft, path)
  return withText(draft, path, whole.slice(0, start) + edited + whole.slice(start + text.length))
}

/** Adds the edit of `object` to a strategic merge patch. An item of a list is selected by its name; other lists are written whole. */
export function withMergedField(patch: JsonObject, object: JsonObject, edit: FieldEdit): JsonObject {
  const wanted = withEdit(object, edit)
  const steps = pathStepsOf(wanted, edit.path)
  const path: string[] = []
  let result = patch
  for (const [depth, key] of edit.path.entries()) {
    const step = steps[depth] ?? key
    if (typeof step === 'string') {
      path.push(step)
      continue
    }
    if (step.name === undefined) return withEdit(result, { path, value: valueAt(wanted, edit.path.slice(0, depth)) })
    const items = jsonListAt(result, ...path)
    const index = items.findIndex((item) => jsonAtPath(item, 'name') === step.name)
    if (index < 0) result = withEdit(result, { path, value: [...items, { name: step.name }] })
    path.push(String(index < 0 ? items.length : index))
  }
  return withEdit(result, { path, value: edit.value ?? null })
}

/** A patch in which the edit can be made. */
export interface PatchSite {
  readonly path: string
  readonly kustomization: string
  /** It has the field already, and so overrides the resource. */
  readonly setsField: boolean
  readonly attempt: () => Draft
}

type Site = Pick<PatchSite, 'setsField' | 'attempt'>

function mergePatchSites(draft: Draft, patch: PatchText, object: JsonObject, edit: FieldEdit): readonly Site[] {
  return objectsIn(patch).flatMap((document, index) => {
    const path = pathIn(document, object, edit.path)
    const setsField = path !== undefined && valueAt(document, path) !== undefined
    // With a `target`, the name in the patch means nothing.
    if (document.kind !== object.kind || !(setsField || nameIn(object).includes(nameIn(document)))) return []
    const attempt = (): Draft =>
      withPatchText(draft, patch, rewriteObject(patch, index, withMergedField(document, object, edit)))
    return [{ setsField, attempt }]
  })
}

/** The JSON Pointer of a path: `/spec/replicas`. */
export const pointerOf = (path: readonly string[]): string =>
  path.map((key) => `/${key.replaceAll('~', '~0').replaceAll('/', '~1')}`).join('')

function jsonPatchSites(
  draft: Draft,
  patch: PatchText,
  operations: readonly JsonValue[],
  edit: FieldEdit,
): readonly Site[] {
  return operations.flatMap((operation, index) => {
    const pointer = jsonTextAt(operation, 'path')
    if (!isMap(operation) || !('value' in operation) || !isWithin(pointerOf(edit.path), pointer)) return []
    const path = ['value', ...edit.path.slice(pointer.split('/').length - 1)]
    const editText = (text: string, inner: FieldEdit): string => {
      const parsed = parseText(text)
      return editDocument(parsed, parsed.document.contents, inner)
    }
    const attempt = (): Draft => {
      requireNoVariable(operation, path, patch.path)
      const edits = editsBetween(operation, withEdit(operation, { ...edit, path }), [String(index)])
      return withPatchText(draft, patch, edits.reduce(editText, patch.text))
    }
    return [{ setsField: true, attempt }]
  })
}

export function patchSitesOf(build: Build, object: JsonObject, edit: FieldEdit): readonly PatchSite[] {
  return kustomizationsOf(build).flatMap((kustomization) =>
    patchesOf(build, kustomization).flatMap((patch) => {
      const parsed = parseYaml(patch.text)
      const sites =
        parsed.ok && isList(parsed.value)
          ? jsonPatchSites(build.draft, patch, parsed.value, edit)
          : mergePatchSites(build.draft, patch, object, edit)
      return sites.map((site) => ({ ...site, path: patch.path, kustomization }))
    }),
  )
}
