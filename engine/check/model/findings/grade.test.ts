import { expect, test } from 'vitest'
import { aFinding } from '../fixtures.ts'
import {
  awaitsAnswer,
  isSuggestion,
  isUnconfirmed,
  withConfiguredSeverity,
  withDoubts,
  withImpact,
  withOnlyDoubts,
} from './grade.ts'

const OPEN = { about: 'surroundings', reason: 'it may exist', question: { text: 'Does it exist?' } }
const NEAR_MISS = { ...OPEN, hasEvidence: true }
const NO_ANSWER = { about: 'intent', reason: 'it may be meant' }
const TRIED = { about: 'tried-values', reason: 'users may never set this' }

const summary = (finding) =>
  [
    finding.severity,
    ...[awaitsAnswer, isUnconfirmed, isSuggestion].filter((is) => is(finding)).map(({ name }) => name),
  ].join(' ')

test.each([
  ['error', [], 'error'],
  ['error', [OPEN], 'warning awaitsAnswer isUnconfirmed'],
  ['error', [NEAR_MISS], 'warning awaitsAnswer'],
  ['error', [NEAR_MISS, NO_ANSWER], 'warning isUnconfirmed'],
  ['error', [{ about: 'content', reason: 'a flag is not understood' }], 'warning awaitsAnswer isUnconfirmed'],
  ['error', [{ about: 'surroundings', reason: 'it may exist' }], 'warning awaitsAnswer isUnconfirmed'],
  ['error', [{ ...NEAR_MISS, question: undefined }], 'warning'],
  ['error', [TRIED], 'note isSuggestion'],
  ['error', [{ ...TRIED, hasEvidence: true }], 'warning'],
  ['warning', [OPEN], 'warning isUnconfirmed'],
  ['note', [NEAR_MISS], 'note'],
])('the impact %s with the doubts of case %# is graded', (severity, doubts, expected) => {
  const finding = aFinding({ severity })
  expect(summary(withDoubts(finding, doubts))).toBe(expected)
  expect(summary(doubts.reduce((graded, doubt) => withDoubts(graded, [doubt]), finding))).toBe(expected)
})

test('another impact does not remove a doubt', () => {
  const doubted = withDoubts(aFinding({ severity: 'warning' }), [NEAR_MISS])
  expect(summary(withImpact(doubted, 'error'))).toBe('warning awaitsAnswer')
  expect(summary(withImpact(withImpact(doubted, 'error'), 'warning'))).toBe('warning')
})

test.each([
  [NEAR_MISS, 'error', 'error'],
  [NEAR_MISS, 'warning', 'warning'],
  [TRIED, 'error', 'note isSuggestion'],
])('a severity in the Config decides, except for a suggestion (case %#)', (doubt, severity, expected) => {
  expect(summary(withConfiguredSeverity(withDoubts(aFinding(), [doubt]), severity))).toBe(expected)
})

test('an answer to one of two questions does not lower what the Config makes an error', () => {
  const doubted = withDoubts(aFinding({ severity: 'error' }), [OPEN, NEAR_MISS])
  expect(withOnlyDoubts(doubted, [OPEN]).severity).toBe('warning')
  expect(withOnlyDoubts(withConfiguredSeverity(doubted, 'error'), [OPEN]).severity).toBe('error')
})
