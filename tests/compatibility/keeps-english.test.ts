/** The stored choice of the English course, in each version of its format. */
import { readFileSync } from 'node:fs'
import { afterEach, expect, test, vi } from 'vitest'
import { keepEnglish, keepsEnglish } from '../../lessons/site/screens/layout/keeps-english.ts'
import { memoryStorage } from '../helpers/memory-storage.ts'

const KEY = 'kubefold.keeps-english'

const fixture = (version: number): string =>
  readFileSync(new URL(`./testdata/keeps-english-${version}.json`, import.meta.url), 'utf8')

function storageWith(text: string | null): Storage {
  const storage = memoryStorage(text === null ? {} : { [KEY]: text })
  vi.stubGlobal('localStorage', storage)
  return storage
}

afterEach(() => void vi.unstubAllGlobals())

test.each([1, 2])('a choice of version %i still counts', (version) => {
  storageWith(fixture(version))
  expect(keepsEnglish()).toBe(true)
})

test.each([null, 'null', '{'])('%j is no choice, and the latest version replaces it', (text) => {
  const storage = storageWith(text)
  expect(keepsEnglish()).toBe(false)
  keepEnglish()
  expect(JSON.parse(storage.getItem(KEY)!)).toEqual(JSON.parse(fixture(2)))
})
