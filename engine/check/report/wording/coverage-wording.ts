/**
 * Builds the sentences about coverage (what was left out of the check) and about accepted
 * findings (problems that the user suppressed). Several report formats share them, and each escapes them itself.
 */

import { groupBy } from '../../../std/group-by.ts'
import { counted } from '../../../std/plural.ts'
import { awaitsAnswer } from '../../model/findings/grade.ts'
import type { CheckResult } from '../../model/results/check-result.ts'
import type { ApplicationResult, Report } from '../../model/results/report.ts'
import { minorText, SIMULATED_MINOR } from '../../model/versions/kubernetes-version.ts'
import { isOpenExpectation, type LeftOut } from '../results/coverage.ts'
import { type ApplicationOutcome, applicationOutcome } from '../results/environments.ts'
import { runVerdictOf } from '../results/exit-code.ts'
import { allAccepted } from '../results/findings.ts'
import { gapsToMention, phraseWithNames } from '../results/questions.ts'
import { shortList } from './wording.ts'

/** Empty if no version was given. */
export function versionText({ kubernetesVersion }: Report): string {
  if (!kubernetesVersion) return ''
  const checked = `Checked against the API of Kubernetes ${minorText(kubernetesVersion.minor)}`
  return `${checked}. The simulated behavior is that of ${minorText(SIMULATED_MINOR)}.`
}

const NAMES_WIDTH = 120

/** Says why a gap does not count against the run: the user has accepted it, or the base, with which a change is compared, has it too. */
function whyAllowed(report: Report): string {
  const acceptors = allAccepted(report).map(({ acceptedBy }) => acceptedBy)
  if (!acceptors.includes('base')) return 'as accepted'
  const byUser = acceptors.some((one) => one !== 'base') || report.checks.some(({ isWaived }) => isWaived)
  return byUser ? 'as accepted or as in the base' : 'as in the base'
}

/**
 * For what asks nothing of the user, because it is accepted, the base has it too, or it is only a skipped file:
 * `Left out 1 file: not a Kubernetes manifest. Not checked: ci.yaml.`
 * Without `namesWidth`, only the first sentence.
 */
export function leftOutText(report: Report, gap: LeftOut, namesWidth?: number): string {
  const { count, unit, reason, remedy, accepted, names } = gap
  const subject = `${counted(count, unit)}${accepted ? `, ${whyAllowed(report)}` : ''}`
  const sentence = `Left out ${subject}: ${reason}${remedy && ` (${remedy})`}.`
  return namesWidth === undefined ? sentence : `${sentence} Not checked: ${shortList(names, namesWidth)}.`
}

/** What is unknown about one thing of each unit, and about several. `%` stands for their names. */
const NOT_CHECKED: Readonly<Record<LeftOut['unit'], readonly [one: string, several: string]>> = {
  source: ['what % deploys', 'what % deploy'],
  file: ['%', '%'],
  object: ['whether % works', 'whether % work'],
  workload: ['whether % starts', 'whether % start'],
  scenario: ['the scenario %', 'the scenarios %'],
  Check: ['whether the Check % holds', 'whether the Checks % hold'],
  chart: ['whether % works with other values', 'whether % work with other values'],
  'cluster fact': ['what the cluster says about %', 'what the cluster says about %'],
}

/**
 * `Not checked: what HelmRelease shop/web deploys (a remote source has not been fetched). Next step: add --fetch`
 * No punctuation follows the remedy, so that a command can be copied.
 */
export function leftOutLine(report: Report, gap: LeftOut, namesWidth: number): string {
  if (gap.accepted) return leftOutText(report, gap, namesWidth)
  const statement = `Not checked: ${phraseWithNames(NOT_CHECKED[gap.unit], gap, namesWidth)} (${gap.reason}).`
  return gap.remedy ? `${statement} Next step: ${gap.remedy}` : statement
}

const isPartlyDecided = ({ expectations }: CheckResult): boolean =>
  expectations.some(isOpenExpectation) && !expectations.every(isOpenExpectation)

