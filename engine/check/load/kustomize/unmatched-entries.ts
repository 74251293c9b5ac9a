/**
 * Finds the entries of a kustomization that change nothing although they nearly match a resource. Without such a near miss, an entry is
 * usually left over, or shared with other overlays.
 */
import type { TransformerStep } from '../../../kubectl/kustomize/build.ts'
import { groupVersionOf, identityOf, kindOf, type Resource } from '../../../kubectl/kustomize/resource.ts'
import { isSelected } from '../../../kubectl/kustomize/selector.ts'
import { IMAGE, isImage } from '../../../kubectl/kustomize/transformers.ts'
import { differsByAffix } from '../../../links/names/near-misses.ts'
import { isList, isMap, type JsonObject, type JsonValue, jsonAtPath, jsonTextAt } from '../../../std/json-value.ts'
import { isMisspelling } from '../../../std/similar-name.ts'
import { createFinding } from '../../findings/rule.ts'
import {
  type UnmatchedEntryCause,
  unmatchedKustomizeEntryRule,
} from '../../findings/sources/unmatched-kustomize-entry.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import { baseName, clean, join, parentOf } from '../../model/files/paths.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { placeOfTexts } from '../files/positions.ts'
import { kustomizationFile } from '../files/source-folders.ts'
import { fileText } from '../files/text.ts'

export interface UnmatchedEntry {
  /** The folder of its kustomization, from that of the root. */
  readonly folder: string
  readonly cause: UnmatchedEntryCause
}

function imagesIn(value: JsonValue | undefined): readonly string[] {
  if (isList(value)) return value.flatMap(imagesIn)
  if (!isMap(value)) return []
  return Object.entries(value).flatMap(([key, inner]) =>
    key === 'image' && typeof inner === 'string' ? inner : imagesIn(inner),
  )
}

const areSimilar = (one: string, other: string): boolean =>
  one === other || isMisspelling(one, other) || differsByAffix(one, other)

function unmatchedImage({ config, resources, siblings }: TransformerStep): UnmatchedEntryCause | undefined {
  const name = jsonTextAt(config, 'imageTag', 'name')
  const images = resources.flatMap(({ object }) => imagesIn(object))
  if (!name || images.some((image) => isImage(image, name))) return undefined
  // An image that another entry sets, or has just set, is not forgotten.
  const entries = siblings.flatMap((sibling) =>
    ['name', 'newName'].map((field) => sibling !== config && jsonTextAt(sibling, 'imageTag', field)),
  )
  const newName = jsonTextAt(config, 'imageTag', 'newName')
  const newTag = jsonTextAt(config, 'imageTag', 'newTag')
  const hasDigest = jsonAtPath(config, 'imageTag', 'digest') !== undefined
  const isAsIntended = (image: string): boolean =>
    isImage(image, newName) && !hasDigest && (!newTag || image.endsWith(`:${newTag}`))
  const meant = images
    .filter((image) => !isAsIntended(image) && !entries.some((other) => other && isImage(image, other)))
    .map((image) => IMAGE.exec(image)?.[1] ?? '')
    .find((other) => other === newName || areSimilar(baseName(other), baseName(name)))
  return meant === undefined ? undefined : { type: 'image', name, meant }
}

const TARGET_FIELDS = ['group', 'version', 'kind', 'namespace', 'name'] as const

const targetFieldsOf = (resource: Resource) => ({
  ...groupVersionOf(resource),
  ...identityOf(resource),
  kind: kindOf(resource),
})

/** Objects of different kinds often share a name, so a kind counts only if it is misspelt. */
function unmatchedTarget(target: JsonObject, resources: readonly Resource[]): UnmatchedEntryCause | undefined {
  if (!target.name || resources.some((resource) => isSelected(resource, target))) return undefined
  const causes = resources.flatMap((resource) => {
    const actual = targetFieldsOf(resource)
    const wrong = TARGET_FIELDS.filter((field) => target[field] && !isSelected(resource, { [field]: target[field] }))
    const field = wrong[0]
    if (!field || wrong.length > (wrong.includes('group') && wrong.includes('version') ? 2 : 1)) return []
    const value = String(target[field])
    const isNear = (field !== 'name' && field !== 'kind') || isMisspelling(value, actual[field])
    return isNear ? [{ type: 'patch-target', field, value, meant: actual[field] } as const] : []
  })
  return causes[0]
}

export function unmatchedEntryOf(step: TransformerStep): readonly UnmatchedEntry[] {
  const { kind, config, resources, configuredIn } = step
  const isPatch = (kind === 'PatchTransformer' || kind === 'PatchJson6902Transformer') && isMap(config.target)
  const ofPatch = isPatch ? unmatchedTarget(config.target as JsonObject, resources) : undefined
  const cause = kind === 'ImageTagTransformer' ? unmatchedImage(step) : ofPatch
  return cause ? [{ folder: parentOf(configuredIn), cause }] : []
}

export const unmatchedEntryFindings = (
  files: FileTree,
  root: string,
  entries: readonly UnmatchedEntry[],
): readonly Finding[] =>
  entries.flatMap(({ folder, cause }) => {
    const file = kustomizationFile(files, clean(join(root, folder)))
    const text = file ? fileText(files, file) : ''
    const texts = cause.type === 'image' ? ['images', cause.name] : ['patches', cause.value]
    // Flux and Argo CD add entries of their own, which are in no file.
    if (!file || !text.includes(texts[1]!)) return []
    return createFinding(unmatchedKustomizeEntryRule, { place: placeOfTexts(file, text, texts) }, cause)
  })
