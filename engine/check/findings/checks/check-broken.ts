/** The rule `check-broken`: a run violated an expectation of a Check. */

import { keyFor } from '../../../api/object.ts'
import type { ConditionView } from '../../../conditions/expression.ts'
import { describeMismatch, type NameMismatch } from '../../../conditions/problems/name-mismatch.ts'
import { checkProblemText } from '../../../conditions/problems/problem-text.ts'
import { publicTypeOf } from '../../../diagnosis/causes/outages/catalogue.ts'
import { formatDuration } from '../../../std/duration.ts'
import { counted } from '../../../std/plural.ts'
import type { Millis } from '../../../std/time.ts'
import { type NamedCause, type Place, placeText } from '../../model/findings/finding.ts'
import { namedCause } from '../../model/findings/named-cause.ts'
import type { Unavailability } from '../../model/results/check-result.ts'
import type { RunCause } from '../../model/runs/run-cause.ts'
import type { TrafficResult } from '../../model/runs/run-metrics.ts'
import { durationText } from '../../model/runs/simulated-time.ts'
import type { FindingText, Rule } from '../rule.ts'
import { expectationTitle, OPTIONAL_FIELD_HINT, type RunReproduction, reproductionLines } from './check-wording.ts'
import { type Spread, spreadLines } from './failure-spread.ts'
import { describeGeneratedObject, type GeneratedObjectCause } from './generated-objects.ts'
import { failingProgramLines, sparedProgramLines } from './program-wording.ts'
import { describeStepCause, type StepCause } from './step-cause.ts'
import { harmLines, userImpactLines } from './traffic-results.ts'
import { adviceText, type ViolationAdvice, withoutFixLines } from './violation-advice.ts'

/** How long the expectation stayed violated when the run was continued. */
export interface ViolationLength {
  /** `missed-deadline`: the expectation has `within`. `forbidden-state`: it is a `never`, or is about RBAC. */
  readonly type: 'missed-deadline' | 'forbidden-state' | 'false-condition'
  readonly view?: ConditionView
  readonly duration: Millis
  readonly hasEnded: boolean
}

export interface LocatedViolation {
  readonly object: string
  readonly place: Place | undefined
  readonly message: string
}

export interface LocatedCause extends RunCause {
  /** The line of its field. Undefined if its object is in no file. */
  readonly place?: Place | undefined
}

export interface CheckBrokenCause {
  readonly type: 'expectation-violated'
  readonly expectationName: string | undefined
  /** The expectation as it was written. */
  readonly expectationText: string
  /** The field `because` of the expectation. */
  readonly purpose: string | undefined
  /** A name in the condition that matched nothing. */
  readonly mismatch: NameMismatch | undefined
  /** A command that matched nothing or did not finish. */
  readonly ineffectiveStep: StepCause | undefined
  readonly violations?: readonly LocatedViolation[]
  readonly root: LocatedCause
  /** The few moments that lead to the violation, which is the last of them. */
  readonly moments: readonly { readonly at: Millis; readonly sentence: string }[]
  /** The lines of the timeline, and then the state of the objects at the violation. */
  readonly evidence: readonly string[]
  readonly length: ViolationLength | undefined
  readonly unavailability?: Unavailability | undefined
  /** What the users of each source saw in the whole run. */
  readonly traffic?: readonly TrafficResult[] | undefined
  readonly spread?: Spread | undefined
  readonly advice?: ViolationAdvice | undefined
  readonly isInInstallation?: true | undefined
  readonly reproduction: RunReproduction
}

/** With `--audit`, the objects of a real cluster violate an expectation. */
export interface AuditViolationCause
  extends Pick<CheckBrokenCause, 'expectationName' | 'expectationText' | 'purpose' | 'mismatch'> {
  readonly type: 'violated-in-cluster'
  /** Why the condition has the wrong value. */
  readonly observed: string
  readonly violations: readonly LocatedViolation[]
  /** The namespaces that were read, if others may exist. */
  readonly scope: string | undefined
  /** Set if the condition has no value, so that no object is known to violate it. */
  readonly evaluationError?: 'missing-field' | 'other'
}

