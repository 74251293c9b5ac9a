/** Code that `npm run mutate` has instrumented behaves like the source, and with one mutant active, like the replacement that is reported. */
import { expect, test } from 'vitest'
import { instrument } from '../scripts/mutate/instrument.ts'
import { NO_MUTANT, SWITCH, state } from '../scripts/mutate/switch.ts'

const SOURCE = `(a, b) => {
  const log = [a < b, b <= a, a > 1, b >= 2, a + b, a - b, a * b, b / a, a === b, { a }]
  log.push(!a)
  if (a !== 2 && (b % 2 || a & 4)) return log
  return [...log, 'end']
}`

const INPUTS = [1, 2, 3, 4].flatMap((a) => [1, 2, 3].map((b) => [a, b]))

function resultsOf(code, active = NO_MUTANT) {
  state.active = active
  const run = new Function('$mutant', `return ${code}`)(SWITCH)
  return INPUTS.map((input) => run(...input))
}

const mutants = []
const instrumented = instrument('example.ts', SOURCE, mutants)

test('without an active mutant, nothing changes', () => {
  expect(mutants).toHaveLength(18)
  expect(resultsOf(instrumented)).toEqual(resultsOf(SOURCE))
})

test.each(mutants)('$original becomes $replacement', ({ id, original, replacement }) => {
  expect(resultsOf(instrumented, id)).toEqual(resultsOf(SOURCE.replace(original, replacement)))
  expect(resultsOf(instrumented, id)).not.toEqual(resultsOf(SOURCE))
})
