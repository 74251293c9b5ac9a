/**
 * Who did what in a recorded run, and who waited for what. These are the acts and waits of `cluster/acts/act.ts`, with times that count
 * from the start of the run. Their fields have other names, because the report masks no secret under the keys `name` and `action`.
 */
import type { Action, Actor, WaitReason } from '../../../cluster/acts/act.ts'
import type { Millis } from '../../../std/time.ts'

export interface Involvement {
  readonly role: Actor['role']
  /** The name of the controller, or the node of a kubelet. */
  readonly actor: string
  /** The kind of the object that is concerned. */
  readonly kind: string
  /** That of a Pod or a node is the label of its track in the frames. */
  readonly label: string
}

export interface RecordedAct extends Involvement {
  readonly at: Millis
  readonly does: Action
}

export interface RecordedWait extends Involvement {
  readonly reason: WaitReason
  /** The ends of the countdown. A wait without one has `NO_DEADLINE` as its `until`. */
  readonly since: Millis
  readonly until: Millis
  /** When the actor was first seen to wait, which may be after `since`. */
  readonly at: Millis
  /** When it stopped waiting, which may be before `until`. */
  readonly endedAt: Millis
}

export interface RunActivity {
  /** In the order of time. */
  readonly acts: readonly RecordedAct[]
  /** In the order in which they began. */
  readonly waits: readonly RecordedWait[]
  /** How many acts and waits were left out because of `ACTIVITY_LIMITS`. */
  readonly omitted: number
}

/** The most that is kept of one run, which limits the size of the report. */
export const ACTIVITY_LIMITS = { acts: 300, waits: 300 } as const