/** `Not decided: 1 of 2 expectations of Check web.` */
function partlyDecidedText(checks: readonly CheckResult[], namesWidth: number): string {
  const all = checks.flatMap(({ expectations }) => expectations)
  const names = checks.map(({ name, isWaived }) => `Check ${name}${isWaived ? ' (accepted)' : ''}`)
  return `Not decided: ${all.filter(isOpenExpectation).length} of ${all.length} expectations of ${shortList(names, namesWidth)}.`
}

/**
 * Gives the Checks of which only some expectations were decided a line of their own, so that they are not called "not checked". `rest` is
 * the report without the expectations of those Checks, from which the caller lists the other gaps.
 */
export function partlyDecidedApart(
  report: Report,
  namesWidth = NAMES_WIDTH,
): { readonly rest: Report; readonly undecidedLines: readonly string[] } {
  const partlyDecided = report.checks.filter(isPartlyDecided)
  const checks = report.checks.map((check) => (isPartlyDecided(check) ? { ...check, expectations: [] } : check))
  const undecidedLines = partlyDecided.length > 0 ? [partlyDecidedText(partlyDecided, namesWidth)] : []
  return { rest: { ...report, checks }, undecidedLines }
}

/** One line for each reason. Unless `namesAll` is set, a long list of names is cut. */
export function leftOutLines(report: Report, namesAll = false): readonly string[] {
  const namesWidth = namesAll ? Number.POSITIVE_INFINITY : NAMES_WIDTH
  const { rest, undecidedLines } = partlyDecidedApart(report, namesWidth)
  return [...gapsToMention(rest).map((gap) => leftOutLine(report, gap, namesWidth)), ...undecidedLines]
}

export function problemText(report: Report): string {
  const { problem } = runVerdictOf(report)
  return problem ? `This run cannot pass, because ${problem}.` : ''
}

const ACCEPTORS = {
  annotation: 'annotations',
  ignore: 'ignore',
  lints: 'lints that are off',
  severity: 'severity',
  baseline: 'the baseline',
}

/** `Accepted 14 findings: 12 by the baseline, 2 by annotations. Not counted: 3 findings that the base has too.` */
export function acceptedText(report: Report): string {
  const all = allAccepted(report)
  const acceptors = all.flatMap(({ acceptedBy }) => (acceptedBy === 'base' ? [] : [ACCEPTORS[acceptedBy]]))
  const list = [...groupBy(acceptors, (name) => name)].map(([name, same]) => `${same.length} by ${name}`).join(', ')
  const known = all.length - acceptors.length
  return [
    acceptors.length > 0 && `Accepted ${counted(acceptors.length, 'finding')}: ${list}.`,
    known > 0 && `Not counted: ${counted(known, 'finding')} that the base has too.`,
  ]
    .filter(Boolean)
    .join(' ')
}

export type ShownOutcome = ApplicationOutcome | 'awaiting an answer'

/** A finding that awaits an answer may be an error, so reports for people do not say that its application has passed. */
export function shownOutcome(application: ApplicationResult): ShownOutcome {
  const outcome = applicationOutcome(application)
  return outcome === 'passed' && application.findings.some(awaitsAnswer) ? 'awaiting an answer' : outcome
}

export const withOutcome = (
  applications: readonly ApplicationResult[],
  outcome: ShownOutcome,
): readonly ApplicationResult[] => applications.filter((one) => shownOutcome(one) === outcome)

const OUTCOMES: readonly ShownOutcome[] = ['passed', 'failed', 'inconclusive', 'awaiting an answer', 'not checked']

/** `63 applications passed, 2 failed, 12 not checked` */
export const outcomeCounts = (applications: readonly ApplicationResult[]): string =>
  OUTCOMES.map((outcome) => [withOutcome(applications, outcome).length, outcome] as const)
    .filter(([count]) => count > 0)
    .map(([count, outcome], index) => `${index === 0 ? counted(count, 'application') : count} ${outcome}`)
    .join(', ')

/**
 * The name of an application as an item of a list. One that consists of several folders has a name such as `k8s and 2 more`, which would
 * look like the end of a shortened list, so it becomes `k8s (with 2 other folders)`.
 */
export const listedName = (name: string): string =>
  name.replace(/ and (\d+) more$/, (_, count: string) => ` (with ${counted(Number(count), 'other folder')})`)
