/** Which of the worker's scenes the map shows, and what moves it on. All times here are real ones. */
import type { Millis } from '#engine/std/time.ts'
import { isBehind, movedTo, NO_PLAYBACK, type Playback, withCues } from '#shared/drawing/acts/playback.ts'
import type { MapScene } from './model.ts'

export interface Progress {
  readonly playback: Playback<MapScene>
  /** Only a `live` map asks the worker for more. A `held` one stays at the step that the learner has chosen. */
  readonly mode: 'live' | 'playing' | 'held'
}

export const NO_PROGRESS: Progress = { playback: NO_PLAYBACK, mode: 'live' }

export const latestScene = ({ playback }: Progress): MapScene | undefined => playback.cues.at(-1)?.scene

const inputOf = (scene: MapScene | undefined): number | undefined => scene?.activity?.input?.factCount

/** Shows the first of the scenes. The learner can step back as far as the start of their input. */
export function withScenes(progress: Progress, scenes: readonly MapScene[], now: Millis): Progress {
  const earlier = inputOf(latestScene(progress)) === inputOf(scenes[0]) ? progress.playback : NO_PLAYBACK
  const cues = scenes.map((scene) => ({ scene, isAct: scene.activity?.isActing ?? false }))
  const playback = withCues({ ...earlier, position: earlier.cues.length - 1 }, cues)
  return { playback: movedTo(playback, playback.position + 1, now), mode: cues[0]!.isAct ? 'playing' : 'live' }
}

/** What follows once a step has been shown for long enough. */
export const afterStep = ({ playback }: Progress, now: Millis): Progress =>
  isBehind(playback)
    ? { playback: movedTo(playback, playback.position + 1, now), mode: 'playing' }
    : { playback, mode: 'live' }

/** A position of -1 means that there is no further step, and the map then follows the cluster again. */
export const steppedTo = ({ playback }: Progress, position: number, now: Millis): Progress =>
  position < 0 ? { playback, mode: 'live' } : { playback: movedTo(playback, position, now), mode: 'held' }
