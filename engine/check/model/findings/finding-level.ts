/**
 * The level of a finding, which is its severity unless it is inconclusive, and the order and identity that follow from
 * it.
 */
import { type Finding, placeText, type Severity } from './finding.ts'

export type Level = Severity | 'inconclusive'

/** From the most to the least severe. */
export const LEVELS: readonly Level[] = ['error', 'inconclusive', 'warning', 'note']

export const levelOf = ({ severity, isInconclusive }: Finding): Level => (isInconclusive ? 'inconclusive' : severity)

/** A stable sort, so that root causes stay ahead of what the checker found after them. */
export const bySeverity = <One extends Finding>(findings: readonly One[]): readonly One[] =>
  findings.toSorted((a, b) => LEVELS.indexOf(levelOf(a)) - LEVELS.indexOf(levelOf(b)))

export const findingKey = (finding: Finding): string =>
  [placeText(finding.place), levelOf(finding), finding.rule, finding.object, finding.message].join('\0')
