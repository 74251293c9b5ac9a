/** Runs the steps of one plan with its faults, and judges the run after each step at which no fault is in progress. */
import { cancelPendingCrash } from '../../cluster/faults/machine-faults.ts'
import { act, run, settle } from '../../cluster/run.ts'
import { storeOf, type World } from '../../cluster/world.ts'
import { getObject } from '../../etcd/store.ts'
import type { FaultKind } from '../../search/faults/kinds.ts'
import { indexProperties, type PropertyIndex, type PropertyViolation } from '../../search/property.ts'
import { awaitLiveness } from '../../search/property-run.ts'
import type { Run } from '../../search/runner.ts'
import { isRecord } from '../../std/json-value.ts'
import { hasSorted } from '../../std/sorted.ts'
import { minutes, seconds } from '../../std/time.ts'
import { fail } from '../arguments.ts'
import { clusterFrom } from '../cluster.ts'
import { watchedResources } from '../controller/cache.ts'
import { reconcileErrors, withControllers } from '../controller/install.ts'
import { isControllerError, messageOf } from '../controller/runner.ts'
import { followSteps } from '../properties/follow-steps.ts'
import { watchRelapses } from '../properties/relapses.ts'
import type { Cluster } from '../types.ts'
import { type Comparison, comparisonFor, type Deletion, extraDeletions, stateDifferences } from './end-state.ts'
import { faultFreeProblems } from './health.ts'
import { CATCH_UP, driftOf, forkUntil, type Idling, idle } from './judge.ts'
import {
  CACHE_LAG,
  changesOf,
  changeText,
  fire,
  MAX_OUTAGE,
  newRecording,
  note,
  observersOf,
  RESTART_DELAY,
  type Recording,
  relistFacts,
} from './recorder.ts'
import type { ControllerFault, ExploreFailure, ExploreOptions, ExplorePlan, Step } from './types.ts'
import { endlessWrites, type ObservedWrite, type Problem } from './writes.ts'

export interface Scenario {
  readonly options: ExploreOptions
  /** The settled world after the set-up and the start of the controllers. */
  readonly start: World
  /** What the controllers wrote when they started. */
  readonly startWrites: readonly ObservedWrite[]
  readonly invariants: PropertyIndex
  /** The run that started the controllers, if it failed. No step is run then. */
  readonly failedStart?: ExploreRun
}

interface Checkpoint {
  readonly world: World
  readonly deletions: readonly Deletion[]
  /** Only in the fault-free run. */
  readonly idling: Idling | undefined
}

export interface Verdict {
  readonly kind: ExploreFailure['kind']
  readonly problems: readonly Problem[]
}

export interface ExploreRun extends Run {
  readonly plan: ExplorePlan
  readonly recording: Recording
  /** The state after each step that was judged. */
  readonly checkpoints: Map<string, Checkpoint>
  verdict?: Verdict | undefined
}

/** Longer than the default grace period of a Pod, during which nothing is written. */
const SILENCE = seconds(45)

const settled = (world: World): World => settle(world, world.now + minutes(10), SILENCE)

export function callStep(subject: string, cluster: Cluster, step: Step): World {
  const result = step(cluster)
  if (isRecord(result) && typeof result.then === 'function')
    fail(`${subject} returned a Promise. It must be synchronous, like all methods of a cluster.`)
  return cluster.world()
}

type Outage = Extract<ControllerFault, { untilStep: string }>

const outagesOf = ({ recording, world }: ExploreRun): readonly Outage[] =>
  [...recording.fired]
    .filter((fault) => 'untilStep' in fault)
    .filter(({ type, controller }) =>
      hasSorted(world.faults[type === 'downtime' ? 'down' : 'stalledWatches'], controller),
    )

function endOutages(current: ExploreRun, outages: readonly Outage[]): void {
  for (const { type, controller: client } of outages) {
    note(current.recording, current.world.now, client, type === 'downtime' ? 'starts again' : 'relists')
    const facts = type === 'downtime' ? [{ type: 'component/started', client } as const] : relistFacts(client)
    current.world = facts.reduce(act, current.world)
  }
  if (outages.length > 0) current.world = settled(current.world)
}

