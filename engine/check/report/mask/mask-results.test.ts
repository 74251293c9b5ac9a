import { describe, expect, test } from 'vitest'
import { aFinding, PLACE, SECRETS } from '../../model/fixtures.ts'
import { maskResult, maskResultAndTell } from './mask-results.ts'

test.each([
  [null, null],
  [3, 3],
  [
    ['a hunter2', 'b'],
    ['a ***', 'b'],
  ],
  [
    { name: 'hunter2', reason: 'hunter2' },
    { name: 'hunter2', reason: '***' },
  ],
  [
    { message: 'hunter2', place: 'here' },
    { message: '***', place: 'here' },
  ],
  [
    { message: 'hunter2', severity: 'note' },
    { message: '***', severity: 'note' },
  ],
])('secrets are masked in text, but not in names (case %#)', (result, expected) => {
  expect(maskResult(result, SECRETS)).toEqual(expected)
})

test.each([
  [
    'it fails',
    {
      severity: 'error',
      rule: 'invalid-manifest',
      place: { file: 'app.yaml', line: 1, column: 1 },
      message: 'it fails',
      cause: { type: 'rejected', isMasked: true },
    },
  ],
  [
    'hunter2 fails',
    {
      severity: 'error',
      rule: 'invalid-manifest',
      place: { file: 'app.yaml', line: 1, column: 1 },
      message: '*** fails',
      cause: { type: 'rejected', isMasked: true },
      baselineId: 'f2060642',
    },
  ],
])(
  'a finding loses the values of its cause, and keeps its baseline ID if its message changes (case %#)',
  (message, expected) => {
    expect(maskResult(aFinding({ message, cause: { type: 'rejected', value: 'abc' } }), SECRETS)).toEqual(expected)
  },
)

describe('copying', () => {
  test.each([
    [{ reason: 'it fails' }, true],
    [{ reason: 'hunter2' }, false],
    [{ severity: 'note', place: PLACE, cause: { type: 'other' } }, true],
    [aFinding({ cause: { type: 'other', isMasked: true } }), true],
  ])('a result is reused unless it holds a secret (case %#)', (result, expected) => {
    expect(maskResult(result, SECRETS) === result).toEqual(expected)
  })
})

test.each([
  ['invalid-manifest', 'Did you mean "hunter2"?'],
  ['misspelt-value', 'Did you mean "hunter2"?'],
  ['missing-object', 'Did you mean "***"?'],
])('a suggested key is not masked, even if a secret equals it: %s', (rule, fix) => {
  const finding = { ...aFinding(), rule, message: 'a hunter2', fix: 'Did you mean "hunter2"?' }
  expect(maskResult(finding, SECRETS)).toMatchObject({ message: 'a ***', fix })
})

test.each([
  ['a hunter2', { result: ['a ***', 'b c'], hasHiddenText: true }],
  ['a b', { result: ['a b', 'b c'], hasHiddenText: false }],
])('masking tells whether any text held a secret: %s', (text, expected) => {
  expect(maskResultAndTell([text, 'b c'], SECRETS)).toEqual(expected)
})

test('the reason and the question of a doubt are masked', () => {
  const doubtWith = (text) => ({
    about: 'content',
    reason: `${text} is not understood`,
    question: { text: `Is ${text} used?`, config: `variables: {A: ${text}}`, command: `render ${text}` },
  })
  const secrets = { mask: (text) => text.replaceAll('first-marker', '***') }
  const finding = { rule: 'a', severity: 'warning', message: 'a', place: {}, doubts: [doubtWith('first-marker')] }
  expect(maskResult(finding, secrets).doubts).toEqual([doubtWith('***')])
})
