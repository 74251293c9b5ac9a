/** Turns the failing candidates of a chart into its bugs: shrinks each distinct failure, and looks for others that it has hidden. */
import type { Failure } from './judge/judge.ts'
import { fewest, simplest } from './shrink.ts'
import { candidateOf, idOf, includes, isSetting, type Parts, partsKey, type Trials } from './trials.ts'

/** A candidate, with the ids of its failures. */
export interface Sighting {
  readonly parts: Parts
  readonly ids: readonly number[]
}

export interface Bug {
  readonly parts: Parts
  readonly failure: Failure
}

/** The fewest parts that show a failure. */
interface Cause extends Bug {
  readonly id: number
  readonly isChartsFault: boolean
}

/** A failure that one generated value has caused may be the chart's fault with another. */
const MAX_CAUSES_PER_FAILURE = 3
const MAX_TRIALS_PER_SHRINK = 150
const MAX_RETRIES = 100

const failureIn = ({ trialOf }: Trials, parts: Parts, id: number): Failure | undefined =>
  trialOf(parts).failures.find((failure) => idOf(failure) === id)

function limited(holds: (parts: Parts) => boolean): (parts: Parts) => boolean {
  let left = MAX_TRIALS_PER_SHRINK
  return (parts) => left-- > 0 && holds(parts)
}

/** Several failures often have one cause, so a known one is tried first. */
function causeOf(trials: Trials, parts: Parts, id: number, known: readonly Cause[]): Cause | undefined {
  const fails = (some: Parts): boolean => failureIn(trials, some, id) !== undefined
  const start = known.find((cause) => includes(parts, cause.parts) && fails(cause.parts))?.parts ?? parts
  const kept = fewest(start, limited(fails))
  const failure = failureIn(trials, kept, id)
  return failure && { id, parts: kept, failure, isChartsFault: trials.judge.isChartsFault(candidateOf(kept), failure) }
}

/** A simpler value must not bring a failure of its own. */
function simplified(trials: Trials, cause: Cause): Bug {
  const idsOf = (parts: Parts): readonly number[] => trials.trialOf(parts).failures.map(idOf)
  const allowed = new Set(idsOf(cause.parts))
  const failsAlike = (parts: Parts): boolean =>
    idsOf(parts).includes(cause.id) && idsOf(parts).every((id) => allowed.has(id))
  const parts = simplest(cause.parts, limited(failsAlike))
  if (partsKey(parts) === partsKey(cause.parts)) return cause
  const failure = failureIn(trials, parts, cause.id)!
  return trials.judge.isChartsFault(candidateOf(parts), failure) ? { parts, failure } : cause
}

/** An error hides others: the API server does not validate an object that it cannot decode, and a rejected workload has no Pods. */
function withoutCulprits(parts: Parts, causes: readonly Cause[], required: Parts): Parts {
  const culprits = causes
    .filter((cause) => cause.failure.finding.severity === 'error' && includes(parts, cause.parts))
    .flatMap((cause) => cause.parts.findLast((part) => !includes(required, [part])) ?? [])
  return parts.filter((part) => !includes(culprits, [part]))
}

const weightOf = ({ parts }: Sighting): number =>
  parts.length + parts.filter((part) => isSetting(part) && part.origin === 'generated').length

/** @param required Every candidate starts with these parts. */
export function bugsAmong(
  trials: Trials,
  sightings: readonly Sighting[],
  required: Parts,
  onProgress: (bugs: number) => void,
): readonly Bug[] {
  const queue = sightings.toSorted((one, other) => weightOf(one) - weightOf(other))
  const causes: Cause[] = []
  const retried = new Set<string>()
  for (const { parts, ids } of queue) {
    for (const id of ids) {
      const same = causes.filter((cause) => cause.id === id)
      const isExplained = same.some((cause) => cause.isChartsFault || includes(parts, cause.parts))
      if (isExplained || same.length >= MAX_CAUSES_PER_FAILURE) continue
      onProgress(causes.length + 1)
      const cause = causeOf(trials, parts, id, causes)
      if (cause) causes.push(cause)
    }
    const own = causes.filter(({ id }) => ids.includes(id))
    const rest = withoutCulprits(parts, own, required)
    const isWorthTrying = rest.length < parts.length && rest.length > required.length + 1
    if (!isWorthTrying || retried.size >= MAX_RETRIES || retried.has(partsKey(rest))) continue
    retried.add(partsKey(rest))
    queue.push({ parts: rest, ids: trials.trialOf(rest).failures.map(idOf) })
  }
  return causes.filter(({ isChartsFault }) => isChartsFault).map((cause) => simplified(trials, cause))
}
