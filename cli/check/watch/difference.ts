/** Decides which findings are new and which are fixed since the last run of `--watch`. It matches them as `--base` does. */
import { invalidManifestRule } from '../../../engine/check/findings/manifests/invalid-manifest.ts'
import type { Finding } from '../../../engine/check/model/findings/finding.ts'
import { levelOf } from '../../../engine/check/model/findings/finding-level.ts'
import type { Report } from '../../../engine/check/model/results/report.ts'
import { findingsAlsoInBase } from '../../../engine/check/report/accept/known-findings.ts'
import { allFindings } from '../../../engine/check/report/results/findings.ts'
import { groupBy } from '../../../engine/std/group-by.ts'

/** A finding in one environment. */
export interface Occurrence extends Finding {
  readonly environment: string | undefined
}

/** All that one run hands to the next. */
export interface Known {
  readonly findings: readonly Occurrence[]
  /** The errors of unreadable sources that have lasted since the first run. They hide nothing that was reported. */
  readonly oldLoadErrors: readonly Occurrence[]
}

export interface Difference {
  readonly added: readonly Occurrence[]
  readonly fixed: readonly Occurrence[]
  /** Their objects are missing while a source cannot be read, or are invalid, so they are not fixed now, and not new when they return. */
  readonly unchecked: readonly Occurrence[]
  readonly known: Known
}

const occurrencesIn = (report: Report): readonly Occurrence[] =>
  allFindings(report).flatMap((finding) =>
    (finding.environments ?? [undefined]).map((environment) => ({ ...finding, environment })),
  )

const isLoadError = (finding: Finding): boolean => finding.object === undefined && levelOf(finding) === 'error'

const isInvalidObject = ({ rule }: Finding): boolean => rule === invalidManifestRule.name

type Scope = (finding: Occurrence) => string

const anyFile: Scope = (finding) => `${levelOf(finding)}\0${finding.environment}`
const sameFile: Scope = (finding) => `${anyFile(finding)}\0${finding.place.file}`

function unmatchedIn(scope: Scope, findings: readonly Occurrence[], others: readonly Occurrence[]): Occurrence[] {
  const candidates = groupBy(others, scope)
  const groups = [...groupBy(findings, scope)]
  const matched = new Set(groups.flatMap(([key, group]) => findingsAlsoInBase(group, candidates.get(key) ?? [])))
  return findings.filter((finding) => !matched.has(finding))
}

/** Matches within each file first, so that of two equal findings the one in the edited file is left. */
const without = (findings: readonly Occurrence[], others: readonly Occurrence[]): readonly Occurrence[] =>
  unmatchedIn(anyFile, unmatchedIn(sameFile, findings, others), unmatchedIn(sameFile, others, findings))

export function knownAfter(first: Report): Known {
  const findings = occurrencesIn(first)
  return { findings, oldLoadErrors: findings.filter(isLoadError) }
}

const objectKey = (environment: string | undefined, { object, place }: Pick<Finding, 'object' | 'place'>): string =>
  [environment, object, place.file].join('\0')

export function differenceFrom(known: Known, report: Report): Difference {
  const findings = occurrencesIn(report)
  const loadErrors = findings.filter(isLoadError)
  const newLoadErrors = without(loadErrors, known.oldLoadErrors)
  const seen = new Set([
    ...report.applications.flatMap(({ environment, objects }) => objects.map((one) => objectKey(environment, one))),
    ...findings.map((finding) => objectKey(finding.environment, finding)),
  ])
  const invalid = new Set(findings.filter(isInvalidObject).map((finding) => objectKey(finding.environment, finding)))
  const isUnchecked = (finding: Occurrence): boolean => {
    const key = objectKey(finding.environment, finding)
    const isUnread = newLoadErrors.length > 0 && finding.object !== undefined && !seen.has(key)
    // An invalid object may get no lints and no simulation. Its other errors are still reported, so one that is gone is fixed.
    return isUnread || (invalid.has(key) && levelOf(finding) !== 'error')
  }
  const gone = without(known.findings, findings)
  const unchecked = gone.filter(isUnchecked)
  return {
    added: without(findings, known.findings),
    fixed: gone.filter((finding) => !isUnchecked(finding)),
    unchecked,
    known: {
      findings: [...findings, ...unchecked],
      oldLoadErrors: loadErrors.filter((error) => !newLoadErrors.includes(error)),
    },
  }
}
