/** Follows the width of an element. */
import type { RefObject } from 'preact'
import { useLayoutEffect, useState } from 'preact/hooks'

/** The width of the element in pixels. It is `expected` on the server, and until the element has been shown. */
export function useWidth(element: RefObject<Element>, expected: number): number {
  const [width, setWidth] = useState(expected)
  useLayoutEffect(() => {
    const measure = (): void => setWidth((last) => element.current?.clientWidth || last)
    // A change of size within the observer's callback would be reported as an error.
    const observer = new ResizeObserver(() => requestAnimationFrame(measure))
    observer.observe(element.current!)
    measure()
    return () => observer.disconnect()
  }, [])
  return width
}
