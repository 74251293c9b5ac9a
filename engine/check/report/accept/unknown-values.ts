/**
 * Finds the fields of a chart's objects that depend on values which only the pipeline knows.
 *
 * Suppose that the pipeline runs `helm upgrade --set image.tag=$TAG`. kubefold cannot know the tag, so it has a doubt about the chart.
 * But that doubt should not excuse an error in a Service, which the tag cannot change. So this renders the chart again with other tags,
 * and compares the objects: only the field `image` differs. `doubt-reach.ts` then gives the doubt only to the findings that may depend on
 * that field.
 *
 * A few renders prove something only if they reach every branch of the templates that depends on the value. The values to try therefore
 * come from an analysis of how the templates use it. If that is not enough, the result is undefined, and the doubt applies to every
 * finding that it might concern.
 */

import { groupBy } from '../../../std/group-by.ts'
import type { JsonValue } from '../../../std/json-value.ts'
import { unique } from '../../../std/lists.ts'
import { mayDecideByName } from '../../load/discovery/other-values.ts'
import { type ScalarField, scalarFieldsIn } from '../../load/prepare/dummy-value-guesses.ts'
import { ANY_KEY, type ValueUse } from '../../load/template-analysis/use.ts'
import { analyzeChart } from '../../load/template-analysis/uses.ts'
import type { Application } from '../../model/applications/application.ts'
import type { ChartRenderer } from '../../model/applications/values-renderer.ts'
import type { Place } from '../../model/findings/finding.ts'
import { NO_OVERRIDES, type ValueOverride, type ValuePath } from '../../model/findings/values-candidate.ts'
import { kindOf, titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'

export interface Field extends ScalarField {
  readonly manifest: Manifest
  readonly place: Place
}

export interface Changes {
  /** The fields that get another value. */
  readonly fields: readonly Field[]
  /** The titles of the objects that gain or lose a field, or that are not always rendered. */
  readonly reshaped: readonly string[]
}

/** A test that would need more renders is not made, and the doubt remains. */
const MAX_RENDERS = 32

/**
 * The template functions that pass a difference on: if another value goes into `quote`, another one comes out. That is not so for a
 * function such as `hasPrefix`, whose result changes only for values that kubefold cannot guess.
 */
const KEEPS_DIFFERENCES =
  /^(?:s?quote|to(?:String|Yaml|Json)|default|coalesce|printf?|n?indent|trim\w*|trunc|replace|lower|b64enc|sha256sum|tpl|include|int(?:64)?|[lg][te])$/

/** Whether a few values are enough to show all that this use of a value can do. */
function canBeTried({ usage, functions, target }: ValueUse): boolean {
  if (!functions.every((name) => KEEPS_DIFFERENCES.test(name))) return false
  // `eq .Values.mode "cluster"` says which value to try, and a comparison with something computed does not.
  if (usage.type === 'compared') return usage.literals.length > 0
  // A value that is read as text, but written to no known field, probably decides something, as in `if hasPrefix`.
  const isReadAsText = usage.type === 'printed' || usage.type === 'whole'
  return !isReadAsText || target !== undefined
}

/**
 * Whether a use reads the value at the path `unknown`. For `image.tag`, `toYaml .Values.image` does, but
 * `if .Values.image` does not. A use is one place at which a template reads a value.
 */
function readsValueAt(unknown: ValuePath, { path, usage }: ValueUse): boolean {
  const isOnSamePath = unknown.every((key, at) => [key, ANY_KEY, undefined].includes(path[at]))
  const onlyTestsEnclosingMap = path.length < unknown.length && ['tested', 'ranged', 'required'].includes(usage.type)
  return isOnSamePath && !onlyTestsEnclosingMap
}

/** The values that lead into the other branches of a condition: an empty one for `if`, and 2, 3 and 4 for a comparison with 3. */
function valuesForBranches({ usage }: ValueUse, isNumber: boolean): readonly JsonValue[] {
  if (usage.type === 'tested') return [isNumber ? 0 : '']
  if (usage.type !== 'compared') return []
  return usage.literals.flatMap<JsonValue>((value) =>
    typeof value === 'number' ? [value - 1, value, value + 1] : [value],
  )
}

/**
 * Returns a value that differs from the current one, such as `x1.2` for the text `1.2`, and the values that lead into
 * other branches. There are none if trying could miss a branch.
 */
function valuesToTry(current: unknown, uses: readonly ValueUse[]): readonly JsonValue[] {
  if (current === undefined || typeof current === 'object' || !uses.every(canBeTried)) return []
  const isNumber =
    typeof current !== 'string' || uses.some(({ functions }) => functions.some((name) => /^int/.test(name)))
  const forBranches = uses.flatMap((use) => valuesForBranches(use, isNumber))
  if (typeof current === 'boolean') return unique([true, false, ...forBranches.filter(Boolean)])
  const different = isNumber ? (Number(current) || 0) + 1000 : `x${current}`
  return unique([different, ...forBranches])
}

/**
 * Every combination of the values to try at these paths. There are none if one of the values cannot be tested, or if there are too many.
 */
function combinationsOf(
  { chart, values }: ChartRenderer,
  paths: readonly ValuePath[],
): readonly (readonly ValueOverride[])[] {
  if (paths.length === 0) return [[]]
  const { uses, usesInTexts, isComplete, lacksTemplates } = analyzeChart(chart)
  // A value may itself be a template, which the chart passes to `tpl`.
  const inValues = usesInTexts(
    scalarFieldsIn(values as JsonValue).flatMap(({ text }) => (text.includes('{{') ? text : [])),
  )
  if (!isComplete || lacksTemplates || !inValues) return []
  let combinations: readonly (readonly ValueOverride[])[] = [[]]
  for (const path of paths) {
    const current = path.reduce<unknown>((value, key) => Object(value)[key], values)
    const tried = valuesToTry(
      current,
      [...uses, ...inValues].filter((use) => readsValueAt(path, use)),
    )
    combinations = combinations.flatMap((others) =>
      tried.map((value) => [...others, { path, value, origin: 'generated' as const }]),
    )
    if (combinations.length > MAX_RENDERS) return []
  }
  return combinations
}

/** The version and the keys of the objects, without their values. */
const shapeOf = (manifests: readonly Manifest[]): string =>
  JSON.stringify(
    manifests.map(({ object }) => object),
    (key, value) => (key === 'apiVersion' || (value && typeof value === 'object') ? value : 0),
  )

function changedFields(manifest: Manifest, other: Manifest): readonly Field[] {
  const others = scalarFieldsIn(other.object)
  return scalarFieldsIn(manifest.object)
    .filter(({ text }, at) => text !== others[at]!.text)
    .map((field) => ({ ...field, manifest, place: manifest.placeOf(field.path) }))
}

/** Names may change, so the objects of a kind are paired by their order. */
function changesBetween(manifests: readonly Manifest[], others: readonly Manifest[]): readonly Changes[] {
  const before = groupBy(manifests, kindOf)
  const after = groupBy(others, kindOf)
  return unique([...before.keys(), ...after.keys()]).map((kind) => {
    const old = before.get(kind) ?? []
    const next = after.get(kind) ?? []
    if (shapeOf(old) !== shapeOf(next)) return { fields: [], reshaped: [...old, ...next].map(titleOf) }
    return { fields: old.flatMap((manifest, at) => changedFields(manifest, next[at]!)), reshaped: [] }
  })
}

/**
 * Renders the chart with other values in place of the unknown ones, and returns what changes in its objects. It varies
 * the unknowns of all doubts together, because one condition may read several. Undefined if they cannot be tested.
 */
export function changesByUnknowns({ release, doubts = [] }: Application): Changes | undefined {
  const isNameUnknown = doubts.some(({ reach }) => reach?.isReleaseName)
  if (!release || (isNameUnknown && mayDecideByName(release.files))) return undefined
  const renderer = release.renderer()
  const { manifests } = renderer.render(NO_OVERRIDES)
  const changes: Changes[] = []
  for (const overrides of combinationsOf(
    renderer,
    doubts.flatMap(({ reach }) => reach?.chartValues ?? []),
  )) {
    const others = renderer.render({ overrides, ...(isNameUnknown && { releaseName: 'other-name' }) }).manifests
    if (others.length > 0) changes.push(...changesBetween(manifests, others))
    // A chart may refuse an empty value. If it refuses another, what it does with a valid one stays unknown.
    else if (!overrides.some(({ value }) => value === '')) return undefined
  }
  if (changes.length === 0) return undefined
  return { fields: changes.flatMap(({ fields }) => fields), reshaped: changes.flatMap(({ reshaped }) => reshaped) }
}