function injectBeforeStep(current: ExploreRun, step: string): void {
  for (const fault of current.recording.pending) {
    if (fault.step !== step) continue
    const crash = { type: 'component/crashed', client: fault.controller } as const
    if (fault.type === 'crash')
      current.world = act(current.world, { ...crash, afterWrites: fault.afterWrite, restartAfter: RESTART_DELAY })
    if (fault.type !== 'downtime') continue
    fire(current.recording, fault, current.world.now, 'goes down')
    current.world = act(current.world, { ...crash, restartAfter: MAX_OUTAGE })
  }
}

function restartOnOldCaches(current: ExploreRun, { controllers }: ExploreOptions, step: string): void {
  const { recording } = current
  for (const fault of recording.pending) {
    const client = fault.controller
    if (fault.type !== 'restartOnOldCache' || fault.step !== step) continue
    if (outagesOf(current).some(({ controller }) => controller === client)) continue
    const watched = watchedResources(current.world, controllers.find(({ name }) => name === client)!)
    const log = recording.steps.find(({ name }) => name === fault.cacheStep)
    const change = log && changesOf(log, watched)[fault.beforeEvent - 1]?.change
    const rewound = change && act(current.world, { type: 'cache/rewound', client, revision: change.revision - 1 })
    // The fact has no effect if the revision has been compacted.
    if (!rewound || !hasSorted(rewound.faults.stalledWatches, client)) continue
    fire(
      recording,
      fault,
      rewound.now,
      `restarts with a cache from before ${changeText(change)} in "${fault.cacheStep}"`,
    )
    const lagged = run(rewound, rewound.now + CACHE_LAG)
    note(recording, lagged.now, client, 'catches up')
    current.world = settled(act(lagged, { type: 'watch/resumed', client }))
  }
}

/** Like `kubectl delete`, the scenario waits for finalizers before it goes on. */
const isDeletionPending = ({ recording, world }: ExploreRun): boolean =>
  recording.steps
    .at(-1)!
    .changes.some(
      ({ change: { resource, key, after } }) =>
        after?.metadata.deletionTimestamp && getObject(storeOf(world), resource, key)?.metadata.deletionTimestamp,
    )

/** A step may need what a controller has yet to do. If it throws during an outage, it is repeated after the outage. */
function performStep(current: ExploreRun, name: string, step: Step): void {
  const { recording } = current
  const lines = recording.lines.length
  const deletions = recording.deletions.length
  const observed = recording.observed.length
  const { violations, covered } = recording.properties
  const properties = { ...recording.properties, violations: [...violations], covered: new Set(covered) }
  const attempt = (): void => {
    recording.steps.push({ name, changes: [], writes: new Map() })
    injectBeforeStep(current, name)
    note(recording, current.world.now, 'user', name)
    current.world = callStep('it', clusterFrom(current.world), step)
  }
  const before = current.world
  const isInOutage = outagesOf(current).length > 0
  try {
    attempt()
  } catch (error) {
    const begun = [...recording.fired].filter((fault) => fault.step === name)
    const isFinal = isControllerError(error) || recording.hotLoops !== undefined
    if (isFinal || !(isInOutage || begun.some((fault) => 'untilStep' in fault))) throw error
    for (const fault of begun) recording.fired.delete(fault)
    for (const fault of begun) if ('write' in fault) recording.pending.add(fault)
    recording.lines.length = lines
    recording.deletions.length = deletions
    recording.observed.length = observed
    recording.steps.pop()
    recording.properties = properties
    current.world = before
    endOutages(current, outagesOf(current))
    attempt()
  }
}

const unhealthy = (problems: readonly Problem[]): Verdict | undefined =>
  problems.length > 0 ? { kind: 'health', problems } : undefined

/** Judges the writes from this index on, which the user has not caused one by one. */
const loopsSince = (
  { recording, world }: ExploreRun,
  { health }: ExploreOptions,
  index: number,
): Verdict | undefined =>
  health?.writesStop === false ? undefined : unhealthy(endlessWrites(recording.observed.slice(index), world.now))

