/** What the page learns from the browser: the theme, the language, and the reader's preferences and first input. */
import { afterEach, expect, test, vi } from 'vitest'
import { messagesDelivered } from '../../../tests/helpers/fake-worker.ts'
import { importFresh } from '../../../tests/helpers/import-fresh.ts'
import { stubWindowEvents } from '../../../tests/helpers/window-events.ts'
import { pageLanguage } from './language.ts'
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

test.each([
  ['zh-CN', 'zh-cn'],
  ['en', 'en'],
  ['', 'en'],
])('a page whose lang is "%s" has the language %s', (lang, language) => {
  vi.stubGlobal('document', { documentElement: { lang } })
  expect(pageLanguage()).toBe(language)
})

/** Returns whether the reader of a new page counts as active. */
async function hasActed(globals: object, ...inputs: readonly string[]): Promise<boolean> {
  const send = stubWindowEvents()
  for (const [name, value] of Object.entries({ document: {}, scrollY: 0, ...globals })) vi.stubGlobal(name, value)
  const { whenReaderActs } = await importFresh('./reader.ts', import.meta.url)
  for (const type of inputs) send(type)
  return Promise.race([whenReaderActs().then(() => true), messagesDelivered().then(() => false)])
}

test('the reader has acted after an input, or if the page is scrolled already', async () => {
  expect(await hasActed({})).toBe(false)
  expect(await hasActed({}, 'keydown')).toBe(true)
  expect(await hasActed({ scrollY: 1 })).toBe(true)
})

test('without a document, nothing listens for the reader', async () => {
  expect(await hasActed({ document: undefined }, 'keydown')).toBe(false)
})
