import { expect, test } from 'vitest'
import { ifBlock } from '../../load/charts/fixtures.ts'
import { firstFailure } from './fixtures.ts'
import { gradeOf } from './grade.ts'

const failureOf = (text, provenance) =>
  firstFailure('', ifBlock('.Values.v', text), {
    overrides: [{ path: ['v'], value: 'tried', origin: 'generated', provenance }],
  })

test.each([
  ['{{ fail "no port" 1 }}', 'suggestion'],
  ['{{ fail (print .Values.no.such) }}', 'suggestion'],
  ['{{ required "set it" .Values.no.such }}', 'suggestion'],
  ['{{ required "set it" 1 }}{{ .Values.no.such }}', 'bug'],
  ['{{ required "set it" 1 | indent }}', 'bug'],
])('the failure of %j is a %s', (text, grade) => {
  expect(gradeOf(failureOf(text, 'word'))).toBe(grade)
})

test('an undefined template is a bug with a guessed value, unless a dependency could define it', () => {
  const failure = failureOf('{{ include "other.name" . }}', 'guess')
  expect(gradeOf(failure)).toBe('bug')
  const metadata = { ...failure.chart.metadata, dependencies: [{ name: 'common' }] }
  expect(gradeOf({ ...failure, chart: { ...failure.chart, metadata } })).toBe('suggestion')
})

test('a template name that is computed from a guess is no bug', () => {
  expect(gradeOf(failureOf('{{ include .Values.v . }}', 'guess'))).not.toBe('bug')
})
