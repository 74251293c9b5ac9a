/**
 * The result of `kubefold risks`. An experiment is one generated Check, such as the drain of a node. A risk is one cause of the harm that
 * experiments showed.
 */

import type { JsonObject } from '../../../std/json-value.ts'
import type { Millis } from '../../../std/time.ts'
import type { Finding, NamedCause, Place, Severity } from '../findings/finding.ts'
import type { Assumption } from '../objects/assumption.ts'
import type { ShownPatch } from '../results/fix-result.ts'
import type { AcceptedFinding } from '../results/report.ts'
import type { RunMarker } from '../runs/run-metrics.ts'
import type { ApplicationModel } from './application-model.ts'
import type { OperationName } from './risk-operations.ts'

/**
 * From the worst to the mildest. `stuck`: something does not recover or finish. `outage`: requests fail, or a quorum is lost, for a time.
 * `minor`: anything else that the owner would not want, such as needless scaling.
 */
export const HARM_TYPES = ['data-loss', 'stuck', 'outage', 'minor'] as const

export type HarmType = (typeof HARM_TYPES)[number]

export interface Harm {
  readonly type: HarmType
  /** The share of the requests that fail, from 0 to 1, and for how long. Set for an outage. */
  readonly share?: number
  readonly duration?: Millis
  /** Requests fail only if they lose a race, so real runs differ. */
  readonly mayFail?: true
  /** The outage ended only because the fault did, so `duration` is that of the experiment, and a real one can be longer. */
  readonly endsWithFault?: true
}

/** Something that the manifests do not say, and that decides whether a risk exists. */
export interface RiskCondition {
  /** Completes "If …": `/healthz of web calls db`. */
  readonly clause: string
  /**
   * Absent if the user has nothing to answer, as for growing load. A deadlock and the delay of a cloud load balancer
   * have no question either, because the answer can change from day to day.
   */
  readonly question?: {
    /** `Does /healthz of web call db?` */
    readonly text: string
    /** The lines of `kubefold.yaml` for each answer. */
    readonly yes: string
    readonly no: string
  }
  /** What in the manifests makes it likely, as a clause: `both probes use this path`. */
  readonly evidence?: string
}

export interface RiskFix {
  /** An imperative clause without a full stop: `give web a second replica`. */
  readonly summary: string
  readonly caveat?: string
  /** A sentence, if deploying the edit to a running workload causes an outage. */
  readonly deploymentWarning?: string
  /** `--fix` does not write it, because the owner has to choose a value or to move data. */
  readonly needsDecision?: true
  /** The harm that remained in the trial. */
  readonly remainingHarm?: Harm
}

/** What one experiment has shown of a risk: "EFFECT when TRIGGER". */
export interface Occurrence {
  /** The index of the experiment. */
  readonly experiment: number
  readonly effect: string
  readonly trigger: string
}

/** One object with a risk, described by the experiment that weighs most. */
export interface RiskInstance extends Occurrence {
  /** The title of the object to change. */
  readonly object: string
  /** Its short name, for a list. */
  readonly name: string
  readonly place: Place
  readonly cause: string
  readonly rootCause?: NamedCause
  /** How often it happens, times the harm, in seconds of total outage a year. It serves only for ranking. */
  readonly weight: number
  /** The worst of all its experiments, however rare. */
  readonly harm: Harm
  /** Where `harm` was seen, if that was in another experiment or watch. */
  readonly worst?: Occurrence
  /** See `Risk`. */
  readonly suggestion?: string
  /** Fixes were tried in vain, and `suggestion` may describe one of them. */
  readonly hasFailedTrial?: true
  /** Absent unless a trial has passed. */
  readonly fix?: RiskFix
  /** A Check without `spec.manifests`. It is broken now, and holds with the fix. Absent for a risk with a condition that is not shown. */
  readonly check?: JsonObject
}

export interface Risk {
  /** The kind of cause, such as `single-replica`. */
  readonly type: string
  /** What `severity` in the Config says about its rule. It overrides the threshold of `--fail-on`. */
  readonly severity?: Severity
  /** Three clauses about the first instance: "EFFECT when TRIGGER: CAUSE". */
  readonly effect: string
  readonly trigger: string
  readonly cause: string
  readonly condition?: RiskCondition
  /** A sentence about what to do, if no fix has passed its trial. */
  readonly suggestion?: string
  /** The objects with this kind of cause, ordered by the type of their harm, and then by weight. */
  readonly instances: readonly RiskInstance[]
}

