/** Decides when a figure's clock runs, and which of its frames the reader sees. */
import type { RefObject } from 'preact'
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'
import { usePlayback } from '#shared/drawing/acts/use-playback.ts'
import type { Language } from '../../../platform/language.ts'
import { prefersReducedMotion, savesData } from '../../../platform/preferences.ts'
import { whenReaderActs } from '../../../platform/reader.ts'
import type { Figure } from '../file/figure.ts'
import { type Frame, type Input, TICK_MILLIS } from '../protocol.ts'
import { useIsBeingRead, useIsSeen } from './use-attention.ts'
import { type FrameSource, useConnection } from './use-connection.ts'

/** `still` is the first frame, before the engine is requested. */
export type PlayerState = 'still' | 'loading' | 'live' | 'paused' | 'finished' | 'broken'

export interface Player {
  readonly frame: Frame
  readonly state: PlayerState
  /** The frame is from the recorded opening, and the engine has not taken over yet. */
  readonly isRecorded?: boolean
  /** The reader has used a control, and the engine has not loaded yet. */
  readonly isOutdated?: boolean
  readonly error: string | undefined
  /** Also starts or resumes the clock. */
  readonly perform: (input: Input) => void
  readonly togglePause: () => void
  /** Each shows one act of the figure's actors, and pauses there. Undefined if there is no such act. */
  readonly toPreviousAct?: (() => void) | undefined
  readonly toNextAct?: (() => void) | undefined
  readonly openInTerminal: () => void
}

function stateOf(frame: Frame | undefined, isPlaying: boolean, isBehind: boolean): PlayerState {
  if (!frame) return isPlaying ? 'loading' : 'still'
  if (frame.isFinished && !isBehind) return 'finished'
  return isPlaying ? 'live' : 'paused'
}

/** Calls `play` when the reader has reached the figure and the page has loaded, unless they prefer less motion or data. */
function useAutoplay(element: RefObject<HTMLElement>, play: () => void): void {
  const isBeingRead = useIsBeingRead(element)
  useEffect(() => {
    if (!isBeingRead || savesData() || prefersReducedMotion()) return
    if (document.readyState === 'complete') play()
    else addEventListener('load', play, { once: true })
  }, [isBeingRead])
}

/** A figure that leaves the screen within this time was only scrolled past. */
const GLANCE_MILLIS = 300

/** Calls `preload` once. A reader who only looks at the page, or scrolls past, does not download the code of the controls. */
function usePreload(isAttended: boolean, preload: () => void): void {
  const [hasReaderActed, setHasReaderActed] = useState(false)
  const isDone = useRef(false)
  useEffect(() => void whenReaderActs().then(() => setHasReaderActed(true)), [])
  useEffect(() => {
    if (!isAttended || !hasReaderActed || isDone.current) return
    const timer = setTimeout(() => {
      isDone.current = true
      preload()
    }, GLANCE_MILLIS)
    return () => clearTimeout(timer)
  }, [isAttended, hasReaderActed])
}

/** Calls `tick` regularly while the figure plays and can be seen. */
function useTicks(isSeen: boolean, state: PlayerState, tick: () => void): void {
  const isRunning = isSeen && (state === 'live' || state === 'loading')
  useEffect(() => {
    if (!isRunning) return
    const timer = setInterval(tick, TICK_MILLIS)
    return () => clearInterval(timer)
  }, [isRunning])
}

/** `untilAct` plays until the next act of an actor, and pauses there. */
type Playing = boolean | 'untilAct'

export function usePlayer(
  figure: Figure,
  still: Frame,
  language: Language,
  element: RefObject<HTMLElement>,
  openingUrl?: string,
): Player {
  const [source, setSource] = useState<FrameSource>()
  const [playing, setPlaying] = useState<Playing>()
  const [hasInput, setHasInput] = useState(false)
  const isPlaying = Boolean(playing)
  const isSeen = useIsSeen(element)
  const playback = usePlayback<Frame>(isSeen && isPlaying, ({ activity }) => activity?.isActing === true)
  const onFrame = (frame: Frame, from: FrameSource): void => {
    setSource(from)
    playback.add(frame.moments ?? [], frame, frame.followsInput)
  }
  const { send, openInTerminal, error } = useConnection({ figure, still, language, openingUrl, onFrame })
  const perform = (input: Input): void => {
    setPlaying(true)
    setHasInput(true)
    send(input)
  }

  const frame = playback.cue?.scene
  const validFrame = hasInput && source !== 'engine' ? undefined : frame
  const state = error === undefined ? stateOf(validFrame, isPlaying, playback.isBehind) : 'broken'
  useAutoplay(element, () => setPlaying((chosen) => chosen ?? true))
  // Simulated time stands still while the reader is shown the acts of one tick.
  useTicks(isSeen && !playback.isBehind, state, () => send({ type: 'tick' }))
  usePreload(isSeen && state !== 'still' && state !== 'broken', () => send({ type: 'preload' }))
  useLayoutEffect(() => {
    if (playing === 'untilAct' && playback.cue?.isAct) setPlaying(false)
  }, [playback.cue])

  const pausingAt = (step: () => void) => (): void => {
    setPlaying(false)
    step()
  }
  const playUntilAct = state === 'finished' ? undefined : (): void => setPlaying('untilAct')
  return {
    frame: frame ?? still,
    isRecorded: source === 'recording',
    isOutdated: hasInput && state === 'loading',
    state,
    error,
    perform,
    togglePause: () => (state === 'finished' ? perform({ type: 'reset' }) : setPlaying(!isPlaying)),
    toPreviousAct: playback.toPreviousAct && pausingAt(playback.toPreviousAct),
    toNextAct: playback.toNextAct ? pausingAt(playback.toNextAct) : playUntilAct,
    openInTerminal,
  }
}
