/** Tracks the page's light or dark theme, for widgets that are not styled with CSS. */

const isDark = (): boolean => document.documentElement.dataset.theme !== 'light'

/** Calls the listener now and after every change. Returns an unsubscribe function. */
export function watchTheme(listener: (dark: boolean) => void): () => void {
  listener(isDark())
  const observer = new MutationObserver(() => listener(isDark()))
  observer.observe(document.documentElement, { attributes: true, attributeFilter: ['data-theme'] })
  return () => observer.disconnect()
}
