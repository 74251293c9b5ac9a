/** How the map moves: Pods fly from one view to the other, and the arrow keys move the focus. */
import type { RefObject } from 'preact'
import { useLayoutEffect, useRef } from 'preact/hooks'

/** The pixels on the screen for each of the element's own. A view is scaled to its pane. */
const zoomOf = (element: HTMLElement): number => element.getBoundingClientRect().width / element.offsetWidth || 1

const podsIn = (map: Element | null): readonly HTMLElement[] => [...(map?.querySelectorAll<HTMLElement>('.pod') ?? [])]

/** Call the result before `view` changes. Each Pod then flies from where it was to its new place. */
export function usePodFlight(map: RefObject<HTMLElement>, view: string): () => void {
  const origins = useRef(new Map<string | undefined, DOMRect>())
  const fly = (): void => {
    const flights = podsIn(map.current).map((pod) => [pod, pod.getBoundingClientRect(), zoomOf(pod)] as const)
    for (const [pod, to, zoom] of flights) {
      const from = origins.current.get(pod.dataset.id)
      if (!from) continue
      const translate = [`${(from.x - to.x) / zoom}px ${(from.y - to.y) / zoom}px`, '0 0']
      pod.animate({ translate, zIndex: [2, 2], opacity: [1, 1] }, { duration: 550, easing: 'ease-in-out' })
    }
    origins.current.clear()
  }
  // The new view has placed its cards by the next frame.
  useLayoutEffect(() => void requestAnimationFrame(fly), [view])
  return () => {
    if (matchMedia('(prefers-reduced-motion: reduce)').matches) return
    origins.current = new Map(podsIn(map.current).map((pod) => [pod.dataset.id, pod.getBoundingClientRect()]))
  }
}

/** Left and right follow the order of reading. Up and down go to the nearest object in that direction. */
export function moveFocus(event: KeyboardEvent): void {
  const from = event.target as HTMLElement
  const all = [...(event.currentTarget as HTMLElement).querySelectorAll<HTMLElement>('.clickable, .why-mark')].filter(
    ({ offsetWidth }) => offsetWidth > 0,
  )
  if (!event.key.startsWith('Arrow') || event.altKey || event.metaKey || !all.includes(from)) return
  event.preventDefault()
  const step = event.key === 'ArrowLeft' || event.key === 'ArrowUp' ? -1 : 1
  if (event.key === 'ArrowLeft' || event.key === 'ArrowRight') {
    all[all.indexOf(from) + step]?.focus()
    return
  }
  const origin = from.getBoundingClientRect()
  const candidates = all.flatMap((element) => {
    const { x, top, bottom } = element.getBoundingClientRect()
    const gap = step > 0 ? top - origin.bottom : origin.top - bottom
    return gap < -1 ? [] : { element, distance: 2 * gap + Math.abs(x - origin.x) }
  })
  candidates.sort((a, b) => a.distance - b.distance)[0]?.element.focus()
}
