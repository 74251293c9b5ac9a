/**
 * `explore`: tests users' controllers. It runs a scenario without faults, then once for each point at which a fault can
 * occur, and shrinks the runs that end differently or violate an invariant.
 */

import { type Executor, IN_ORDER } from '../../check/model/executor.ts'
import { descriptionOfProperty } from '../../search/property.ts'
import { simplify } from '../../search/shrink.ts'
import { draw, pick } from '../../std/draw.ts'
import { fail } from '../arguments.ts'
import { sourcesOf } from '../controller/define.ts'
import { remainingDoubt, whyNotExercised } from '../properties/coverage.ts'
import { resolveResource } from '../resources.ts'
import { clusterFaultPoints, randomClusterFaults } from './cluster-faults.ts'
import { ALL_FAULT_TYPES, FAULT_TYPES, faultPoints, pointTypesOf, sample } from './fault-points.ts'
import { MAX_FAILURES, type RankedFailure, type SearchPart } from './merge.ts'
import { requireExploreOptions, stepsOf, validPlan } from './options.ts'
import { reportText, timelineOf } from './report.ts'
import { type ExploreRun, runPlan, type Scenario } from './run-plan.ts'
import { scenarioOf } from './setup.ts'
import type {
  ClusterFault,
  ControllerFault,
  ExploreFailure,
  ExploreOptions,
  ExplorePlan,
  ExploreReport,
} from './types.ts'

const DEFAULT_MAX_RUNS = 2000

/** A controller that never runs would pass every comparison. */
function requireActivity({ world, recording }: ExploreRun, { controllers }: ExploreOptions): void {
  for (const definition of controllers) {
    const call = `explore: controller "${definition.name}"`
    for (const { resource } of sourcesOf(definition)) resolveResource(call, world, resource)
    if (!recording.cachedReads.has(definition.name))
      fail(`${call} never reconciled during the steps. Add a step that changes an object that it watches.`)
  }
}

const planOf = (
  steps: readonly string[],
  faults: readonly ControllerFault[],
  clusterFaults: readonly ClusterFault[] = [],
): ExplorePlan => ({ steps, faults, ...(clusterFaults.length > 0 && { clusterFaults }) })

const faultCount = ({ faults, clusterFaults = [] }: ExplorePlan): number => faults.length + clusterFaults.length

/** Fault-free runs are remembered by their steps. */
function runnerOf(scenario: Scenario): (plan: ExplorePlan) => ExploreRun {
  const baselines = new Map<string, ExploreRun>()
  return (plan) => {
    const key = JSON.stringify(plan.steps)
    const baseline = baselines.get(key) ?? runPlan(scenario, { steps: plan.steps, faults: [] })
    baselines.set(key, baseline)
    return baseline.verdict || faultCount(plan) === 0 ? baseline : runPlan(scenario, plan, baseline)
  }
}

const symptomOf = ({ verdict }: ExploreRun): string | undefined => verdict?.problems[0]?.symptom

/** The plans with one fault or one step less, later steps first. */
function smallerPlans(plan: ExplorePlan): readonly ExplorePlan[] {
  const { steps, faults, clusterFaults = [] } = plan
  const needed = [...faults.flatMap(stepsOf), ...clusterFaults.map(({ step }) => step)]
  const removable = steps.length > 1 ? steps.filter((step) => !needed.includes(step)) : []
  const withFewerFaults = [
    ...faults.map((_, index) => planOf(steps, faults.toSpliced(index, 1), clusterFaults)),
    ...clusterFaults.map((_, index) => planOf(steps, faults, clusterFaults.toSpliced(index, 1))),
  ]
  return [
    ...(faultCount(plan) > 1 ? withFewerFaults : []),
    ...removable.toReversed().map((step) => ({ ...plan, steps: steps.filter((other) => other !== step) })),
  ]
}

function shrink(failed: ExploreRun, execute: (plan: ExplorePlan) => ExploreRun): ExploreRun {
  let smallest = failed
  const fails = (plan: ExplorePlan): boolean => {
    const run = execute(plan)
    const isSame = symptomOf(run) === symptomOf(failed) && faultCount(run.plan) === faultCount(plan)
    if (isSame) smallest = run
    return isSame
  }
  simplify(failed.plan, fails, smallerPlans)
  return smallest
}

const failureOf = ({ verdict, plan, recording }: ExploreRun, { start }: Scenario): ExploreFailure => ({
  kind: verdict!.kind,
  problems: verdict!.problems.map(({ text }) => text),
  plan,
  timeline: timelineOf(recording.lines, start.now),
})

