/** The sentences about risks that all forms of their report share. */

import { formatDuration } from '../../../std/duration.ts'
import { counted } from '../../../std/plural.ts'
import { capitalize } from '../../../std/sentences.ts'
import type { Millis } from '../../../std/time.ts'
import type { Place } from '../../model/findings/finding.ts'
import { riskRuleName } from '../../model/findings/risk-rule.ts'
import type {
  ExperimentResult,
  Harm,
  Risk,
  RiskCondition,
  RiskFix,
  RiskInstance,
  RiskReport,
} from '../../model/risks/risk-report.ts'
import { shortList } from '../results/phrases.ts'
import { shownEntriesOf } from './entries.ts'

export const shownRisksOf = ({ risks, shownRisks }: RiskReport): readonly Risk[] => risks.slice(0, shownRisks)

export const lineText = ({ file, line }: Place): string => `${file}:${line}`

/** The name by which it can be accepted. */
export const ruleText = ({ type }: Risk): string => `[${riskRuleName(type)}]`

/** A clause may start with the name of an object, which has to keep its spelling. Only these words are known not to be one. */
const ORDINARY_START =
  /^(?:an?|the|all|some|no|every|each|both|its|one|two|new|requests|writes|maintenance never|(?:data|nodes?) (?:of|is|are|in|that|upgrades?)) /

const sentenceStart = (clause: string): string => (ORDINARY_START.test(clause) ? capitalize(clause) : clause)

const conditional = (condition: RiskCondition | undefined, clause: string): string =>
  condition ? `If ${condition.clause}, ${clause}` : sentenceStart(clause)

const wholeSeconds = (duration: Millis): string => formatDuration(Math.round(duration / 1000) * 1000)

export const riskSentence = ({ condition, effect, trigger, cause }: Risk): string =>
  conditional(condition, `${effect} when ${trigger}: ${cause}.`)

export const instanceSentence = (
  { experiments }: RiskReport,
  { experiment, effect, trigger, cause }: RiskInstance,
): string => conditional(experiments[experiment]!.condition, `${effect} when ${trigger}: ${cause}.`)

/** The rarer and greater harm of the same cause, which may be the one that fails a gate. Empty if there is none. */
export const worstText = ({ effect, worst }: RiskInstance): string =>
  worst && worst.effect !== effect ? `At worst, ${worst.effect} when ${worst.trigger}.` : ''

/** Empty if the risk has one instance. `width` is in characters. */
export function otherInstancesText({ instances: [, ...others] }: Risk, width: number): string {
  const names = others.map(({ name }) => name)
  return names.length > 0 ? `The same kind of cause: ${shortList(names, width)}.` : ''
}

/** Whether `--fix` writes its fix, unless the risk has a condition. */
export const isFixWritable = ({ fix }: RiskInstance): boolean => fix !== undefined && !fix.needsDecision

function remainingText({ type, share = 1, duration = 0 }: Harm): string {
  if (type !== 'outage') return 'A smaller harm remains.'
  if (duration < 1000) return 'Some requests may still fail for a moment.'
  return `With it, ${Math.max(1, Math.round(100 * share))}% of the requests still fail for ${wholeSeconds(duration)}.`
}

const fixText = ({ summary, caveat, deploymentWarning, needsDecision, remainingHarm }: RiskFix): string =>
  [
    `${capitalize(summary)}.`,
    remainingHarm && remainingText(remainingHarm),
    caveat && sentenceStart(caveat).replace(/[^.]$/, '$&.'),
    deploymentWarning,
    needsDecision && 'It needs your decision, so --fix does not write it.',
  ]
    .filter(Boolean)
    .join(' ')

interface Advice {
  readonly label: string
  readonly text: string
  readonly isTried: boolean
}

/** What to do about the first instance, or about another one. */
export function adviceOf({ instances }: Risk, instance = instances[0]!): Advice | undefined {
  if (instance.fix) return { label: 'Fix (tried):', text: fixText(instance.fix), isTried: true }
  const { suggestion, hasFailedTrial } = instance
  const label = hasFailedTrial ? 'Suggestion (no fix passed its trial):' : 'Suggestion (not tried):'
  return suggestion ? { label, text: suggestion, isTried: false } : undefined
}

