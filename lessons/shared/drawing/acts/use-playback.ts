/**
 * Adds the timer to `playback.ts`. It shows the queued scenes of a run one after the other, slowly enough to read what each controller
 * does, and lets the reader step back and forth. A cue is one scene in that queue.
 */
import { useEffect, useState } from 'preact/hooks'
import { prefersReducedMotion } from '../../reduced-motion.ts'
import {
  advanced,
  type Cue,
  delayOfNext,
  isBehind,
  movedTo,
  NO_PLAYBACK,
  nextAct,
  type Playback,
  previousAct,
  withCues,
} from './playback.ts'

export interface PlaybackControls<Scene> {
  /** Undefined until the first cue has arrived. */
  readonly cue: Cue<Scene> | undefined
  /** Some cues have not been shown yet. */
  readonly isBehind: boolean
  /** Adds the scenes of some acts, and the scene that follows them. With `startsOver`, they replace all earlier ones. */
  readonly add: (acts: readonly Scene[], latest: Scene, startsOver: boolean) => void
  /** Each is undefined if no such act is known. */
  readonly toPreviousAct: (() => void) | undefined
  readonly toNextAct: (() => void) | undefined
}

/** `showsAct` tells whether a scene that follows an act still shows that act. */
export function usePlayback<Scene>(
  isPlaying: boolean,
  showsAct: (scene: Scene) => boolean = () => false,
): PlaybackControls<Scene> {
  const [playback, setPlayback] = useState<Playback<Scene>>(NO_PLAYBACK)
  useEffect(() => {
    if (!isPlaying || !isBehind(playback)) return undefined
    const showNext = (): void =>
      setPlayback((last) => (last === playback ? movedTo(last, last.position + 1, performance.now()) : last))
    const timer = setTimeout(showNext, delayOfNext(playback, performance.now()))
    return () => clearTimeout(timer)
  }, [playback, isPlaying])

  function add(acts: readonly Scene[], latest: Scene, startsOver: boolean): void {
    const actCues = prefersReducedMotion() ? [] : acts.map((scene) => ({ scene, isAct: true }))
    const cues = [...actCues, { scene: latest, isAct: false }]
    setPlayback((last) => {
      const added = withCues(startsOver ? NO_PLAYBACK : last, cues)
      // A reader who has stepped back stays there.
      return startsOver || !isBehind(last) ? advanced(added, performance.now()) : added
    })
  }
  const stepperTo = (find: (from: Playback<Scene>) => number): (() => void) | undefined => {
    if (find(playback) < 0) return undefined
    return () => setPlayback((last) => (find(last) < 0 ? last : movedTo(last, find(last), performance.now())))
  }
  return {
    cue: playback.cues[playback.position],
    isBehind: isBehind(playback),
    add,
    toPreviousAct: stepperTo((from) => previousAct(from, showsAct)),
    toNextAct: stepperTo(nextAct),
  }
}
