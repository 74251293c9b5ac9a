/**
 * Explains from static analysis why a value that the user gives does not reach the manifests: each use of it is behind a guard that is
 * false with the values of the release.
 *
 * A guard that the user has closed, or that is the switch of a feature, is meant to keep values out. Only another one is an obstacle.
 */
import type { Chart } from '../../../helm/chart/chart.ts'
import { memoize } from '../../../std/cache.ts'
import { groupBy } from '../../../std/group-by.ts'
import { type JsonValue, jsonAtPath, jsonEquals } from '../../../std/json-value.ts'
import type { Obstacle } from '../../findings/values/ineffective-value.ts'
import type { ValuePath } from '../../model/findings/values-candidate.ts'
import { mayEvaluateTo, type ValueTest } from '../template-analysis/conditions.ts'
import { ANY_KEY, type Condition, type ValueUse } from '../template-analysis/use.ts'
import { analyzeChart } from '../template-analysis/uses.ts'
import { FEATURE_FLAG_KEYS, isBlank, startsWith } from './overrides.ts'

export interface ReleaseValues {
  readonly chart: Chart
  /** What the templates see: the defaults with the user's values. */
  readonly merged: JsonValue
  /** What the user gives. */
  readonly given: JsonValue
  readonly defaults: JsonValue
}

const isTruthy = (value: JsonValue | undefined): boolean => Boolean(value) && !isBlank(value)

const isInNotes = ({ renderedTemplate }: ValueUse): boolean => renderedTemplate.endsWith('NOTES.txt')

/** Such as `printNotes` or `notes.enabled`. */
const isMeantForNotes = (path: ValuePath): boolean => path.some((key) => /notes?$/i.test(key))

const isTest = ({ usage }: ValueUse): boolean => usage.type === 'tested'

/** `templates/service.yaml:12`, from the chart's folder. */
const lineOf = ({ place }: ValueUse): string => `${place.template.replace(/^[^/]*\//, '')}:${place.line}`

const firstKeyOf = ({ path }: ValueUse): string => path[0] ?? ANY_KEY

/** The uses of a chart by their first key, and by each value that one of their guards needs to be true. */
const useIndexOf = memoize((chart: Chart) => {
  const { uses } = analyzeChart(chart)
  const guarded = uses
    .filter((use) => !isTest(use))
    .flatMap((use) => use.guards.flatMap((guard) => (guard.type === 'truthy' ? { use, path: guard.path } : [])))
  return { byFirstKey: groupBy(uses, firstKeyOf), byGuard: groupBy(guarded, ({ path }) => path.join('\n')) }
})

/** The uses of the value or of a part of it, and those that write a map around it. */
function usesOf(chart: Chart, path: ValuePath): readonly ValueUse[] {
  const { byFirstKey } = useIndexOf(chart)
  const readsPath = (use: ValueUse): boolean =>
    use.path.every((key, index) => index >= path.length || key === ANY_KEY || key === path[index]) &&
    (use.path.length >= path.length || !isTest(use))
  return [path[0]!, ANY_KEY].flatMap((key) => byFirstKey.get(key)?.filter(readsPath) ?? [])
}

function falseGuardsOf({ merged }: ReleaseValues, { guards }: ValueUse): readonly Condition[] {
  const holds = (test: ValueTest): boolean => {
    const value = jsonAtPath(merged, ...test.path)
    return test.type === 'truthy' ? isTruthy(value) : String(value) === String(test.value)
  }
  return guards.filter((guard) => !mayEvaluateTo(guard, true, holds))
}

/** The switches of the sections around a value, such as `ingress.enabled`. */
const switchesAbove = (path: ValuePath): readonly ValuePath[] =>
  path.slice(1).flatMap((_, index) => FEATURE_FLAG_KEYS.map((key) => [...path.slice(0, index + 1), key]))

const isChosen = ({ given, defaults }: ReleaseValues, path: ValuePath): boolean => {
  const value = jsonAtPath(given, ...path)
  return value !== undefined && !jsonEquals(value, jsonAtPath(defaults, ...path))
}

