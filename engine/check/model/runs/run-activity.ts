/**
 * Who did what in a recorded run, and who waited for what. An act is something that a part of Kubernetes has done, such
 * as a controller creating a Pod, and a wait is a pause such as a back-off.
 *
 * These types mirror those of `cluster/acts/act.ts`, with times that count from the start of the run. They have `actor`
 * and `does` in place of `name` and `action`, because the report masks no secret under those two keys.
 */
import type { Action, Actor, WaitReason } from '../../../cluster/acts/act.ts'
import type { Millis } from '../../../std/time.ts'

/** The component that acts or waits, and the object that this concerns. */
export interface Involvement {
  readonly role: Actor['role']
  /** The name of the controller, or the node of a kubelet. */
  readonly actor: string
  /** The kind of the object that is concerned. */
  readonly kind: string
  /** The name of that object. For a Pod or a node, it is the label under which the frames of the run have its states. */
  readonly label: string
}

export interface RecordedAct extends Involvement {
  readonly at: Millis
  readonly does: Action
}

export interface RecordedWait extends Involvement {
  readonly reason: WaitReason
  /**
   * `since` and `until` are the start and the end of the countdown. A wait without one has `NO_DEADLINE` as its
   * `until`.
   */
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
