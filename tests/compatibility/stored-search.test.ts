/** The result of a search in the browser's storage. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { MAX_SHOWN_RUNS, stateAfter } from '../../lessons/site/features/search/state.ts'
import { readStoredSearch, storedSearchText } from '../../lessons/site/features/search/stored-search.ts'

const fixtureOf = (version: number): string =>
  readFileSync(new URL(`testdata/search-${version}.json`, import.meta.url), 'utf8')

const TEXT = fixtureOf(2)
const STATE = readStoredSearch(TEXT, 'build')!

test.each([1, 2])('version %d opens, but only with the code that wrote it', (version) => {
  expect(readStoredSearch(fixtureOf(version), 'build')).toMatchObject({ status: 'done', outcome: 'broken' })
  expect(readStoredSearch(fixtureOf(version), 'later build')).toBeUndefined()
})

test.each(['version', 'checks', 'rounds', 'plan', 'target', 'headline'])('it is ignored without "%s"', (field) => {
  expect(readStoredSearch(TEXT.replace(`"${field}"`, '"other"'), 'build')).toBeUndefined()
})

test('a running search is stored as stopped, with a limited number of runs', () => {
  const run = { plan: { seed: 1, faults: [] }, result: 'passed' } as const
  const running = Array.from({ length: 2 * MAX_SHOWN_RUNS }, () => ({ type: 'run', run }) as const).reduce(
    stateAfter,
    STATE,
  )
  expect(readStoredSearch(storedSearchText(running, 'build'), 'build')?.status).toBe('stopped')
})

test('a search with very large files is not stored', () => {
  const source = { path: 'a', files: { a: ' '.repeat(3_000_000) } }
  expect(storedSearchText({ ...STATE, source }, 'build')).toBeUndefined()
})
