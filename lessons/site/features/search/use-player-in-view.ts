/** Scrolls to the player of a search that the reader is waiting for. A restored search does not move the page. */
import { useCallback, useLayoutEffect, useRef } from 'preact/hooks'

/** After any of these, the reader decides what is in view. */
const READER_EVENTS = ['wheel', 'pointerdown', 'keydown'] as const

/** Returns the `ref` for the element in which the player appears. */
export function usePlayerInView(isSearching: boolean): (view: HTMLElement | null) => void {
  const isFollowing = useRef(false)
  const stopWatching = useRef<() => void>()
  useLayoutEffect(() => {
    if (isSearching) isFollowing.current = true
  }, [isSearching])
  return useCallback((view: HTMLElement | null) => {
    stopWatching.current?.()
    if (!view) return
    const listening = new AbortController()
    const options = { capture: true, passive: true, signal: listening.signal }
    for (const type of READER_EVENTS) addEventListener(type, () => (isFollowing.current = false), options)
    // Later verdicts above the player move it again.
    const observer = new ResizeObserver(() => {
      const behavior = matchMedia('(prefers-reduced-motion: reduce)').matches ? 'instant' : 'smooth'
      if (isFollowing.current) view.querySelector('.player')?.scrollIntoView({ block: 'nearest', behavior })
    })
    observer.observe(view)
    stopWatching.current = () => {
      listening.abort()
      observer.disconnect()
    }
  }, [])
}
