/**
 * Edits and inspects the candidates of `kubefold check --search-values`. A candidate is a set of changes to the user's
 * Helm values, like a few `--set` flags. Each changed value is a setting.
 */
import { isList, isMap, type JsonValue } from '../../../std/json-value.ts'
import type { Candidate, Setting, ValuePath } from '../candidate.ts'

export const without = (candidate: Candidate, setting: Setting): Candidate => ({
  ...candidate,
  settings: candidate.settings.filter((one) => one !== setting),
})

export const replacing = (candidate: Candidate, setting: Setting, value: JsonValue): Candidate => ({
  ...candidate,
  settings: candidate.settings.map((one) => (one === setting ? { ...one, value } : one)),
})

export const adding = (candidate: Candidate, ...settings: readonly Setting[]): Candidate => ({
  ...candidate,
  settings: [...candidate.settings, ...settings],
})

export const startsWith = (path: ValuePath, prefix: ValuePath): boolean =>
  prefix.length <= path.length && prefix.every((key, index) => path[index] === key)

export const overlaps = (one: ValuePath, other: ValuePath): boolean => startsWith(one, other) || startsWith(other, one)

/** A value and everything inside it. */
export const nestedValues = (value: JsonValue): readonly JsonValue[] => [
  value,
  ...(isList(value) ? value : isMap(value) ? Object.values(value) : []).flatMap(nestedValues),
]

export const isBlank = (value: JsonValue | undefined): boolean =>
  value === undefined ||
  value === null ||
  value === '' ||
  (typeof value === 'object' && Object.keys(value).length === 0)

/** The scalars, lists and empty maps of a chart's values. */
export const leavesOf = (value: JsonValue, path: ValuePath = []): readonly (readonly [ValuePath, JsonValue])[] =>
  isMap(value) && !isBlank(value)
    ? Object.entries(value).flatMap(([key, inner]) => leavesOf(inner, [...path, key]))
    : [[path, value]]

/**
 * Whether the setting only renames or moves the objects of the release. Such a value names nothing that the user would
 * have to supply.
 */
export const isRenaming = ({ path }: Setting): boolean => /^(?:full)?name(?:space)?Override$/i.test(path.at(-1) ?? '')

/** The keys that conventionally enable a feature of a chart, as in `ingress.enabled`. */
export const FEATURE_SWITCHES: readonly string[] = ['enabled', 'enable', 'create', 'install']
