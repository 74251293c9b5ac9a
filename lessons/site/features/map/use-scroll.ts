/** Keeps a map that is higher than its pane from hiding a fault. */
import type { RefObject } from 'preact'
import { useEffect } from 'preact/hooks'

/** The line of text that each unhealthy object has. */
export const PROBLEM_MARKS = '.map .symptoms, .map :is(.part.down, .missing-service) .detail'

/** The cards may move just after the map has opened. */
const SETTLE_MILLIS = 400
const MARGIN = 20

/** Scrolls to the first fault, unless the user is at work on the map, and sets `data-more` while there is more below. */
export function useScroll(element: RefObject<HTMLElement>, hasProblem: boolean, width: number): void {
  useEffect(() => {
    const map = element.current!
    const mark = (): void => {
      map.toggleAttribute('data-more', map.scrollHeight - map.scrollTop - map.clientHeight > MARGIN)
    }
    const observer = new ResizeObserver(mark)
    for (const box of [map, ...map.children]) observer.observe(box)
    map.onscroll = mark
    return () => observer.disconnect()
  })
  useEffect(() => {
    const timer = setTimeout(() => {
      const map = element.current
      const first = map?.querySelector(PROBLEM_MARKS)
      if (!map || !first || map.matches(':hover, :focus-within')) return
      map.scrollTop += Math.max(0, first.getBoundingClientRect().bottom + MARGIN - map.getBoundingClientRect().bottom)
    }, SETTLE_MILLIS)
    return () => clearTimeout(timer)
  }, [hasProblem, width])
}
