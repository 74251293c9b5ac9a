import { expect, test } from 'vitest'
import { hintTexts, nextHintCause } from './drill-hints.ts'

const CAUSES = [{ hints: ['a1', 'a2'] }, { hints: ['b1', 'b2'] }]

test.each([
  [[false, false], [], 0],
  [[false, true], [0], 0],
  [[true, false], [0], 1],
  [[false, false], [0, 0], 'noHintLeft'],
  [[true, true], [0], 'noCauseLeft'],
])('with the causes fixed %j and the hints %j, the next hint is about %j', (fixed, taken, expected) => {
  expect(nextHintCause(CAUSES, fixed, taken)).toBe(expected)
})

test('hints keep the order in which they were taken, and unknown ones are skipped', () => {
  expect(hintTexts(CAUSES, [0, 1, 0, 0, 7])).toEqual(['a1', 'b1', 'a2'])
})
