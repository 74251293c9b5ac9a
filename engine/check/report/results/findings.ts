/** Collects the findings and assumptions from all parts of the report of `kubefold check`, and removes duplicates. */
import { memoize } from '../../../std/cache.ts'
import { groupBy } from '../../../std/group-by.ts'
import { distinctBy } from '../../../std/lists.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { findingKey } from '../../model/findings/finding-level.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import type { AcceptedFinding, ApplicationResult, Report } from '../../model/results/report.ts'

/** Applications of several environments may have the same name. Those get their environment as a suffix. */
export function uniqueNames(applications: readonly ApplicationResult[]): readonly string[] {
  const byName = groupBy(applications, ({ name }) => name)
  const counts = new Map<string, number>()
  return applications.map(({ name, environment }) => {
    const qualified = byName.get(name)!.length > 1 && environment !== undefined ? `${name} (${environment})` : name
    const count = (counts.get(qualified) ?? 0) + 1
    counts.set(qualified, count)
    return count > 1 ? `${qualified} #${count}` : qualified
  })
}

export interface ReportedFinding extends Finding {
  /** The first application in which it was found. */
  readonly application?: string
  /** All environments in which it was found. */
  readonly environments?: readonly string[]
}

function collectFindings<One extends Finding>(
  report: Report,
  pick: (part: Pick<Report, 'findings' | 'accepted'>) => readonly One[],
): readonly (One & ReportedFinding)[] {
  const names = uniqueNames(report.applications)
  const occurrences: readonly { finding: One; application?: string; environment?: string | undefined }[] = [
    ...pick(report).map((finding) => ({ finding })),
    ...report.applications.flatMap((one, index) =>
      pick(one).map((finding) => ({ finding, application: names[index]!, environment: one.environment })),
    ),
    ...report.checks.flatMap(pick).map((finding) => ({ finding })),
  ]
  return [...groupBy(occurrences, ({ finding }) => findingKey(finding)).values()].map((same) => {
    const { finding, application } = same[0]!
    const environments = [...new Set(same.flatMap(({ environment }) => environment ?? []))]
    return {
      ...finding,
      ...(application !== undefined && { application }),
      ...(environments.length > 0 && { environments }),
    }
  })
}

/**
 * Returns all findings without duplicates. Two overlays of one kustomize base, or a Check and its manifests, can report the same
 * finding.
 */
export const allFindings = memoize((report: Report): readonly ReportedFinding[] =>
  collectFindings(report, ({ findings }) => findings),
)

export const allAccepted = memoize((report: Report): readonly (AcceptedFinding & ReportedFinding)[] =>
  collectFindings(report, ({ accepted = [] }) => accepted),
)

export const allAssumptions = ({ applications, checks }: Report): readonly Assumption[] =>
  distinctBy(
    [...applications, ...checks].flatMap(({ assumptions }) => assumptions),
    ({ topic, subject, message }) => [topic, subject, message].join('\0'),
  )
