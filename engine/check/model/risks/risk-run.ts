/** The result of `kubefold risks` for a whole input, which may have several applications. */

import type { Finding } from '../findings/finding.ts'
import type { BaseInfo } from '../results/change-result.ts'
import type { RiskReport } from './risk-report.ts'

export interface RiskRun {
  /** One for each group of applications that share a cluster. If none was examined, there is one empty report. */
  readonly reports: readonly RiskReport[]
  readonly base?: BaseInfo
  /** The names of the applications that were skipped, because they are as in the base. */
  readonly unchanged: readonly string[]
  /** The names of the applications that were not reached in time. */
  readonly unreached: readonly string[]
  /** About the ignores and baseline entries that matched nothing. */
  readonly unusedExceptions: readonly Finding[]
  /** The text of the baseline that `--write-baseline` asked for. */
  readonly baseline?: string
}

/** Whether a change leaves nothing to examine. */
export const changesNothing = ({ base, reports }: RiskRun): boolean =>
  base !== undefined &&
  reports.every(({ applications, findings }) => !applications?.examined.length && findings.length === 0)

/** Whether the whole input is one application, on which experiments ran. */
export const hasOneTestedApplication = ({ reports }: RiskRun): boolean =>
  reports.every(
    ({ applications, experiments }) =>
      applications?.examined.length === 1 && applications.others.length === 0 && experiments.length > 0,
  )
