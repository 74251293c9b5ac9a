/**
 * Turns the kustomize settings of a Flux Kustomization or of a HelmRelease's post-renderer into an in-memory kustomize overlay. Each
 * setting keeps its place (file and line) in the Flux object, for error messages.
 */
import { groupBy } from '../../../std/group-by.ts'
import { isList, isMap, type JsonValue, jsonAtPath } from '../../../std/json-value.ts'
import type { Place } from '../../model/findings/finding.ts'
import type { FieldPath } from '../../model/objects/identity.ts'
import type { GitOpsObject } from '../gitops/tool.ts'
import type { Overlay } from '../kustomize/overlay.ts'

/** A field of the kustomization, or one item of a field that is a list. */
export interface Setting {
  readonly field: string
  readonly value: JsonValue
  readonly isItem: boolean
  readonly placeOf: (path: readonly string[]) => Place
}

/** One setting for each item if the field below `parentPath` is a list, and otherwise one for its value, if it has one. */
export function settingsAt(fluxObject: GitOpsObject, parentPath: FieldPath, field: string): readonly Setting[] {
  const setting = (value: JsonValue, ...index: readonly number[]): Setting => ({
    field,
    value,
    isItem: index.length > 0,
    placeOf: (path) => fluxObject.placeOf([...parentPath, field, ...index, ...path].map(String)),
  })
  const value = jsonAtPath(fluxObject.object, ...parentPath, field)
  if (isList(value)) return value.map((item, index) => setting(item, index))
  return value ? [setting(value)] : []
}

/** Flux writes these patches as objects, and kustomize wants them as text. */
const withJsonTextValue = (setting: Setting): Setting => ({ ...setting, value: JSON.stringify(setting.value) })

function withTextPatch(setting: Setting): Setting {
  const { value } = setting
  return isMap(value) ? { ...setting, value: { ...value, patch: JSON.stringify(value.patch ?? []) } } : setting
}

/** The fields that a Kustomization and a post-renderer share, including those of older API versions. */
export const patchSettings = (fluxObject: GitOpsObject, parentPath: FieldPath): readonly Setting[] => [
  ...settingsAt(fluxObject, parentPath, 'patches'),
  ...settingsAt(fluxObject, parentPath, 'patchesStrategicMerge').map(withJsonTextValue),
  ...settingsAt(fluxObject, parentPath, 'patchesJson6902').map(withTextPatch),
  ...settingsAt(fluxObject, parentPath, 'images'),
]

/**
 * `base` is the kustomize base: a folder or rendered manifests. `defaultPlace` returns the place to report for a field that no single
 * setting accounts for.
 */
export function overlayOf(base: Overlay['base'], settings: readonly Setting[], defaultPlace: () => Place): Overlay {
  const byField = groupBy(settings, ({ field }) => field)
  const fields = Object.fromEntries(
    [...byField].map(([field, all]) => [field, all[0]!.isItem ? all.map(({ value }) => value) : all[0]!.value]),
  )
  const placeOf = ([field = '', index = '0', ...rest]: readonly string[]): Place =>
    byField.get(field)?.[Number(index)]?.placeOf(rest) ?? defaultPlace()
  return { base, fields, placeOf }
}
