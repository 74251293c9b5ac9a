import { expect, test } from 'vitest'
import { memoryCache } from '../../../tests/helpers/memory-cache.ts'
import { memoryFiles } from '../model/files/file-tree.ts'
import { withDoubts } from '../model/findings/grade.ts'
import { aFinding } from '../model/fixtures.ts'
import { startRecording } from '../queries/recording.ts'
import { mayRestOnGuess, storedResult } from './stored-result.ts'

test.each([
  ['an error', [], true],
  ['an error that a guess has lowered', [{ about: 'content', reason: 'guessed', guessedSubject: 'apps/' }], true],
  ['a warning that depends only on the cluster', [{ about: 'surroundings', reason: 'it may exist' }], false],
])('whether %s may rest on a guess', (_, doubts, expected) =>
  expect(mayRestOnGuess(withDoubts(aFinding({ severity: 'error' }), doubts))).toBe(expected),
)

const GUESSED = { about: 'content', reason: 'guessed', guessedSubject: 'apps/' }
const UNSEEN = { about: 'surroundings', reason: 'it may exist' }

test.each([
  ['a warning that a guess has lowered from an error', withDoubts(aFinding({ severity: 'error' }), [GUESSED]), true, 2],
  ['an error beside a guess', aFinding({ severity: 'error' }), true, 2],
  ['a warning that rests on no guess', withDoubts(aFinding({ severity: 'error' }), [UNSEEN]), true, 1],
  ['an error without a guess', aFinding({ severity: 'error' }), false, 1],
])('whether the result with %s is reused', (_, finding, hasGuesses, expected) => {
  const cache = memoryCache()
  let computed = 0
  const application = { name: 'web', type: 'manifests', path: '.', manifests: [], findings: [], assumptions: [] }
  for (const _run of [1, 2]) {
    const inputFiles = startRecording({ files: memoryFiles({}) }, cache).files
    const compute = () => {
      computed++
      return { findings: [aFinding({ severity: 'warning' }), finding] }
    }
    storedResult({
      sides: [{ application, options: { inputFiles } }],
      hasGuesses,
      compute,
      findingsOf: ({ findings }) => findings,
    })
  }
  expect(computed).toBe(expected)
})
