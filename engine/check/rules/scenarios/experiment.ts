/**
 * The types that the scenarios share. An experiment is one run of a scenario, such as the drain of one node. It starts from the healthy
 * simulated cluster, and gives one observation for each workload.
 */

import type { World } from '../../../cluster/world.ts'
import type { DisruptionCause } from '../../../diagnosis/causes/outages/catalogue.ts'
import type { Millis } from '../../../std/time.ts'
import type { DeployedCluster } from '../../deploy/cluster/deploy.ts'
import type { MonitoredWorkload } from '../../deploy/monitor/tracks.ts'
import type { DeployedWorkload } from '../../deploy/monitor/workload.ts'
import type { Gap, NamedCause, Place } from '../../model/findings/finding.ts'
import type { FieldPath } from '../../model/objects/identity.ts'
import type { ReplicaSeries } from '../../model/runs/scenario-result.ts'

/** The steady state from which every experiment starts. */
export interface ScenarioBaseline {
  readonly deployed: DeployedCluster
  readonly world: World
  /** The workloads under test. */
  readonly subjects: readonly MonitoredWorkload[]
  /** How long an operation may make no progress before it counts as stuck. */
  readonly stallTimeout: Millis
  /** Whether kubefold chose the nodes because the user did not describe them. */
  readonly hasInferredNodes: boolean
}

/** A root cause, and the field of the manifests that has to change. */
export interface LocatedCause<Found = DisruptionCause> {
  readonly cause: Found
  readonly place: Place
  readonly rootCause?: NamedCause
}

export interface ObservedProblem extends LocatedCause {
  readonly timeline: readonly string[]
  /** Requests fail only if they lose a race with kube-proxy. */
  readonly mayFail?: true
}

/** What one experiment found out about one workload. */
export interface Observation {
  readonly workload: DeployedWorkload
  /** Undefined if the question does not apply to this workload. */
  readonly staysAvailable: boolean | undefined
  /** Whether the operation finished; after a failure, whether the workload recovered. Undefined if the experiment cannot tell. */
  readonly finishes: boolean | undefined
  /** How long requests failed, in simulated time. */
  readonly outage: Millis
  /** The outage had not ended when the experiment did, so `outage` is a lower bound. */
  readonly isOutageOngoing?: true
  /** Every outage is a lost race with kube-proxy. */
  readonly mayFail?: true
  readonly series?: ReplicaSeries
  readonly problems: readonly ObservedProblem[]
  /** A remark for the table of results, about an outcome that is not reported as a problem. */
  readonly note?: string
}

export type ScenarioRun = readonly Observation[] | { readonly skipped: string; readonly gap?: Gap }

/**
 * A DaemonSet's Pod belongs to its node, so the scenarios that take nodes or single Pods away do not judge it. Only
 * those that deploy it again do, such as `rollout` and `re-apply`. No scenario judges Jobs, Pods without a controller
 * or workloads that never became ready.
 */
export const subjectsWithoutDaemonSets = ({ subjects }: ScenarioBaseline): readonly MonitoredWorkload[] =>
  subjects.filter(({ workload }) => workload.kind !== 'DaemonSet')

export type Progress = (text: string) => void

export const placeInWorkload = ({ manifest }: DeployedWorkload, ...path: FieldPath): Place =>
  manifest.placeOf(path.map(String))
