import { expect, test } from 'vitest'
import { isOutdated } from './recent-visits.ts'

test.each([
  ['while it loads', 81_000, false],
  ['when its response arrives', 83_100, false],
  ['after a wait of 40 seconds', 120_000, true],
  ['after a rewind', 60_000, true],
])('whether a slow visit is outdated %s', (_when, now, expected) => {
  expect(isOutdated({ visit: { outcome: 'unreachable', millis: 3000 }, at: 80_000 }, now)).toBe(expected)
})
