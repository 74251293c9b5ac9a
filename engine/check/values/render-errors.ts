/**
 * Helps `kubefold check --search-values` continue when a chart does not render, by finding the change that causes the
 * error or the values that the chart requires. Each change in a candidate is one Helm value, release name or extra API
 * version. A rejection is a deliberate error from `required`, `fail` or the schema.
 */
import { fewest, least } from '../../search/shrink.ts'
import { type Change, type Changes, changeKey, changesKey, isValueOverride, type TrialRunner } from './trials.ts'

/** Returns the index of the first change with which `renderError` appears, by binary search. */
export function indexOfBreakingChange(
  { renderErrorOf }: TrialRunner,
  required: Changes,
  changes: Changes,
  renderError: string,
): number {
  return (
    least(0, changes.length, (length) => renderErrorOf([...required, ...changes.slice(0, length)]) === renderError) - 1
  )
}

const MAX_REQUIRED_VALUES = 20
const MAX_RENDERS = 400

/** How well a refusal names the change: `auth.password is required`, or `at '/auth': missing property 'password'`. */
function relevance(change: Change, rejection: string): number {
  if (!isValueOverride(change)) return 0
  const keys = change.path.map((key) => key.toLowerCase())
  const named = keys.filter((key) => rejection.includes(key)).length
  const score = rejection.includes(keys.join('.'))
    ? 4
    : rejection.includes(keys.at(-1) ?? '')
      ? 1 + named / keys.length
      : 0
  return change.origin === 'switch' ? score / 2 : score + 0.5
}

function byRelevance(changes: Changes, rejection: string): Changes {
  const text = rejection.toLowerCase()
  const scores = new Map(changes.map((change) => [change, relevance(change, text)]))
  return changes.toSorted((one, other) => scores.get(other)! - scores.get(one)!)
}

/**
 * Returns the fewest changes that make a chart render if it rejects the user's values, or undefined if none do. A
 * change that leads to a different rejection is kept at first, because a chart reports only one missing value at a
 * time.
 */
export function requiredChanges(
  { renderErrorOf, trialOf }: TrialRunner,
  candidates: readonly Changes[],
): Changes | undefined {
  const offered = [...new Map(candidates.flat().map((change) => [changeKey(change), change])).values()]
  const [rejections, tried] = [new Set<string>(), new Set<string>()]
  const extended = (changes: Changes): Changes | undefined => {
    const renderError = renderErrorOf(changes)
    if (renderError === '') return changes
    if (rejections.has(renderError) || changes.length >= MAX_REQUIRED_VALUES) return undefined
    rejections.add(renderError)
    if (trialOf(changes).rejection === undefined) return undefined
    for (const change of byRelevance(offered, renderError)) {
      if (changes.includes(change)) continue
      if (tried.add(changesKey([...changes, change])).size > MAX_RENDERS) return undefined
      const found = extended([...changes, change])
      if (found) return found
    }
    return undefined
  }
  const found = extended([]) ?? candidates.slice(0, MAX_RENDERS).find((changes) => renderErrorOf(changes) === '')
  return found && fewest(found, (fewer) => renderErrorOf(fewer) === '')
}
