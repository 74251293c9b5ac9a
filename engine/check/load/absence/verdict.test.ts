import { expect, test } from 'vitest'
import { judgeAbsence } from './verdict.ts'

test.each([
  [{}, 'assumption'],
  [{ isExpected: true }, 'warning'],
  [{ hasSlip: true, mayBeCreated: true }, 'error'],
  [{ change: 'broken', mayBeCreated: true }, 'error'],
  [{ change: 'target-renamed' }, 'error'],
  [{ change: 'target-stays' }, 'warning'],
  [{ hasNearMiss: true }, 'error'],
  [{ hasNearMiss: true, mayBeCreated: true }, 'warning'],
  [{ isKnownAbsent: true }, 'error'],
  [{ isKnownAbsent: true, mayBeCreated: true }, 'warning'],
] as const)('%j gives the verdict %s', (evidence, expected) =>
  expect(judgeAbsence({ hasNearMiss: false, isKnownAbsent: false, mayBeCreated: false, ...evidence })).toBe(expected),
)