/** What the report needs of a run. It is plain data, so another thread can compute it. */
interface Outcome {
  /** The types of the controller faults, and the kinds of the cluster faults, that were injected. */
  readonly fired: readonly string[]
  readonly covered: readonly string[]
  readonly comparisons: number
  readonly hasFailed: boolean
  readonly symptom: string | undefined
}

const outcomeOf = ({ plan, recording, checkpoints, verdict }: ExploreRun): Outcome => ({
  fired: [...[...recording.fired].map(({ type }) => type), ...recording.injectedKinds],
  covered: [...recording.properties.covered],
  comparisons: faultCount(plan) > 0 ? checkpoints.size : 0,
  hasFailed: verdict !== undefined,
  symptom: verdict?.problems[0]?.symptom,
})

interface Findings {
  readonly outcomes: readonly Outcome[]
  readonly failures: readonly RankedFailure[]
  /** One more than the number of the last random run that was done. */
  readonly randomRuns?: number
  readonly points: readonly { readonly type: string }[]
  readonly isExhaustive: boolean
}

/** Combines faults that are harmless alone, because the others would only repeat a known failure. */
function randomFaults(harmless: readonly ControllerFault[], seed: number, index: number): readonly ControllerFault[] {
  const length = draw(seed, 'fault count', index) < 0.5 ? 2 : 3
  const types = [...new Set(harmless.map(({ type }) => type))]
  const drawn = Array.from({ length }, (_, ordinal) => {
    const type = pick(types, draw(seed, 'fault type', index, ordinal))
    const candidates = harmless.filter((fault) => fault.type === type)
    return pick(candidates, draw(seed, 'fault point', index, ordinal))
  })
  // A controller has only one pending crash.
  return [...new Map(drawn.map((one) => [one.type === 'crash' ? `${one.controller} ${one.step}` : one, one])).values()]
}

export interface Sharing {
  readonly executor: Executor
  /** Every shard does the fault-free run, and only one counts it. */
  readonly countsBaseline: boolean
}

function search(scenario: Scenario, { executor, countsBaseline }: Sharing): Findings {
  const { options } = scenario
  const { faultTypes = FAULT_TYPES, maxRuns = DEFAULT_MAX_RUNS, randomRuns = 0, seed = 1 } = options
  const steps = Object.keys(options.steps)
  const execute = runnerOf(scenario)
  const outcomes = [] as Outcome[]
  const failures = [] as RankedFailure[]
  const report = ({ symptom }: Outcome, rank: number, plan: ExplorePlan): void => {
    if (symptom === undefined || failures.some((one) => one.symptom === symptom) || failures.length >= MAX_FAILURES)
      return
    const run = execute(plan)
    failures.push({ rank, symptom, failure: failureOf(faultCount(plan) > 0 ? shrink(run, execute) : run, scenario) })
  }
  const baseline = execute({ steps, faults: [] })
  if (countsBaseline) outcomes.push(outcomeOf(baseline))
  report(outcomeOf(baseline), -1, baseline.plan)
  if (baseline.verdict) return { outcomes, failures, points: [], isExhaustive: true }
  requireActivity(baseline, options)
  const pointTypes = faultTypes.flatMap(pointTypesOf)
  const controllerPoints = faultPoints(baseline, options.controllers).filter(({ type }) => pointTypes.includes(type))
  const clusterPoints = clusterFaultPoints(options, (step) => baseline.checkpoints.get(step)!.world)
  const points = [
    ...controllerPoints.map((fault) => ({ type: fault.type, plan: planOf(steps, [fault]) })),
    ...clusterPoints.map((fault) => ({ type: fault.fault, plan: planOf(steps, [], [fault]) })),
  ]
  const singlePlans = sample(points, maxRuns).map(({ plan }) => plan)
  const outcomesByIndex: Outcome[] = []
  const single = (index: number): Outcome => (outcomesByIndex[index] ??= outcomeOf(execute(singlePlans[index]!)))
  for (const [index, outcome] of executor.results({ id: 0, count: singlePlans.length, compute: single })) {
    outcomesByIndex[index] = outcome
    outcomes.push(outcome)
    report(outcome, index, singlePlans[index]!)
  }
  // A shard or a worker thread first does the runs with one fault that it has left to others.
  const harmless = singlePlans.flatMap(({ faults }, index) =>
    faults.filter(() => randomRuns > 0 && !single(index).hasFailed),
  )
  const randomPlan = (index: number): ExplorePlan =>
    planOf(steps, harmless.length > 0 ? randomFaults(harmless, seed, index) : [], randomClusterFaults(options, index))
  const compute = (index: number): Outcome => outcomeOf(execute(randomPlan(index)))
  let done = 0
  for (const [index, outcome] of executor.results({
    id: 1,
    count: harmless.length > 0 || options.faults ? randomRuns : 0,
    compute,
    timeShares: 1,
  })) {
    done = index + 1
    outcomes.push(outcome)
    report(outcome, singlePlans.length + index, randomPlan(index))
  }
  return { outcomes, failures, points, isExhaustive: points.length <= maxRuns, randomRuns: done }
}

