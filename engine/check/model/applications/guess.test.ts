import { expect, test } from 'vitest'
import { aFinding, aWorkload } from '../fixtures.ts'
import { failsToBuild, withoutGuessesProvenByBase } from './guess.ts'

const guess = (isConfirmedByBase) => ({
  assumption: { subject: 'the repository' },
  isConfirmedByBase,
  mayCause: () => true,
})

test.each([
  [guess(true), { guesses: [guess(true)] }, 0],
  [guess(false), { guesses: [guess(true)] }, 1],
  [guess(true), { guesses: [guess(false)] }, 1],
  [guess(true), { guesses: [guess(true)], findings: [aFinding()] }, 1],
])('a guess is dropped if it causes no finding in the base (case %#)', (own, base, expected) => {
  expect(withoutGuessesProvenByBase([{ guesses: [own] }, {}], [{ findings: [], ...base }])[0].guesses.length).toEqual(
    expected,
  )
})

test.each([
  [[], 'error', true],
  [[], 'warning', false],
  [[aWorkload()], 'error', false],
])('a build has failed if it gives an error and no objects (case %#)', (manifests, severity, expected) => {
  expect(failsToBuild({ manifests, findings: [{ severity }] })).toEqual(expected)
})
