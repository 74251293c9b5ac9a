/** Runs the scenarios against the deployed manifests. Returns a table of outcomes for each, and one finding for each root cause. */

import { type FaultKind, isFaultKind } from '../../../search/faults/kinds.ts'
import { limitMessage } from '../../../std/budget.ts'
import { groupBy } from '../../../std/group-by.ts'
import { unique } from '../../../std/lists.ts'
import type { DeployedCluster } from '../../deploy/cluster/deploy.ts'
import { withWebhookFailures } from '../../deploy/cluster/webhook-failures.ts'
import { type DeployedWorkload, deployedWorkloadsOf } from '../../deploy/monitor/workload.ts'
import { RUN_WAKE_UPS, unlessEndless } from '../../deploy/readiness/pacing.ts'
import { tooLargeRule } from '../../findings/cluster/too-large.ts'
import { createFinding, type Rule } from '../../findings/rule.ts'
import {
  describeDisruptionCause,
  isCertainOutage,
  type ScenarioCause,
} from '../../findings/scenarios/disruption-cause.ts'
import { scenarioDrainRule } from '../../findings/scenarios/scenario-drain.ts'
import { FAULT_SCENARIO_RULES } from '../../findings/scenarios/scenario-fault.ts'
import { scenarioNodeLossRule } from '../../findings/scenarios/scenario-node-loss.ts'
import { scenarioNodeUpgradeRule } from '../../findings/scenarios/scenario-node-upgrade.ts'
import { scenarioReApplyRule } from '../../findings/scenarios/scenario-re-apply.ts'
import { scenarioRolloutRule } from '../../findings/scenarios/scenario-rollout.ts'
import { scenarioZoneLossRule } from '../../findings/scenarios/scenario-zone-loss.ts'
import type { Finding } from '../../model/findings/finding.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import {
  type ReplicaSeries,
  SCENARIO_NAMES,
  type ScenarioName,
  type ScenarioResult,
  type WorkloadOutcome,
} from '../../model/runs/scenario-result.ts'
import { scenarioAssumptions } from './assumptions.ts'
import { type Excluded, establishBaseline } from './baseline.ts'
import { type ConfirmedLint, lintsConfirmedBy, lintsPredicting } from './confirmed-lints.ts'
import { scenarioCoverageOf } from './coverage.ts'
import { drain } from './drain.ts'
import type { Observation, ObservedProblem, Progress, ScenarioBaseline, ScenarioRun } from './experiment.ts'
import { faultScenario } from './fault.ts'
import { nodeLoss, zoneLoss } from './loss.ts'
import { nodeUpgrade } from './node-upgrade.ts'
import { reApply } from './re-apply.ts'
import { rollout } from './rollout.ts'

export interface ScenarioReport {
  readonly results: readonly ScenarioResult[]
  readonly findings: readonly Finding[]
  readonly assumptions: readonly Assumption[]
  /** The lint findings that predict what a scenario has shown, and so need not be reported as well. */
  readonly confirmedLints: readonly ConfirmedLint[]
}

/** A rollback needs a change, so `rules/upgrade/rollback.ts` runs it. */
type StandaloneScenario = Exclude<ScenarioName, 'rollback'>

type Scenario = (baseline: ScenarioBaseline, onProgress: Progress) => ScenarioRun

const SCENARIOS: Readonly<Record<Exclude<StandaloneScenario, FaultKind>, Scenario>> = {
  drain,
  rollout,
  'node-loss': nodeLoss,
  'zone-loss': zoneLoss,
  're-apply': reApply,
  'node-upgrade': nodeUpgrade,
}

const ENDLESS: ScenarioRun = { skipped: limitMessage(RUN_WAKE_UPS) }

const runScenario = (name: StandaloneScenario, baseline: ScenarioBaseline, onProgress: Progress): ScenarioRun =>
  unlessEndless(() =>
    isFaultKind(name) ? faultScenario(name, baseline, onProgress) : SCENARIOS[name](baseline, onProgress),
  ) ?? ENDLESS

const endlessScenarioFinding = (name: StandaloneScenario, { manifest }: DeployedWorkload): Finding =>
  createFinding(
    tooLargeRule,
    { place: manifest.place },
    { type: 'endless-run', subject: `the scenario "${name}"`, limit: RUN_WAKE_UPS },
  )

