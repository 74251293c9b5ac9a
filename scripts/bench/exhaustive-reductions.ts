/**
 * Compares the CPU time of an exhaustive search with that of the enumeration without reductions, in this process, because
 * the command has no such enumeration. It would take too long, so its time is estimated from a random sample of its cases.
 */
import { estimateSearch, requireVerdict, runCheckText, timed } from './exhaustive-sample.ts'
import type { Measured, OnProgress } from './goal.ts'

const SAMPLE_SIZE = 300

/** `check` is a file whose Check holds, and allows one fault. */
export function measureReductions(check: string, onProgress: OnProgress): Measured {
  onProgress('the search')
  const reduced = timed(() => runCheckText(check, {}))
  requireVerdict('the search', reduced.result, 'held')

  onProgress(`${SAMPLE_SIZE} cases of the enumeration`)
  const estimate = estimateSearch('the sample of the enumeration', check, SAMPLE_SIZE, { isUnreduced: true })
  // With one fault and no reductions, each item is one case.
  const cases = reduced.result.faultCoverage?.cases?.[0]?.total
  if (cases !== estimate.items)
    throw new Error(`the search counts ${cases} cases, but the enumeration has ${estimate.items}`)

  return {
    value: estimate.seconds / reduced.seconds,
    details:
      `an estimate: ${estimate.seconds.toFixed(0)} s for ${cases} cases, from a sample of ${estimate.sampledItems}; ` +
      `the search ${reduced.seconds.toFixed(1)} s in ${reduced.result.runs} runs; one round`,
  }
}