/** A boolean, or a value without a default that templates only test. */
function isSwitch({ chart, merged }: ReleaseValues, path: ValuePath): boolean {
  const value = jsonAtPath(merged, ...path)
  return typeof value === 'boolean' || ((value ?? null) === null && usesOf(chart, path).every(isTest))
}

const SWITCH_KEY = /^(?:use|create|with|is|has|allow|install|include)(?![a-z])|enable/

/** A value that the defaults lack and that guards nothing but `path` is no switch of a feature. The condition has the wrong key. */
function isStrayGuard({ chart, merged }: ReleaseValues, guard: ValuePath, path: ValuePath): boolean {
  const guarded = useIndexOf(chart).byGuard.get(guard.join('\n')) ?? []
  if (jsonAtPath(merged, ...guard) !== undefined || SWITCH_KEY.test(guard.at(-1)!) || guarded.length === 0) return false
  return guarded.every(({ use }) => startsWith(path, use.path))
}

/** The values of which a guard needs one to be set. Undefined for any other kind of guard. */
function valuesNeededBy(guard: Condition): readonly ValuePath[] | undefined {
  const tests = guard.type === 'or' ? guard.of : [guard]
  const paths = tests.flatMap((test) => (test.type === 'truthy' ? [test.path] : []))
  return paths.length === tests.length ? paths : undefined
}

/** Whether the user has turned on the value's own feature, and has not touched the switch of another one that it also needs. */
function needsForeignSwitch({ given }: ReleaseValues, path: ValuePath, needed: readonly ValuePath[]): boolean {
  const section = path.slice(0, -1)
  const isTurnedOn = section.length > 0 && FEATURE_FLAG_KEYS.some((key) => jsonAtPath(given, ...section, key) === true)
  return isTurnedOn && needed.every((other) => !startsWith(other, section) && jsonAtPath(given, ...other) === undefined)
}

/** A password is often added at deployment, while the name that goes with it is in the repository. */
const awaitsCredential = (path: ValuePath, needed: readonly ValuePath[]): boolean =>
  /user|login|account|email|id$/i.test(path.at(-1)!) &&
  needed.some((other) => /pass|secret|token|key/i.test(other.at(-1)!))

function obstacleAt(values: ReleaseValues, path: ValuePath, use: ValueUse): Obstacle | undefined {
  const [guard, ...others] = falseGuardsOf(values, use)
  if (!guard || others.length > 0) return undefined
  const line = lineOf(use)
  if (guard.type === 'not' && guard.of.type === 'truthy') {
    const other = guard.of.path
    const isMeant = jsonAtPath(values.given, ...other) !== undefined || isSwitch(values, other)
    return isMeant ? undefined : { type: 'overridden-by-default', line, other }
  }
  const needed = valuesNeededBy(guard)
  if (!needed || needed.some((other) => startsWith(path, other))) return undefined
  const isFeatureSwitch = (other: ValuePath): boolean => isSwitch(values, other) && !isStrayGuard(values, other, path)
  if (needed.some(isFeatureSwitch) && !needsForeignSwitch(values, path, needed)) return undefined
  return { type: 'needs-other-value', line, others: needed, isDoubtful: awaitsCredential(path, needed) }
}

function isClosedByUser(values: ReleaseValues, guard: Condition): boolean {
  if (guard.type === 'not') return isClosedByUser(values, guard.of)
  if ('of' in guard) return guard.of.some((operand) => isClosedByUser(values, operand))
  return 'path' in guard && isChosen(values, guard.path)
}

/**
 * The user has chosen the other mode of a section, such as `cleanup.asCronJob`, and given it a value, such as `cleanup.resources`. If that
 * mode reads `resources` of another section, which the user has not given, its template most likely has the wrong key.
 */
