/**
 * Collects what a run of `kubefold check` asks the user: the questions of its findings, and one for each part of the input that it left out.
 * Every format takes its questions from here. Those for people state what was left out instead of asking about it.
 */
import { groupBy } from '../../../std/group-by.ts'
import { distinctBy, unique } from '../../../std/lists.ts'
import { joinWords } from '../../../std/sentences.ts'
import { asksForObject } from '../../findings/doubts.ts'
import type { Doubt, Question } from '../../model/findings/doubt.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { awaitsAnswer, isUnconfirmed } from '../../model/findings/grade.ts'
import type { ApplicationResult, Report } from '../../model/results/report.ts'
import { coverageOf, type LeftOut } from './coverage.ts'
import { allFindings, type ReportedFinding } from './findings.ts'
import { shortList } from './phrases.ts'

export interface OpenQuestion extends Question {
  /** Why it is asked. */
  readonly reasons: readonly Pick<Doubt, 'reason' | 'place'>[]
  /** How to answer it, in words, if neither a line of the Config nor a command does. */
  readonly remedy?: string
  /** The line of the Config that turns the awaiting findings into errors, if no other answer does, and when to write it. */
  readonly toFail?: { readonly condition: string; readonly config: string }
  /** The findings that depend on the answer. `awaitsAnswer` tells which of them may become errors. */
  readonly findings: readonly ReportedFinding[]
  /** What was not checked for lack of the answer. */
  readonly leftOut?: LeftOut
}

type Asked = Question & Pick<OpenQuestion, 'remedy'>

/** For a finding that would be an error, and none of whose doubts has a question. */
const GENERAL_QUESTION: Asked = {
  text: 'Does something outside these files prevent the failure?',
  remedy: 'if so, accept the finding with "ignore" in kubefold.yaml; otherwise correct it',
}

interface Asking {
  readonly question: Asked
  readonly doubt: Doubt
  readonly finding: ReportedFinding
}

function askingsOf(finding: Finding): readonly Asking[] {
  const { doubts = [] } = finding
  const askings = doubts.flatMap((doubt) => (doubt.question ? [{ question: doubt.question, doubt, finding }] : []))
  if (askings.length > 0 || !awaitsAnswer(finding)) return askings
  return doubts.map((doubt) => ({ question: GENERAL_QUESTION, doubt, finding }))
}

/** A complete list of the cluster's objects decides these rules, but not what Flux deploys. */
const isDecidedByListing = ({ rule, cause }: Finding): boolean =>
  rule === 'no-endpoints' || (rule === 'missing-object' && cause.type !== 'not-deployed-by-flux')

function answerToFail(question: Asked, askings: readonly Asking[]): Pick<OpenQuestion, 'toFail'> {
  const awaiting = askings.flatMap(({ finding }) => (awaitsAnswer(finding) ? [finding] : []))
  const isAboutObject = asksForObject(question)
  const hasAnswer = Boolean(question.config ?? question.command ?? question.remedy)
  if (awaiting.length === 0 || (hasAnswer && !isAboutObject)) return {}
  if (isAboutObject && awaiting.every(isDecidedByListing)) {
    const condition = 'If it does not, list what it has under cluster.existing, or for an empty cluster'
    return { toFail: { condition, config: 'cluster: {existing: []}' } }
  }
  const severities = unique(awaiting.map(({ rule }) => `${rule}: error`)).join(', ')
  const condition = `If it ${isAboutObject ? 'does not' : 'has'}, make such findings errors in kubefold.yaml`
  return { toFail: { condition, config: `severity: {${severities}}` } }
}

const merged = (askings: readonly Asking[]): readonly OpenQuestion[] =>
  [...groupBy(askings, ({ question }) => question.text).values()].map((same) => ({
    ...same[0]!.question,
    ...answerToFail(same[0]!.question, same),
    reasons: distinctBy(same, ({ doubt }) => doubt.reason).map(({ doubt: { reason, place } }) => ({
      reason,
      ...(place && { place }),
    })),
    findings: unique(same.map(({ finding }) => finding)),
  }))

/** The questions whose answers decide whether the finding is an error. */
export const questionsAwaitedBy = (finding: Finding): readonly OpenQuestion[] =>
  awaitsAnswer(finding) ? merged(askingsOf(finding)) : []

export const mayBeUnused = ({ doubts = [] }: Finding): boolean => doubts.some(({ about }) => about === 'use')

/**
 * Whether the finding is true unless something changes its file, which is in use. The others need more: a Secret that is not in the input
 * is usually created by something else, unless there is evidence such as a near miss.
 */
