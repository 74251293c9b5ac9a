import { expect, test } from 'vitest'
import { isAssessment, withholdsHelp } from './page-kind.ts'

const KINDS = 'lesson scenario project playground drill practice embed exam strict-exam exam-review'.split(' ')

test('practice and exams test the learner', () =>
  expect(KINDS.filter(isAssessment)).toEqual(['practice', 'exam', 'strict-exam', 'exam-review']))

test('only a running exam withholds help', () => expect(KINDS.filter(withholdsHelp)).toEqual(['exam', 'strict-exam']))
