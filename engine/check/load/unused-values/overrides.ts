/** Edits and inspects the candidates of `kubefold check --search-values`. */
import { isList, isMap, type JsonValue } from '../../../std/json-value.ts'
import type { Candidate, ValueOverride, ValuePath } from '../../model/findings/values-candidate.ts'

export const withoutOverride = (candidate: Candidate, override: ValueOverride): Candidate => ({
  ...candidate,
  overrides: candidate.overrides.filter((existing) => existing !== override),
})

export const withOverrideValue = (candidate: Candidate, override: ValueOverride, value: JsonValue): Candidate => ({
  ...candidate,
  overrides: candidate.overrides.map((existing) => (existing === override ? { ...existing, value } : existing)),
})

export const withOverrides = (candidate: Candidate, ...overrides: readonly ValueOverride[]): Candidate => ({
  ...candidate,
  overrides: [...candidate.overrides, ...overrides],
})

export const startsWith = (path: ValuePath, prefix: ValuePath): boolean =>
  prefix.length <= path.length && prefix.every((key, index) => path[index] === key)

/** Whether one path is at or below the other. */
export const overlaps = (a: ValuePath, b: ValuePath): boolean => startsWith(a, b) || startsWith(b, a)

/** A value and everything inside it. */
export const nestedValues = (value: JsonValue): readonly JsonValue[] =>
  isList(value) || isMap(value) ? [value, ...Object.values(value).flatMap(nestedValues)] : [value]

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
 * Whether the override only renames or moves the objects of the release. Such a value names nothing that the user would
 * have to supply.
 */
export const renamesObjects = ({ path }: ValueOverride): boolean =>
  /^(?:full)?name(?:space)?Override$/i.test(path.at(-1) ?? '')

/** The keys that conventionally enable a feature of a chart, as in `ingress.enabled`. */
export const FEATURE_FLAG_KEYS: readonly string[] = ['enabled', 'enable', 'create', 'install']
