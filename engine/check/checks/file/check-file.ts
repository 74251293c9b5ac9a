/**
 * The parsed form of a Check, which is a YAML test (`kind: Check`) that deploys manifests in a simulated cluster, runs
 * steps, injects faults and states expectations. The search repeats its run with generated faults.
 */

import type { CelCondition } from '../../../conditions/expression.ts'
import type { TrafficQuery } from '../../../conditions/functions/traffic-queries.ts'
import type { ImageRule } from '../../../images/registry/image-settings.ts'
import type { Fault } from '../../../search/faults/catalogue.ts'
import type { FaultKind } from '../../../search/faults/kinds.ts'
import { parseDuration } from '../../../std/duration.ts'
import type { Millis } from '../../../std/time.ts'
import type { TrafficSource } from '../../../traffic/settings.ts'
import type { LintSelection, NodePool, SourceConfig } from '../../model/applications/config.ts'
import type { Variation } from '../../model/results/limit.ts'
import type { SearchMode } from '../../model/runs/fault-coverage.ts'
import { CHECK_DEFAULTS } from './schema.ts'

/** The path of a field in the file of a Check, such as `['spec', 'expect', '0', 'always']` or `['spec', 'steps', '2']`. */
export type CheckFieldPath = readonly string[]

/** Changes the image rules whose `match` is `image`. */
export interface ImageChange extends Pick<ImageRule, 'startup' | 'request' | 'paths'> {
  readonly image: string
}

/** Changes the rate of the source named `traffic`, evenly `over` a time. */
export interface RateChange {
  readonly traffic: string
  readonly rate: number
  readonly over: Millis
}

/** Holds back the later steps until its expectation is met. */
export interface Wait {
  readonly wait: Extract<Expectation, { readonly is: 'eventually' }>
}

export type Refusal = Extract<Expectation, { readonly is: 'refused' }>

export type ForEachSubject = 'zone' | 'node' | 'workload'

export interface StepFault extends Fault {
  /** With `forEach: workload`, the title of the workload whose Pods are hit. `target` then has their labels. */
  readonly workload?: string
  /** The title of the only workload whose Pods `target` selects. */
  readonly owner?: string
}

export type StepAction =
  { readonly run: string; readonly refusal?: Refusal } | StepFault | ImageChange | RateChange | Wait

export type Step = StepAction & {
  /** Time since the start of the run, if waits take no time. */
  readonly at: Millis
  /** It was written with `at`. */
  readonly isTimeFixed?: true
  readonly name?: string
  readonly mayFail?: boolean
  /** The step gets its target or its variables before the runs of each value. */
  readonly forEach?: ForEachSubject
  /** Undefined if the search added the step. */
  readonly path?: CheckFieldPath
}

export type CommandStep = Extract<Step, { readonly run: string }>

export type WaitStep = Extract<Step, Wait>

/** Whether a wait leaves the time of the step unchanged, as it does for those that the search adds. */
export const hasFixedTime = ({ isTimeFixed, path }: Step): boolean => isTimeFixed || path === undefined

/** A node crashes once its containers have used `cpuPercent` for the time `for`, and boots after `downtime`. */
export interface Overload {
  /** In percent of the node's capacity. */
  readonly cpuPercent: number
  readonly for: Millis
  readonly downtime: Millis
}

/** The limits on the faults that the search generates for one run. */
export interface FaultBudget extends Pick<Fault, 'delay' | 'notice'> {
  readonly kinds: readonly FaultKind[]
  /** False if the Check lists no kinds, so that the default kinds are used. */
  readonly areKindsListed: boolean
  readonly max: number
  readonly minInterval: Millis
  readonly maxDuration: Millis
  readonly search?: SearchMode
  /** Those that an exhaustive search tries, if the Check lists them. The longest is `maxDuration`. */
  readonly durations?: readonly Millis[]
}

/**
 * The points of a run at which an expectation can start to apply, besides the ends of named steps. `end` is the end of
 * all steps and faults and of the Check's `duration`, and `wait` is the start of the expectation's own `wait` step. A
 * Check cannot name these two.
 */
export const START_POINTS = {
  /** A Check writes `installStart`, which is also a valid name for a step. */
  installStart: '\0installStart',
  deployed: 'deployed',
  lastFault: 'lastFault',
  end: '',
  wait: '\0',
} as const

/**
 * What an expectation requires. The condition must become true `within` a time, and then stay true `for` a time.
 * `steady`: an integer changes direction at most `maxReversals` times. `converges`: objects stop changing.
 */
export type Property =
  | { readonly is: 'always' | 'never' | 'sometimes'; readonly condition: CelCondition }
  | { readonly is: 'eventually'; readonly condition: CelCondition; readonly within: Millis; readonly for: Millis }
  | {
      readonly is: 'when'
      readonly condition: CelCondition
      readonly consequence: CelCondition
      readonly within: Millis
    }
  | { readonly is: 'steady'; readonly condition: CelCondition; readonly maxReversals: number }
  /** The API server refuses what a step attempts, with a message that contains `reason`. */
  | { readonly is: 'refused'; readonly reason: string }
  | { readonly is: 'converges'; readonly within: Millis; readonly for: Millis }

