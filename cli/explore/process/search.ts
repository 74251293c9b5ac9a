/**
 * The search of an Exploration: several fault-free runs, and then a run for each fault point. A run that fails is repeated with longer
 * waits, beside a fault-free run that waits as long. Runs mostly wait for their process, so they share one thread.
 *
 * A suspect is a failed run that has not been confirmed, and a control is the fault-free run beside its repetitions.
 *
 * A real process is not deterministic, so a failure is repeated instead of shrunk. The search shares the catalogue of faults and the
 * timeline with the other searches, and its judges with `engine/library/explore/`.
 */

import type { FaultPoint, PointResult, ProcessFailure, ProcessReport } from '../../../engine/library/process-types.ts'
import { CLIENT_FAULT_KINDS } from '../../../engine/search/faults/client-faults.ts'
import { counted } from '../../../engine/std/plural.ts'
import type { Millis } from '../../../engine/std/time.ts'
import { MAX_TIMER_DELAY } from '../../process/timer-limit.ts'
import { causeOf } from './causes.ts'
import type { ExpectationCoverage } from './expectation-coverage.ts'
import { failureOf, symptomOf } from './failure.ts'
import { runFaultFree } from './fault-free.ts'
import { type FirstRuns, firstRuns } from './first-runs.ts'
import { removeUnneededLogs } from './log-files.ts'
import { idOf, pointsOf } from './points.ts'
import { differencesFrom, masksOf, type Reference, referenceOf } from './reference.ts'
import type { FinishedRun, RunPlan } from './run.ts'
import { currentStep } from './run-state.ts'
import { newRunner, type Runner, runInTurn } from './runner.ts'
import { confirmationTime, runSchedule } from './schedule.ts'
import type { Prepared } from './session.ts'
import { timeForRuns } from './shared-runs.ts'
import { all, Stopped } from './stop.ts'

export interface SearchOptions {
  readonly jobs?: number | undefined
  readonly time?: Millis | undefined
  /** When `time` began, from `performance.now()`. By default, now. */
  readonly began?: number
  /** Interrupts the search, which then returns what it has found. */
  readonly signal?: AbortSignal
  /** Limits the search to some of its fault points, such as those of a shard. */
  readonly isSelected?: ((point: FaultPoint) => boolean) | undefined
  readonly replay?: FaultPoint | undefined
  /** Skips the fault points. */
  readonly isFaultFree?: boolean | undefined
  /** Fault points share no runs, even if the time is short. */
  readonly needsOwnRuns?: boolean
  readonly onProgress?: ((text: string) => void) | undefined
}

/** The result of a search or of one shard. It is plain JSON. */
export interface SearchPart extends Omit<ProcessReport, 'ok' | 'text' | 'inconclusive'> {
  readonly name: string
  /** It was to inject faults, so it is inconclusive without a fault point. */
  readonly wantsFaults: boolean
  /** Never set in a shard's result: an interrupted shard has none. */
  readonly isInterrupted?: boolean
  readonly expectations: readonly ExpectationCoverage[]
}

const REPETITIONS = 2
const MAX_ATTEMPTS = 3

interface Search {
  readonly prepared: Prepared
  readonly run: (plan: RunPlan) => Promise<FinishedRun>
  readonly notes: Set<string>
  reference: Reference
  /** The fault-free runs with a long wait, by its step. */
  readonly controls: Map<string, Promise<void>>
  /** The latest investigation of each cause. */
  readonly investigations: Map<string, Promise<unknown>>
  readonly failures: ProcessFailure[]
  readonly unconfirmed: ProcessFailure[]
}

const sharesSymptom = (one: FinishedRun, other: FinishedRun): boolean =>
  one.problems.some(({ symptom }) => other.problems.some((problem) => problem.symptom === symptom))

/**
 * Adds a fault-free run that waits long at this step to the reference, so that what the process merely does late stops
 * being a difference.
 */
