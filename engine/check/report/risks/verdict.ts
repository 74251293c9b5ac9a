/** Decides whether a search for risks fails. Only a threshold that the user has set can make it fail. */

import { parseDuration } from '../../../std/duration.ts'
import type { Millis } from '../../../std/time.ts'
import {
  HARM_TYPES,
  type Harm,
  type HarmType,
  type Risk,
  type RiskInstance,
  type RiskReport,
} from '../../model/risks/risk-report.ts'
import { changesNothing, type RiskRun } from '../../model/risks/risk-run.ts'

/** The mildest harm that fails the run. */
export interface Threshold {
  readonly type: HarmType
  readonly duration?: Millis
}

export const THRESHOLD_SYNTAX = `${HARM_TYPES.join(', ')}, or the length of an outage such as 30s`

export function parseThreshold(text: string): Threshold | undefined {
  const type = HARM_TYPES.find((known) => known === text)
  if (type) return { type }
  const duration = parseDuration(text)
  return typeof duration === 'number' && duration >= 0 ? { type: 'outage', duration } : undefined
}

const reaches = (harm: Harm, { type, duration = 0 }: Threshold): boolean =>
  harm.type === type ? (harm.duration ?? 0) >= duration : HARM_TYPES.indexOf(harm.type) < HARM_TYPES.indexOf(type)

export interface RiskVerdict {
  readonly exit: 0 | 1 | 4
  /**
   * The risks without a condition that reach the threshold, whether they are shown or not. The threshold judges the
   * worst harm of a risk, and ignores the weight by which risks are ranked.
   */
  readonly failingRisks: readonly Risk[]
}

export const failingInstancesOf = (
  { severity, condition, instances }: Risk,
  threshold: Threshold,
): readonly RiskInstance[] =>
  instances.filter(({ harm }) => (severity ? severity === 'error' : !condition && reaches(harm, threshold)))

const hasGap = ({ untriedExperiments, findings, untested = [], isBaseIncomplete = false }: RiskReport): boolean =>
  untriedExperiments > 0 || findings.length > 0 || untested.length > 0 || isBaseIncomplete

/** With a threshold, a pass is a claim about the whole input, which cannot be made if a part of it did not load or start, or was not tried. */
export function verdictOfRisks(run: RiskRun, threshold?: Threshold): RiskVerdict {
  const { reports, unreached, base } = run
  const risks = reports.flatMap((report) => (report.isBaseIncomplete ? [] : report.risks))
  const failingRisks = risks.filter((risk) => threshold && failingInstancesOf(risk, threshold).length > 0)
  if (failingRisks.length > 0) return { exit: 1, failingRisks }
  if (threshold && (unreached.length > 0 || reports.some(hasGap))) return { exit: 4, failingRisks }
  // A change may concern only workloads that need no tests, or whose lack of tests is accepted.
  const isSettled = (report: RiskReport): boolean =>
    report.experiments.some(({ verdict }) => verdict !== 'undecided') ||
    (base !== undefined && !hasGap(report) && Boolean(report.table.length || report.accepted?.length))
  return { exit: reports.some(isSettled) || changesNothing(run) ? 0 : 4, failingRisks }
}
