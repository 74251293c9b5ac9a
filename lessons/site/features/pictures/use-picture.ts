/**
 * Hooks that keep a picture's data current while it is on the screen. The data is queried from the simulator's web worker whenever a frame
 * (a state update from that worker) reports a change.
 */
import type { RefObject } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { isStopped } from '../../platform/failures.ts'
import { queriesOf } from '../../session/cluster-worker.ts'
import { getState, subscribe } from '../../session/state.ts'
import { useUiState } from '../../session/use-ui-state.ts'
import type { PictureName } from './names.ts'
import type { PictureOptions, PictureResult } from './picture.ts'

const picturesQueries = queriesOf<typeof import('./queries.ts')>('pictures/queries')

const MIN_INTERVAL_MILLIS = 250
const MAX_INTERVAL_MILLIS = 2000
/** The pause after a query is this many times its duration, so that a picture cannot starve the simulation. */
const PAUSE_FACTOR = 4

/** The width of an element's content, and whether any of it is on the screen. */
export function useViewport(ref: RefObject<HTMLElement>): { readonly width: number; readonly isVisible: boolean } {
  const [width, setWidth] = useState(0)
  const [isVisible, setVisible] = useState(false)
  useEffect(() => {
    const resize = new ResizeObserver((entries) => setWidth(Math.floor(entries.at(-1)!.contentRect.width)))
    const intersection = new IntersectionObserver((entries) => setVisible(entries.at(-1)!.isIntersecting), {
      rootMargin: '200px',
    })
    for (const observer of [resize, intersection]) observer.observe(ref.current!)
    return () => {
      for (const observer of [resize, intersection]) observer.disconnect()
    }
  }, [])
  return { width, isVisible }
}

/** Calls `refresh` now and whenever the viewed world changes, with one call at a time. Returns a function that stops it. */
function followWorld(refresh: () => Promise<void>): () => void {
  let drawn: string | undefined
  let isBusy = false
  let hasEnded = false
  const check = async (): Promise<void> => {
    const { frame, actionCount } = getState()
    const version = frame && `${frame.now} ${frame.factCount} ${actionCount}`
    if (hasEnded || isBusy || version === undefined || version === drawn) return
    drawn = version
    isBusy = true
    const started = performance.now()
    await refresh()
    const pause = Math.min(
      Math.max((performance.now() - started) * PAUSE_FACTOR, MIN_INTERVAL_MILLIS),
      MAX_INTERVAL_MILLIS,
    )
    await new Promise((resolve) => setTimeout(resolve, pause))
    isBusy = false
    void check()
  }
  const unsubscribe = subscribe(() => void check())
  void check()
  return () => {
    hasEnded = true
    unsubscribe()
  }
}

interface PictureQueryState {
  readonly result?: PictureResult<unknown>
  readonly error?: string
}

export function usePictureData(name: PictureName, options: PictureOptions, isActive: boolean): PictureQueryState {
  const [answer, setAnswer] = useState<PictureQueryState>({})
  // The loop restarts with the cluster.
  const isOpening = useUiState((state) => state.opening)
  useEffect(() => {
    if (!isActive || isOpening) return
    let isCurrent = true
    const stop = followWorld(async () => {
      const next = await picturesQueries.picture(name, options).then(
        (result) => ({ result }),
        (error: Error) => (isStopped(error) ? {} : { error: error.message }),
      )
      if (isCurrent) setAnswer(next)
    })
    return () => {
      isCurrent = false
      stop()
    }
  }, [name, JSON.stringify(options), isActive, isOpening])
  return answer
}