function finishStep(current: ExploreRun, options: ExploreOptions, name: string): void {
  const clusterFaults = current.plan.clusterFaults?.flatMap(({ step, ...fault }) => (step === name ? fault : [])) ?? []
  const noteFault = (text: string, kind?: FaultKind): void => {
    if (kind) current.recording.injectedKinds.add(kind)
    note(current.recording, current.world.now, 'FAULT', text)
  }
  if (clusterFaults.length > 0) followSteps(current, clusterFaults, () => 'explore', noteFault)
  current.world = options.controllers.reduce(
    (world, one) => cancelPendingCrash(world, one.name),
    settled(current.world),
  )
  const mustEnd = name === current.plan.steps.at(-1) || isDeletionPending(current)
  endOutages(
    current,
    outagesOf(current).filter(({ untilStep }) => mustEnd || untilStep === name),
  )
  restartOnOldCaches(current, options, name)
}

function violated([violation]: readonly PropertyViolation[]): Verdict | undefined {
  if (!violation) return undefined
  const { description, object, message } = violation
  const text = [`"${description}" is violated`, object, message].filter(Boolean).join(': ')
  return { kind: 'invariant', problems: [{ text, symptom: description }] }
}

const comparisonOf = ({ recording }: ExploreRun, { mask, compareRetained }: ExploreOptions): Comparison => ({
  ...comparisonFor(recording.observed, mask),
  compareRetained,
})

function compare(
  current: ExploreRun,
  baseline: ExploreRun,
  options: ExploreOptions,
  step: string,
): Verdict | undefined {
  const expected = baseline.checkpoints.get(step)!
  const strict = comparisonOf(baseline, options)
  const differences = (other: World, comparison: Comparison): readonly Problem[] => [
    ...stateDifferences(storeOf(current.world), storeOf(other), comparison),
    ...extraDeletions(current.recording.deletions, expected.deletions, storeOf(other), comparison),
  ]
  if (differences(expected.world, strict).length === 0) return undefined
  const masked = { ...strict, learned: driftOf(expected.idling!, strict) }
  if (differences(expected.world, masked).length === 0) return undefined
  current.world = run(current.world, current.world.now + CATCH_UP)
  if (differences(expected.world, masked).length === 0) return undefined
  // Something slow may have happened in the meantime, so the fault-free run gets the same time.
  const problems = differences(forkUntil(expected.world, options, current.world.now), masked)
  return problems.length > 0 ? { kind: 'endState', problems } : undefined
}

function judgeEnd(current: ExploreRun, { invariants }: Scenario): Verdict | undefined {
  const { recording } = current
  if (reconcileErrors(current.world).length > 0) current.world = run(current.world, current.world.now + CATCH_UP)
  const errors = reconcileErrors(current.world)
  if (errors.length > 0)
    return { kind: 'error', problems: errors.map((text) => ({ text, symptom: 'reconcile error' })) }
  const from = current.world.now
  for (const property of invariants.eventually.toSorted((a, b) => a.within - b.within)) {
    const late = awaitLiveness(current, [property], from, recording.properties.covered)
    if (late.length > 0) return violated(late)
  }
  return violated(recording.properties.violations)
}

/** Only the fault-free run waits for slow effects of the steps. The others must reach the same state. */
function judgeRelapses(
  { world, checkpoints, recording }: ExploreRun,
  { start, invariants, options }: Scenario,
): Verdict | undefined {
  if (invariants.eventually.length === 0) return undefined
  const unrecorded = (state: World): World => withControllers('explore', state, options.controllers)
  const statesBefore = [start, ...[...checkpoints.values()].slice(0, -1).map((checkpoint) => checkpoint.world)]
  const watches = watchRelapses(recording.properties, statesBefore.map(unrecorded), world)
  return violated(watches.flatMap(({ finish }) => finish(unrecorded(world))))
}

function healthProblems({ recording, checkpoints }: ExploreRun, scenario: Scenario): readonly Problem[] {
  const { start, startWrites, options } = scenario
  const all = [...checkpoints.values()]
  const later = (world: World): World => all.find((one) => one.world === world)?.idling?.worlds.at(-1) ?? world
  const writes = [...startWrites, ...recording.observed]
  return faultFreeProblems({ start, worlds: all.map(({ world }) => world), writes, later }, options.health)
}

