/** Tells whether the reader can see a figure, and has turned to it. */
import type { RefObject } from 'preact'
import { useEffect, useState } from 'preact/hooks'

/** With less than this on the screen, a figure shows only its title or its footer. */
const READING_AREA = '-90px 0px -60px 0px'

/** Whether the element is on the screen, in a visible tab. */
export function useIsSeen(element: RefObject<HTMLElement>, rootMargin = '0px'): boolean {
  const [isOnScreen, setOnScreen] = useState(false)
  const [isHidden, setHidden] = useState(false)
  useEffect(() => {
    const observer = new IntersectionObserver((entries) => setOnScreen(entries.at(-1)!.isIntersecting), { rootMargin })
    const update = (): void => setHidden(document.hidden)
    observer.observe(element.current!)
    document.addEventListener('visibilitychange', update)
    update()
    return () => {
      observer.disconnect()
      document.removeEventListener('visibilitychange', update)
    }
  }, [element, rootMargin])
  return isOnScreen && !isHidden
}

export const useIsBeingRead = (element: RefObject<HTMLElement>): boolean => useIsSeen(element, READING_AREA)
