/** What the worker tells the map about who did what since the learner's last command. */
import type { Wait } from '#engine/cluster/acts/act.ts'
import type { Millis } from '#engine/std/time.ts'
import type { ActStep } from '#shared/drawing/acts/steps.ts'
import type { Input } from '../../../session/worker/last-input.ts'
import type { MapObjects } from '../model.ts'

/** Controllers react to a write well within this time. */
export const REACTION_TIME: Millis = 1000

export interface MapActivity {
  readonly input: Input | undefined
  readonly now: Millis
  /** The latest steps since the input, oldest first. */
  readonly steps: readonly ActStep[]
  /** The last step is being played. */
  readonly isActing: boolean
  /** A part of Kubernetes has acted just after one of the steps, even if the map does not show that act. */
  readonly hasReaction: boolean
  readonly waits: readonly Wait[]
  /** The steps cover the facts up to this number. */
  readonly factCount: number
}

/** One moment of the cluster, as the map draws it. */
export interface MapScene {
  readonly objects: MapObjects
  /** Undefined where the map shows no actors, as in an exam. */
  readonly activity?: MapActivity | undefined
}