/** False if any experiment failed; undefined if any other could not tell. */
function worstOf(verdicts: readonly (boolean | undefined)[]): boolean | undefined {
  if (verdicts.includes(false)) return false
  return verdicts.length === 0 || verdicts.includes(undefined) ? undefined : true
}

function workloadOutcomeOf(
  workload: DeployedWorkload,
  observations: readonly Observation[],
  exclusion?: string,
): WorkloadOutcome {
  const summaries = observations.flatMap(({ problems }) =>
    problems.map(({ cause }) => describeDisruptionCause(cause).summary),
  )
  const note = observations.find((observation) => observation.note)?.note
  // The scenarios about nodes leave DaemonSets out.
  const fallback = observations.length === 0 ? 'runs on every node' : undefined
  const cause = unique(summaries).join('; ') || (exclusion ?? note ?? fallback)
  const failed = observations.filter(({ staysAvailable }) => staysAvailable === false)
  return {
    workload: workload.title,
    staysAvailable: worstOf(observations.map(({ staysAvailable }) => staysAvailable)),
    finishes: worstOf(observations.map(({ finishes }) => finishes)),
    outage: Math.max(0, ...observations.map(({ outage }) => outage)),
    ...(observations.some(({ isOutageOngoing }) => isOutageOngoing) && { isOutageOngoing: true }),
    ...(failed.length > 0 && failed.every(({ mayFail }) => mayFail) && { mayFail: true }),
    ...(cause && { cause }),
  }
}

/** The experiment with the longest outage, or else the one in which the fewest replicas were left. */
function worstSeries(observations: readonly Observation[]): readonly ReplicaSeries[] {
  const fewest = ({ points }: ReplicaSeries): number =>
    points.reduce((least, { available }) => Math.min(least, available), Number.POSITIVE_INFINITY)
  return observations
    .flatMap(({ series, outage }) => (series ? { series, outage } : []))
    .sort((a, b) => b.outage - a.outage || fewest(a.series) - fewest(b.series))
    .slice(0, 1)
    .map(({ series }) => series)
}

function scenarioResultOf(
  scenario: ScenarioName,
  run: ScenarioRun,
  baseline: ScenarioBaseline,
  workloads: readonly DeployedWorkload[],
  excluded: readonly Excluded[],
): ScenarioResult {
  if ('skipped' in run) return { scenario, ...run, workloads: [] }
  const byWorkload = groupBy(run, ({ workload }) => workload.title)
  const reasons = new Map(excluded.map(({ workload, reason }) => [workload.title, reason]))
  const outcomes = workloads.map((workload) =>
    workloadOutcomeOf(workload, byWorkload.get(workload.title) ?? [], reasons.get(workload.title)),
  )
  const coverage = scenarioCoverageOf(scenario, baseline, run, workloads.length)
  const availability = [...byWorkload.values()].flatMap(worstSeries)
  return { scenario, workloads: outcomes, ...(coverage && { coverage }), availability }
}

interface Occurrence extends ObservedProblem {
  readonly scenario: StandaloneScenario
  readonly workload: DeployedWorkload
}

const SCENARIO_RULES: Readonly<Record<Exclude<StandaloneScenario, FaultKind>, Rule<ScenarioCause>>> = {
  drain: scenarioDrainRule,
  rollout: scenarioRolloutRule,
  'node-loss': scenarioNodeLossRule,
  'zone-loss': scenarioZoneLossRule,
  're-apply': scenarioReApplyRule,
  'node-upgrade': scenarioNodeUpgradeRule,
}

/** Occurrences in one workload that have the same key are one problem. */
function problemKeyOf({ cause }: Occurrence): string {
  if (cause.type === 'unschedulable-pod') return `${cause.surge ? 'surge' : 'replacement'} ${cause.obstacle}`
  if (cause.type === 'confined-replicas' || cause.type === 'unspread-replicas') return 'co-located'
  if (cause.type === 'overlapping-budgets' || cause.type === 'strict-budget') return 'budget'
  return cause.type
}