function addControl(search: Search, suspectStep: string): Promise<void> {
  if (!search.controls.has(suspectStep))
    search.controls.set(
      suspectStep,
      search.run({ suspectStep }).then((control) => {
        if (control.problems.length > 0) return
        search.reference = referenceOf(search.prepared.spec, [...search.reference.runs, control])
      }),
    )
  return search.controls.get(suspectStep)!
}

/** Compares a run again, because the reference may have gained runs since it ended. */
const rejudged = ({ reference }: Search, run: FinishedRun): FinishedRun =>
  run.differs ? { ...run, problems: [...differencesFrom(reference, currentStep(run).end!, run.steps)] } : run

/** Whether the run passed, after a pause in its writes that a first attempt does not wait for. */
function recoversLate({ problems, firedAt, steps }: FinishedRun, patience: Millis): boolean {
  if (problems.length > 0 || firedAt === undefined) return false
  const times = steps.flatMap(({ writes }) => writes.map(({ at }) => at)).filter((at) => at > firedAt)
  return times.some((at, index) => at - (times[index - 1] ?? firedAt) > patience)
}

const LATE_RECOVERY =
  'After some faults, the process recovered later than timing.patience, so those points were run again with a longer wait.'

/** A repetition that ends before its fault is injected says nothing about that fault, so it is tried again. */
async function repeat(search: Search, plan: RunPlan, suspect: FinishedRun): Promise<FinishedRun> {
  for (let attempt = 1; ; attempt++) {
    const run = await search.run(plan)
    if (run.firedAt !== undefined || suspect.firedAt === undefined || attempt === MAX_ATTEMPTS) return run
  }
}

type Verdict = Pick<PointResult, 'outcome' | 'symptom' | 'cause' | 'onlyInSharedRun'>

/** Repeats a failed run to confirm its failure. Undefined if the difference also occurs without a fault. */
export async function investigate(search: Search, suspect: FinishedRun): Promise<Verdict | undefined> {
  const judged = rejudged(search, suspect)
  if (judged.problems.length === 0) return undefined
  if (suspect.differs && !suspect.timeline.some(({ actor }) => actor === 'FAULT')) {
    // So far it is a fault-free run, with a variation that the others happened to lack, such as the order of a Go map.
    search.reference = referenceOf(search.prepared.spec, [...search.reference.runs, suspect])
    return undefined
  }
  const cause = causeOf(judged)
  // After several faults, neither a known failure nor a late recovery from the last one explains the run.
  const isShared = suspect.earlierPoints.length > 0
  if (!isShared && search.failures.some((known) => known.cause === cause))
    return { outcome: 'failed', symptom: symptomOf(judged), cause }
  const suspectStep = currentStep(suspect).name
  const control = suspect.differs ? addControl(search, suspectStep) : Promise.resolve()
  const plan = { point: suspect.point, reference: search.reference, suspectStep }
  const repeated = Array.from({ length: REPETITIONS }, () => repeat(search, plan, suspect))
  await all<unknown>([control, ...repeated])
  const [first, ...others] = [suspect, ...(await all(repeated))].map((run) => rejudged(search, run))
  if (first!.problems.length === 0) return undefined
  if (!isShared && others.every((run) => recoversLate(run, search.prepared.spec.timing.patience))) {
    search.notes.add(LATE_RECOVERY)
    return { outcome: 'passed' }
  }
  const recurred = others.filter((run) => sharesSymptom(run, first!))
  const failure = {
    ...failureOf(
      recurred.find((run) => causeOf(run) === causeOf(first!)) ?? first!,
      1 + recurred.length,
      1 + REPETITIONS,
    ),
    symptom: symptomOf(first!),
    cause: causeOf(first!),
  }
  search[recurred.length > 0 ? 'failures' : 'unconfirmed'].push(failure)
  return { outcome: recurred.length > 0 ? 'failed' : 'unconfirmed', symptom: failure.symptom, cause: failure.cause }
}

