/** Gets past a refusal or a template error, which leaves nothing to judge: by dropping the part that causes it, or by adding a required value. */
import { fewest, least } from '../../search/shrink.ts'
import { isSetting, type Part, type Parts, partKey, partsKey, type Trials } from './trials.ts'

/** The position of the part with which the obstacle of `[...required, ...parts]` appears. */
export function culpritOf({ renderErrorOf }: Trials, required: Parts, parts: Parts, renderError: string): number {
  return least(0, parts.length, (length) => renderErrorOf([...required, ...parts.slice(0, length)]) === renderError) - 1
}

const MAX_REQUIRED_VALUES = 20
const MAX_RENDERS = 400

/** How well a refusal names the part: `auth.password is required`, or `at '/auth': missing property 'password'`. */
function relevance(part: Part, rejection: string): number {
  if (!isSetting(part)) return 0
  const keys = part.path.map((key) => key.toLowerCase())
  const named = keys.filter((key) => rejection.includes(key)).length
  const score = rejection.includes(keys.join('.'))
    ? 4
    : rejection.includes(keys.at(-1) ?? '')
      ? 1 + named / keys.length
      : 0
  return part.origin === 'switch' ? score / 2 : score + 0.5
}

function byRelevance(parts: Parts, rejection: string): Parts {
  const text = rejection.toLowerCase()
  const scores = new Map(parts.map((part) => [part, relevance(part, text)]))
  return parts.toSorted((one, other) => scores.get(other)! - scores.get(one)!)
}

/**
 * The fewest parts of the candidates with which a chart renders that refuses the user's own values. A part that leads to another
 * refusal is kept at first, because a chart reports only one missing value at a time. Undefined if there are none.
 */
export function requiredParts({ renderErrorOf, trialOf }: Trials, candidates: readonly Parts[]): Parts | undefined {
  const offered = [...new Map(candidates.flat().map((part) => [partKey(part), part])).values()]
  const [rejections, tried] = [new Set<string>(), new Set<string>()]
  const extended = (parts: Parts): Parts | undefined => {
    const renderError = renderErrorOf(parts)
    if (renderError === '') return parts
    if (rejections.has(renderError) || parts.length >= MAX_REQUIRED_VALUES) return undefined
    rejections.add(renderError)
    if (trialOf(parts).rejection === undefined) return undefined
    for (const part of byRelevance(offered, renderError)) {
      if (parts.includes(part)) continue
      if (tried.add(partsKey([...parts, part])).size > MAX_RENDERS) return undefined
      const found = extended([...parts, part])
      if (found) return found
    }
    return undefined
  }
  const found = extended([]) ?? candidates.slice(0, MAX_RENDERS).find((parts) => renderErrorOf(parts) === '')
  return found && fewest(found, (fewer) => renderErrorOf(fewer) === '')
}
