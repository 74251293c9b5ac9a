/**
 * One run of an Exploration: starts the process, performs the steps with at most one fault at a time, and judges the
 * state after each.
 *
 * A run that confirms a failure waits longer in the step that failed (see `CONFIRMATION_FACTOR`). A fault that delays
 * or drops watch events ends as soon as the cluster and the process are idle.
 */

import { START_POINTS } from '../../../engine/check/checks/file/check-file.ts'
import { run as runWorld } from '../../../engine/cluster/run.ts'
import type { World } from '../../../engine/cluster/world.ts'
import { faultFreeProblems, stuckDeletions } from '../../../engine/library/explore/health.ts'
import type { Problem } from '../../../engine/library/explore/writes.ts'
import type { FaultPoint } from '../../../engine/library/process-types.ts'
import { type Millis, minutes, seconds } from '../../../engine/std/time.ts'
import {
  AT_END,
  decideDeadlines,
  type Expectations,
  recordStepStart,
  startExpectations,
  watchExpectations,
} from './expectations.ts'
import {
  endFault,
  injectAfterStep,
  injectBeforeStep,
  interceptWrites,
  returnToFiredPoint,
  takeNextPoint,
} from './inject.ts'
import { openSession } from './launch.ts'
import { startProcess, superviseProcess } from './lifecycle.ts'
import { renameSharedLog, writeLogFile } from './log-files.ts'
import type { NamespaceTools } from './network-namespace.ts'
import { missingStorageClasses } from './obstacles.ts'
import { oldConfigurationNotes } from './old-configuration.ts'
import { awaitQuiet, pause, type Wait, workqueuesOf } from './quiet.ts'
import { differencesFrom, maskOf, type Reference } from './reference.ts'
import {
  type ActiveRun,
  addProblem,
  currentStep,
  lastFiredPoint,
  newIncarnation,
  note,
  type RunRecord,
  START,
} from './run-state.ts'
import type { LogLine, Prepared, StepResult } from './session.ts'
import type { ExplorationStep } from './spec.ts'
import { Stopped } from './stop.ts'
import { observeChanges, observeRequests } from './traffic.ts'

export interface RunPlan {
  readonly point?: FaultPoint | undefined
  /** The points of later steps that share the run. */
  readonly laterPoints?: readonly FaultPoint[]
  /** Without it, the run is a fault-free run, which is judged by itself and waits for late writes after each step. */
  readonly reference?: Reference | undefined
  /** The step at which the run waits much longer, to confirm a failure. A fault-free run ends there. */
  readonly suspectStep?: string | undefined
  /** The point was the last fault of a shared run that failed. */
  readonly isolatesFailure?: boolean
  /** Ends the run at once, which then rejects with `Stopped`. */
  readonly signal?: AbortSignal
  /** Gives the process its own network namespace. */
  readonly namespaces?: NamespaceTools | undefined
}

export interface FinishedRun extends RunRecord {
  readonly log: readonly LogLine[]
  readonly expectations: Expectations
  /** Its problems are differences from the fault-free runs. */
  readonly differs: boolean
  readonly world: World
  readonly seconds: number
}

/** With the default patience, it outlasts a `RequeueAfter` of one minute and the retry delay of kopf. */
export const CONFIRMATION_FACTOR = 7

/** The real time for which a fault on watches lasts, at most. */
const FAULT_LIMIT: Millis = seconds(2)

/** The wait before a run is found to have failed. */
function waitBeforeFailing(run: ActiveRun, { suspectStep }: RunPlan): Wait {
  const { quiet, patience } = run.prepared.spec.timing
  const longest = currentStep(run).name === suspectStep ? CONFIRMATION_FACTOR * patience : patience
  return { quiet, patience: (mayRetry) => (mayRetry ? longest : patience) }
}

/** Whether the step comes before the fault, and has had as many writes as in the fault-free runs. Those have waited for late ones. */
function hasRepeatedStep({ steps, point, session }: ActiveRun, reference: Reference): boolean {
  const { name, writes } = steps.at(-1)!
  if (!session.metricsUrl || !point || name === START || steps.some((step) => step.name === point.step)) return false
  return reference.steps.get(name)!.ends.every((usual) => usual.writes.length <= writes.length)
}

