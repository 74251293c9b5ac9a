/** The findings of a Report: gathered from its parts, classified, and without repetitions. */
import type { Assumption } from '../manifests/assumption.ts'
import { type Finding, placeText, type Severity } from '../manifests/finding.ts'
import type { Report } from '../report.ts'

export type Level = Severity | 'inconclusive'

/** From the most to the least severe. */
export const LEVELS: readonly Level[] = ['error', 'inconclusive', 'warning', 'note']

export const levelOf = ({ severity, isInconclusive }: Finding): Level => (isInconclusive ? 'inconclusive' : severity)

/** A stable sort, so that root causes stay ahead of what the checker found after them. */
export const bySeverity = (findings: readonly Finding[]): readonly Finding[] =>
  findings.toSorted((a, b) => LEVELS.indexOf(levelOf(a)) - LEVELS.indexOf(levelOf(b)))

export const findingKey = (finding: Finding): string =>
  [placeText(finding.place), levelOf(finding), finding.rule, finding.object, finding.message].join('\0')

function distinctBy<Item>(items: readonly Item[], keyOf: (item: Item) => string): readonly Item[] {
  const first = new Map<string, Item>()
  for (const item of items) if (!first.has(keyOf(item))) first.set(keyOf(item), item)
  return [...first.values()]
}

export interface ReportedFinding extends Finding {
  /** The first application in which it was found. */
  readonly application?: string
}

/** Each finding once, although overlays of one base, or a Check and its manifests, find the same. */
export function allFindings({ findings, applications, checks }: Report): readonly ReportedFinding[] {
  const ofApplications = applications.flatMap(({ name, findings }) =>
    findings.map((finding) => ({ ...finding, application: name })),
  )
  return distinctBy([...findings, ...ofApplications, ...checks.flatMap((check) => check.findings)], findingKey)
}

export const allAssumptions = ({ applications, checks }: Report): readonly Assumption[] =>
  distinctBy(
    [...applications, ...checks].flatMap(({ assumptions }) => assumptions),
    ({ topic, subject, message }) => [topic, subject, message].join('\0'),
  )
