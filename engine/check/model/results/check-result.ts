/**
 * The result of one Check: a verdict for each expectation, the findings to report, and the counterexample if there is
 * one.
 */

import { pluralOfKind } from '../../../api/plural-of-kind.ts'
import type { ReplayRecording } from '../../../cluster/history.ts'
import type { ConditionView } from '../../../conditions/expression.ts'
import { counted } from '../../../std/plural.ts'
import { joinWords } from '../../../std/sentences.ts'
import type { Millis } from '../../../std/time.ts'
import type { Finding, Place } from '../findings/finding.ts'
import type { Assumption } from '../objects/assumption.ts'
import type { CheckCoverage } from '../runs/fault-coverage.ts'
import type { RecordedRun, RunOrigin } from '../runs/recorded-run.ts'
import type { RunSeries, TrafficResult } from '../runs/run-metrics.ts'
import type { RunPlan } from '../runs/run-plan.ts'
import type { Limit } from './limit.ts'
import type { AcceptedFinding } from './report.ts'

/**
 * `not reached`: no run tested the expectation. `undecided`: the Check could not start, the search stopped at another error, or the
 * verdict would rest on something that is not modelled.
 */
export type Verdict = 'held' | 'broken' | 'not reached' | 'undecided'

/** How many different objects of a kind an expectation examined. The kind `schedule` counts the times at which a CronJob started a Job. */
export interface SeenCount {
  readonly kind: string
  readonly count: number
}

/** An object that violates an expectation. It has a place if it is in the manifests. */
export interface ViolatingObject extends Partial<Pick<Place, 'file' | 'line' | 'column'>> {
  /** `Pod shop/web`. A step may have put a secret into the name, and a field named `object` would not be masked. */
  readonly title: string
}

export interface ExpectationResult {
  readonly name?: string
  /** The expectation as it was written: `always ready`. */
  readonly says: string
  /** The reason that the author of the Check gives for the expectation. */
  readonly because?: string
  readonly verdict: Verdict
  /** Why the verdict is `not reached` or `undecided`, or what a verdict `held` does not mean. */
  readonly reason?: string
  /** With `held`: all that the programs must do for that, although nothing states it. For example, `web starts within 1s`. */
  readonly onlyIf?: readonly string[]
  /** With `held`: what it examined in the first run, which has no generated fault. */
  readonly saw?: readonly SeenCount[]
  /** With `broken`: every object that violates it in the state of the counterexample. */
  readonly violations?: readonly ViolatingObject[]
  /** If steps have `forEach`, the verdict for each zone, node or workload that was tried. */
  readonly values?: readonly { readonly value: string; readonly verdict: Verdict }[]
}

export interface TimelineEntry {
  /** Time since the manifests became ready. */
  readonly at: Millis
  readonly actor: string
  readonly message: string
  readonly isViolation?: true
}

/** How long, in all, a Service or workload was really unavailable in a run. */
export interface Unavailability {
  /** `Service default/web` */
  readonly subject: string
  /** `requests`: some or all requests to a Service failed. `pods`: a workload without a Service ran no ready Pod. */
  readonly measured: 'requests' | 'pods'
  readonly duration: Millis
  readonly hasEnded: boolean
}

export interface SpreadEntry {
  readonly at: Millis
  /** The reason of failed or slow requests, or what happened to a workload. */
  readonly type: string
  readonly subject: string
  readonly message: string
}

/** The findings contain the same information as text. */
export interface Counterexample {
  readonly seed: number
  /** When the expectation was violated, measured from when the manifests became ready. */
  readonly at: Millis
  /** The first installation violated it. All times then count from the start of that installation. */
  readonly isInInstallation?: true
  /** YAML flow mappings. As the `steps` of the Check they reproduce the violation. */
  readonly steps: readonly string[]
  /** The `duration` that the Check needs with these steps, if its own would not reproduce the violation. */
  readonly duration?: Millis
  readonly timeline: readonly TimelineEntry[]
  /** How long the expectation stayed violated. If it has not ended, this is how long it was observed. */
  readonly outage?: { readonly duration: Millis; readonly hasEnded: boolean; readonly view?: ConditionView }
  /** Set if the expectation reads the status of a workload. */
  readonly unavailability?: Unavailability
  /** With traffic: the main events after the violation. */
  readonly laterTimeline?: readonly TimelineEntry[]
  /** With traffic: how the failure spread, in order. */
  readonly spread?: readonly SpreadEntry[]
  /** What the player needs to repeat the run. */
  readonly plan?: RunPlan
  readonly origin?: RunOrigin | undefined
  /** The Pods of the start and of the violation, and whether each was ready at the violation. */
  readonly pods?: readonly { readonly label: string; readonly isReady: boolean }[]
}