/** A fault-free run waits for late writes. Another run goes on as soon as it has the same state. */
function waitOf(run: ActiveRun, plan: RunPlan): Wait {
  const { reference, suspectStep } = plan
  const { name } = currentStep(run)
  const { quiet, patience } = run.prepared.spec.timing
  if (!reference && name === suspectStep) return waitBeforeFailing(run, plan)
  if (!reference)
    return { quiet, patience: (mayRetry) => (mayRetry && name !== START ? patience : Math.min(patience, 4 * quiet)) }
  let last: readonly [World, boolean] | undefined
  function isDone(world: World): boolean {
    if (last?.[0] !== world) last = [world, differencesFrom(reference!, world, run.steps).length === 0]
    return last[1]
  }
  return { ...waitBeforeFailing(run, plan), isDone, mayHurry: () => hasRepeatedStep(run, reference) }
}

/** Gives the process time to act during a fault that lasts. */
function awaitEffects(run: ActiveRun): Promise<void> {
  const { quiet } = run.prepared.spec.timing
  return awaitQuiet(run, { quiet, patience: () => quiet, limit: Math.max(FAULT_LIMIT, 4 * quiet) })
}

/** A command may wait for the process, so a fault that lasts is ended, and a crashed process is restarted meanwhile. */
async function attemptStep(run: ActiveRun, step: ExplorationStep, isRepeated = false): Promise<StepResult> {
  const began = performance.now()
  const performed = run.session.performStep(step, isRepeated)
  for (;;) {
    const result = await Promise.race([performed, pause()])
    if (result) return result
    if (performance.now() - began > FAULT_LIMIT) await endFault(run)
    if (run.problems.length > 0) return { ok: true, output: '' }
    await superviseProcess(run)
  }
}

/** A step may need the process, for a webhook or for an object that it creates. If a fault makes it fail, it is repeated afterwards. */
async function performStep(run: ActiveRun, step: ExplorationStep): Promise<void> {
  note(run, 'user', step.name)
  let result = await attemptStep(run, step)
  if (!result.ok && lastFiredPoint(run)) {
    await endFault(run)
    await awaitEffects(run)
    note(run, 'user', `${step.name} (again, because it failed)`)
    result = await attemptStep(run, step, true)
  }
  const output = result.output.trimEnd().replaceAll('\n', '\n  ')
  if (!result.ok) addProblem(run, `the step "${step.name}" failed:\n  ${output}`, `step ${step.name} failed`)
}

/**
 * Whether a lasting fault continues into the next step. It ends early if a deletion waits for a finalizer, as `kubectl
 * delete` would.
 */
function faultGoesOn(run: ActiveRun): boolean {
  const { point, session } = run
  const { name, start } = currentStep(run)
  const isLast = !point || !('untilStep' in point) || point.untilStep === name
  return !isLast && stuckDeletions(session.server.live.now(), start).length === 0
}

/** Returns whether the state differs from that of the fault-free runs. */
async function settle(run: ActiveRun, plan: RunPlan): Promise<boolean> {
  if (run.endFault) {
    await awaitEffects(run)
    if (faultGoesOn(run)) return false
    await endFault(run)
  }
  await awaitQuiet(run, waitOf(run, plan))
  if (run.problems.length > 0) return false
  const end = run.session.server.live.now()
  currentStep(run).end = end
  run.problems.push(...(plan.reference ? differencesFrom(plan.reference, end, run.steps) : []))
  return run.problems.length > 0
}

const later = (world: World): World => runWorld(world, world.now + minutes(5))

/**
 * Looks for problems in a run that has no reference to compare with. If it finds any, it waits once more and looks
 * again.
 */
async function judgeFaultFree(run: ActiveRun): Promise<void> {
  const writes = run.steps.flatMap((step) => step.writes)
  const worlds = run.steps.flatMap(({ end }) => end ?? [])
  const problemsAt = (world: World): readonly Problem[] =>
    faultFreeProblems(
      { start: run.steps[0]!.start, worlds: worlds.with(-1, world), writes, later },
      { podsStart: true },
    )
  const { live } = run.session.server
  const { quiet, patience } = run.prepared.spec.timing
  if (problemsAt(live.now()).length > 0) {
    await awaitQuiet(run, { quiet, patience: () => patience })
    currentStep(run).end = live.now()
    run.problems.push(...problemsAt(live.now()))
  }
  const text =
    'the process changed no object in any step, so nothing was tested. Check that the steps create what it watches, in a namespace that it watches.'
  if (run.steps.slice(1).every((step) => step.writes.length === 0)) addProblem(run, text, 'no writes')
  if (run.problems.length > 0) return
  for (const { server } of worlds) for (const missing of missingStorageClasses(server.store)) run.notes.add(missing)
  for (const old of oldConfigurationNotes(run.steps, maskOf(run.prepared.spec))) run.notes.add(old)
}

