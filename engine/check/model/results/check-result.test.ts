import { expect, test } from 'vitest'
import { summarizeCheck } from './check-result.ts'

test.each([
  [[], 'Check up: invalid; 2 runs'],
  [['broken', 'held', 'held'], 'Check up: 2 held, 1 broken; 2 runs'],
])('a summary counts the verdicts that occur (case %#)', (verdicts, expected) => {
  expect(summarizeCheck({ name: 'up', runs: 2, expectations: verdicts.map((verdict) => ({ verdict })) })).toEqual(
    expected,
  )
})
