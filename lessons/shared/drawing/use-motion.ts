/** Lets a box slide to its new place, so that the eye can follow it. The layout is final at once, and only its look catches up. */
import type { RefObject } from 'preact'
import { useLayoutEffect, useRef } from 'preact/hooks'
import { prefersReducedMotion } from '../reduced-motion.ts'
import type { Layout } from './layout.ts'
import { middleOf, type Place } from './routes.ts'

const TIMING: KeyframeAnimationOptions = { duration: 350, easing: 'ease-out' }

/** If more boxes change at once, movement explains nothing, and costs frames. */
const MAX_MOVING_BOXES = 12

/** The keyframes of a box that has appeared or moved. Undefined if it has stayed. */
function keyframesOf(earlier: Place | undefined, place: Place): Keyframe[] | undefined {
  if (!earlier) return [{ transform: 'translateY(-10px)' }, { transform: 'none' }]
  const across = middleOf(earlier) - middleOf(place)
  const down = earlier.y - place.y
  if (Math.hypot(across, down) < 1) return undefined
  return [{ transform: `translate(${across}px, ${down}px)` }, { transform: 'none' }]
}

export function useMotion(element: RefObject<HTMLElement>, layout: Layout): void {
  const previous = useRef(layout)
  useLayoutEffect(() => {
    const earlier = previous.current
    previous.current = layout
    if (earlier === layout || earlier.width !== layout.width) return
    const moves = new Map<string | undefined, Keyframe[]>()
    for (const [id, place] of layout.places) {
      const keyframes = keyframesOf(earlier.places.get(id), place)
      if (keyframes) moves.set(id, keyframes)
    }
    if (moves.size === 0 || moves.size > MAX_MOVING_BOXES || prefersReducedMotion()) return
    for (const item of element.current!.querySelectorAll<SVGElement>('[data-item]')) {
      const keyframes = moves.get(item.dataset.item)
      if (keyframes) item.animate(keyframes, TIMING)
    }
  }, [layout])
}
