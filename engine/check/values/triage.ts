/** Turns the failing candidates of a chart into its bugs: shrinks each distinct failure, and looks for others that it has hidden. */

import { fewest, withBudget } from '../../search/shrink.ts'
import type { Failure } from './judge/evaluator.ts'
import { simplest } from './shrink.ts'
import { candidateOf, idOf, includes, isSetting, type Parts, partKey, partsKey, type Trials } from './trials.ts'

/** A candidate, with the ids of its failures. */
export interface Occurrence {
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
  readonly isChartBug: boolean
}

/** A failure that one generated value has caused may be the chart's fault with another. */
const MAX_CAUSES_PER_FAILURE = 3
const MAX_TRIALS_PER_SHRINK = 150
const MAX_RETRIES = 100

const failureIn = ({ trialOf }: Trials, parts: Parts, id: number): Failure | undefined =>
  trialOf(parts).failures.find((failure) => idOf(failure) === id)

const lettersOf = (text: string): string => text.toLowerCase().replace(/[^a-z]/g, '')

/** The parts of the components that the failure names: `server.*` for `templates/argocd-server/service.yaml`. */
function namedParts(parts: Parts, { finding }: Failure): Parts {
  const names = lettersOf(`global ${finding.place.file.split('/templates/').at(-1)} ${finding.object}`)
  return parts.filter((part) => !isSetting(part) || names.includes(lettersOf(part.path[0] ?? '')))
}

/** The settings of one component are removed together, so they are made neighbours. Their own order stays. */
function fewestParts(parts: Parts, fails: (parts: Parts) => boolean): Parts {
  const paths = parts.map((part) => (isSetting(part) ? part.path.join('\0') : ''))
  const partsAt = (positions: readonly number[]): Parts => parts.filter((_, at) => positions.includes(at))
  const byPath = [...parts.keys()].sort((a, b) => Number(paths[a]! > paths[b]!) - Number(paths[a]! < paths[b]!))
  return partsAt(fewest(byPath, (positions) => fails(partsAt(positions))))
}

/** The likely causes are tried first: a known cause, the parts that all candidates with this failure share, and those that it names. */
function causeOf(
  trials: Trials,
  parts: Parts,
  id: number,
  known: readonly Cause[],
  all: readonly Occurrence[],
): Cause | undefined {
  const fails = (some: Parts): boolean => failureIn(trials, some, id) !== undefined
  const others = all.filter(({ ids }) => ids.includes(id)).map((one) => new Set(one.parts.map(partKey)))
  const shared = parts.filter((part) => others.every((keys) => keys.has(partKey(part))))
  const guesses = [...known.map((cause) => cause.parts).filter((some) => includes(parts, some)), shared, parts]
  const start = guesses.find(fails)
  if (!start) return undefined
  const named = namedParts(start, failureIn(trials, start, id)!)
  const kept = fewestParts(fails(named) ? named : start, withBudget(fails, MAX_TRIALS_PER_SHRINK))
  const failure = failureIn(trials, kept, id)!
  return { id, parts: kept, failure, isChartBug: trials.evaluator.isChartBug(candidateOf(kept), failure) }
}

/** A simpler value must not bring a failure of its own. */
function simplified(trials: Trials, cause: Cause): Bug {
  const idsOf = (parts: Parts): readonly number[] => trials.trialOf(parts).failures.map(idOf)
  const allowed = new Set(idsOf(cause.parts))
  const failsAlike = (parts: Parts): boolean =>
    idsOf(parts).includes(cause.id) && idsOf(parts).every((id) => allowed.has(id))
  const parts = simplest(cause.parts, withBudget(failsAlike, MAX_TRIALS_PER_SHRINK))
  if (partsKey(parts) === partsKey(cause.parts)) return cause
  const failure = failureIn(trials, parts, cause.id)!
  return trials.evaluator.isChartBug(candidateOf(parts), failure) ? { parts, failure } : cause
}

/** An error hides others: the API server does not validate an object that it cannot decode, and a rejected workload has no Pods. */
function withoutCulprits(parts: Parts, causes: readonly Cause[], required: Parts): Parts {
  const culprits = causes
    .filter((cause) => cause.failure.finding.severity === 'error' && includes(parts, cause.parts))
    .flatMap((cause) => cause.parts.findLast((part) => !includes(required, [part])) ?? [])
  return parts.filter((part) => !includes(culprits, [part]))
}

const weightOf = ({ parts }: Occurrence): number =>
  parts.length + parts.filter((part) => isSetting(part) && part.origin === 'generated').length

export interface Triaged {
  readonly bugs: readonly Bug[]
  /** The failures for which no effort was left. Without their causes, nobody can tell whether the chart is to blame. */
  readonly unexamined: number
}

/** @param required Every candidate starts with these parts. */
export function bugsAmong(
  trials: Trials,
  occurrences: readonly Occurrence[],
  required: Parts,
  maxEffort: number,
  onProgress: (bugs: number) => void,
): Triaged {
  const queue = occurrences.toSorted((one, other) => weightOf(one) - weightOf(other))
  const causes: Cause[] = []
  const retried = new Set<string>()
  const isSpent = (): boolean => trials.effort() >= maxEffort
  for (const { parts, ids } of queue) {
    for (const id of ids) {
      const same = causes.filter((cause) => cause.id === id)
      const isExplained = same.some((cause) => cause.isChartBug || includes(parts, cause.parts))
      if (isExplained || same.length >= MAX_CAUSES_PER_FAILURE || isSpent()) continue
      onProgress(causes.length + 1)
      const cause = causeOf(trials, parts, id, causes, queue)
      if (cause) causes.push(cause)
    }
    if (isSpent()) break
    const own = causes.filter(({ id }) => ids.includes(id))
    const rest = withoutCulprits(parts, own, required)
    const isWorthTrying = rest.length < parts.length && rest.length > required.length + 1
    if (!isWorthTrying || retried.size >= MAX_RETRIES || retried.has(partsKey(rest))) continue
    retried.add(partsKey(rest))
    queue.push({ parts: rest, ids: trials.trialOf(rest).failures.map(idOf) })
  }
  const open = queue.flatMap(({ ids }) => ids).filter((id) => !causes.some((cause) => cause.id === id))
  return {
    bugs: causes.filter(({ isChartBug }) => isChartBug).map((cause) => simplified(trials, cause)),
    unexamined: isSpent() ? new Set(open).size : 0,
  }
}
