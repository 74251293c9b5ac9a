import { expect, test } from 'vitest'
import { coversHarm, harmIdOf } from './harm-id.ts'

test('only the id of an outage has a length', () => {
  expect(harmIdOf({ type: 'outage', duration: 39_600 }, false)).toBe('outage-40s')
  expect(harmIdOf({ type: 'stuck', duration: 39_600 }, true)).toBe('conditional-stuck')
})

test.each([
  ['outage-20s', 'outage-39s', true],
  ['outage-20s', 'outage-40s', false],
  ['outage-1s', 'outage-6s', true],
  ['outage-1s', 'outage-7s', false],
  ['outage-20s', 'stuck', false],
  ['data-loss', 'outage-900s', true],
  ['conditional-outage-20s', 'conditional-outage-2s', true],
  ['conditional-stuck', 'stuck', false],
  ['stuck', 'conditional-stuck', false],
  ['never-tested', 'no-longer-tested', false],
])('whether the entry %s accepts %s: %s', (accepted, found, expected) =>
  expect(coversHarm(accepted, found)).toBe(expected),
)