async function beginStep(run: ActiveRun, name: string): Promise<void> {
  run.process.retries = (await workqueuesOf(run))?.retries ?? 0
  run.steps.push({ name, start: run.session.server.live.now(), writes: [], changed: new Set(), deletions: [] })
}

/** Returns whether the state differs from that of the fault-free runs. */
async function runSteps(run: ActiveRun, plan: RunPlan, expectations: Expectations): Promise<boolean> {
  const { spec } = run.prepared
  // The first turn, without a step, starts the process.
  for (const step of [undefined, ...spec.steps]) {
    if (step) {
      await beginStep(run, step.name)
      takeNextPoint(run, plan.laterPoints)
      await injectBeforeStep(run)
      recordStepStart(run, step.name)
      await performStep(run, step)
    } else await startProcess(run)
    const { name } = currentStep(run)
    const atEnd = step === spec.steps.at(-1) ? AT_END : []
    const hasFault = run.endFault !== undefined || run.point?.step === name
    startExpectations(run, expectations, [name, ...(hasFault ? [] : atEnd)])
    if (await settle(run, plan)) return true
    if (run.problems.length === 0 && (await injectAfterStep(run)) && (await settle(run, plan))) return true
    if (hasFault && run.problems.length === 0) startExpectations(run, expectations, atEnd)
    if (!step) run.watchedAtStart = plan.reference ? run.watchedAtStart : [...run.watched]
    if (!step) startExpectations(run, expectations, [START_POINTS.deployed])
    if (!run.endFault) await decideDeadlines(run, expectations, waitBeforeFailing(run, plan))
    // The step of the only fault point has passed without the fault, so the rest of the run would test nothing.
    const isMissed = !plan.laterPoints?.length && run.point?.step === name && run.firedAt === undefined
    if (run.problems.length > 0 || isMissed || (!plan.reference && name === plan.suspectStep)) return false
  }
  if (plan.reference) return false
  if (run.session.metricsUrl && !(await workqueuesOf(run)))
    run.notes.add('controller.metrics did not answer with workqueue metrics, so it was not used.')
  await judgeFaultFree(run)
  return false
}

/** Every wait ends once the run has a problem, and no request waits for a process that was killed. */
async function untilStopped(run: ActiveRun, { signal }: RunPlan, steps: () => Promise<boolean>): Promise<boolean> {
  function stop(): void {
    addProblem(run, 'the search was stopped')
    void run.session.kill()
  }
  if (signal?.aborted) throw new Stopped()
  signal?.addEventListener('abort', stop)
  const differs = await steps().finally(() => signal?.removeEventListener('abort', stop))
  if (signal?.aborted) throw new Stopped()
  return differs
}

export async function runOnce(prepared: Prepared, plan: RunPlan): Promise<FinishedRun> {
  const startedAt = performance.now()
  if (plan.signal?.aborted) throw new Stopped()
  const session = await openSession(prepared, plan.namespaces)
  try {
    const [first, ...others] = plan.reference?.runs.map(({ watchedAtStart }) => watchedAtStart) ?? []
    const run: ActiveRun = {
      prepared,
      session,
      point: plan.point,
      startedAt,
      lastActivity: startedAt,
      process: newIncarnation(),
      steps: [],
      timeline: [],
      problems: [],
      notes: new Set(),
      watched: new Set(),
      locks: new Map(),
      exits: 0,
      endFault: undefined,
      isKeptDown: false,
      earlierPoints: [],
      watchedAtStart: first?.filter((resource) => others.every((other) => other.includes(resource))) ?? [],
    }
    await beginStep(run, START)
    for (const observe of [observeRequests, observeChanges, interceptWrites, writeLogFile]) observe(run)
    const expectations = watchExpectations(run)
    const differs = await untilStopped(run, plan, () => runSteps(run, plan, expectations))
    if (run.problems.length > 0) returnToFiredPoint(run)
    if (plan.laterPoints?.length) renameSharedLog(run)
    const world = session.server.live.now()
    const seconds = (performance.now() - startedAt) / 1000
    const { point, steps, notes, watched, watchedAtStart, firedAt } = run
    return {
      point,
      steps,
      notes,
      watched,
      watchedAtStart,
      startedAt,
      ...(firedAt !== undefined && { firedAt }),
      timeline: [...run.timeline],
      problems: [...run.problems],
      log: [...session.log],
      earlierPoints: run.earlierPoints,
      expectations,
      differs,
      world,
      seconds,
      logFile: run.logFile,
      exitLog: run.exitLog,
      hadNoStaleRead: run.hadNoStaleRead,
    }
  } finally {
    await session.close()
  }
}
