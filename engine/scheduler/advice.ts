/** Hooks through which a configured scheduler adds extenders and opportunistic batching to the scheduling cycle. */
import type { AtClient } from '../client/component.ts'
import type { Outcome, Situation } from './attempt.ts'
import type { Incoming } from './incoming.ts'
import type { Candidate } from './preemption.ts'

export interface Failed {
  readonly error: string
}

export interface Advice {
  /** Replaces the default `schedulePod`. */
  readonly attempt: (situation: Situation, incoming: Incoming) => Outcome
  /** Lets extenders filter the preemption candidates. */
  readonly spare: (
    situation: Situation,
    incoming: Incoming,
    candidates: readonly Candidate[],
  ) => readonly Candidate[] | Failed
}

export interface AtScheduler extends AtClient {
  readonly advice?: Advice
}
