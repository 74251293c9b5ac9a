/** What the worker tells the map about who did what since the learner's last command. */
import type { Wait } from '#engine/cluster/acts/act.ts'
import type { Millis } from '#engine/std/time.ts'
import type { ActStep } from '#shared/drawing/acts/steps.ts'
import type { Input } from '../../../session/worker/last-input.ts'
import type { MapObjects } from '../model.ts'

export interface MapActivity {
  readonly input: Input | undefined
  readonly now: Millis
  /** The latest steps since the input, oldest first. */
  readonly steps: readonly ActStep[]
  /** The last step is being played. */
  readonly isActing: boolean
  /** Something other than the learner's command has acted since the input, even if the map does not show that act. */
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
