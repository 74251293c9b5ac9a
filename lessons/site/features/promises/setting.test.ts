import { expect, test } from 'vitest'
import { brokenRun } from '#shared/player/fixtures.ts'
import { withoutSpoilers } from './setting.ts'

test('a run of a promise shows no cure, no guard that has not broken, and CEL only on request', () => {
  const properties = [
    { says: 'promise', verdict: 'held' },
    { says: 'quiet guard', verdict: 'held' },
    { says: 'broken guard', verdict: 'broken' },
  ]
  const run = { ...brokenRun(), properties }
  expect(withoutSpoilers(run, true).properties.map(({ says }) => says)).toEqual(['promise', 'broken guard'])
  expect(withoutSpoilers(run).properties.map(({ says }) => says)).toEqual(['', ''])
  expect(withoutSpoilers(run).cure).toBeUndefined()
})
