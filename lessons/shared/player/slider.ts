/** Makes an element a slider for the pointer and the keyboard. */
import type { JSX } from 'preact'

export interface Scrubber {
  /** In percent of the element's width. */
  readonly toPosition: (position: number) => void
  readonly step: (steps: number) => void
}

const STEPS: Readonly<Record<string, number>> = {
  ArrowLeft: -1,
  ArrowDown: -1,
  ArrowRight: 1,
  ArrowUp: 1,
  PageDown: -10,
  PageUp: 10,
  Home: Number.NEGATIVE_INFINITY,
  End: Number.POSITIVE_INFINITY,
}

export function sliderAttributes(
  scrubber: Scrubber,
  position: number,
  text: string,
): JSX.HTMLAttributes<HTMLDivElement> {
  function scrub({ currentTarget, clientX, pointerId }: JSX.TargetedPointerEvent<HTMLDivElement>): void {
    if (!currentTarget.hasPointerCapture(pointerId)) return
    const { left, width } = currentTarget.getBoundingClientRect()
    scrubber.toPosition((100 * (clientX - left)) / width)
  }
  return {
    role: 'slider',
    tabIndex: 0,
    'aria-valuenow': Math.round(position),
    'aria-valuetext': text,
    onPointerMove: scrub,
    onPointerDown(event): void {
      event.currentTarget.setPointerCapture(event.pointerId)
      scrub(event)
    },
    onKeyDown(event): void {
      const steps = STEPS[event.key]
      if (!steps || event.altKey || event.metaKey || event.ctrlKey) return
      event.preventDefault()
      scrubber.step(steps)
    },
  }
}
