/**
 * The drills that the learner has opened. Each attempt is stored under its own key, next to its terminal session. Only a
 * few are kept, and one with unfinished work is removed only at the learner's request.
 */
import { isTopic, LEVELS, type Level, type Topic } from '#exercises/drills/topics.ts'
import { defineStore, type Store } from '../../platform/define-store.ts'
import { isCount } from '../../platform/shapes.ts'
import { bestSessionStore } from '../../session/best-session.ts'
import { sessionStore } from '../../session/saved-session.ts'
import { addResults, loadDrillProgress } from './progress.ts'

export type Outcome = 'solved' | 'gaveUp'

export interface Attempt {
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

export const workspaceName = (code: string): string => `drills/${code}`

/** Version 1 had no `explained`. The id of an entry is the drill's code. */
export const attemptStore: Store<Omit<Attempt, 'code'>> = defineStore({ key: 'drill.*', version: 2, read: readAttempt })

function readAttempt(stored: unknown): Omit<Attempt, 'code'> {
  const { level, topic, startedAt, hints, explained, outcome } = stored as Partial<Attempt>
  return {
    level: LEVELS.find((known) => known === level) ?? 1,
    ...(topic !== undefined && isTopic(topic) && { topic }),
    startedAt: isCount(startedAt) ? startedAt : 0,
    hints: Array.isArray(hints) ? hints.filter(isCount) : [],
    explained: Array.isArray(explained) ? explained.filter(isCount) : [],
    ...((outcome === 'solved' || outcome === 'gaveUp') && { outcome }),
  }
}

export function loadAttempt(code: string): Attempt | undefined {
  const stored = attemptStore.at(code).load()
  return stored && { code, ...stored }
}

export function saveAttempt(attempt: Attempt): Attempt {
  attemptStore.at(attempt.code).save(attempt)
  return { code: attempt.code, ...attemptStore.tagged(attempt) }
}

/** Newest first. */
const allAttempts = (): readonly Attempt[] =>
  attemptStore
    .ids()
    .flatMap((code) => loadAttempt(code) ?? [])
    .toSorted((a, b) => b.startedAt - a.startedAt)

export const unfinishedAttempts = (): readonly Attempt[] => allAttempts().filter(({ outcome }) => !outcome)

/** The codes of the drills that the learner has finished or opened, oldest first. */
export function pastDrills(): readonly string[] {
  const opened = allAttempts().map(({ code, startedAt }) => ({ code, at: startedAt }))
  const newestFirst = [...loadDrillProgress().results, ...opened].toSorted((a, b) => b.at - a.at)
  return [...new Set(newestFirst.map(({ code }) => code))].reverse()
}

export function discardAttempt(code: string): void {
  attemptStore.at(code).save(undefined)
  sessionStore.at(workspaceName(code)).save(undefined)
}

const hasWork = ({ code, hints, explained }: Attempt): boolean =>
  hints.length + explained.length > 0 || sessionStore.at(workspaceName(code)).text() !== undefined

const MAX_SOLUTIONS = 30

/**
 * The best session of each drill is stored for handing in. Only those of the latest solved drills are kept. The score
 * decides, because the progress has only the result of the first attempt.
 */
function removeOldSolutions(): void {
  const kept = loadDrillProgress()
    .results.map(({ code }) => `-settled.drill:${code}`)
    .filter((id) => bestSessionStore.at(id).load()?.score === 1)
    .slice(-MAX_SOLUTIONS)
  for (const id of bestSessionStore.ids()) {
    const code = /^(?:-settled)?\.drill:(.*)$/.exec(id)?.[1]
    if (code !== undefined && !kept.includes(id) && !loadAttempt(code)) bestSessionStore.at(id).save(undefined)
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
  return saveAttempt({ code, level, ...(topic && { topic }), startedAt: now, hints: [], explained: [] })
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
