/** Gets past a refusal or a template error, which leaves nothing to judge: by dropping the part that causes it, or by adding a required value. */
import { fewest, least } from '../../search/shrink.ts'
import { isSetting, type Part, type Parts, partKey, partsKey, type Trials } from './trials.ts'

/** The position of the part with which the obstacle of `[...required, ...parts]` appears. */
export function culpritOf({ obstacleOf }: Trials, required: Parts, parts: Parts, obstacle: string): number {
  return least(0, parts.length, (length) => obstacleOf([...required, ...parts.slice(0, length)]) === obstacle) - 1
}

const MAX_REQUIRED_VALUES = 20
const MAX_RENDERS = 400

/** How well a refusal names the part: `auth.password is required`, or `at '/auth': missing property 'password'`. */
function relevance(part: Part, refusal: string): number {
  if (!isSetting(part)) return 0
  const keys = part.path.map((key) => key.toLowerCase())
  const named = keys.filter((key) => refusal.includes(key)).length
  const score = refusal.includes(keys.join('.')) ? 4 : refusal.includes(keys.at(-1) ?? '') ? 1 + named / keys.length : 0
  return part.origin === 'switch' ? score / 2 : score + 0.5
}

function byRelevance(parts: Parts, refusal: string): Parts {
  const text = refusal.toLowerCase()
  const scores = new Map(parts.map((part) => [part, relevance(part, text)]))
  return parts.toSorted((one, other) => scores.get(other)! - scores.get(one)!)
}

/**
 * The fewest parts of the candidates with which a chart renders that refuses the user's own values. A part that leads to another
 * refusal is kept at first, because a chart reports only one missing value at a time. Undefined if there are none.
 */
export function requiredParts({ obstacleOf, trialOf }: Trials, candidates: readonly Parts[]): Parts | undefined {
  const offered = [...new Map(candidates.flat().map((part) => [partKey(part), part])).values()]
  const [refusals, tried] = [new Set<string>(), new Set<string>()]
  const extended = (parts: Parts): Parts | undefined => {
    const obstacle = obstacleOf(parts)
    if (obstacle === '') return parts
    if (refusals.has(obstacle) || parts.length >= MAX_REQUIRED_VALUES) return undefined
    refusals.add(obstacle)
    if (trialOf(parts).refusal === undefined) return undefined
    for (const part of byRelevance(offered, obstacle)) {
      if (parts.includes(part)) continue
      if (tried.add(partsKey([...parts, part])).size > MAX_RENDERS) return undefined
      const found = extended([...parts, part])
      if (found) return found
    }
    return undefined
  }
  const found = extended([]) ?? candidates.slice(0, MAX_RENDERS).find((parts) => obstacleOf(parts) === '')
  return found && fewest(found, (fewer) => obstacleOf(fewer) === '')
}
