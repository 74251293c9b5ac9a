/**
 * Finds the values with which a chart renders changed objects. Each is proved by a render. A setting is one Helm value,
 * and a candidate is a list of settings that may make a change.
 */
import { type JsonObject, jsonAtPath, jsonEquals, jsonMapAt, withJsonAtPath } from '../../../std/json-value.ts'
import type { RenderedRelease } from '../../model/applications/helm-revision.ts'
import type { FieldChange, ObjectAddition, ObjectChange } from '../../model/applications/remedy.ts'
import type { ChartRenderer } from '../../model/applications/values-renderer.ts'
import type { ValueOverride } from '../../model/findings/values-candidate.ts'
import { editsBetween, valueAt, withEdit } from './field-edits.ts'
import {
  type ChartValues,
  candidatesForEdits,
  candidatesForObject,
  chartValuesOf,
  type ValueSetting,
} from './value-candidates.ts'
import { isSameSet, podLabelsOf, writtenId } from './written-object.ts'

export interface FoundValues {
  readonly values: JsonObject
  /** The changes that no value makes. */
  readonly rest: readonly ObjectChange[]
  /** The objects that the values add, although no change asks for them. */
  readonly sideEffects: readonly JsonObject[]
}

interface Search extends Omit<FoundValues, 'values'> {
  readonly settings: readonly ValueSetting[]
  readonly objects: readonly JsonObject[]
}

/** What changes ask of a render, and the settings that may give that. */
interface Goal {
  readonly changes: readonly ObjectChange[]
  readonly candidates: readonly (readonly ValueSetting[])[]
  readonly isReached: (objects: readonly JsonObject[]) => boolean
}

/**
 * Whether the chart's object can stand for the one to add. Its name and labels may differ, and its selector may select
 * the same Pods by other labels.
 */
function isEquivalent(rendered: JsonObject, { object, beside }: ObjectAddition, all: readonly JsonObject[]): boolean {
  const { selector, ...spec } = jsonMapAt(rendered, 'spec')
  const { selector: wantedSelector, ...wantedSpec } = jsonMapAt(object, 'spec')
  const selectedBy = (one: unknown): readonly string[] =>
    all
      .filter((workload) => valueAt(workload, ['spec', 'template']) !== undefined)
      .filter((workload) =>
        Object.entries(jsonMapAt(one, 'matchLabels')).every(([key, value]) => podLabelsOf(workload)[key] === value),
      )
      .map(writtenId)
  const namespaceOf = (one: JsonObject): unknown => jsonAtPath(one, 'metadata', 'namespace') ?? 'default'
  return (
    rendered.kind === object.kind &&
    namespaceOf(rendered) === namespaceOf(beside.object) &&
    jsonEquals(spec, wantedSpec) &&
    jsonEquals(jsonAtPath(selector, 'matchExpressions'), jsonAtPath(wantedSelector, 'matchExpressions')) &&
    jsonEquals(selectedBy(selector), selectedBy(wantedSelector))
  )
}

function additionGoal(values: ChartValues, change: ObjectAddition, before: readonly JsonObject[]): Goal {
  return {
    changes: [change],
    candidates: candidatesForObject(values, change.object, change.beside.object),
    isReached: (objects) =>
      objects.some((added) => isEquivalent(added, change, before) && isSameSet(objects, [...before, added])),
  }
}

/** Many charts render their budget as soon as there are several replicas. */
function budgetsBeside(objects: readonly JsonObject[], wanted: readonly JsonObject[]): readonly JsonObject[] {
  const ids = new Set(wanted.map(writtenId))
  return objects.filter((object) => object.kind === 'PodDisruptionBudget' && !ids.has(writtenId(object)))
}

function render(renderer: ChartRenderer, settings: readonly ValueSetting[]): readonly JsonObject[] {
  const overrides = settings.map((setting): ValueOverride => ({ ...setting, origin: 'generated' }))
  return renderer.render({ overrides }).manifests.map(({ object }) => object)
}

/** Returns the state of the search with the first candidate that reaches the goal, or undefined if none does. */
function withGoalReached(
  renderer: ChartRenderer,
  search: Search,
  { changes, candidates, isReached }: Goal,
): Search | undefined {
  for (const candidate of candidates) {
    const settings = [...search.settings, ...candidate]
    const objects = render(renderer, settings)
    if (isReached(objects))
      return { ...search, settings, objects, rest: search.rest.filter((one) => !changes.includes(one)) }
  }
  return undefined
}

const additionsOf = ({ rest }: Search): readonly ObjectAddition[] => rest.filter((change) => change.type === 'add')

function withField(renderer: ChartRenderer, values: ChartValues, search: Search, change: FieldChange): Search {
  const object = search.objects.find((one) => writtenId(one) === writtenId(change.target.object))
  if (!object) return search
  const edits = editsBetween(valueAt(object, change.path), change.value, change.path)
  const wanted = search.objects.map((one) => (one === object ? withEdit(object, change) : one))
  const found = withGoalReached(renderer, search, {
    changes: [change],
    // If the field already has the value, the only candidate is one without settings.
    candidates: edits.length === 0 ? [[]] : candidatesForEdits(values, object, edits),
    isReached: (objects) => isSameSet(objects, [...wanted, ...budgetsBeside(objects, wanted)]),
  })
  if (!found) return search
  const budgets = budgetsBeside(found.objects, wanted)
  if (budgets.length === 0) return found
  const addition = additionsOf(search).find(({ beside }) => writtenId(beside.object) === writtenId(object))
  if (!addition) return { ...found, sideEffects: [...found.sideEffects, ...budgets] }
  // The chart's budget must become the wanted one, because a Pod with two budgets cannot be evicted.
  const goal = additionGoal(values, addition, wanted)
  return withGoalReached(renderer, found, { ...goal, candidates: [[], ...goal.candidates] }) ?? search
}

export function valuesFor(release: RenderedRelease, changes: readonly ObjectChange[]): FoundValues {
  const renderer = release.renderer()
  const values = chartValuesOf(renderer)
  let search: Search = { settings: [], objects: render(renderer, []), rest: changes, sideEffects: [] }
  for (const change of changes.filter((one) => one.type === 'set')) search = withField(renderer, values, search, change)
  for (const change of additionsOf(search))
    search = withGoalReached(renderer, search, additionGoal(values, change, search.objects)) ?? search
  const found = search.settings.reduce((sum, { path, value }) => withJsonAtPath(sum, path, value) as JsonObject, {})
  return { values: found, rest: search.rest, sideEffects: search.sideEffects }
}