function violationLengthLine({ type, view, duration, hasEnded }: ViolationLength): string {
  const time = formatDuration(duration)
  if (type === 'missed-deadline')
    return hasEnded ? `The condition became true ${time} later.` : `The condition was still false ${time} later.`
  if (type === 'false-condition' && view === 'requests')
    return hasEnded ? `Requests failed for ${time}.` : `Requests still failed ${time} later.`
  const observer = view === 'api' ? ', as the API server saw it' : ''
  if (type === 'forbidden-state')
    return hasEnded ? `The violation lasted ${time}${observer}.` : `The violation had not ended ${time} later.`
  return hasEnded ? `The condition was false for ${time}${observer}.` : `The condition was still false ${time} later.`
}

function unavailabilityLine({ subject, measured, duration, hasEnded }: Unavailability, hasTraffic: boolean): string {
  const time = `${hasEnded ? '' : 'at least '}${formatDuration(duration)}`
  if (measured === 'pods') return `In this run, ${subject} had no Pod that was running and ready for ${time}.`
  if (duration === 0) return `In this run, every endpoint of ${subject} kept accepting requests.`
  if (hasTraffic) return `In this run, some or all requests to ${subject} failed for ${time}.`
  return `The Check sends no traffic, but some or all requests to ${subject} would have failed for ${time}.`
}

function violationLines(violations: readonly LocatedViolation[]): readonly string[] {
  const lines = violations.map(
    ({ object, place, message }) => `  ${place ? `${placeText(place)}: ` : ''}${object}: ${message}`,
  )
  return lines.length > 0 ? [`${counted(lines.length, 'violation')}:`, ...lines] : []
}

/** A typo in the condition, or a step without effect, is a likelier cause than the manifests. */
export function mistakeInCheckFix({ mismatch, ineffectiveStep }: CheckBrokenCause): string | undefined {
  if (mismatch?.suggestion) return describeMismatch(mismatch).fix
  return ineffectiveStep && describeStepCause(ineffectiveStep).fix
}

const timeOriginText = (isInInstallation = false): string =>
  isInInstallation ? 'the start of the first installation' : 'when the manifests were ready'

const timelineHeading = (isInInstallation = false): string => `Timeline, from ${timeOriginText(isInInstallation)}:`

function causeLine({ type, isLikely, place, sentence }: LocatedCause): string {
  if (type === 'unknown') return sentence.en
  return `${isLikely ? 'Likely cause' : 'Cause'}${place ? ` at ${placeText(place)}` : ''}: ${sentence.en}`
}

export const rootCauseOfRun = ({ type, object, field }: RunCause): NamedCause =>
  namedCause(publicTypeOf(type), object && `${object.kind} ${keyFor(object.namespace, object.name)}`, field)

function remarkLines({
  purpose,
  mismatch,
  ineffectiveStep,
}: Partial<Pick<CheckBrokenCause, 'purpose' | 'mismatch' | 'ineffectiveStep'>>): readonly string[] {
  const lines: string[] = []
  if (purpose) lines.push(`Because: ${purpose}`)
  if (mismatch) lines.push(`Note: ${describeMismatch(mismatch).message}.`)
  if (ineffectiveStep) lines.push(`Note: ${describeStepCause(ineffectiveStep).message}.`)
  return lines
}

/** Tells the run once: its moments, one measure of the harm, and the cause. */
export function briefLines(cause: CheckBrokenCause): readonly string[] {
  const { moments, unavailability, length, violations = [], traffic = [] } = cause
  // What is wrong from the start has no course of events to tell.
  const hasEvents = moments.length > 1 || moments.some(({ at }) => at > 0)
  const width = Math.max(...moments.map(({ at }) => durationText(at).length))
  const lines = [...remarkLines(cause)]
  if (cause.isInInstallation) lines.push('During the first installation:')
  for (const { at, sentence } of moments)
    lines.push(hasEvents ? `${durationText(at).padStart(width)}  ${sentence}` : sentence)
  const harm = traffic.flatMap(harmLines)
  if (harm.length > 0) lines.push(...harm)
  else if (unavailability?.duration) lines.push(unavailabilityLine(unavailability, traffic.length > 0))
  else if (length && (hasEvents || length.hasEnded)) lines.push(violationLengthLine(length))
  if (violations.length > 1 || !cause.root.place) lines.push(...violationLines(violations))
  if (!mistakeInCheckFix(cause)) lines.push(causeLine(cause.root))
  if (cause.advice?.programs) lines.push(...sparedProgramLines(cause.advice.programs))
  return [...lines, ...withoutFixLines(cause.advice ?? {})]
}

