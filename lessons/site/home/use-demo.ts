/** Connects the live cluster to its worker, and decides when its clock runs. */
import type { RefObject } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import { type Action, type Command, type DemoFrame, type Reply, TICK_MILLIS } from './protocol.ts'

/** `still` is the picture from the build, before the engine is requested. */
export type RunState = 'still' | 'loading' | 'live' | 'paused' | 'broken'

export interface DemoControls {
  readonly frame: DemoFrame
  readonly state: RunState
  /** Also starts or resumes the cluster. */
  readonly perform: (action: Action) => void
  readonly togglePause: () => void
}

export const prefersReducedMotion = (): boolean => matchMedia('(prefers-reduced-motion: reduce)').matches

const savesData = (): boolean =>
  (navigator as { readonly connection?: { readonly saveData?: boolean } }).connection?.saveData === true

/** Whether the element is on the screen, in a visible tab. */
function useIsSeen(element: RefObject<HTMLElement>): boolean {
  const [isOnScreen, setOnScreen] = useState(false)
  const [isHidden, setHidden] = useState(false)
  useEffect(() => {
    const observer = new IntersectionObserver((entries) => setOnScreen(entries.at(-1)!.isIntersecting))
    const update = (): void => setHidden(document.hidden)
    observer.observe(element.current!)
    document.addEventListener('visibilitychange', update)
    update()
    return () => {
      observer.disconnect()
      document.removeEventListener('visibilitychange', update)
    }
  }, [element])
  return isOnScreen && !isHidden
}

interface Engine {
  readonly frame: DemoFrame | undefined
  readonly isBroken: boolean
  readonly send: (command: Command) => void
}

/** The first command starts the worker. Ticks are dropped while it is busy, so a slow device builds up no backlog. */
function useEngine(): Engine {
  const [frame, setFrame] = useState<DemoFrame>()
  const [isBroken, setBroken] = useState(false)
  const worker = useRef<Worker>()
  const unanswered = useRef(0)
  const fail = (message: string): void => {
    console.error(message)
    worker.current?.terminate()
    setBroken(true)
  }
  const start = (): Worker => {
    const started = new Worker(new URL('../worker/worker.ts', import.meta.url), { type: 'module', name: 'home' })
    started.addEventListener('error', ({ message }) => fail(message || 'The engine could not be loaded.'))
    started.addEventListener('message', ({ data }: MessageEvent<Reply>) => {
      unanswered.current--
      if ('frame' in data) setFrame(data.frame)
      else fail(data.error)
    })
    return started
  }
  const send = (command: Command): void => {
    if (command.type === 'tick' && unanswered.current > 0) return
    worker.current ??= start()
    unanswered.current++
    worker.current.postMessage(command)
  }
  return { frame, isBroken, send }
}

export function useDemo(still: DemoFrame, element: RefObject<HTMLElement>): DemoControls {
  const { frame, isBroken, send } = useEngine()
  const [isPlaying, setPlaying] = useState<boolean>()
  const isRunning = useIsSeen(element) && isPlaying && !isBroken
  useEffect(() => {
    if (savesData() || prefersReducedMotion()) return
    const play = (): void => setPlaying((chosen) => chosen ?? true)
    if (document.readyState === 'complete') play()
    else addEventListener('load', play, { once: true })
  }, [])
  useEffect(() => {
    if (!isRunning) return
    const timer = setInterval(() => send({ type: 'tick' }), TICK_MILLIS)
    return () => clearInterval(timer)
  }, [isRunning])
  const [playing, stopped] = frame ? (['live', 'paused'] as const) : (['loading', 'still'] as const)
  return {
    frame: frame ?? still,
    state: isBroken ? 'broken' : isPlaying ? playing : stopped,
    perform: (action) => {
      setPlaying(true)
      send(action)
    },
    togglePause: () => setPlaying(!isPlaying),
  }
}