/** The limits of the generated faults. A verdict `held` says nothing about other, more or longer ones. */
export interface FaultBounds {
  /** Those that took effect in some run. */
  readonly kinds: readonly string[]
  readonly max: number
  /** Absent if all kinds are instant. */
  readonly maxDuration?: Millis
}

/** Why a step with `mayFail` failed, in the first run in which it did. */
export interface ToleratedFailure {
  /** The position in `spec.steps`, from 1. */
  readonly step: number
  readonly message: string
}

/** A counterexample as the player shows it. */
export interface RecordedCounterexample {
  readonly plan: RunPlan
  readonly origin: RunOrigin
  readonly run: RecordedRun
}

export interface CheckResult {
  readonly name: string
  readonly place: Place
  readonly runs: number
  /** `--audit`: it was judged on the objects of a real cluster, without a run. */
  readonly isAudited?: true
  readonly expectations: readonly ExpectationResult[]
  readonly findings: readonly Finding[]
  readonly accepted?: readonly AcceptedFinding[]
  /** The user has accepted that it does not hold, so its verdicts do not affect the exit code. */
  readonly isWaived?: true
  readonly assumptions: readonly Assumption[]
  /** The files whose manifests were linted with the Check's own choice of lints. */
  readonly linted: readonly string[]
  /** The files that the Check read outside the paths that were given. Absent if there are none. */
  readonly outsideFiles?: readonly string[]
  /** Set if faults were generated and an expectation held. */
  readonly faultBounds?: FaultBounds
  /** Says with which other programs than the plain stand-ins the expectations that held were tried, and which facts came from Dockerfiles. */
  readonly triedPrograms?: string
  /** Set if a run was made. */
  readonly faultCoverage?: CheckCoverage
  readonly toleratedFailures?: readonly ToleratedFailure[]
  readonly counterexample?: Counterexample
  /** With the option `recordsPlaybacks`, one for each counterexample, in the order of their findings. */
  readonly playbacks?: readonly RecordedCounterexample[]
  /** With `spec.vary`, the values at which the Check holds. */
  readonly limit?: Limit
  /** For each source: what the counterexample showed, or else the worst of all runs. */
  readonly traffic?: readonly TrafficResult[]
  /** With traffic or an autoscaled node pool: the counterexample, or else the first run without generated faults. */
  readonly series?: RunSeries
  /** The recording of the failed run, which the browser can replay. */
  readonly shared?: ReplayRecording
  /** The address that opens the first counterexample in the player. Without it, the link is made from `shared`. */
  readonly playerLink?: string
}

export type CheckOutcome = Omit<CheckResult, 'name' | 'place'>

const VERDICTS: readonly Verdict[] = ['held', 'broken', 'not reached', 'undecided']

export const runCountText = ({ runs, isAudited }: CheckResult): string => (isAudited ? 'audited' : counted(runs, 'run'))

const CONDITIONAL = 'held conditionally'

export const onlyIfText = (conditions: readonly string[]): string => `only if ${conditions.join(', and if ')}`

/** `held`, or `held only if web starts within 1s`. */
export const verdictWithCondition = ({ verdict, onlyIf }: ExpectationResult): string =>
  onlyIf ? `${verdict} ${onlyIfText(onlyIf)}` : verdict

/** `Check web: 2 held, 1 not reached; 50 runs` */
export function summarizeCheck(check: CheckResult): string {
  const { name, expectations } = check
  const labels = expectations.map(({ verdict, onlyIf }) => (onlyIf ? CONDITIONAL : verdict))
  const counts = [...VERDICTS, CONDITIONAL].flatMap((label) => {
    const count = labels.filter((one) => one === label).length
    return count > 0 ? [`${count} ${label}`] : []
  })
  return `Check ${name}: ${counts.join(', ') || 'invalid'}; ${runCountText(check)}`
}

/** `held for zone a, zone c` and `broken for zone b` */
export const valueVerdictLines = ({ values = [] }: ExpectationResult): readonly string[] =>
  VERDICTS.flatMap((verdict) => {
    const titles = values.filter((one) => one.verdict === verdict).map(({ value }) => value)
    return titles.length > 0 ? `${verdict} for ${titles.join(', ')}` : []
  })

/** The lines below a verdict, such as `held for 3 Jobs and 2 schedules`. */
export function verdictDetailLines(expectation: ExpectationResult): readonly string[] {
  const { saw, verdict, values } = expectation
  if (values || !saw || verdict !== 'held') return valueVerdictLines(expectation)
  return [
    `held for ${joinWords(
      saw.map(({ kind, count }) => `${count} ${count === 1 ? kind : pluralOfKind(kind)}`),
      'and',
    )}`,
  ]
}
