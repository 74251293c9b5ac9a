/** Performs the runs of a search from their plans, and adds what each one shows to the result of the search. */

import type { Fact } from '../../../cluster/fact.ts'
import type { World } from '../../../cluster/world.ts'
import { listObjects } from '../../../etcd/store.ts'
import { optimizationsEnabled } from '../../../std/cache.ts'
import type { CheckRun, RunListener } from '../run/check-run.ts'
import { senderOfFact } from '../run/fact-sender.ts'
import { failureKey } from '../run/failure.ts'
import { combineListeners } from '../run/listeners.ts'
import { addNotices, noticesBetween, noticesIn } from '../run/not-modelled-events.ts'
import { installationBefore, runOnce } from '../run/run.ts'
import { noSightings, seenCountsOf } from '../run/sightings.ts'
import { runSeriesOf } from '../verdicts/metrics/run-series.ts'
import type { RunWatch } from '../verdicts/metrics/run-watch.ts'
import { type Plan, plannedSteps, shrinkPlan, type Write } from './plans.ts'
import type { PodHistory } from './pod-history.ts'
import { runPlanOf } from './progress.ts'
import { recordRun, type SearchResult } from './result.ts'
import type { CheckSearch, SearchTask } from './task.ts'

/** The controller, or the `namespace/name` of the Pod, that made a write. */
function writerOf({ server }: World, fact: Fact): string | undefined {
  if (fact.type !== 'process/timerFired') return senderOfFact(fact)
  const pod = listObjects(server.store, 'pods').find(({ metadata }) => metadata.uid === fact.pod)
  return pod && `${pod.metadata.namespace}/${pod.metadata.name}`
}

/** What a run without faults records for planning the others, and for the report. */
interface RunRecords {
  readonly writes?: Write[] | undefined
  readonly pods?: PodHistory | undefined
  readonly onCallGraph?: SearchTask['onCallGraph']
  readonly onState?: SearchTask['onFirstRunState']
  readonly countsObjects?: boolean
  readonly watch?: RunWatch | undefined
}

function startCounting({ monitors }: CheckRun): void {
  for (const monitor of monitors) monitor.sightings = noSightings()
}

/** Performs one run and adds what it shows to `result`. */
export function observeRun(
  task: CheckSearch,
  result: SearchResult,
  plan: Plan,
  { writes, pods, watch, onCallGraph, onState, countsObjects }: RunRecords = {},
): CheckRun {
  const initial = task.initialState(plan.seed)!

  /** Removes the names and selectors of conditions that match in this state from `unmatched`. */
  const match = (world: World) => {
    for (const reference of result.unmatched)
      if (reference.matches({ ...initial, world })) result.unmatched.delete(reference)
  }
  const onFact: RunListener['onFact'] = (before, after, fact) => {
    pods?.observe(before, after)
    if (onCallGraph && before.traffic?.graph !== after.traffic?.graph) onCallGraph(after)
    if (before.server.store === after.server.store) return
    onState?.(after)
    addNotices(result.notices, noticesBetween(before, after))
    if (before.server.store.collections !== after.server.store.collections) match(after)
    const writer = writes && before.server.store.revision !== after.server.store.revision && writerOf(after, fact)
    if (writer) writes.push({ seed: plan.seed, at: after.now - initial.world.now, writer })
  }
  for (const reference of installationBefore(task.check, initial)?.matched ?? []) result.unmatched.delete(reference)
  match(initial.world)
  if (initial.intendedWorld) match(initial.intendedWorld)
  onState?.(initial.world)
  addNotices(result.notices, noticesIn(initial.world))
  const checkpoints = optimizationsEnabled()
    ? task.checkpointsOf(JSON.stringify([plan.seed, plan.startups]))
    : undefined
  const run = runOnce(
    task.check,
    initial,
    plannedSteps(task.check, plan),
    { ...combineListeners({ onFact }, watch), ...(countsObjects && { onStart: startCounting }) },
    checkpoints,
  )
  recordRun(result, plan.seed, run)
  task.onFinishedRun?.(run)
  for (const { expectation, sightings } of run.monitors)
    if (sightings) result.seen.set(expectation, seenCountsOf(sightings))
  if (watch && !failureKey(run)) result.series = runSeriesOf(watch, run)
  return run
}

export function countRun(task: SearchTask, result: SearchResult): void {
  result.runs++
  task.onRun?.(result.runs, result.plannedRuns)
}

/** Performs a run that counts towards `runs`. The callbacks of the task follow the first run only. */
export function performCountedRun(task: CheckSearch, result: SearchResult, plan: Plan, records?: RunRecords): CheckRun {
  const run = observeRun(task, result, plan, {
    ...records,
    countsObjects: result.runs === 0,
    onCallGraph: result.runs === 0 ? task.onCallGraph : undefined,
    onState: result.runs === 0 ? task.onFirstRunState : undefined,
  })
  countRun(task, result)
  return run
}

/** Returns the result with the smallest plan that fails in the same way as `first`, the run of `plan`. */
export function shrinkFailure(task: CheckSearch, result: SearchResult, plan: Plan, first: CheckRun): SearchResult {
  const { seed } = plan
  const found = { run: result.runs, faultsBeforeShrinking: runPlanOf(seed, first).faults.length }
  const fails = (candidate: Plan): boolean =>
    failureKey(performCountedRun(task, result, candidate)) === failureKey(first)
  const smallest = task.endsAtFirstFailure ? plan : shrinkPlan(task.check, first.initial, plan, fails)
  const run = smallest === plan ? first : runOnce(task.check, first.initial, plannedSteps(task.check, smallest))
  return { ...result, failure: { seed, run, origin: { ...found, faults: runPlanOf(seed, run).faults.length } } }
}