export const isLikely = (finding: Finding): boolean =>
  !mayBeUnused(finding) && (!isUnconfirmed(finding) || finding.doubts!.every(({ about }) => about === 'content'))

/** The question about one thing of each unit, and about several. `%` stands for their names. */
const LEFT_OUT_QUESTIONS: Readonly<Record<LeftOut['unit'], readonly [one: string, several: string]>> = {
  source: ['What does % deploy?', 'What do % deploy?'],
  file: ['Is % in use?', 'Are % in use?'],
  object: ['Does % work?', 'Do % work?'],
  workload: ['Does % start?', 'Do % start?'],
  scenario: ['What happens in the scenario %?', 'What happens in the scenarios %?'],
  Check: ['Does the Check % hold?', 'Do the Checks % hold?'],
  chart: ['Does % work with other values?', 'Do % work with other values?'],
  'cluster fact': ['What does the cluster say about %?', 'What does the cluster say about %?'],
}

const NAMES_WIDTH = 120

/**
 * Puts the names of a gap in place of the `%` of the phrase for one thing, or of that for several.
 * @param namesWidth A longer list of names is cut.
 */
export function phraseWithNames(
  [one, several]: readonly [one: string, several: string],
  { names }: LeftOut,
  namesWidth: number,
): string {
  const words = names.map((name) => (name === '.' ? 'this folder' : name))
  const cut = shortList(words, namesWidth)
  const subjects = cut === words.join(', ') ? joinWords(words, 'and') : cut
  return (names.length > 1 ? several : one).replace('%', () => subjects)
}

function leftOutQuestion(leftOut: LeftOut): OpenQuestion {
  const { unit, reason, remedy } = leftOut
  const text = phraseWithNames(LEFT_OUT_QUESTIONS[unit], leftOut, NAMES_WIDTH)
  return { text, reasons: [{ reason }], remedy, findings: [], leftOut }
}

/**
 * The numbers by which questions are ordered, from the most to the least significant. The question whose answer could
 * turn the most findings into errors comes first.
 */
function usefulness({ findings, leftOut }: OpenQuestion): readonly number[] {
  const awaiting = findings.filter(awaitsAnswer)
  const inUse = awaiting.filter((finding) => !mayBeUnused(finding))
  return [inUse.filter(isLikely).length, inUse.length, awaiting.length, leftOut?.count ?? 0, findings.length]
}

function byUsefulness(questions: readonly OpenQuestion[]): readonly OpenQuestion[] {
  const compare = (one: readonly number[], other: readonly number[]): number =>
    other.map((number, index) => number - one[index]!).find((difference) => difference !== 0) ?? 0
  return questions
    .map((question) => ({ question, numbers: usefulness(question) }))
    .sort((one, other) => compare(one.numbers, other.numbers))
    .map(({ question }) => question)
}

/** One command may both answer a doubt and check what was left out, as that of Helmfile does. It is then asked for once. */
const remedyWith = ({ command }: Question): string | undefined => command && `run ${command}`

/** A finding that awaits an answer may stop other objects. Its own question is the one to answer then. */
function withoutStoppedObjects(application: ApplicationResult): ApplicationResult {
  const { unchecked, findings, accepted = [] } = application
  const hasAcceptedError = accepted.some(({ severity }) => severity === 'error')
  return unchecked && findings.some(awaitsAnswer) && !hasAcceptedError ? { ...application, unchecked: [] } : application
}

/** What was left out, unless a question that findings await asks for it already. */
export function gapsToMention(report: Report): readonly LeftOut[] {
  const askings = allFindings(report).filter(awaitsAnswer).flatMap(askingsOf)
  const remedies = new Set(askings.map(({ question }) => remedyWith(question)))
  const applications = report.applications.map(withoutStoppedObjects)
  return coverageOf({ ...report, applications }).leftOut.filter(({ remedy }) => !remedies.has(remedy))
}

/** Each question once, the most useful first. What the user has accepted is not asked again. */
export function questionsOf(report: Report): readonly OpenQuestion[] {
  const gaps = gapsToMention(report)
  const ofDoubts = merged(allFindings(report).flatMap(askingsOf)).filter(
    (question) => !gaps.some(({ remedy }) => remedy === remedyWith(question)),
  )
  const ofGaps = gaps.filter(({ accepted }) => !accepted).map((gap) => leftOutQuestion(gap))
  return byUsefulness([...ofDoubts, ...ofGaps])
}
