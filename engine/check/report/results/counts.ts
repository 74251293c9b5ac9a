/** The counts that the formats of `kubefold check` state. No format counts for itself. */

import type { Finding } from '../../model/findings/finding.ts'
import { findingKey, type Level, levelOf } from '../../model/findings/finding-level.ts'
import type { ChangePlan, ObjectChange } from '../../model/results/change-result.ts'
import type { Report } from '../../model/results/report.ts'
import { allAccepted, allAssumptions, allFindings } from './findings.ts'

export interface FindingCounts {
  readonly errors: number
  readonly inconclusive: number
  readonly warnings: number
}

/** A finding that occurs several times, as in two overlays of one kustomize base, counts once. */
export function countFindings(findings: readonly Finding[]): FindingCounts {
  const count = (level: Level): number => new Set(findings.filter((one) => levelOf(one) === level).map(findingKey)).size
  return { errors: count('error'), inconclusive: count('inconclusive'), warnings: count('warning') }
}

export interface Counts extends FindingCounts {
  readonly accepted: number
  readonly assumptions: number
  /** Several documents of one file may be skipped. */
  readonly skippedFiles: number
}

export const countsOf = (report: Report): Counts => ({
  ...countFindings(allFindings(report)),
  accepted: allAccepted(report).length,
  assumptions: allAssumptions(report).length,
  skippedFiles: new Set(report.skipped.map(({ file }) => file)).size,
})

/** A change that the tool skips does not count. */
export function countActions(plan: ChangePlan | undefined): Readonly<Record<ObjectChange['action'], number>> {
  const counts = { create: 0, update: 0, replace: 0, delete: 0, leave: 0 }
  for (const { action, isSkipped } of plan?.objects ?? []) if (!isSkipped) counts[action]++
  return counts
}
