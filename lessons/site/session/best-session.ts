/**
 * Keeps the session with the best score of each exercise, so that a solution survives starting over, a later mistake
 * and a new attempt at an exam.
 */
import type { ReplayRecording } from '#engine/cluster/history.ts'
import { load, store, storedNames } from '../platform/storage.ts'
import type { ScoredSession } from './messages.ts'

export interface BestSession {
  /** From 0 to 1. It only selects the session, and is not exported. */
  readonly score: number
  readonly session: ReplayRecording
}

/**
 * `stage` is the name under which the running session is saved. An embed uses it, because it names the embedding page. A score after
 * settling is kept apart, because it is the one that counts in an exam and can be lower than the live score.
 */
export function keepIfBest(stage: string, { score, settled, session }: ScoredSession): void {
  // Review tasks are not handed in.
  if (stage.startsWith('review/')) return
  const name = `${settled ? 'best-settled' : 'best'}.${stage.startsWith('embed.') ? stage : session.preset}`
  // Some tasks are met from the start, so a drill that was only opened has a score.
  if (session.actions.length === 0) return
  if (score <= (load<BestSession>('localStorage', name)?.score ?? 0)) return
  store('localStorage', name, { score, session } satisfies BestSession)
}

/** The storage keys of the course's best sessions, without those of embeds. */
const OF_COURSE = /^best(-settled)?\.(?!embed\.)/

/** By storage key. */
export type BestSessions = Readonly<Record<string, BestSession>>

function isBestSession(value: unknown): value is BestSession {
  const { score, session } = (value ?? {}) as Partial<BestSession>
  return typeof score === 'number' && score > 0 && score <= 1 && typeof session?.preset === 'string'
}

export const isBestSessions = (value: unknown): value is BestSessions =>
  value instanceof Object && Object.entries(value).every(([name, best]) => OF_COURSE.test(name) && isBestSession(best))

export function loadBestSessions(): BestSessions {
  const names = storedNames().filter((name) => OF_COURSE.test(name))
  const stored = names.map((name) => [name, load('localStorage', name)] as const)
  return Object.fromEntries(stored.flatMap(([name, best]) => (isBestSession(best) ? [[name, best]] : [])))
}

/** Keeps the better session of each exercise. Returns whether all were stored. */
export function importBestSessions(imported: BestSessions): boolean {
  const stored = loadBestSessions()
  return Object.entries(imported)
    .filter(([name, { score }]) => score > (stored[name]?.score ?? 0))
    .map(([name, best]) => store('localStorage', name, best))
    .every(Boolean)
}

export function eraseBestSessions(): void {
  for (const name of storedNames()) if (OF_COURSE.test(name)) store('localStorage', name, undefined)
}