/** One finding for all occurrences of a root cause in a workload. The first of the most severe ones supplies the timeline. */
function scenarioFinding(occurrences: readonly Occurrence[]): Finding {
  const worst = occurrences.find(({ cause }) => isCertainOutage(cause)) ?? occurrences[0]!
  const { scenario, workload, timeline, cause, place, rootCause } = worst
  const alsoFoundBy = unique(occurrences.map((occurrence) => occurrence.scenario)).filter((name) => name !== scenario)
  const rule = isFaultKind(scenario) ? FAULT_SCENARIO_RULES.get(scenario)! : SCENARIO_RULES[scenario]
  const race = occurrences.every(({ mayFail }) => mayFail) && { mayFail: true }
  const finding = createFinding(rule, { place, object: workload.title }, { ...cause, timeline, alsoFoundBy, ...race })
  const predictedBy = lintsPredicting(cause)
  return { ...finding, ...(rootCause && { rootCause }), ...(predictedBy.length > 0 && { predictedBy }) }
}

const occurrencesIn = (scenario: StandaloneScenario, run: ScenarioRun): readonly Occurrence[] =>
  'skipped' in run
    ? []
    : run.flatMap(({ workload, problems }) => problems.map((problem) => ({ ...problem, scenario, workload })))

/** No scenario can start, because the cluster has exceeded the limit before it was steady. */
const endlessBaselineReport = (
  names: readonly StandaloneScenario[],
  workloads: readonly DeployedWorkload[],
): ScenarioReport => ({
  results: names.map((scenario) => ({ scenario, skipped: limitMessage(RUN_WAKE_UPS), workloads: [] })),
  findings: workloads.slice(0, 1).flatMap((first) => names.map((name) => endlessScenarioFinding(name, first))),
  assumptions: [],
  confirmedLints: [],
})

function runStandalone(
  deployed: DeployedCluster,
  names: readonly StandaloneScenario[],
  onProgress: Progress,
): ScenarioReport {
  if (names.length === 0) return { results: [], findings: [], assumptions: [], confirmedLints: [] }
  const workloads = deployedWorkloadsOf(deployed.applied)
  const established = unlessEndless(() => establishBaseline(withWebhookFailures(deployed)))
  if (!established) return endlessBaselineReport(unique(names), workloads)
  const { baseline, excluded } = established
  const skipped = workloads.length === 0 ? 'there is no Deployment, StatefulSet or DaemonSet' : 'no workload is ready'
  const runs = unique(names).map((scenario) => ({
    scenario,
    run: baseline.subjects.length === 0 ? { skipped } : runScenario(scenario, baseline, onProgress),
  }))
  // A workload that has no steady state fails before any scenario, so the first one reports it.
  const beforeScenarios = excluded.flatMap(({ workload, problem }) =>
    problem ? { ...problem, scenario: names[0]!, workload, timeline: [] } : [],
  )
  const occurrences = [...beforeScenarios, ...runs.flatMap(({ scenario, run }) => occurrencesIn(scenario, run))]
  const byWorkload = groupBy(occurrences, ({ workload }) => workload.title)
  return {
    results: runs.map(({ scenario, run }) => scenarioResultOf(scenario, run, baseline, workloads, excluded)),
    findings: [
      ...workloads.flatMap(({ title }) =>
        [...groupBy(byWorkload.get(title) ?? [], problemKeyOf).values()].map(scenarioFinding),
      ),
      ...runs.flatMap(({ scenario, run }) => (run === ENDLESS ? endlessScenarioFinding(scenario, workloads[0]!) : [])),
    ],
    confirmedLints: occurrences.flatMap((occurrence) => lintsConfirmedBy(occurrence.workload, occurrence)),
    assumptions: scenarioAssumptions(names, baseline, workloads),
  }
}

const NO_BASE: ScenarioResult = {
  scenario: 'rollback',
  skipped: 'there is no change to roll back; add --base',
  workloads: [],
}

/**
 * Runs the named scenarios. A rollback needs `--base`, so it is reported as skipped here, unless the user asked for all
 * scenarios.
 */
export function runScenarios(
  deployed: DeployedCluster,
  names: readonly ScenarioName[],
  onProgress: Progress = () => {},
): ScenarioReport {
  const report = runStandalone(
    deployed,
    names.filter((name) => name !== 'rollback'),
    onProgress,
  )
  const isRollbackRequestedByName = names.includes('rollback') && !SCENARIO_NAMES.every((name) => names.includes(name))
  return isRollbackRequestedByName ? { ...report, results: [...report.results, NO_BASE] } : report
}
