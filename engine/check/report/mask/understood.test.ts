import { expect, test } from 'vitest'
import { checkTimeBudgetRule } from '../../findings/checks/check-time-budget.ts'
import { invalidCheckRule } from '../../findings/checks/invalid-check.ts'
import { createFinding } from '../../findings/rule.ts'
import { presumesUnderstanding } from './understood.ts'

const location = { place: { file: 'check.yaml', line: 1, column: 1 }, object: 'Check web' }

test('a note about the time budget does not hide the values of its Check, but a mistake does', () => {
  const note = createFinding(checkTimeBudgetRule, location, { type: 'check-runs', runs: 4, time: '2s', maxRuns: 50 })
  const mistake = createFinding(invalidCheckRule, location, { type: 'empty-manifests', paths: ['deploy'] })
  expect(presumesUnderstanding(note)).toBe(true)
  expect(presumesUnderstanding(mistake)).toBe(false)
})

test.each([
  [{ rule: 'unknown-field' }, false],
  [{ rule: 'unknown-field', isLint: true }, true],
  [{ rule: 'not-ready' }, true],
  [{ rule: 'check-step-failed' }, true],
  [{ rule: 'check-not-started' }, true],
  [{ rule: 'check-conditional' }, true],
  [{ rule: 'upgrade-outage' }, true],
  [{ rule: 'upgrade-rejected' }, false],
  [{ rule: 'no-such-rule' }, false],
])('whether %j presumes that its document was understood: %s', (finding, expected) => {
  expect(presumesUnderstanding(finding)).toBe(expected)
})