function describeBrokenCheck(cause: CheckBrokenCause): FindingText {
  const details = [...remarkLines(cause)]
  const ofCheck = mistakeInCheckFix(cause)
  if (!ofCheck) details.push(causeLine(cause.root))
  details.push(...violationLines(cause.violations ?? []))
  details.push(...(cause.traffic ?? []).flatMap(userImpactLines), ...(cause.spread ? spreadLines(cause.spread) : []))
  details.push(timelineHeading(cause.isInInstallation), ...cause.evidence)
  if (cause.length) details.push(violationLengthLine(cause.length))
  if (cause.unavailability) details.push(unavailabilityLine(cause.unavailability, Boolean(cause.traffic?.length)))
  if (cause.advice?.programs) details.push(...failingProgramLines(cause.advice.programs))
  details.push(...withoutFixLines(cause.advice ?? {}), ...reproductionLines(cause.reproduction))
  const message = `${expectationTitle(cause.expectationName)} is broken: ${cause.expectationText}`
  const brief = briefLines(cause)
  if (ofCheck) return { ...checkProblemText(message, ofCheck, details), brief }
  return {
    ...checkProblemText(message, cause.advice ? adviceText(cause.advice) : cause.root.cure?.en, details),
    brief,
    rootCause: rootCauseOfRun(cause.root),
    ...(cause.advice?.files && { fixFiles: cause.advice.files }),
    ...(cause.advice?.passed && { isFixTried: true }),
  }
}

/** A real cluster may have thousands. The JSON report lists all of them. */
const MAX_AUDIT_VIOLATIONS = 20

const EVALUATION_FIXES = { 'missing-field': OPTIONAL_FIELD_HINT, other: 'Correct the condition.' } as const

function describeAuditViolation(cause: AuditViolationCause): FindingText {
  const { violations, observed, scope } = cause
  const hidden = violations.length - MAX_AUDIT_VIOLATIONS
  const details = [...remarkLines(cause)]
  if (violations.length === 0) details.push(`Observed: ${observed}`)
  details.push(...violationLines(violations).slice(0, MAX_AUDIT_VIOLATIONS + 1))
  if (hidden > 0) details.push(`  and ${hidden} more, which --json lists`)
  if (scope) details.push(`Note: ${scope}.`)
  const { evaluationError } = cause
  const state = evaluationError ? 'cannot be evaluated' : 'is broken'
  return checkProblemText(
    `${expectationTitle(cause.expectationName)} ${state} in the cluster: ${cause.expectationText}`,
    evaluationError
      ? EVALUATION_FIXES[evaluationError]
      : 'Correct the objects in the cluster, or change the expectation.',
    details,
  )
}

export const checkBrokenRule: Rule<CheckBrokenCause | GeneratedObjectCause | AuditViolationCause> = {
  name: 'check-broken',
  severity: 'error',
  description: 'An expectation of a Check does not hold.',
  why: 'A Check states what must hold while kubefold runs its steps and injects faults. In at least one simulated run, it did not hold. The finding shows that run, called the counterexample, with its steps, its faults and a timeline. With --audit, the objects of a real cluster violate the expectation, and the finding names them.',
  fix: 'Read the timeline to see what went wrong, and correct the manifests. If that behaviour is acceptable, change the expectation.',
  requires: ['check-file'],
  describe(cause) {
    if (cause.type === 'violated-in-cluster') return describeAuditViolation(cause)
    return cause.type === 'generated-object' ? describeGeneratedObject(cause) : describeBrokenCheck(cause)
  },
}
