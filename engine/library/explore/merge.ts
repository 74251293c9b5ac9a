/** Adds the parts of a search of `explore` that shards have done. */
import { reportText } from './report.ts'
import type { ExploreFailure, ExploreReport } from './types.ts'

export const MAX_FAILURES = 10

export interface RankedFailure {
  /** The position of its run in the whole search. */
  readonly rank: number
  readonly symptom: string
  readonly failure: ExploreFailure
}

type Counts = Omit<ExploreReport, 'ok' | 'failures' | 'text'>

export interface SearchPart {
  readonly counts: Counts
  /** The first failure of each symptom. */
  readonly failures: readonly RankedFailure[]
  /** The value of the option `randomRuns` with which this part is repeated. */
  readonly randomRuns: number
}

/** Every part has the same fault points and invariants. */
const addCounts = (one: Counts, other: Counts): Counts => ({
  ...one,
  runs: one.runs + other.runs,
  comparisons: one.comparisons + other.comparisons,
  faults: one.faults.map((count, index) => {
    const { fired = 0, failed = 0 } = other.faults[index] ?? {}
    return { ...count, fired: count.fired + fired, failed: count.failed + failed }
  }),
  invariants: one.invariants.map((count, index) => {
    const exercised = count.exercised + (other.invariants[index]?.exercised ?? 0)
    return exercised > 0 ? { description: count.description, exercised } : { ...other.invariants[index], ...count }
  }),
})

export function mergedReport(parts: readonly SearchPart[]): ExploreReport {
  const failures = parts
    .flatMap((part) => part.failures)
    .sort((one, other) => one.rank - other.rank)
    .filter(({ symptom }, index, all) => all.findIndex((one) => one.symptom === symptom) === index)
    .slice(0, MAX_FAILURES)
    .map(({ failure }) => failure)
  const report = { ok: failures.length === 0, ...parts.map(({ counts }) => counts).reduce(addCounts), failures }
  return { ...report, text: reportText(report) }
}