/** It does not mention `--fix`, and leaves to it the caveat of a fix that it writes. */
export function briefAdviceOf(risk: Risk): Advice | undefined {
  const first = risk.instances[0]!
  if (!first.fix) return adviceOf(risk)
  const { needsDecision, ...fix } = first.fix
  const isWritten = !needsDecision && !fix.deploymentWarning && !risk.condition
  return adviceOf(risk, { ...first, fix: isWritten ? { ...fix, caveat: '' } : fix })
}

/** The question of a condition with its evidence, or only the evidence. Empty if it has neither. */
export const questionText = ({ question, evidence }: RiskCondition): string =>
  [question?.text, evidence && `This is ${question ? 'asked' : 'shown'} because ${evidence}.`].filter(Boolean).join(' ')

/** The lines of the Config for each answer to its question, if it has one. */
export const answersOf = ({ question }: RiskCondition): readonly { readonly label: string; readonly yaml: string }[] =>
  question
    ? [
        { label: 'If so, merge this into kubefold.yaml:', yaml: question.yes },
        { label: 'If not:', yaml: question.no },
      ]
    : []

export const MODEL_ANSWER_LABEL = 'To answer, correct these lines and add them to kubefold.yaml:'

/** The trigger. If other experiments have the same one, the names of its targets tell them apart: `a node fails (web)`. */
export function distinctTrigger({ experiments, model }: RiskReport, { trigger, targets }: ExperimentResult): string {
  const names = model.workloads.filter(({ workload }) => targets.includes(workload)).map(({ name }) => name)
  const isShared = experiments.filter((one) => one.trigger === trigger).length > 1
  return isShared && names.length > 0 ? `${trigger} (${shortList(names, 40)})` : trigger
}

/** `When db restarts`, or `If /healthz of web calls db, and db stalls`. */
export function experimentTitle(report: RiskReport, experiment: ExperimentResult): string {
  const trigger = distinctTrigger(report, experiment)
  return experiment.condition ? `If ${experiment.condition.clause}, and ${trigger}` : `When ${trigger}`
}

/** Requests must fail when every container crashes, so such an experiment watches only the recovery. Its result has to say so. */
const wasInterrupted = ({ tracks }: ExperimentResult): boolean =>
  tracks.some(({ type, changes }) => type === 'source' || changes.slice(0, -1).some(({ health }) => health === 'down'))

export function outcomeText(experiment: ExperimentResult): string {
  const { verdict, reason, effect = 'it does harm' } = experiment
  if (verdict === 'survived')
    return `The application survives${wasInterrupted(experiment) ? ', with an interruption' : ''}.`
  if (verdict === 'undecided') return reason ? `Undecided: ${reason.replace(/\.$/, '')}.` : 'Undecided.'
  return `${sentenceStart(effect)}.`
}

/** `Found 3 risks, 1 of which depends on a condition.` It counts the entries, so that it agrees with the numbers of the list. */
export function headlineOf(report: RiskReport): string {
  const { risks, shownRisks, experiments, accepted = [] } = report
  if (experiments.every(({ verdict }) => verdict === 'undecided')) return 'Inconclusive: no experiment had a result.'
  if (risks.length === 0) {
    if (accepted.length === 0) return 'Found no risk in what was tested.'
    const isCompared = accepted.some(({ acceptedBy }) => acceptedBy === 'base')
    return isCompared ? 'Found no new risk in what was tested.' : 'Found no risk besides what you have accepted.'
  }
  const entries = shownEntriesOf(report)
  const hidden = risks.length - shownRisks
  if (entries.length === 0)
    return `Found only ${counted(hidden, 'possible risk')} without evidence in the manifests${accepted.length > 0 ? ', besides what is accepted' : ''}.`
  if (hidden > 0) return `Found ${counted(entries.length, 'main risk')} and ${counted(hidden, 'other')}.`
  const found = `Found ${counted(entries.length, 'risk')}`
  const { length } = entries.filter((entry) => entry.every(({ condition }) => condition))
  if (length === 0) return `${found}.`
  const subject = length < entries.length ? `${length} of which` : 'which'
  return `${found}, ${subject} ${length === 1 ? 'depends' : 'depend'} on a condition.`
}

const triedText = ({ experiments: { length } }: RiskReport): string =>
  length === 1 ? 'Tried 1 operation or fault' : `Tried ${length} operations and faults`

export const effortText = (report: RiskReport): string =>
  `${triedText(report)} on ${counted(report.model.workloads.length, 'workload')}, in ${counted(report.runs, 'simulated run')}.`

export const briefEffortText = (report: RiskReport): string => `${triedText(report)} on a model.`
