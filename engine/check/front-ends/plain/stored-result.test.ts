import { expect, test } from 'vitest'
import { aFinding } from '../../model/fixtures.ts'
import { withDoubts } from '../../model/grade.ts'
import { mayRestOnGuess } from './stored-result.ts'

test.each([
  ['an error', [], true],
  ['an error that a guess has lowered', [{ about: 'content', reason: 'guessed', guessedSubject: 'apps/' }], true],
  ['a warning that depends only on the cluster', [{ about: 'surroundings', reason: 'it may exist' }], false],
])('whether %s may rest on a guess', (_, doubts, expected) =>
  expect(mayRestOnGuess(withDoubts(aFinding({ severity: 'error' }), doubts))).toBe(expected),
)
