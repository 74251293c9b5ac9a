/** Lets a view fit itself to the map's pane. */
import type { RefObject } from 'preact'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import type { Size } from './layout/drawing.ts'

/** Space is held for longer while Pods are starting, ending or missing. */
const holdMillis = (view: HTMLElement): number =>
  view.querySelector('.revision, .shape-pod:not(.ready, .done)') ? 8000 : 400

const BOTTOM_PADDING = 8

function roomFor(view: HTMLElement): Size {
  const height = view.parentElement!.clientHeight - view.offsetTop - BOTTOM_PADDING
  return { width: view.clientWidth, height }
}

/**
 * Calls `arrange` when the view's text, its room or its `subject` has changed. While only Pods change, `holds` is true, and the view should
 * give up no space that it may need again. A last call without it follows once they are quiet.
 */
export function useFit(
  subject: string,
  arrange: (view: HTMLElement, room: Size, holds: boolean) => void,
): RefObject<HTMLDivElement> {
  const element = useRef<HTMLDivElement>(null)
  const last = useRef({ setting: '', text: '', timer: 0 })
  const update = useRef((_isQuiet: boolean): void => undefined)
  update.current = (isQuiet) => {
    const view = element.current
    if (!view?.clientWidth) return
    const room = roomFor(view)
    const setting = JSON.stringify([subject, room])
    // Numbers, such as the use of CPU, change often and hardly change a size.
    const text = view.textContent!.replace(/\d/g, '0') + view.querySelectorAll('.shape-pod').length
    const holds = !isQuiet && setting === last.current.setting
    if (holds && text === last.current.text) return
    clearTimeout(last.current.timer)
    last.current = { setting, text, timer: holds ? window.setTimeout(() => update.current(true), holdMillis(view)) : 0 }
    arrange(view, room, holds)
  }
  useLayoutEffect(() => update.current(false))
  useLayoutEffect(() => {
    // A change of size within the observer's own callback would be reported as an error.
    const observer = new ResizeObserver(() => requestAnimationFrame(() => update.current(false)))
    observer.observe(element.current!.parentElement!)
    return () => observer.disconnect()
  }, [])
  return element
}

/**
 * A view that is short of room asks for some of the terminal's height. CSS reads that from `data-needs`. The view keeps the room until it
 * has fewer items than when it asked.
 */
export function useExtraRoom(itemCount: number): readonly [needs: 'height' | undefined, askForMore: () => void] {
  const [countWhenAsked, setCount] = useState(Infinity)
  return [countWhenAsked <= itemCount ? 'height' : undefined, () => setCount(Math.min(countWhenAsked, itemCount))]
}
