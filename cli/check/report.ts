/** What a check found, for people and for programs. */

import { type Applied, titleOf } from '../../engine/check/manifests/apply.ts'
import { type Finding, findingText, type Severity } from '../../engine/check/manifests/finding.ts'
import type { Verdict } from '../../engine/check/manifests/readiness.ts'
import { type CheckResult, summarizeCheck } from '../../engine/check/spec/result.ts'
import type { Millis } from '../../engine/std/time.ts'

export interface Report {
  readonly files: number
  readonly nodes: number
  readonly seed: number
  readonly applied: readonly Applied[]
  readonly verdicts: readonly Verdict[]
  /** When everything was whole; undefined when it never was. */
  readonly after: Millis | undefined
  readonly limit: Millis
  readonly checks: readonly CheckResult[]
  readonly findings: readonly Finding[]
}

const SEVERITIES: readonly Severity[] = ['note', 'warning', 'error']

const counted = (count: number, one: string, many = `${one}s`): string => `${count} ${count === 1 ? one : many}`

const inSeconds = (time: Millis): string => `${Math.round(time / 1000)} s`

/** What is worst comes last, nearest to the prompt. */
const bySeverity = (one: Finding, other: Finding): number =>
  SEVERITIES.indexOf(one.severity) - SEVERITIES.indexOf(other.severity)

const errorsIn = (findings: readonly Finding[]): number =>
  findings.filter(({ severity }) => severity === 'error').length

export function summary({ files, nodes, seed, applied, verdicts, findings, checks, after, limit }: Report): string {
  const unready = verdicts.filter((verdict) => verdict.is === 'not ready').length
  const warnings = findings.filter(({ severity }) => severity === 'warning').length
  const errors = errorsIn(findings) - unready - errorsIn(checks.flatMap((one) => one.findings))
  const when =
    after === undefined ? `not all of it ready within ${inSeconds(limit)}` : `all of it ready after ${inSeconds(after)}`
  if (applied.length + errors === 0)
    return `${counted(checks.length, 'check')} in ${counted(files, 'file')}; seed ${seed}`
  return [
    `${counted(applied.length, 'object')} applied from ${counted(files, 'file')}`,
    ...(errors > 0 ? [`${counted(errors, 'error')} in manifests`] : []),
    ...(unready > 0 ? [`${unready} never ready`] : []),
    ...(warnings > 0 ? [counted(warnings, 'warning')] : []),
    ...(applied.length > 0 ? [when] : []),
    `${counted(nodes, 'node')}, seed ${seed}`,
  ].join('; ')
}

export const reportText = (report: Report): string =>
  [
    ...[...report.findings].sort(bySeverity).map(findingText),
    ...report.checks.map((one) => `${summarizeCheck(one)}.`),
    `${summary(report)}.`,
  ].join('\n')

export const reportJson = (report: Report, exit: number) => ({
  exit,
  files: report.files,
  nodes: report.nodes,
  seed: report.seed,
  readyAfterSeconds: report.after === undefined ? null : report.after / 1000,
  objects: report.applied.map((one, index) => ({
    object: titleOf(one.manifest),
    ...one.manifest.place,
    verdict: report.verdicts[index]!.is,
  })),
  checks: report.checks.map(({ name, place, runs, expectations }) => ({ name, ...place, runs, expectations })),
  findings: report.findings.map(({ place, ...rest }) => ({ ...place, ...rest })),
})
