/** Tracks the page's light or dark theme, for widgets that are not styled with CSS. */

const isDark = (): boolean => document.documentElement.dataset.theme !== 'light'

/** Calls the listener now and after every change. Returns an unsubscribe function. */
export function followTheme(tell: (dark: boolean) => void): () => void {
  tell(isDark())
  const observer = new MutationObserver(() => tell(isDark()))
  observer.observe(document.documentElement, { attributes: true, attributeFilter: ['data-theme'] })
  return () => observer.disconnect()
}
