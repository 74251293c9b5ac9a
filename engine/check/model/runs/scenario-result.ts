/**
 * The result types of the scenarios of `kubefold check` (simulated disruptions, such as a node drain). They say for
 * each workload whether it stayed available and whether the operation finished.
 */

import { FAULT_KINDS, type FaultKind } from '../../../search/faults/kinds.ts'
import type { Millis } from '../../../std/time.ts'
import type { Gap } from '../findings/finding.ts'
import type { ScenarioCoverage } from './fault-coverage.ts'

/** The scenarios that `all` selects. */
export const SCENARIO_NAMES = ['drain', 'rollout', 'node-loss', 'zone-loss', 're-apply', 'rollback'] as const

export type ScenarioName = (typeof SCENARIO_NAMES)[number] | 'node-upgrade' | FaultKind

/** The name of a fault is also a scenario. Like `node-upgrade`, it runs only if the user names it. */
export const SELECTABLE_SCENARIOS: readonly ScenarioName[] = [...SCENARIO_NAMES, 'node-upgrade', ...FAULT_KINDS]

/** Expands `all`, and puts the scenarios in the order in which they run. */
export function selectScenarios(names: readonly string[]): readonly ScenarioName[] {
  const expanded = names.includes('all') ? [...SCENARIO_NAMES, ...names] : names
  return SELECTABLE_SCENARIOS.filter((name) => expanded.includes(name))
}

export interface WorkloadOutcome {
  /** `Deployment default/web` */
  readonly workload: string
  /** Undefined if the question does not apply to this workload. */
  readonly staysAvailable: boolean | undefined
  /** Whether the operation finished; after a failure, whether the workload recovered. */
  readonly finishes: boolean | undefined
  /** How long requests failed, in simulated time. */
  readonly outage: Millis
  /** The outage had not ended when the scenario did, so `outage` is a lower bound. */
  readonly isOutageOngoing?: true
  /** Requests fail only if they lose a race with kube-proxy, as they always do in a scenario. */
  readonly mayFail?: true
  /** The cause in a few words, for the table. */
  readonly cause?: string
}

/** The available replicas of a workload over time. A point is added when either number changes. */
export interface ReplicaSeries {
  readonly workload: string
  /** `at` counts from the start of the change or scenario. The last point marks the end. */
  readonly points: readonly { readonly at: Millis; readonly available: number; readonly desired: number }[]
  /** When requests failed. */
  readonly outages: readonly { readonly from: Millis; readonly until: Millis }[]
}

export interface ScenarioResult {
  readonly scenario: ScenarioName
  /** Why the scenario did not run. */
  readonly skipped?: string
  /**
   * Why it did not run and what the user can do, for the coverage summary. Unset if the remedy is only to make the
   * workloads ready.
   */
  readonly gap?: Gap
  readonly workloads: readonly WorkloadOutcome[]
  /** Absent if the scenario has no choice of target, and in the shards of earlier releases. */
  readonly coverage?: ScenarioCoverage
  /** For each workload, the replica counts from the run with its longest outage. */
  readonly availability?: readonly ReplicaSeries[]
}