function replay(scenario: Scenario, plan: ExplorePlan): Findings {
  const run = runnerOf(scenario)(plan)
  const failures = run.verdict ? [{ rank: 0, symptom: symptomOf(run) ?? '', failure: failureOf(run, scenario) }] : []
  return { outcomes: [outcomeOf(run)], failures, points: plan.faults, isExhaustive: true }
}

function reportOf({ outcomes, failures, points, isExhaustive }: Findings, options: ExploreOptions): ExploreReport {
  const faults = ALL_FAULT_TYPES.map((type) => {
    const fired = outcomes.filter((outcome) => outcome.fired.includes(type))
    const failed = fired.filter(({ hasFailed }) => hasFailed).length
    return { type, points: points.filter((point) => point.type === type).length, fired: fired.length, failed }
  })
  const report = {
    ok: failures.length === 0,
    runs: outcomes.length,
    isExhaustive,
    comparisons: outcomes.reduce((sum, { comparisons }) => sum + comparisons, 0),
    faults: faults.filter((count) => count.points > 0),
    invariants: (options.invariants ?? []).map((property) => {
      const exercised = outcomes.filter(({ covered }) => !whyNotExercised(new Set(covered), property)).length
      const reason = exercised === 0 && remainingDoubt(new Set(outcomes.flatMap(({ covered }) => covered)), property)
      return { description: descriptionOfProperty(property), exercised, ...(reason && { reason }) }
    }),
    failures: failures.map(({ failure }) => failure),
  }
  return { ...report, text: reportText(report) }
}

/** `explore` with the runs that an executor provides. */
export function exploreWith(
  options: ExploreOptions,
  sharing: Sharing,
): SearchPart & { readonly report: ExploreReport } {
  requireExploreOptions(options)
  const plan = options.replay === undefined ? undefined : validPlan(options.replay, options)
  const scenario = scenarioOf(options)
  const findings = plan ? replay(scenario, plan) : search(scenario, sharing)
  const report = reportOf(findings, options)
  const { text: _text, failures: _failures, ok: _ok, ...counts } = report
  return { report, counts, failures: findings.failures, randomRuns: findings.randomRuns ?? 0 }
}

/**
 * Tests controllers against crashes between their writes, failed writes, stale caches and missed events. It first runs your steps without
 * faults. It then repeats them once for each fault point, which is one fault at one moment, such as a crash after the second write. After
 * each step, the cluster's objects must be the same as in the run without faults. A run that fails is listed in the report. `explore`
 * itself throws if its options are invalid, if `setup` fails, or if a controller never reconciles during the steps.
 *
 * The comparison ignores Events, Leases, most of the status of built-in kinds, and the objects that built-in controllers create from other
 * objects. It also ignores what the cluster assigns, such as UIDs and the node of a Pod. If the objects differ, `explore` waits for up to
 * 20 simulated minutes for them to become the same before it reports a failure. A run also fails if a controller deletes an object more
 * often than in the run without faults, or if a reconcile keeps failing.
 * @example
 * import assert from 'node:assert/strict'
 * import { defineController, explore } from 'kubefold'
 *
 * const mirror = defineController({
 *   name: 'mirror',
 *   for: 'secrets',
 *   reconcile(request, { client }) {
 *     const marker = { apiVersion: 'v1', kind: 'ConfigMap', metadata: request }
 *     if (client.get('secrets', request)) client.patch(marker, marker, 'apply')
 *     else client.delete(marker, { ignoreNotFound: true })
 *   },
 * })
 *
 * const report = explore({
 *   controllers: [mirror],
 *   steps: {
 *     create: ({ run }) => run('kubectl create secret generic token'),
 *     delete: ({ run }) => run('kubectl delete secret token'),
 *   },
 * })
 * assert.deepEqual(report.failures[0]?.problems, ['ConfigMap default/token exists, but not in the fault-free run'])
 */
export function explore(options: ExploreOptions): ExploreReport {
  return exploreWith(options, { executor: IN_ORDER, countsBaseline: true }).report
}