export type Expectation = Property & {
  readonly name?: string
  /** The expectation as it was written. */
  readonly text: string
  /** The author's reason for the expectation, which is printed when it is broken. */
  readonly because?: string
  /** One of `START_POINTS`, or the name of a step. */
  readonly appliesFrom: string
  /** For a `wait` step: it also ends at its deadline. */
  readonly mayFail?: true
  /** It was written without `within`. */
  readonly hasDefaultDeadline?: true
  /** It was written with `for`. */
  readonly hasExplicitFor?: true
  readonly path: CheckFieldPath
}

/** An expectation with `generate`: the API server admits, or refuses, every object of a kind for which `where` is true. */
export interface ObjectExpectation extends Pick<Expectation, 'name' | 'text' | 'because' | 'path'> {
  readonly is: 'generate'
  readonly kind: string
  readonly namespace: string | undefined
  readonly where: string
  readonly expected: 'admitted' | 'refused'
  readonly reason: string | undefined
  readonly isBeforeSteps: boolean
}

export interface CheckFile {
  readonly name: string
  readonly preset: string
  readonly addOns: readonly string[]
  readonly controllers?: readonly string[]
  readonly nodes?: readonly NodePool[]
  readonly images?: readonly ImageRule[]
  readonly traffic?: readonly TrafficSource[]
  readonly overload?: Overload
  /** If empty, the manifests are the other documents of the file. */
  readonly manifests: readonly SourceConfig[]
  /** In the order of their times. */
  readonly steps: readonly Step[]
  readonly faults: FaultBudget | undefined
  readonly vary?: Variation | undefined
  /** Those of `spec.expect`, and then those of the steps with `wait` or `refused`. */
  readonly expect: readonly Expectation[]
  /** The expectations that have `generate`. They are not in `expect`, because no run monitors them. */
  readonly generated?: readonly ObjectExpectation[]
  readonly lints: LintSelection
  /** Undefined if the search chooses the number. */
  readonly runs: number | undefined
  readonly duration: Millis | undefined
  /** The time that the `wait` steps take, once a run has measured it. It adds to the duration. */
  readonly waitingTime?: Millis
  /** The titles of the values that the steps with `forEach` have been given. */
  readonly values?: readonly string[]
  /** Set if the steps have been given a zone or a node, and each of the others gets its turn too. */
  readonly forEachDomain?: 'zone' | 'node' | undefined
  /** Set for a value of `vary` at which a step changes nothing, if that step does change something at another value. */
  readonly allowsStepWithoutChange?: boolean
  /** The expectations that have their counterexample, and which the runs no longer judge. */
  readonly alreadyBroken?: readonly Expectation[]
}

/** Whether the expectation is the `wait` or the `refused` of a step, and not an entry of `spec.expect`. */
export const belongsToStep = ({ path: [_spec, list] }: Expectation | ObjectExpectation): boolean => list === 'steps'

/** The position of an expectation in `spec.expect`, or that of its step in `spec.steps`. */
export const writtenIndexOf = ({ path: [_spec, _list, index] }: Expectation | ObjectExpectation): number =>
  Number(index)

/** In the order of the Check's verdicts. */
export const allExpectationsOf = ({
  expect,
  generated = [],
}: CheckFile): readonly (Expectation | ObjectExpectation)[] =>
  generated.reduce<readonly (Expectation | ObjectExpectation)[]>(
    (all, one) => all.toSpliced(writtenIndexOf(one), 0, one),
    expect,
  )

/** Parses a duration of `CHECK_DEFAULTS`, which is known to be valid. */
export const defaultMillis = (text: string): Millis => parseDuration(text) as Millis

function stepLength(step: Step): Millis {
  if ('traffic' in step) return step.over
  return 'fault' in step ? step.duration : 0
}

/** With traffic, the damage may begin only when a ramp or a fault ends, as that of a backlog or a cold start does. */
export const lastStepEndOf = ({ steps, traffic }: CheckFile): Millis =>
  Math.max(0, ...steps.map((step) => step.at + (traffic ? stepLength(step) : 0)))

/** The period in which faults start. A run lasts at least this long. */
export function durationOf(check: CheckFile): Millis {
  const { duration, expect, waitingTime = 0 } = check
  if (duration !== undefined) return duration + waitingTime
  const lastEnd = lastStepEndOf(check)
  const windowEnds = expect.flatMap((expectation) => {
    const start = expectation.appliesFrom === START_POINTS.deployed ? 0 : lastEnd
    return trafficQueriesOf(expectation).map(({ window = 0 }) => start + window)
  })
  return waitingTime + Math.max(lastEnd + defaultMillis(CHECK_DEFAULTS.afterSteps), ...windowEnds)
}

/** An `always` or a `never`, which a single moment can violate. */
export const appliesThroughout = (
  expectation: Expectation | ObjectExpectation,
): expectation is Expectation & { readonly is: 'always' | 'never' } =>
  expectation.is === 'always' || expectation.is === 'never'

export const trafficQueriesOf = (expectation: Expectation): readonly TrafficQuery[] =>
  conditionsOf(expectation).flatMap(({ trafficQueries }) => trafficQueries)

export function conditionsOf(expectation: Property): readonly CelCondition[] {
  if (!('condition' in expectation)) return []
  return expectation.is === 'when' ? [expectation.condition, expectation.consequence] : [expectation.condition]
}

/** Whether a step or the search may inject this kind of fault. */
export const injectsFault = ({ steps, faults }: CheckFile, kind: FaultKind): boolean =>
  faults?.kinds.includes(kind) || steps.some((step) => 'fault' in step && step.fault === kind)
