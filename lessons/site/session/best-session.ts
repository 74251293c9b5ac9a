/**
 * Keeps the session with the best score of each exercise, so that a solution survives starting over, a later mistake
 * and a new attempt at an exam.
 */
import type { ReplayRecording } from '#engine/cluster/history.ts'
import { defineStore, fieldsOf, type Store } from '../platform/define-store.ts'
import type { ScoredSession } from './messages.ts'

export interface BestSession {
  /** From 0 to 1. It only selects the session, and is not exported. */
  readonly score: number
  readonly session: ReplayRecording
}

/** An id is `.NAME`, or `-settled.NAME` for a score after settling. The session is validated when it is replayed. */
export const bestSessionStore: Store<BestSession> = defineStore({
  key: 'best*',
  read: (stored) => (typeof fieldsOf(stored).score === 'number' ? (stored as BestSession) : undefined),
})

/**
 * `workspace` is the name under which the running session is saved. An embed uses it, because it names the embedding page. A score after
 * settling is kept apart, because it is the one that counts in an exam and can be lower than the live score.
 */
export function keepIfBest(workspace: string, { score, settled, session }: ScoredSession): void {
  // Review tasks are not handed in.
  if (workspace.startsWith('review/')) return
  const best = bestSessionStore.at(
    `${settled ? '-settled' : ''}.${workspace.startsWith('embed.') ? workspace : session.preset}`,
  )
  // Some tasks are met from the start, so a drill that was only opened has a score.
  if (session.actions.length === 0) return
  if (score > (best.load()?.score ?? 0)) best.save({ score, session })
}
