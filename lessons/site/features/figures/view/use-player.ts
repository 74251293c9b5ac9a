/** Decides when a figure's clock runs, and passes the reader's inputs to its worker. */
import type { RefObject } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import type { ReplayRecording } from '#engine/cluster/history.ts'
import type { Language } from '../../../platform/language.ts'
import { pathTo } from '../../../platform/paths.ts'
import { prefersReducedMotion, savesData } from '../../../platform/preferences.ts'
import { whenReaderActs } from '../../../platform/reader.ts'
import type { Figure } from '../file/figure.ts'
import { type Frame, type Input, TICK_MILLIS, type WorkerReply } from '../protocol.ts'
import { connectFigure, type FigureRequest } from './connection.ts'
import { downloadOpening, playOpening } from './play.ts'
import { useIsBeingRead, useIsSeen } from './use-attention.ts'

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
  readonly openInTerminal: () => void
}

async function showInPlayground(tab: Window | null, recording: ReplayRecording, language: Language): Promise<void> {
  const { linkFor } = await import('#shared/share-link.ts')
  const link = await linkFor(recording, new URL(pathTo(language, 'playground'), location.href).href)
  const target = tab ?? window
  target.location.href = link
}

function stateOf(frame: Frame | undefined, isPlaying: boolean | undefined): PlayerState {
  if (!frame) return isPlaying ? 'loading' : 'still'
  if (frame.isFinished) return 'finished'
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

export function usePlayer(
  figure: Figure,
  still: Frame,
  language: Language,
  element: RefObject<HTMLElement>,
  openingUrl?: string,
): Player {
  const [recordedFrame, setRecordedFrame] = useState<Frame>()
  const [frame, setFrame] = useState<Frame>()
  const [error, setError] = useState<string>()
  const [isPlaying, setPlaying] = useState<boolean>()
  const [hasInput, setHasInput] = useState(false)
  const connection = useRef<(request: FigureRequest) => void>()
  const newTabs = useRef<(Window | null)[]>([])
  const fail = (message: string): void => {
    setError(message)
    for (const tab of newTabs.current.splice(0)) tab?.close()
  }
  const onReply = (reply: WorkerReply): void => {
    if ('frame' in reply) setFrame(reply.frame)
    else if ('error' in reply) fail(reply.error)
    else
      showInPlayground(newTabs.current.shift() ?? null, reply.recording, language).catch((cause) =>
        setError(String(cause)),
      )
  }
  const connect = (): ((request: FigureRequest) => void) =>
    openingUrl === undefined
      ? connectFigure(figure, onReply)
      : playOpening({
          still,
          download: () => downloadOpening(openingUrl),
          connect: (listener) => connectFigure(figure, listener),
          onRecordedFrame: setRecordedFrame,
          onReply,
        })
  const send = (request: FigureRequest): void => {
    connection.current ??= connect()
    connection.current(request)
  }
  const perform = (input: Input): void => {
    setPlaying(true)
    setHasInput(true)
    send(input)
  }

  const validFrame = hasInput ? frame : (frame ?? recordedFrame)
  const state = error === undefined ? stateOf(validFrame, isPlaying) : 'broken'
  useAutoplay(element, () => setPlaying((chosen) => chosen ?? true))
  const isSeen = useIsSeen(element)
  useTicks(isSeen, state, () => send({ type: 'tick' }))
  usePreload(isSeen && state !== 'still' && state !== 'broken', () => send({ type: 'preload' }))

  return {
    frame: frame ?? recordedFrame ?? still,
    isRecorded: !frame && recordedFrame !== undefined,
    isOutdated: hasInput && state === 'loading',
    state,
    error,
    perform,
    togglePause: () => (state === 'finished' ? perform({ type: 'reset' }) : setPlaying(!isPlaying)),
    openInTerminal: () => {
      // A browser opens a tab only during the click, which is before the link is known.
      newTabs.current.push(open('', '_blank'))
      send({ type: 'record' })
    },
  }
}
