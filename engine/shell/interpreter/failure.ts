/** Turns an exception from a command or an expansion into an error message and an exit code. */

import { isLimitError, type Limit, limitMessage } from '../../std/budget.ts'
import { isForeignDataError } from '../../std/foreign-data.ts'
import { isImageError } from '../../std/image-error.ts'
import { isMissingPart } from '../../std/part.ts'
import { SHELL_LEVELS, SHELL_PROCESSES, SHELL_STEPS } from '../limits.ts'
import { type Frame, MAIN_TASK, type Task } from '../state.ts'
import type { Interpreter } from './context.ts'
import { endTask } from './exit.ts'
import { write } from './pipes.ts'
import { abandon, endGroup, groupOf, jobsOf, popWith } from './tasks.ts'

/** EX_SOFTWARE of sysexits.h. */
const INTERNAL_ERROR_CODE = 70

function describe(thrown: unknown): readonly [message: string, code: number] {
  if (isLimitError(thrown) || isForeignDataError(thrown)) return [thrown.message, 1]
  const { expansion } = (thrown ?? {}) as { expansion?: string }
  if (expansion !== undefined) return [expansion, 1]
  const reason = thrown instanceof Error ? `${thrown.name}: ${thrown.message}` : JSON.stringify(thrown)
  return [
    `internal error in kubefold: ${reason}. This is a bug: please report it with this command`,
    INTERNAL_ERROR_CODE,
  ]
}

/** Writes to stderr, or to the terminal if stderr is full. An internal error cannot be redirected. */
function report(interpreter: Interpreter, task: Task, text: string, code: number): void {
  try {
    if (code !== INTERNAL_ERROR_CODE) return void write(interpreter, task, 2, text)
  } catch (thrown) {
    if (!isLimitError(thrown)) throw thrown
  }
  interpreter.printed.push({ stream: 'stderr', text })
}

/** A program that reaches its own limit has done much work. Counting it ends a loop of such programs early. */
const COST_OF_LIMIT = SHELL_STEPS.max / 3

/**
 * Stops a runaway as a whole, because killing one process of a fork bomb changes nothing. A script fails. At a
 * terminal, the command line and the jobs end if they ran in this time slice; at the process limit all jobs end.
 */
export function stopRunaway(interpreter: Interpreter, limit: Limit): void {
  const advice = limit === SHELL_STEPS ? '. Add a sleep to a loop that should keep running' : ''
  interpreter.printed.push({ stream: 'stderr', text: `${interpreter.name}: ${limitMessage(limit)}${advice}\n` })
  const isInvolved = (id: number): boolean =>
    !interpreter.host.interactive || groupOf(interpreter, id).some((member) => interpreter.active.has(member))
  for (const { id } of jobsOf(interpreter)) if (limit === SHELL_PROCESSES || isInvolved(id)) endGroup(interpreter, id)
  if (isInvolved(MAIN_TASK)) abandon(interpreter, interpreter.tasks.get(MAIN_TASK)!, 1)
  if (!interpreter.host.interactive) interpreter.exitCode = 1
}

/**
 * A program fails alone. A failure of the shell itself ends the task, or the command line of an interactive shell.
 * A missing part or page is thrown on, because the caller loads it and repeats the fact.
 */
export function failCommand(interpreter: Interpreter, task: Task, frame: Frame, thrown: unknown): void {
  if (isMissingPart(thrown) || isImageError(thrown)) throw thrown
  const limit = isLimitError(thrown) ? thrown.limit : undefined
  task.scope.extraCost = 0
  if (limit === SHELL_PROCESSES || limit === SHELL_LEVELS || limit === SHELL_STEPS)
    return stopRunaway(interpreter, limit)
  if (limit) interpreter.budget -= Math.ceil(COST_OF_LIMIT)
  const [message, code] = describe(thrown)
  if (frame.kind === 'program') {
    if (frame.child !== null) endGroup(interpreter, frame.child)
    report(interpreter, task, `${frame.name}: ${message}\n`, code)
    popWith(task, code)
    return
  }
  report(interpreter, task, `${interpreter.name}: ${message}\n`, code)
  if (interpreter.host.interactive && task.id === MAIN_TASK) abandon(interpreter, task, code)
  else endTask(interpreter, task, code)
}
