/** Runs the exhaustive search of a Check with one expectation. */
import { parse } from 'yaml'
import '../../engine/parts/index.ts'
import { runCheckOf } from '../../engine/check/checks/exhaustive-fixtures.ts'

export const HOLDS = { always: 'true' }

export const ready = (app) => `pods.labelled('app=${app}').ready().size()`

export const stepsOf = ({ counterexample }) => counterexample?.steps.map((step) => parse(step))

export function search(faults, expectation, objects, spec = {}, options = {}) {
  const defaults = { nodes: [{ count: 2 }], duration: '30s', expect: [expectation] }
  const result = runCheckOf({ ...defaults, faults: { search: 'exhaustive', ...faults }, ...spec }, objects, options)
  return {
    ...result,
    verdict: result.expectations[0]?.verdict,
    cases: result.faultCoverage?.cases,
    faults: stepsOf(result)?.filter((step) => 'fault' in step),
  }
}
