/**
 * Lets the search continue when a chart does not render, by finding the change that breaks it, or the values without
 * which the chart refuses to render. A rejection is such a refusal, by `required`, `fail` or the schema.
 * `renderErrorOf` returns an empty string if the chart renders.
 */

import { fewest, least } from '../../search/shrink.ts'
import type { ValuePath } from '../model/findings/values-candidate.ts'
import {
  type Change,
  type Changes,
  changeKey,
  changesKey,
  isValueOverride,
  type Trial,
  type TrialRunner,
} from './trials.ts'

/**
 * Returns the index of the first change with which `renderError` appears, by binary search. `required` are the changes
 * without which the chart does not render at all.
 */
export function indexOfBreakingChange(
  { renderErrorOf }: TrialRunner,
  required: Changes,
  changes: Changes,
  { renderError, failedTemplate }: Trial,
): number {
  const failsAlone = renderErrorOf([...required, ...changes], { onlyTemplates: failedTemplate }) === renderError
  const scope = failsAlone ? { onlyTemplates: failedTemplate } : {}
  const failsWithFirst = (count: number): boolean =>
    renderErrorOf([...required, ...changes.slice(0, count)], scope) === renderError
  return least(0, changes.length, failsWithFirst) - 1
}

const MAX_REQUIRED_VALUES = 20
const MAX_REQUIRED_RENDERS = 400

/**
 * How well a rejection names a value: 4 for its whole path, as in `auth.password is required`, and 0 without its last
 * key. Otherwise it is up to 2, by the share of its keys that occur, as in `at '/auth': missing property 'password'`.
 */
function namingScore(path: ValuePath, rejection: string): number {
  const keys = path.map((key) => key.toLowerCase())
  if (rejection.includes(keys.join('.'))) return 4
  if (!rejection.includes(keys.at(-1) ?? '')) return 0
  const namedKeys = keys.filter((key) => rejection.includes(key))
  return 1 + namedKeys.length / keys.length
}

/** Supplying a value ranks above flipping a switch, which may only turn off the feature that needs the value. */
function relevance(change: Change, rejection: string): number {
  if (!isValueOverride(change)) return 0
  const score = namingScore(change.path, rejection)
  return change.origin === 'switch' ? score / 2 : score + 0.5
}

/** @param rejection The chart's own words. */
function mostRelevantFirst(changes: Changes, rejection: string): Changes {
  const lowerCase = rejection.toLowerCase()
  const scores = new Map(changes.map((change) => [change, relevance(change, lowerCase)]))
  return changes.toSorted((a, b) => scores.get(b)! - scores.get(a)!)
}

/**
 * Adds one of the `offered` changes at a time, depth first, until the chart renders. A change that leads to a different rejection is kept,
 * because a chart reports only one missing value at a time.
 */
function satisfyRejections({ renderErrorOf, trialOf }: TrialRunner, offered: Changes): Changes | undefined {
  const seenErrors = new Set<string>()
  const tried = new Set<string>()
  function complete(changes: Changes): Changes | undefined {
    const renderError = renderErrorOf(changes)
    if (renderError === '') return changes
    if (seenErrors.has(renderError) || changes.length >= MAX_REQUIRED_VALUES) return undefined
    seenErrors.add(renderError)
    const isRejection = trialOf(changes).rejection !== undefined
    return isRejection ? completeWithOneOf(changes, mostRelevantFirst(offered, renderError)) : undefined
  }
  function completeWithOneOf(changes: Changes, additions: Changes): Changes | undefined {
    for (const addition of additions) {
      if (changes.includes(addition)) continue
      const extended = [...changes, addition]
      tried.add(changesKey(extended))
      if (tried.size > MAX_REQUIRED_RENDERS) return undefined
      const completed = complete(extended)
      if (completed) return completed
    }
    return undefined
  }
  return complete([])
}

/**
 * Returns the fewest changes with which a chart renders, if it rejects the user's values through `required`, `fail` or its schema.
 * Undefined if none are found.
 */
export function requiredChanges(trials: TrialRunner, candidates: readonly Changes[]): Changes | undefined {
  const renders = (changes: Changes): boolean => trials.renderErrorOf(changes) === ''
  const offered = [...new Map(candidates.flat().map((change) => [changeKey(change), change])).values()]
  const sufficient = satisfyRejections(trials, offered) ?? candidates.slice(0, MAX_REQUIRED_RENDERS).find(renders)
  return sufficient && fewest(sufficient, renders)
}
