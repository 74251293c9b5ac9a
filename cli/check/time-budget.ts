/**
 * Adds notes to the report that say how many runs each Check and each `--search-values` search made within `--time`,
 * and which flags repeat exactly those runs.
 *
 * No new simulated run starts after `--time`, but a command can take longer. It always completes the scenarios and the
 * runs without faults, shrinks a failing run that it has found, and tries every fault point of a controller that is
 * written with the library.
 */

import { hasCounterexample } from '../../engine/check/checks/run-checks.ts'
import { checkTimeBudgetRule } from '../../engine/check/findings/checks/check-time-budget.ts'
import { createFinding } from '../../engine/check/findings/rule.ts'
import type { Finding } from '../../engine/check/model/findings/finding.ts'
import type { ValuesSearch } from '../../engine/check/model/findings/values-result.ts'
import type { CheckResult } from '../../engine/check/model/results/check-result.ts'
import type { Report } from '../../engine/check/model/results/report.ts'

const noteFor = ({ name, place, runs }: CheckResult, time: string, maxRuns: number): Finding =>
  createFinding(checkTimeBudgetRule, { place, object: `Check ${name}` }, { type: 'check-runs', runs, time, maxRuns })

const searchNote = ({ name, place, runs }: ValuesSearch, time: string): Finding =>
  createFinding(checkTimeBudgetRule, { place }, { type: 'values-search-runs', runs, time, searchName: name })

/** A Check with a counterexample has its own instructions, and the time did not matter to one that had nothing left to try. */
export const withTimeNotes = (report: Report, time: string, maxRuns: number): Report => ({
  ...report,
  findings: [
    ...report.findings,
    ...(report.searches ?? []).filter(({ runs }) => runs > 0).map((one) => searchNote(one, time)),
  ],
  checks: report.checks.map((check) =>
    check.runs === 0 || hasCounterexample(check) || check.faultCoverage?.isExhausted
      ? check
      : { ...check, findings: [...check.findings, noteFor(check, time, maxRuns)] },
  ),
})
