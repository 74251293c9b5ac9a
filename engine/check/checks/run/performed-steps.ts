/**
 * Records what the steps of a Check did in a run, so that a verdict can tell whether they tested anything. For example,
 * `kubectl set image` with the tag that the Deployment already has is recorded without a write.
 */
import type { World } from '../../../cluster/world.ts'
import { type LoggedChange, objectChangesSince } from '../../../etcd/store.ts'
import type { Step } from '../file/check-file.ts'
import type { CheckRun } from './check-run.ts'
import type { ClientCall } from './script-log.ts'

export interface PerformedStep {
  /** A fault is recorded once for each of its targets, with the full name of that target. One without any is recorded as written. */
  readonly step: Step
  /** The state in which the step began. */
  readonly before: World
  /** What the terminal wrote to the API server between the start of this command and that of the next. */
  readonly writes: readonly LoggedChange[]
  /** The invocations of kubectl and helm with the answers of the API server, once the command has ended. */
  readonly calls: readonly ClientCall[]
}

/**
 * Notes that a step of the Check begins. A step that the search has generated has no `path` in the file, and is left
 * out.
 */
export function recordPerformedStep(run: CheckRun, step: Step): void {
  if (step.path) run.performed = [...run.performed, { step, before: run.world, writes: [], calls: [] }]
}

function updateLastCommand(run: CheckRun, update: (command: PerformedStep) => PerformedStep): void {
  const index = run.performed.findLastIndex(({ step }) => 'run' in step)
  if (index >= 0) run.performed = run.performed.with(index, update(run.performed[index]!))
}

/**
 * Adds the writes since `before` to the record of the latest command. It is called after each fact of the terminal. A
 * run with generated faults records none, because no verdict reads them there.
 */
export function recordWrites(run: CheckRun, before: World): void {
  if (run.injected.length > 0) return
  const writes = objectChangesSince(run.world.server.store, before.server.store.revision) ?? []
  if (writes.length > 0) updateLastCommand(run, (command) => ({ ...command, writes: [...command.writes, ...writes] }))
}

export const recordCalls = (run: CheckRun, calls: readonly ClientCall[]): void =>
  updateLastCommand(run, (command) => ({ ...command, calls }))