/** The verdict on a failed run that the search had no time to repeat. */
function leaveUnconfirmed(search: Search, suspect: FinishedRun): Verdict | undefined {
  const run = rejudged(search, suspect)
  if (run.problems.length === 0) return undefined
  const failure = failureOf(run, 1, 1)
  search.unconfirmed.push(failure)
  return { outcome: 'unconfirmed', symptom: failure.symptom, cause: causeOf(run) }
}

/** Runs with the same cause are investigated one after another, so that a confirmed one spares the others. */
function queueInvestigation(search: Search, suspect: FinishedRun): Promise<Verdict | undefined> {
  const cause = causeOf(suspect)
  const verdict = Promise.resolve(search.investigations.get(cause))
    .then(() => investigate(search, suspect))
    .catch((error) => {
      if (error instanceof Stopped) return leaveUnconfirmed(search, suspect)
      throw error
    })
  search.investigations.set(cause, verdict)
  return verdict
}

/**
 * A point that every fault-free run has gets a second chance to fire. An unconfirmed failure before the fault has not
 * tested it. A replayed point passes only after `MAX_ATTEMPTS` runs.
 */
async function judgePoint(search: Search, first: FinishedRun, isRegular: boolean, isReplay: boolean): Promise<Verdict> {
  for (let run = first, attempt = 1; ; attempt++) {
    if (run.problems.length > 0) {
      const verdict = await queueInvestigation(search, run)
      if (verdict && (run.firedAt !== undefined || verdict.outcome === 'failed')) return verdict
      if (attempt === MAX_ATTEMPTS) return { outcome: 'not tried' }
    } else if (run.firedAt !== undefined) {
      // The bug of a replayed point may be a race, so one pass does not show that it is fixed.
      if (!isReplay || attempt === MAX_ATTEMPTS) return { outcome: 'passed' }
    } else if (!isRegular || attempt > 1) return { outcome: 'never fired' }
    run = await search.run({ point: first.point, reference: search.reference })
  }
}

const resultOf = (point: FaultPoint, verdict: Verdict, seconds = 0): PointResult => ({
  point,
  ...verdict,
  seconds: Math.round(seconds * 1000) / 1000,
})

function progressReporter(total: number, { onProgress }: SearchOptions): (run: FinishedRun) => void {
  const tried = new Set<FaultPoint>()
  const causes = new Set<string>()
  return (run) => {
    for (const point of [...run.earlierPoints, run.point!]) tried.add(point)
    if (run.problems.length > 0) causes.add(causeOf(run))
    onProgress?.(`${tried.size} of ${total} fault points, ${counted(causes.size, 'failure')} to confirm`)
  }
}

