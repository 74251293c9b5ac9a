/** Turns an exception from a command or an expansion into an error message and an exit code. */
import { isLimitError } from '../../std/budget.ts'
import { isMissingPart } from '../../std/part.ts'
import { type Frame, MAIN_TASK, type Task } from '../state.ts'
import type { Interpreter } from './context.ts'
import { endTask } from './exit.ts'
import { printError, write } from './pipes.ts'
import { abandon, endGroup, popWith } from './tasks.ts'

/** EX_SOFTWARE of sysexits.h. */
const INTERNAL_ERROR_CODE = 70

function describe(thrown: unknown): readonly [message: string, code: number] {
  if (isLimitError(thrown)) return [thrown.message, 1]
  const { expansion } = (thrown ?? {}) as { expansion?: string }
  if (expansion !== undefined) return [expansion, 1]
  const reason = thrown instanceof Error ? `${thrown.name}: ${thrown.message}` : JSON.stringify(thrown)
  return [
    `internal error in kubefold: ${reason}. This is a bug: please report it with this command`,
    INTERNAL_ERROR_CODE,
  ]
}

/**
 * A program fails alone. A failure of the shell itself ends the task, or the command line of an interactive shell.
 * A missing part or page is thrown on, because the caller loads it and repeats the fact.
 */
export function failCommand(work: Interpreter, task: Task, frame: Frame, thrown: unknown): void {
  if (isMissingPart(thrown)) throw thrown
  const [message, code] = describe(thrown)
  if (frame.is === 'program') {
    if (frame.child !== null) endGroup(work, frame.child)
    write(work, task, 2, `${frame.name}: ${message}\n`)
    popWith(task, code)
    return
  }
  printError(work, task, message)
  if (work.host.interactive && task.id === MAIN_TASK) abandon(work, task, code)
  else endTask(work, task, code)
}
