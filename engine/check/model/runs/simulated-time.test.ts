import { expect, test } from 'vitest'
import { durationText } from './simulated-time.ts'

test.each([
  [240, '0.2s'],
  [1540, '1.5s'],
  [60400, '1m'],
  [61400, '1m1s'],
])('a duration is rounded to tenths of a second, or to seconds from a minute on (case %#)', (millis, expected) => {
  expect(durationText(millis)).toEqual(expected)
})
