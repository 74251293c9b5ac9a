/**
 * Searches for a way around a refusal: create an object that is allowed, and then update it to one that could not have
 * been created.
 *
 * The effort of the search (`EFFORT` in explore.ts) limits how many of the refused objects are tried. If the API server
 * accepts the patch, and `where` is true for the stored object, the expectation is broken, and the report prints both
 * steps. An update may be refused with any message, so a rule about an immutable field needs only `CREATE`.
 *
 * Left out: several updates in a row; the subresources `scale`, `resize` and `status`; updates that must wait for a
 * controller, such as the expansion of a bound claim.
 */
import { stringifyJson } from '../../../../std/int64.ts'
import { isList, isMap, type JsonValue } from '../../../../std/json-value.ts'
import { type Answer, requestsFor, submitUpdate, type Update } from '../admission/submit.ts'
import { type Candidate, candidateOf } from './candidate.ts'
import type { ObjectSpace } from './object-space.ts'
import { shrinkObject } from './shrink.ts'

export interface Bypass extends Update {
  readonly from: Candidate
  readonly to: Candidate
}

function bypassOf(space: ObjectSpace, from: Candidate, to: Candidate): Bypass | undefined {
  if (from.matches || !to.matches || to.answer().outcome !== 'refused') return undefined
  const update = submitUpdate(space.endpoint, from.object, to.object)
  // The stored object keeps its earlier defaults, and admission may undo the change.
  if (!update || candidateOf(space, update.before).matches || !candidateOf(space, update.after).matches)
    return undefined
  return { ...update, from, to }
}

/** A text for each field and item at any depth, and one for each scalar value. */
function partsOf(value: JsonValue, path = ''): readonly string[] {
  if (!isMap(value) && !isList(value)) return [path, `${path}=${stringifyJson(value)}`]
  return [path, ...Object.entries(value).flatMap(([key, inner]) => partsOf(inner, `${path}/${key}`))]
}

const MAX_STARTS = 2

/** Many fields are immutable, so an update starts from the admitted objects that differ least from its target. */
export function* bypassesAmong(space: ObjectSpace, seen: readonly Candidate[], maxTargets: number): Generator<Bypass> {
  const creatable = seen.filter(({ object }) => !requestsFor(object).patch)
  const starts = creatable
    .filter(({ matches, answer }) => !matches && answer().outcome === 'admitted')
    .map((from) => ({ from, parts: partsOf(from.object) }))
  const targets = creatable.filter(({ matches, answer }) => matches && answer().outcome === 'refused')
  for (const to of targets.slice(0, maxTargets)) {
    const wanted = new Set(partsOf(to.object))
    const nearest = starts
      .map(({ from, parts }) => ({
        from,
        distance: parts.reduce((n, part) => n + (wanted.has(part) ? -1 : 1), wanted.size),
      }))
      .sort((one, other) => one.distance - other.distance)
    for (const { from } of nearest.slice(0, MAX_STARTS)) {
      const bypass = bypassOf(space, from, to)
      if (bypass) yield bypass
    }
  }
}

export function shrinkBypass(space: ObjectSpace, bypass: Bypass, isWanted: (answer: Answer) => boolean): Bypass {
  const shrunk = ({ object }: Candidate, attempt: (smaller: Candidate) => Bypass | undefined): Candidate => {
    const smallest = shrinkObject(object, (smaller) => {
      const found = attempt(candidateOf(space, smaller))
      return found !== undefined && isWanted(found.answer)
    })
    return candidateOf(space, smallest)
  }
  const from = shrunk(bypass.from, (smaller) => bypassOf(space, smaller, bypass.to))
  const to = shrunk(bypass.to, (smaller) => bypassOf(space, from, smaller))
  return bypassOf(space, from, to)!
}
