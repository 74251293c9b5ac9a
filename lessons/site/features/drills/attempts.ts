/**
 * The drills that the learner has opened. Each attempt is stored under its own key, next to its terminal session. Only a
 * few are kept, and one with unfinished work is removed only at the learner's request.
 */
import { isTopic, LEVELS, type Level, type Topic } from '#exercises/drills/topics.ts'
import { load, loadText, namesIn, store } from '../../platform/storage.ts'
import type { BestSession } from '../../session/best-session.ts'
import { sessionName } from '../../session/saved-session.ts'
import { addResults, isCount, loadDrillProgress } from './progress.ts'

export type Outcome = 'solved' | 'gaveUp'

export interface Attempt {
  readonly version: 2
  readonly code: string
  readonly level: Level
  /** The topic that the learner picked. A mixed or shared drill has none. */
  readonly topic?: Topic
  /** In milliseconds since 1970. */
  readonly startedAt: number
  /** The index of the cause of each hint so far. */
  readonly hints: readonly number[]
  /** The causes that were the first unfixed one when the learner asked why. Each counts as one hint. */
  readonly explained: readonly number[]
  readonly outcome?: Outcome
}

export const MAX_ATTEMPTS = 5

const PREFIX = 'drill.'

export const attemptName = (code: string): string => PREFIX + code

export const stageName = (code: string): string => `drills/${code}`

/** Version 1 had no `explained`. */
const VERSIONS: readonly unknown[] = [1, 2]

export function loadAttempt(code: string): Attempt | undefined {
  const { version, level, topic, startedAt, hints, explained, outcome } =
    load<Partial<Attempt>>('localStorage', attemptName(code)) ?? {}
  if (!VERSIONS.includes(version)) return undefined
  return {
    version: 2,
    code,
    level: LEVELS.find((known) => known === level) ?? 1,
    ...(topic !== undefined && isTopic(topic) && { topic }),
    startedAt: isCount(startedAt) ? startedAt : 0,
    hints: Array.isArray(hints) ? hints.filter(isCount) : [],
    explained: Array.isArray(explained) ? explained.filter(isCount) : [],
    ...((outcome === 'solved' || outcome === 'gaveUp') && { outcome }),
  }
}

export function saveAttempt(attempt: Attempt): Attempt {
  store('localStorage', attemptName(attempt.code), attempt)
  return attempt
}

/** Newest first. */
const allAttempts = (): readonly Attempt[] =>
  namesIn('localStorage')
    .flatMap((name) => (name.startsWith(PREFIX) && loadAttempt(name.slice(PREFIX.length))) || [])
    .toSorted((a, b) => b.startedAt - a.startedAt)

export const unfinishedAttempts = (): readonly Attempt[] => allAttempts().filter(({ outcome }) => !outcome)

/** The codes of the drills that the learner has finished or opened, oldest first. */
export function pastDrills(): readonly string[] {
  const opened = allAttempts().map(({ code, startedAt }) => ({ code, at: startedAt }))
  const newestFirst = [...loadDrillProgress().results, ...opened].toSorted((a, b) => b.at - a.at)
  return [...new Set(newestFirst.map(({ code }) => code))].reverse()
}

export function discardAttempt(code: string): void {
  for (const name of [attemptName(code), sessionName(stageName(code))]) store('localStorage', name, undefined)
}

const hasWork = ({ code, hints, explained }: Attempt): boolean =>
  hints.length + explained.length > 0 || loadText('localStorage', sessionName(stageName(code))) !== undefined

const MAX_SOLUTIONS = 30

/**
 * The best session of each drill is stored for handing in. Only those of the latest solved drills are kept. The score
 * decides, because the progress has only the result of the first attempt.
 */
function removeOldSolutions(): void {
  const kept = loadDrillProgress()
    .results.map(({ code }) => `best-settled.drill:${code}`)
    .filter((name) => load<BestSession>('localStorage', name)?.score === 1)
    .slice(-MAX_SOLUTIONS)
  for (const name of namesIn('localStorage')) {
    const code = /^best(?:-settled)?\.drill:(.*)$/.exec(name)?.[1]
    if (code !== undefined && !kept.includes(name) && !loadAttempt(code)) store('localStorage', name, undefined)
  }
}

/** Removes finished attempts, and an untouched one if there is no room. Returns whether another attempt fits. */
function makeRoom(): boolean {
  for (const { code, outcome } of allAttempts()) if (outcome) discardAttempt(code)
  removeOldSolutions()
  const unfinished = unfinishedAttempts()
  if (unfinished.length < MAX_ATTEMPTS) return true
  const untouched = unfinished.findLast((attempt) => !hasWork(attempt))
  if (untouched) discardAttempt(untouched.code)
  return untouched !== undefined
}

/** Continues the unfinished attempt at this drill, or begins one. Undefined if too many others are unfinished. */
export function beginAttempt(code: string, level: Level, topic: Topic | undefined, now: number): Attempt | undefined {
  const earlier = loadAttempt(code)
  if (earlier && !earlier.outcome) return earlier
  if (!makeRoom()) return undefined
  return saveAttempt({ version: 2, code, level, ...(topic && { topic }), startedAt: now, hints: [], explained: [] })
}

/** The cause that a question would count against. Undefined if the question is free: it was asked before, or all is fixed. */
export function causeToExplain({ explained, outcome }: Attempt, fixed: readonly boolean[]): number | undefined {
  const cause = fixed.indexOf(false)
  return outcome || cause < 0 || explained.includes(cause) ? undefined : cause
}

export interface Ending {
  readonly outcome: Outcome
  /** The topic of each cause, and whether it was fixed. */
  readonly topics: readonly Topic[]
  readonly fixed: readonly boolean[]
  readonly at: number
}

/** Records the result. If the learner gave up although every cause was fixed, none of them counts as solved. */
export function endAttempt(attempt: Attempt, { outcome, topics, fixed, at }: Ending): Attempt {
  if (attempt.outcome) return attempt
  const causes = topics.map((topic, index) => ({
    topic,
    hints: [...attempt.hints, ...attempt.explained].filter((cause) => cause === index).length,
    isSolved: outcome === 'solved' || (fixed[index] === true && fixed.includes(false)),
  }))
  addResults([{ code: attempt.code, at, causes }])
  return saveAttempt({ ...attempt, outcome })
}
