/**
 * Replays the first installation of a Check's manifests from its recorded actions, so that expectations can be judged during it.
 *
 * An expectation with `after: installStart` applies from when the first objects have been applied until the end of the
 * run, so the `within` of `eventually: ready` limits how long the installation may take. A new object has no status
 * yet, so a condition must read it with `has()` or `.?`. The installation has no traffic, and each image takes its
 * longest start-up time.
 *
 * Left out: generated faults and start-up times, and the states between two objects that are applied at the same instant.
 */
import { act } from '../../../cluster/run.ts'
import { moveTo, type Observer } from '../../../search/runner.ts'
import { nextDue } from '../../../std/agenda.ts'
import { type CheckFile, START_POINTS, trafficQueriesOf } from '../file/check-file.ts'
import type { CheckRun, InitialState } from './check-run.ts'
import { nextDeadline, observeAll, startExpectationsAt } from './monitors.ts'

export const judgesInstallation = ({ expect }: CheckFile): boolean =>
  expect.some(({ appliesFrom }) => appliesFrom === START_POINTS.installStart)

/** The state from which a run performs the installation that led to `ready`. */
export function stateBeforeInstall(ready: InitialState): InitialState {
  const { world, actions } = ready.beforeInstall!
  const installation = { actions: ready.replayRecording.actions.slice(actions.length), readyAt: ready.world.now }
  return { ...ready, world, replayRecording: { ...ready.replayRecording, actions }, installation }
}

export function withOnlyInstallation({ traffic: _traffic, overload: _overload, ...check }: CheckFile): CheckFile {
  return { ...check, steps: [] }
}

const nextActionOf = ({ initial, actions }: CheckRun) => initial.installation!.actions[actions.length]

function isActionNext(run: CheckRun): boolean {
  const action = nextActionOf(run)
  if (!action || run.isStopped || nextDeadline(run) < action.at) return false
  return run.world.factCount >= action.factCount || (nextDue(run.world.agenda) ?? Infinity) > action.at
}

function performRecordedActions(run: CheckRun): void {
  while (isActionNext(run)) {
    const action = nextActionOf(run)!
    run.actions.push(action)
    moveTo(run, act({ ...run.world, now: Math.max(run.world.now, action.at) }, action.fact), action.fact)
  }
}

export const INSTALLATION_OBSERVER: Observer<CheckRun> = {
  beforeStep: performRecordedActions,
  onFact(run, before, fact) {
    run.listener.onFact?.(before, run.world, fact)
    if (run.actions.length === 0 || nextActionOf(run)?.at === run.world.now) return
    // Traffic starts only when the manifests are ready.
    const monitors = run.monitors.filter(({ expectation }) => trafficQueriesOf(expectation).length === 0)
    startExpectationsAt(run, START_POINTS.installStart, monitors)
    observeAll(run)
  },
  nextPause: nextDeadline,
  onPause: (run) => observeAll(run, true),
}
