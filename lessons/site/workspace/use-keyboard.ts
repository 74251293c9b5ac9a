/** An on-screen keyboard covers the page without resizing it, so the workspace follows the part that is still visible. */
import { useEffect } from 'preact/hooks'

/** In pixels. The browser's own bars cover less. */
const MIN_KEYBOARD_HEIGHT = 150

function follow(): void {
  const { height, offsetTop, scale } = visualViewport!
  const root = document.documentElement
  const isCovered = height * scale < root.clientHeight - MIN_KEYBOARD_HEIGHT
  if (!root.toggleAttribute('data-keyboard', isCovered)) return
  root.style.setProperty('--visible-top', `${offsetTop}px`)
  root.style.setProperty('--visible-height', `${height}px`)
}

export function useOnScreenKeyboard(isPhone: boolean): void {
  useEffect(() => {
    if (!isPhone) return
    const listening = new AbortController()
    for (const type of ['resize', 'scroll'])
      visualViewport?.addEventListener(type, follow, { signal: listening.signal })
    return () => {
      listening.abort()
      document.documentElement.removeAttribute('data-keyboard')
    }
  }, [isPhone])
}
