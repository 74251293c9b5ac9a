import { expect, test } from 'vitest'
import {
  awaitsAnswer,
  guessesOf,
  isSuggestion,
  isUnconfirmed,
  whyNotDeployed,
} from '../../engine/check/model/findings/grade.ts'
import { PLACE } from '../../engine/check/model/fixtures.ts'
import { withDoubtsForFlags } from './format-13.ts'

const FINDING = { severity: 'warning', rule: 'missing-object', message: 'it is missing', place: PLACE }

const migrated = (fields) => withDoubtsForFlags([{ findings: [{ ...FINDING, ...fields }] }])[0].findings[0]

test.each([
  ['isUnconfirmed', true, isUnconfirmed, false],
  ['isSuggestion', true, isSuggestion, false],
  ['guesses', ['apps/', 'base/'], guessesOf, true],
  ['notDeployed', 'it is an example', whyNotDeployed, true],
])('%s becomes a doubt from which it follows again', (field, value, read, awaits) => {
  const finding = migrated({ [field]: value })
  expect(finding).not.toHaveProperty(field)
  expect([finding.severity, read(finding), awaitsAnswer(finding)]).toEqual(['warning', value, awaits])
})

test('any other finding stays as it is', () => expect(migrated({})).toEqual(FINDING))