async function tryPoints(
  search: Search,
  runner: Runner,
  options: SearchOptions,
  began: number,
): Promise<PointResult[]> {
  const { replay, isSelected = () => true, time = MAX_TIMER_DELAY } = options
  const { faults, timing } = search.prepared.spec
  const found = pointsOf(search.reference.runs, faults.kinds ?? CLIENT_FAULT_KINDS)
  const points = replay ? [replay] : found.all.filter(isSelected)
  const results = new Map(points.map((point) => [point, resultOf(point, { outcome: 'not tried' })]))
  const needsOwnRun = (point: FaultPoint): boolean => results.get(point)!.onlyInSharedRun === true
  const reportProgress = progressReporter(points.length, options)
  const isRegular = (point: FaultPoint): boolean => point === replay || found.regular.has(idOf(point))
  const timeLeft = (): Millis => began + time - performance.now()
  async function runFirst(runPlan: RunPlan, onStart?: () => void): Promise<FinishedRun> {
    const run = await runInTurn(runner, { ...runPlan, reference: search.reference }, onStart)
    reportProgress(run)
    return run
  }
  const plan: FirstRuns = {
    points,
    steps: [...search.reference.steps.keys()],
    mayShare: (point) => !options.needsOwnRuns && isRegular(point),
    hasTimeFor: (runs) => timeForRuns(runs, runner.lengths, runner.slots.count()) < timeLeft(),
    run: ([point, ...laterPoints], onStart) => runFirst({ point, laterPoints }, onStart),
    isolate: (point) => runFirst({ point, isolatesFailure: true }),
    onSharedPass(point, { seconds }) {
      results.set(point, resultOf(point, { outcome: 'passed', onlyInSharedRun: true }, seconds))
    },
  }
  async function judge(run: FinishedRun): Promise<void> {
    const point = run.point!
    const verdict = await judgePoint(search, run, isRegular(point), point === replay)
    const hasFired = verdict.outcome !== 'never fired' && verdict.outcome !== 'not tried'
    if (hasFired || !needsOwnRun(point)) results.set(point, resultOf(point, verdict, run.seconds))
  }
  function isDue(suspects: readonly FinishedRun[]): boolean {
    const jobs = runner.slots.count()
    const usualLength = timeForRuns(1, runner.lengths, jobs)
    return confirmationTime(suspects, timing.patience, jobs, time, usualLength) >= timeLeft()
  }

  await runSchedule({ startNext: firstRuns(plan), judge, isDue })
  const ownRuns = { ...plan, points: points.filter(needsOwnRun), mayShare: () => false }
  await runSchedule({ startNext: firstRuns(ownRuns), judge, isDue })
  return [...results.values()]
}

async function searchWith(runner: Runner, options: SearchOptions, began: number): Promise<SearchPart> {
  const { prepared, notes, coverage } = runner
  const run = (plan: RunPlan): Promise<FinishedRun> => runInTurn(runner, plan)
  options.onProgress?.('the fault-free runs')
  const faultFree = await runFaultFree(runner)
  const failed = faultFree.filter(({ problems }) => problems.length > 0)
  const passed = faultFree.filter(({ problems }) => problems.length === 0)
  const found = failed.slice(0, 1).map((one) => failureOf(one, failed.length, faultFree.length))
  const finish = (part: Pick<SearchPart, 'points' | 'failures' | 'unconfirmed' | 'masks'>): SearchPart => ({
    name: prepared.spec.name,
    runs: runner.runs,
    seconds: Math.round(performance.now() - began) / 1000,
    ...part,
    wantsFaults: !options.isFaultFree,
    notes: [...notes],
    expectations: coverage.result(),
    ...(options.signal?.aborted && { isInterrupted: true }),
  })
  if (failed.length > 1) return finish({ points: [], failures: found, unconfirmed: [], masks: [] })
  if (passed.length === 0) return finish({ points: [], failures: [], unconfirmed: found, masks: [] })
  const search: Search = {
    prepared,
    run,
    notes,
    reference: referenceOf(prepared.spec, passed),
    controls: new Map(),
    investigations: new Map(),
    failures: [],
    unconfirmed: found,
  }
  const points = options.isFaultFree ? [] : await tryPoints(search, runner, options, began)
  const { failures, unconfirmed, reference } = search
  return finish({ points, failures, unconfirmed, masks: masksOf(reference) })
}

export async function searchProcess(prepared: Prepared, options: SearchOptions = {}): Promise<SearchPart> {
  const { began = performance.now(), time = MAX_TIMER_DELAY, signal } = options
  const controller = new AbortController()
  const stop = (): void => controller.abort()
  signal?.addEventListener('abort', stop)
  const remaining = Math.max(0, began + time - performance.now())
  const timer = setTimeout(stop, Math.min(MAX_TIMER_DELAY, remaining))
  const runner = newRunner(prepared, options.jobs, controller.signal)
  const reported: ProcessFailure[] = []
  try {
    const part = await searchWith(runner, options, began)
    reported.push(...part.failures, ...part.unconfirmed)
    return part
  } finally {
    clearTimeout(timer)
    runner.slots.close()
    removeUnneededLogs(prepared.logs, reported)
  }
}
