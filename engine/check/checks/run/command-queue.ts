/** Feeds the actions of steps and faults into the cluster of a run. Commands share one terminal, so each waits for the one before. */

import type { Fact } from '../../../cluster/fact.ts'
import { isAtPrompt } from '../../../cluster/terminal/terminal.ts'
import { terminalOf } from '../../../cluster/world.ts'
import { advance, perform } from '../../../search/runner.ts'
import type { Notice } from '../../../std/notice.ts'
import type { CommandStep } from '../file/check-file.ts'
import type { CheckRun } from './check-run.ts'
import {
  COMMAND_TIMEOUT,
  emptySelectionLimit,
  emptySelectionsIn,
  finishedCommandProblem,
  lastExitCode,
  noticesSince,
  outputEnd,
  outputSince,
  runningDrain,
  selectedNothing,
  TERMINAL,
  unfinishedCommand,
  unfinishedDrain,
} from './commands.ts'
import { beginDisturbance, recordStepStart, restartReaction } from './disturbances.ts'
import { finishOptionalStep, finishRefusedStep } from './failing-step.ts'
import { startExpectationsAt } from './monitors.ts'
import { recordCalls, recordPerformedStep } from './performed-steps.ts'
import { programGapBehindScript } from './program-gaps.ts'
import { scriptLogOf, withoutScriptLog, withScriptLog } from './script-log.ts'
import type { StepProblem } from './step-problem.ts'

/** Records the fact for the link that replays the run. */
export function performAction(run: CheckRun, fact: Fact): void {
  run.actions.push({ at: run.world.now, factCount: run.world.factCount, fact })
  perform(run, fact)
}

/**
 * A command may fail only because an earlier step, or a container that it waits for, needed something that is not modelled.
 * An earlier step that tolerates its own failure is no excuse, because the later ones must work without it.
 */
export function addProblem(run: CheckRun, problem: StepProblem): void {
  const { kind, path, cause } = problem
  const hasFailed = kind === 'failed' && cause.type === 'command-failed'
  const gap = hasFailed && programGapBehindScript(run, cause.script)
  const followsGap = hasFailed && run.problems.some((earlier) => earlier.kind === 'unmodelled')
  if (gap) run.problems.push({ kind: 'unmodelled', path, cause: { ...cause, type: 'command-not-modelled', gap } })
  else run.problems.push(followsGap ? { ...problem, kind: 'unmodelled' } : problem)
}

/** The notices that a background job of the step may have raised: those since it began, except during later steps that were skipped. */
export function noticesOfJob({ performed, problems, world }: CheckRun, { path }: CommandStep): readonly Notice[] {
  const commands = performed.filter(({ step }) => 'run' in step)
  const first = commands.findIndex(({ step }) => step.path === path)
  return commands.flatMap(({ step, before }, index) => {
    const isSkipped = problems.some((problem) => problem.kind === 'skipped' && problem.path === step.path)
    if (index < first || (index > first && isSkipped)) return []
    return noticesSince(commands[index + 1]?.before ?? world, outputEnd(before))
  })
}

function finishCommand(run: CheckRun, step: CommandStep, outputStart: number): void {
  const output = outputSince(run.world, outputStart)
  // The terminal counts the kubectl commands whose selector matched nothing.
  const hasCountRisen = emptySelectionsIn(run.world) > run.active!.emptySelectionLimit
  // A fault or a start-up time that the search has injected may be why a selector matches nothing.
  const hasEmptySelection = run.injected.length === 0 && selectedNothing(step, output, hasCountRisen)
  const problem = finishedCommandProblem(
    step,
    lastExitCode(run.world),
    output,
    hasEmptySelection,
    noticesSince(run.world, outputStart),
  )
  recordCalls(run, scriptLogOf(run.world).calls)
  if (problem) addProblem(run, problem)
  else if (step.refusal) finishRefusedStep(run, step, step.refusal, output)
  else if (step.mayFail) finishOptionalStep(run, step, output)
  run.world = withoutScriptLog(run.world)
  run.lastCommandEnd = run.world.now
  restartReaction(run)
  startExpectationsAt(run, step.name)
}

/** Finishes the active command if the prompt is back, and starts the next ones. */
export function runCommands(run: CheckRun): void {
  while ((run.active || run.queue.length > 0) && isAtPrompt(terminalOf(run.world, TERMINAL), run.world.now)) {
    if (run.active?.step) finishCommand(run, run.active.step, run.active.outputStart)
    const next = run.isStopped ? undefined : run.queue.shift()
    run.active = next && {
      ...next,
      outputStart: outputEnd(run.world),
      emptySelectionLimit: emptySelectionLimit(run.world, next.line),
    }
    if (!next) return
    if (next.step) {
      recordStepStart(run, next.step)
      recordPerformedStep(run, next.step)
      beginDisturbance(run)
      run.listener.onStep?.(next.step, run.world.now)
    }
    if (next.step) run.world = withScriptLog(run.world)
    performAction(run, { type: 'line/entered', terminal: TERMINAL, line: next.line })
  }
}

export function performOrQueue(run: CheckRun, facts: readonly Fact[]): void {
  for (const fact of facts) {
    if (fact.type === 'line/entered') run.queue.push({ line: fact.line })
    else performAction(run, fact)
  }
}

/** Waits for the commands that still run at the end, and records a problem if one does not finish in time. */
export function awaitCommands(run: CheckRun): void {
  advance(run, run.world.now + COMMAND_TIMEOUT, () => !run.active && runningDrain(run.world) === undefined)
  if (run.isStopped) return
  const { active, queue, world } = run
  const drain = runningDrain(world)
  const output = outputSince(world, active?.outputStart ?? outputEnd(run.initial.world))
  const kind = queue.some(({ step }) => step) ? 'blocked' : 'unfinished'
  const step = active?.step
  // Without --timeout, a drain repeats a refused eviction for ever.
  if (drain && step?.refusal && kind === 'unfinished') finishRefusedStep(run, step, step.refusal, output)
  else if (drain) run.problems.push({ kind, path: step?.path, cause: unfinishedDrain(drain, output) })
  else if (step) run.problems.push({ kind, path: step.path, cause: unfinishedCommand(step, output, queue.length > 0) })
}
