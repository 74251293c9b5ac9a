/**
 * Seeded property tests of parsers and interpreters. `npm run test:long` runs a few hundred inputs for each; `FUZZ_RUNS` and
 * `FUZZ_SEED` change that, and `node scripts/fuzz.ts` sets them for a long run.
 */
import fc from 'fast-check'
import { test } from 'vitest'

const RUNS = Number(process.env.FUZZ_RUNS ?? 300)
const SEED = Number(process.env.FUZZ_SEED ?? 1)

/** Words that JavaScript objects inherit, and numbers at the edges of the integer types. */
export const HARD_WORDS: readonly string[] = [
  'constructor',
  '__proto__',
  'toString',
  'hasOwnProperty',
  '2147483648',
  '9007199254740993',
  '9223372036854775807',
  '-9223372036854775808',
  '1e999',
  '\0',
  '😀',
]

/** Valid samples with a few ranges replaced by `tokens`, by hard words or by nothing. */
export function mutations(samples: readonly string[], tokens: readonly string[]): fc.Arbitrary<string> {
  const edit = fc.tuple(fc.nat(), fc.nat(4), fc.constantFrom('', ...tokens, ...HARD_WORDS))
  return fc.tuple(fc.constantFrom(...samples), fc.array(edit, { maxLength: 4 })).map(([sample, edits]) =>
    edits.reduce((text, [position, length, replacement]) => {
      const start = position % (text.length + 1)
      return text.slice(0, start) + replacement + text.slice(start + length)
    }, sample),
  )
}

/** The parameters of fast-check. `share` scales the number of runs of a slow target. */
export const runParameters = (share = 1) => ({
  numRuns: Math.ceil(RUNS * share),
  seed: SEED,
  includeErrorInReport: true,
})

/** Declares a test in which `check` must not throw for any input. `share` scales the number of runs of a slow target. */
export function fuzz<Input>(name: string, inputs: fc.Arbitrary<Input>, check: (input: Input) => void, share = 1): void {
  const parameters = runParameters(share)
  test(`${name} (${parameters.numRuns} inputs)`, { timeout: 0 }, () =>
    fc.assert(
      fc.property(inputs, (input) => void check(input)),
      parameters,
    ),
  )
}
