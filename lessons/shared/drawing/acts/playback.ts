/**
 * Slows a run down for the reader. After `kubectl scale`, a controller creates a Pod, the scheduler binds it and a kubelet starts it, all
 * within milliseconds. A figure computes a scene for each of these acts at once, and queues them here. Each act is then shown for 1.25 s
 * before the next one may follow, so the pace changes no result.
 *
 * An entry of the queue is a cue. These functions are pure, and `use-playback.ts` adds the timer. All times here are real ones.
 */
import type { Millis } from '#engine/std/time.ts'

export interface Cue<Scene> {
  readonly scene: Scene
  /** It shows an act, or the reader's input that sets off the acts. Other cues only show that time has passed. */
  readonly isAct: boolean
}

export interface Playback<Scene> {
  /** The acts that were shown, the present cue, and those that follow. */
  readonly cues: readonly Cue<Scene>[]
  readonly position: number
  /** When an act was last shown. */
  readonly actShownAt: Millis
}

/** Long enough to read a message. */
export const ACT_MILLIS: Millis = 1250

/** How far back the reader can step. */
const MAX_PAST_ACTS = 40

export const NO_PLAYBACK: Playback<never> = { cues: [], position: -1, actShownAt: -Infinity }

/** Whether some cues have not been shown yet. */
export const isBehind = ({ cues, position }: Playback<unknown>): boolean => position < cues.length - 1

/** How long the next cue has to wait. */
export const delayOfNext = ({ cues, position, actShownAt }: Playback<unknown>, now: Millis): Millis =>
  cues[position + 1]?.isAct ? Math.max(0, actShownAt + ACT_MILLIS - now) : 0

export const movedTo = <Scene>(playback: Playback<Scene>, position: number, now: Millis): Playback<Scene> => ({
  ...playback,
  position,
  actShownAt: playback.cues[position]?.isAct ? now : playback.actShownAt,
})

/** Shows the next cue if it is due. */
export const advanced = <Scene>(playback: Playback<Scene>, now: Millis): Playback<Scene> =>
  isBehind(playback) && delayOfNext(playback, now) === 0 ? movedTo(playback, playback.position + 1, now) : playback

/** Adds cues at the end. Of those that have been shown, only the latest acts are kept. */
export function withCues<Scene>(playback: Playback<Scene>, added: readonly Cue<Scene>[]): Playback<Scene> {
  const { cues, position } = playback
  if (position < 0) return { ...playback, cues: [...cues, ...added] }
  const pastActs = cues
    .slice(0, position)
    .filter(({ isAct }) => isAct)
    .slice(-MAX_PAST_ACTS)
  return { ...playback, cues: [...pastActs, ...cues.slice(position), ...added], position: pastActs.length }
}

/**
 * The position of the act before the one that the reader sees, or -1. An act stays in view for a while after its own cue, and
 * `showsAct` tells whether that is so in a scene.
 */
export function previousAct<Scene>({ cues, position }: Playback<Scene>, showsAct: (scene: Scene) => boolean): number {
  const actBefore = (limit: number): number => cues.findLastIndex(({ isAct }, index) => isAct && index < limit)
  const present = cues[position]
  const isLingering = present !== undefined && !present.isAct && showsAct(present.scene)
  return actBefore(isLingering ? actBefore(position) : position)
}

/** The position of the next act that is already known, or -1. */
export const nextAct = ({ cues, position }: Playback<unknown>): number =>
  cues.findIndex(({ isAct }, index) => isAct && index > position)
