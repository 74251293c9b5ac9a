/** Ends a task, and runs its EXIT trap. */
import { runText } from '../run-text.ts'
import { MAIN_TASK, type Task } from '../state.ts'
import type { Interpreter } from './context.ts'

/** `set -e`: exits the task if a command fails outside a condition or an `&&`/`||` list. */
export function failFast(work: Interpreter, task: Task): boolean {
  if (!task.scope.options.errexit || isInCondition(task)) return true
  endTask(work, task, task.scope.lastCode)
  return true
}

const isInCondition = (task: Task): boolean =>
  task.frames.some((frame) => {
    if (frame.is === 'if' || frame.is === 'while') return frame.condition
    if (frame.is !== 'script') return false
    const item = frame.script[frame.item]
    return item !== undefined && frame.pipeline < item.pipelines.length
  })

/** Ends a task after running its EXIT trap. The main task stays alive so that an interactive shell can continue. */
export function endTask(work: Interpreter, task: Task, code: number): void {
  task.frames = []
  task.scope.lastCode = code
  if (runExitTrap(work, task)) return
  if (task.id !== MAIN_TASK) task.code = code
  else work.exitCode = code
}

/** Starts the EXIT trap if it is set and has not run. */
export function runExitTrap(work: Interpreter, task: Task): boolean {
  const trap = task.scope.traps.EXIT
  if (!trap) return false
  const code = task.scope.lastCode
  task.scope.traps = { ...task.scope.traps, EXIT: '' }
  runText(work, task, `${trap}\nexit ${code}`)
  task.scope.lastCode = code
  return true
}