function runSteps(current: ExploreRun, scenario: Scenario, baseline: ExploreRun | undefined): Verdict | undefined {
  const { recording } = current
  const { options } = scenario
  for (const name of current.plan.steps) {
    performStep(current, name, options.steps[name]!)
    const writesSoFar = recording.observed.length
    finishStep(current, options, name)
    const early = violated(recording.properties.violations) ?? loopsSince(current, options, writesSoFar)
    if (early) return early
    if (outagesOf(current).length > 0 || (baseline && recording.fired.size === 0 && !current.plan.clusterFaults))
      continue
    const idling = baseline ? undefined : idle(current.world, options)
    const verdict = baseline ? compare(current, baseline, options, name) : unhealthy(idling!.loops)
    current.checkpoints.set(name, { world: current.world, deletions: [...recording.deletions], idling })
    // The runs agree so far, so only later deletions can make a difference.
    if (baseline) recording.deletions = [...baseline.checkpoints.get(name)!.deletions]
    if (verdict) return violated(recording.properties.violations) ?? verdict
  }
  if (baseline) return judgeEnd(current, scenario)
  return judgeEnd(current, scenario) ?? unhealthy(healthProblems(current, scenario)) ?? judgeRelapses(current, scenario)
}

/** A step that throws has often waited for something that is stuck, which is then named too. */
function verdictOfError({ recording }: ExploreRun, { start, startWrites, options }: Scenario, error: unknown): Verdict {
  if (recording.hotLoops) return { kind: 'health', problems: recording.hotLoops }
  const subject = isControllerError(error) ? '' : `the step "${recording.steps.at(-1)?.name}" failed: `
  const text = subject + messageOf(error)
  const stopped = { start, worlds: [recording.latest], writes: [...startWrites, ...recording.observed] }
  const causes = subject ? faultFreeProblems(stopped, options.health) : []
  return { kind: 'error', problems: [{ text, symptom: subject || text.split(': ').slice(1).join() }, ...causes] }
}

function newRun({ start, options, invariants }: Scenario, plan: ExplorePlan): ExploreRun {
  const recording = newRecording(invariants, start, plan.faults)
  const world = withControllers('explore', start, options.controllers, observersOf(recording, options))
  return { plan, recording, world, checkpoints: new Map(), isStopped: false, observer: {} }
}

function judged(current: ExploreRun, scenario: Scenario, perform: () => Verdict | undefined): ExploreRun {
  try {
    current.verdict = perform()
  } catch (error) {
    current.verdict = violated(current.recording.properties.violations) ?? verdictOfError(current, scenario, error)
  }
  return current
}

/** Invariants apply from the first step on. */
const startScenario = (start: World, options: ExploreOptions): Scenario => ({
  options,
  start,
  startWrites: [],
  invariants: indexProperties([]),
})

/** Starts the controllers, during or after the set-up, in a run that records their writes. */
export function startControllers(world: World, options: ExploreOptions): ExploreRun {
  const current = newRun(startScenario(world, options), { steps: Object.keys(options.steps), faults: [] })
  current.recording.steps.push({ name: 'setup', changes: [], writes: new Map() })
  note(current.recording, world.now, 'user', 'start the controllers')
  return current
}

/** Lets the cluster settle after the set-up, and judges what the controllers do meanwhile. */
export const finishStart = (current: ExploreRun, options: ExploreOptions): ExploreRun =>
  judged(current, startScenario(current.world, options), () => {
    const writesSoFar = current.recording.observed.length
    current.world = settled(current.world)
    return loopsSince(current, options, writesSoFar)
  })

/** `baseline` is the fault-free run of the same steps. */
export function runPlan(scenario: Scenario, plan: ExplorePlan, baseline?: ExploreRun): ExploreRun {
  if (scenario.failedStart) return scenario.failedStart
  const current = newRun(scenario, plan)
  return judged(current, scenario, () => runSteps(current, scenario, baseline))
}