function readInItsPlace(values: ReleaseValues, use: ValueUse): Obstacle | undefined {
  const [guard, ...others] = falseGuardsOf(values, use)
  if (guard?.type !== 'not' || guard.of.type !== 'truthy' || others.length > 0) return undefined
  const mode = guard.of.path
  const section = use.path.slice(0, -1)
  if (section.length === 0 || !jsonEquals(mode.slice(0, -1), section)) return undefined
  if (jsonAtPath(values.given, ...mode) !== true) return undefined
  const takesItsPlace = (other: ValueUse): boolean =>
    other.path.at(-1) === use.path.at(-1) &&
    !startsWith(other.path, section) &&
    jsonAtPath(values.given, ...other.path) === undefined &&
    falseGuardsOf(values, other).length === 0
  const other = useIndexOf(values.chart)
    .byGuard.get(mode.join('\n'))
    ?.find(({ use }) => takesItsPlace(use))?.use
  return other && { type: 'other-value-is-read', line: lineOf(other), mode, other: other.path }
}

/** Fields in which 0 does not mean the same as leaving the field out. */
const FIELDS_WITH_MEANINGFUL_ZERO: ReadonlySet<unknown> = new Set([
  'backoffLimit',
  'failedJobsHistoryLimit',
  'maxSurge',
  'maxUnavailable',
  'minReplicas',
  'replicas',
  'revisionHistoryLimit',
  'runAsGroup',
  'runAsUser',
  'successfulJobsHistoryLimit',
  'terminationGracePeriodSeconds',
  'ttlSecondsAfterFinished',
])

/** For `false` or 0: every use that could run replaces it with `default`, or leaves its field out. */
function takenForUnset(values: ReleaseValues, path: ValuePath, uses: readonly ValueUse[]): Obstacle | undefined {
  const isOwnGuard = (guard: Condition): boolean => guard.type === 'truthy' && jsonEquals(guard.path, path)
  const isZero = jsonAtPath(values.merged, ...path) !== false
  const live = uses.filter((use) => !isInNotes(use) && falseGuardsOf(values, use).every(isOwnGuard))
  const dropsIt = ({ functions, guards, target }: ValueUse): boolean =>
    functions[0] === 'default' ||
    (isZero && guards.some(isOwnGuard) && FIELDS_WITH_MEANINGFUL_ZERO.has(target?.keys.at(-1)))
  const first = live.find(dropsIt)
  return first && live.every((use) => dropsIt(use) || isTest(use))
    ? { type: 'taken-for-unset', line: lineOf(first) }
    : undefined
}

/** Why the value seems to have no effect. Undefined if it may have one, or if its feature is off. A render must confirm the answer. */
export function obstacleTo(values: ReleaseValues, path: ValuePath): Obstacle | undefined {
  const { chart, merged } = values
  if (switchesAbove(path).some((flag) => jsonAtPath(merged, ...flag) === false && !jsonEquals(flag, path)))
    return undefined
  const uses = usesOf(chart, path)
  const value = jsonAtPath(merged, ...path)
  if (!isTruthy(value)) return takenForUnset(values, path, uses)
  if (uses.length > 0 && uses.every(isInNotes))
    return isMeantForNotes(path) ? undefined : { type: 'only-in-notes', line: lineOf(uses[0]!) }
  // A switch has its effect through the values that are written under it.
  const switched = value === true ? (useIndexOf(chart).byGuard.get(path.join('\n')) ?? []).map(({ use }) => use) : []
  const effects = [...uses.filter((use) => !isTest(use)), ...switched].filter((use) => !isInNotes(use))
  const isOpenUnlessClosed = (use: ValueUse): boolean =>
    falseGuardsOf(values, use).every((guard) => isClosedByUser(values, guard))
  const isClosed = (use: ValueUse): boolean => falseGuardsOf(values, use).length > 0
  if (effects.some(isOpenUnlessClosed))
    return effects.every(isClosed) ? effects.map((use) => readInItsPlace(values, use)).find(Boolean) : undefined
  return effects.map((use) => obstacleAt(values, path, use)).find(Boolean)
}