/** `degraded`: some Pods of a workload are not ready, or some requests fail. */
export type Health = 'up' | 'degraded' | 'down'

export interface HealthTrack {
  /** The title of a workload, or the name of a source of traffic. */
  readonly name: string
  readonly type: 'workload' | 'source'
  /** It is `up` before the first change. */
  readonly changes: readonly { readonly at: Millis; readonly health: Health }[]
}

export interface ExperimentResult {
  /** Completes "when …": `db restarts`. */
  readonly trigger: string
  /** What it is a case of, for the list of what the application survives: `a rollout`, `the loss of any node`. */
  readonly category: string
  readonly operation: OperationName
  /** How often its trigger happens, as an order of magnitude. */
  readonly timesPerYear: number
  /** The titles of the workloads that it hits directly. */
  readonly targets: readonly string[]
  readonly condition?: RiskCondition
  readonly verdict: 'survived' | 'harmed' | 'undecided'
  /** Why it is undecided. */
  readonly reason?: string
  /** The worst that it showed. What the fault does by definition is left out. */
  readonly harm?: Harm
  /** That harm as a clause: `all requests to shop fail for 40s`. */
  readonly effect?: string
  /** The clause of the worst harm whose cause is unknown. */
  readonly unexplainedEffect?: string
  readonly duration: Millis
  /** Only what did not stay up. */
  readonly tracks: readonly HealthTrack[]
  /** An entry without a `type` is a consequence of the steps and faults. */
  readonly timeline: readonly (Omit<RunMarker, 'type'> & Partial<RunMarker>)[]
}

/** What one operation does to one workload. */
export interface TableCell {
  /** Harm that depends on a condition or on a guess gives `not-tested`. */
  readonly verdict: 'survived' | 'harmed' | 'not-tested'
  /** A clause without a full stop. */
  readonly reason: string
  /** What `survived` takes on trust, as a clause. `reason` has it too. */
  readonly assumption?: string
  /** With `not-tested`: the operation was tried in full and showed no risk, but it could not have shown all harm, or it failed requests by definition. */
  readonly wasUnharmed?: true
  /** The index of the experiment that shows it. */
  readonly experiment?: number
  readonly harm?: Harm
}

export interface TableRow {
  /** The title of the workload, and its short name. */
  readonly workload: string
  readonly name: string
  readonly cells: Readonly<Record<OperationName, TableCell>>
}

/** The most questions that a report asks. */
export const MAX_QUESTIONS = 3

/** All the fixes of one workload that have no condition and need no decision. They have passed their trials as a whole. */
export interface RiskPatch {
  /** The title of the workload. */
  readonly object: string
  readonly name: string
  /** An imperative clause without a full stop. */
  readonly summary: string
  /** A diff of the deployed objects. */
  readonly patches: readonly ShownPatch[]
  /** The same changes as lines of YAML: a strategic merge patch for each changed object, and each new object in full. */
  readonly compact: readonly string[]
}

export interface RiskReport {
  /** The path of the application. */
  readonly path: string
  /** The names that `--application` takes: of those that were deployed together, and of the others that have a workload. */
  readonly applications?: { readonly examined: readonly string[]; readonly others: readonly string[] }
  readonly model: ApplicationModel
  /** Those that are shown, in the order of their entries, and then the others by rank. */
  readonly risks: readonly Risk[]
  /** How many of the first `risks` are shown. Of the others, only those without a condition have their fixes tried. */
  readonly shownRisks: number
  readonly patches: readonly RiskPatch[]
  readonly experiments: readonly ExperimentResult[]
  /** The experiments for which the time was too short. */
  readonly untriedExperiments: number
  /** One row for each workload of the model. */
  readonly table: readonly TableRow[]
  /** The categories of the experiments whose targets all have `survived` in the table, and in which nothing was down. */
  readonly survives: readonly string[]
  readonly runs: number
  /** What keeps the manifests from loading, or from becoming ready. */
  readonly findings: readonly Finding[]
  /** The workloads that no experiment has tested, or that were tested better in the base. */
  readonly untested?: readonly Finding[]
  /** What the user has accepted, or the base has too. It is not in `risks`, `findings` or `untested`. */
  readonly accepted?: readonly AcceptedFinding[]
  /** The time ran out in the base, so some of `risks` may be old. */
  readonly isBaseIncomplete?: boolean
  readonly assumptions: readonly Assumption[]
}
