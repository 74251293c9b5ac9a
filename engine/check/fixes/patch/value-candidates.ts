/**
 * Proposes the Helm values that may make a change: by what the templates write where, and by the keys that charts use
 * by convention. A candidate is a list of settings, which the caller tests with a render.
 */
import { toJson } from '../../../lang/go-template/values.ts'
import { isMap, type JsonObject, type JsonValue, jsonAtPath, jsonMapAt } from '../../../std/json-value.ts'
import { valueUsesOf } from '../../load/template-analysis/uses.ts'
import type { ChartRenderer } from '../../model/applications/values-renderer.ts'
import type { ValuePath } from '../../model/findings/values-candidate.ts'
import { type FieldEdit, valueAt, withEdit } from './field-edits.ts'
import { nameIn } from './written-object.ts'

export interface ValueSetting {
  readonly path: ValuePath
  /** Null removes a default of the chart. */
  readonly value: JsonValue
}

/** A value that the chart has or reads. */
interface KnownValue {
  readonly path: ValuePath
  /** The key of the field that a template writes it to. */
  readonly field?: string | undefined
}

export interface ChartValues {
  readonly current: JsonValue
  readonly known: readonly KnownValue[]
}

const pathsIn = (value: JsonValue, path: ValuePath = []): readonly KnownValue[] =>
  Object.entries(isMap(value) ? value : {}).flatMap(([key, inner]) => [
    { path: [...path, key] },
    ...pathsIn(inner, [...path, key]),
  ])

export function chartValuesOf({ chart, values }: ChartRenderer): ChartValues {
  const current = toJson(values)
  const read = valueUsesOf(chart).flatMap(({ path, target }) => [
    { path, field: target?.keys.at(-1) },
    ...path.slice(1).map((_, depth) => ({ path: path.slice(0, depth + 1) })),
  ])
  return { current, known: [...read, ...pathsIn(current)].filter(({ path }) => path.length > 0) }
}

/** Other names that charts give to the value of a field or an object. */
const CONVENTIONAL_KEYS: ReadonlyMap<string, RegExp> = new Map([
  ['replicas', /^replica(s|count)$/i],
  ['minReplicas', /^min(replicas?(count)?)?$/i],
  ['strategy', /strategy$/i],
  ['updateStrategy', /strategy$/i],
  ['lifecycle', /^(container)?lifecycle(hooks)?$/i],
  ['readinessProbe', /^(custom)?readiness(probe)?$/i],
  ['terminationGracePeriodSeconds', /^terminationGracePeriod/i],
  ['topologySpreadConstraints', /^topologySpread/i],
  ['PodDisruptionBudget', /^(pdb|(pod)?disruptionBudget)$/i],
])

const wordsOf = (text: string): readonly string[] =>
  text
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .toLowerCase()
    .split(/[^a-z\d]+/)

/** Each path costs a few renders. */
const MAX_PATHS = 8

/** The paths of the values that may be behind a key of `object`. Those whose section is named like the object come first. */
function pathsFor({ known }: ChartValues, key: string, object: JsonObject): readonly ValuePath[] {
  const matches = ({ path, field }: KnownValue): boolean =>
    field === key || path.at(-1) === key || CONVENTIONAL_KEYS.get(key)?.test(path.at(-1)!) === true
  const paths = new Map(known.filter(matches).map(({ path }) => [JSON.stringify(path), path]))
  const context = new Set(wordsOf(`${nameIn(object)} ${object.kind}`))
  // Each word that the section shares with the object counts for 10. Among equals, the shorter path wins.
  const score = (path: ValuePath): number =>
    wordsOf(path.slice(0, -1).join(' ')).filter((word) => context.has(word)).length * 10 - path.length
  return [...paths.values()].sort((a, b) => score(b) - score(a)).slice(0, MAX_PATHS)
}

/** Turns on the section at `path`, if it has a switch. */
const switchesOf = ({ known, current }: ChartValues, section: ValuePath): readonly ValueSetting[] =>
  ['enabled', 'create', 'enable']
    .map((key) => [...section, key])
    .filter((path) => valueAt(current, path) !== true && known.some((value) => value.path.join() === path.join()))
    .map((path) => ({ path, value: true }))

/** One setting for each scalar and list, so that they merge with the user's other values. */
const settingsOf = (path: ValuePath, value: JsonValue): readonly ValueSetting[] =>
  isMap(value) && Object.keys(value).length > 0
    ? Object.entries(value).flatMap(([key, inner]) => settingsOf([...path, key], inner))
    : [{ path, value }]

/** The keys of a path that every workload has, so that they name no value. */
const STRUCTURAL_KEYS = /^(spec|template|containers|\d+)$/

/** `edits` are all those that the change needs below one field, such as `strategy`. */
export function candidatesForEdits(
  values: ChartValues,
  object: JsonObject,
  edits: readonly FieldEdit[],
): readonly (readonly ValueSetting[])[] {
  const wanted = edits.reduce(withEdit, object)
  const settingsAt = (valuePath: ValuePath, depth: number): readonly ValueSetting[] =>
    edits.flatMap(({ path }) => {
      // Helm replaces a list as a whole.
      const item = path.findIndex((key, index) => index > depth && /^\d+$/.test(key))
      const fieldPath = item < 0 ? path : path.slice(0, item)
      return settingsOf([...valuePath, ...fieldPath.slice(depth + 1)], valueAt(wanted, fieldPath) ?? null)
    })
  const { path } = edits[0]!
  const sharedKeys = path.filter((_, depth) =>
    edits.every((edit) => edit.path.slice(0, depth + 1).join() === path.slice(0, depth + 1).join()),
  )
  const withSwitches = (
    valuePath: ValuePath,
    settings: readonly ValueSetting[],
  ): readonly (readonly ValueSetting[])[] => {
    const switches = switchesOf(values, valuePath)
    return switches.length > 0 ? [settings, [...switches, ...settings]] : [settings]
  }
  const whole = sharedKeys.flatMap((key, depth) =>
    STRUCTURAL_KEYS.test(key)
      ? []
      : pathsFor(values, key, object).flatMap((valuePath) => withSwitches(valuePath, settingsAt(valuePath, depth))),
  )
  const inBudget = object.kind === 'PodDisruptionBudget' ? candidatesForObject(values, wanted, object) : []
  return [...whole, ...inBudget]
}

const BUDGET_LIMITS: readonly string[] = ['minAvailable', 'maxUnavailable']

export function candidatesForObject(
  values: ChartValues,
  object: JsonObject,
  workload: JsonObject,
): readonly (readonly ValueSetting[])[] {
  const { selector: _selector, ...spec } = jsonMapAt(object, 'spec')
  return pathsFor(values, String(object.kind), workload).flatMap((section) => {
    const switches = switchesOf(values, section)
    const settings = [...switches, ...settingsOf(section, spec)]
    const others = BUDGET_LIMITS.filter((key) => !(key in spec) && jsonAtPath(values.current, ...section, key))
    // A budget allows only one of its limits, so the chart's default for the other is removed or emptied.
    const clearing = (value: JsonValue): readonly ValueSetting[] => [
      ...settings,
      ...others.map((key) => ({ path: [...section, key], value })),
    ]
    return [switches, settings, ...(others.length > 0 ? [clearing(null), clearing('')] : [])]
  })
}
