/**
 * The report in the Static Analysis Results Interchange Format, version 2.1.0.
 *
 * An inconclusive finding has the level `warning`. Accepted findings are counted, but are not listed as results. What
 * was assumed or not checked is in the notifications. The `properties` of the run hold the `counts` and the `coverage`
 * of the JSON report, and those of a result hold its `environments`.
 */

import { heldTrafficLines } from '../../../engine/check/findings/checks/traffic-results.ts'
import type { Finding, Place } from '../../../engine/check/model/findings/finding.ts'
import { bySeverity } from '../../../engine/check/model/findings/finding-level.ts'
import { fingerprintText } from '../../../engine/check/model/findings/stable-text.ts'
import type { Report } from '../../../engine/check/model/results/report.ts'
import { countsOf } from '../../../engine/check/report/results/counts.ts'
import { coverageOf, isGapNote } from '../../../engine/check/report/results/coverage.ts'
import { environmentsOf } from '../../../engine/check/report/results/environments.ts'
import { allAssumptions, allFindings, type ReportedFinding } from '../../../engine/check/report/results/findings.ts'
import { leftOutLines, problemText, versionText } from '../../../engine/check/report/wording/coverage-wording.ts'
import { assumptionText, messageOf } from '../../../engine/check/report/wording/wording.ts'
import { ruleIdOf } from '../../../engine/check/rules/output-names.ts'
import { ruleNamed } from '../../../engine/check/rules/registry.ts'
import { printable } from '../../process/printable.ts'
import { hosted, hostedPlace, portablePath } from './paths.ts'
import { fingerprintsOf, location, message, sarifLog } from './sarif-syntax.ts'

/** GitHub's code scanning rejects a run that has more. The most severe are kept. */
const MAX_RESULTS = 25_000

/** It has no line, so that a finding stays the same when lines move. */
function identityOf(finding: Finding): readonly (string | undefined)[] {
  const { place, object, message } = finding
  return [ruleIdOf(finding), portablePath(place.file), object, fingerprintText(message)]
}

/** The shard of an earlier version may name a rule that this version does not have. */
const UNKNOWN_RULE = {
  description: 'A finding of an earlier version of kubefold.',
  help: 'The message of each result gives the cause and the fix.',
}

function descriptor(id: string) {
  const rule = ruleNamed(id)
  const description = message(rule?.description ?? UNKNOWN_RULE.description)
  const help = rule ? `${rule.why} ${rule.fix} For more, run: kubefold explain ${rule.name}` : UNKNOWN_RULE.help
  return {
    id,
    shortDescription: description,
    fullDescription: description,
    help: message(help),
    properties: { tags: rule?.lint ? ['kubernetes', rule.group] : ['kubernetes'] },
  }
}

const result = (finding: ReportedFinding, ruleIndex: number, fingerprint: string) => ({
  ruleId: ruleIdOf(finding),
  ruleIndex,
  level: finding.isInconclusive ? 'warning' : finding.severity,
  message: message(messageOf(finding)),
  locations: [location(finding.place)],
  partialFingerprints: { 'kubefold/v1': fingerprint },
  ...((finding.isInconclusive || finding.environments) && {
    properties: { ...(finding.isInconclusive && { inconclusive: true }), environments: finding.environments },
  }),
})

const coverageNotifications = (report: Report) => [
  ...[problemText(report)].filter(Boolean).map((text) => ({ level: 'warning', message: message(text) })),
  ...[versionText(report)].filter(Boolean).map((text) => ({ level: 'note', message: message(text) })),
  ...leftOutLines(report).map((line) => ({ level: 'note', message: message(printable(line)) })),
]

function limitNotifications(findingCount: number) {
  if (findingCount <= MAX_RESULTS) return []
  const leftOut = findingCount - MAX_RESULTS
  const text = `Left out the ${leftOut} least severe of ${findingCount} results, because code scanning accepts at most ${MAX_RESULTS}. The JSON report has all.`
  return [{ level: 'warning', message: message(text) }]
}

const noteAt = (place: Place, text: string) => ({
  level: 'note',
  message: message(printable(text)),
  locations: [location(hostedPlace(place))],
})

const invocation = (report: Report, exitCode: number, findingCount: number) => ({
  executionSuccessful: true,
  exitCode,
  toolExecutionNotifications: [
    ...limitNotifications(findingCount),
    ...coverageNotifications(report),
    ...report.checks.flatMap((check) => heldTrafficLines(check).map((line) => noteAt(check.place, line))),
    ...allAssumptions(report).map((assumption) => noteAt(assumption.place, assumptionText(assumption))),
  ],
})

export function sarif(report: Report, exit: number): string {
  const findings = allFindings(report)
    .filter((finding) => !isGapNote(finding))
    .map(hosted)
  const listed = findings.length > MAX_RESULTS ? bySeverity(findings).slice(0, MAX_RESULTS) : findings
  const ruleIds = [...new Set(listed.map(ruleIdOf))]
  const fingerprints = fingerprintsOf(listed.map(identityOf))
  const run = {
    tool: { driver: { name: 'kubefold', rules: ruleIds.map(descriptor) } },
    invocations: [invocation(report, exit, findings.length)],
    properties: {
      counts: countsOf(report),
      coverage: coverageOf(report),
      environments: environmentsOf(report).flatMap(({ name }) => name ?? []),
      accepted: countsOf(report).accepted,
    },
    columnKind: 'utf16CodeUnits',
    results: listed.map((finding, index) => result(finding, ruleIds.indexOf(ruleIdOf(finding)), fingerprints[index]!)),
  }
  return sarifLog(run)
}
