/** What the page learns from the browser: the theme and the reader's preferences. */
import { afterEach, expect, test, vi } from 'vitest'
import { prefersReducedMotion, savesData } from './preferences.ts'
import { watchTheme } from './theme.ts'

afterEach(() => void vi.unstubAllGlobals())

test.each([true, false])('reduced motion and saving data are both %s', (isOn) => {
  vi.stubGlobal('matchMedia', (query: string) => ({ matches: isOn && query === '(prefers-reduced-motion: reduce)' }))
  vi.stubGlobal('navigator', isOn ? { connection: { saveData: true } } : {})
  expect([prefersReducedMotion(), savesData()]).toEqual([isOn, isOn])
})

test('the theme is reported at once and after each change, until the listener leaves', () => {
  const dataset = { theme: 'light' }
  const observers = new Set<() => void>()
  vi.stubGlobal('document', { documentElement: { dataset } })
  vi.stubGlobal('MutationObserver', function observerOf(callback: () => void) {
    return { observe: () => observers.add(callback), disconnect: () => observers.delete(callback) }
  })
  const reports: boolean[] = []
  const stop = watchTheme((isDark) => reports.push(isDark))
  dataset.theme = 'dark'
  for (const notify of observers) notify()
  stop()
  expect([reports, observers.size]).toEqual([[false, true], 0])
})
