/** Whatever is accepted and however the runs are limited, a failure that nothing names never ends in a plain pass. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { coverageOf } from '../../engine/check/report/results/coverage.ts'
import { outcomeOf } from '../../engine/check/report/results/exit-code.ts'
import { allFindings } from '../../engine/check/report/results/findings.ts'
import { ACCEPTORS, BLOCKERS, checkBehind, FAILURES } from '../helpers/accepted-errors.ts'
import { runParameters } from './fuzz.ts'

const input = fc.record({
  blocker: fc.constantFrom(...Object.keys(BLOCKERS)),
  failure: fc.constantFrom(...Object.keys(FAILURES)),
  acceptor: fc.constantFrom(...ACCEPTORS),
  limit: fc.constantFrom([], [], ['--runs', '1'], ['--stop-after', '1'], ['--timeout', '5s']),
  seed: fc.integer({ min: 1, max: 1000 }),
})

test('a planted failure is reported, or its workload is listed as not checked', async () => {
  await fc.assert(
    fc.asyncProperty(input, async ({ blocker, failure, acceptor, limit, seed }) => {
      const report = await checkBehind(BLOCKERS[blocker], FAILURES[failure], acceptor, ...limit, `--seed=${seed}`)
      const isReported = allFindings(report).some(({ rule }) => rule === FAILURES[failure].rule)
      const isLeftOut = coverageOf(report).leftOut.some(({ names }) => names.includes('Deployment default/api'))
      expect(isReported || isLeftOut || outcomeOf(report) !== 'passed').toBe(true)
    }),
    runParameters(0.15),
  )
}, 600_000)
