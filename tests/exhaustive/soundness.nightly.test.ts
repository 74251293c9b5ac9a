/**
 * What the plain enumeration or the random search breaks, the exhaustive search breaks too.
 * EXHAUSTIVE_RUNS and EXHAUSTIVE_SEED make it search longer, and EXHAUSTIVE_CASES makes each reference search longer.
 */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import '../../engine/parts/index.ts'
import { checkText, runCheckOf } from '../../engine/check/checks/exhaustive-fixtures.ts'
import { draw } from '../../engine/std/draw.ts'
import { checkOf, JITTER, smallChecks } from './small-checks.ts'

const RUNS = Number(process.env.EXHAUSTIVE_RUNS ?? 8)
const SEED = Number(process.env.EXHAUSTIVE_SEED ?? 1)
const CASES = Number(process.env.EXHAUSTIVE_CASES ?? 60)

/** Computes the items in a random order, until they have made `CASES` runs. */
const samplingExecutor = {
  *results({ count, compute }) {
    const order = Array.from({ length: count }, (_none, index) => index).sort((a, b) => draw(SEED, a) - draw(SEED, b))
    let runs = 0
    for (const index of order) {
      const result = compute(index)
      yield [index, result]
      runs += result.runs
      if (runs >= CASES) return
    }
  },
}

const SEARCHES = {
  exhaustive: { runs: 20 * CASES, scheduling: { isExhaustive: true } },
  plain: { scheduling: { isExhaustive: true, isUnreduced: true, executor: samplingExecutor } },
  random: { runs: Math.ceil(CASES / 4) },
}

const brokenIn = ({ expectations }) => expectations.findIndex(({ verdict }) => verdict === 'broken')

const momentsIn = ({ faultCoverage }) =>
  Math.max(0, ...(faultCoverage?.kinds ?? []).map(({ moments }) => moments.length))

/** Relaxes each expectation until no reference breaks it. Returns the laxest rung of each ladder that one has broken. */
function laxestBroken(search, ladders) {
  const climbs = ladders.map((rungs) => ({ rungs, position: 0, brokenBy: undefined }))
  for (const name of ['random', 'plain']) {
    for (;;) {
      const open = climbs.filter(({ rungs, position }) => position < rungs.length)
      if (open.length === 0) break
      const result = search(
        name,
        open.map(({ rungs, position }) => rungs[position](JITTER)),
      )
      expect(result.findings.filter(({ rule }) => rule === 'invalid-check')).toEqual([])
      const climb = open[brokenIn(result)]
      if (!climb) break
      climb.position++
      climb.brokenBy = name
    }
  }
  return climbs.flatMap(({ rungs, position, brokenBy }) => (brokenBy ? { rung: rungs[position - 1], brokenBy } : []))
}

test('the exhaustive search breaks every expectation that another search only just breaks', () => {
  const seen = { undecided: 0, brokenByFault: 0, brokenLate: 0 }
  const property = fc.property(smallChecks, (fields) => {
    const { objects, spec, ladders } = checkOf(fields)
    const search = (name, expectations) =>
      runCheckOf({ ...spec, expect: expectations }, objects, { isVerdictsOnly: true, ...SEARCHES[name] })
    for (const { rung, brokenBy } of laxestBroken(search, ladders)) {
      // On its own, an expectation allows the most reductions.
      const result = search('exhaustive', [rung(0)])
      const [{ verdict }] = result.expectations
      const check = checkText({ ...spec, expect: [rung(0)] }, objects)
      expect(['broken', 'undecided'], `Only the ${brokenBy} search breaks:\n${check}`).toContain(verdict)
      if (verdict === 'undecided') seen.undecided++
      else if (momentsIn(result) > 0) seen.brokenByFault++
      // The cases are tried in the order of their times, so no fault at the start broke it.
      if (verdict === 'broken' && momentsIn(result) > 1) seen.brokenLate++
    }
  })
  fc.assert(property, { numRuns: RUNS, seed: SEED, endOnFailure: true })
  expect(seen.undecided).toBeLessThanOrEqual(RUNS / 4)
  expect(seen.brokenByFault).toBeGreaterThanOrEqual(RUNS / 2)
  expect(seen.brokenLate).toBeGreaterThanOrEqual(RUNS / 4)
}, 3_600_000)
