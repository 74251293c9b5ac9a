/** Ends a task, and runs its EXIT and ERR traps. */
import { runText } from '../run-text.ts'
import { MAIN_TASK, type Task } from '../state.ts'
import type { Interpreter } from './context.ts'
import { type Advance, abandon, isInCondition, popWith } from './tasks.ts'

/** Runs the ERR trap and applies `set -e`, unless the failed command is in a condition or an `&&`/`||` list. */
export function failFast(interpreter: Interpreter, task: Task): boolean {
  const { options, traps, lastCode } = task.scope
  if ((!options.errexit && !traps.ERR) || isInCondition(task)) return true
  const isTrapped = traps.ERR && (options.errtrace || !task.frames.some((frame) => frame.kind === 'call' && frame.name))
  task.frames.push({ kind: 'status', code: lastCode, exits: options.errexit ?? false })
  if (isTrapped) runText(interpreter, task, traps.ERR!)
  return true
}

export const advanceStatus: Advance<'status'> = (interpreter, task, frame) => {
  popWith(task, frame.code)
  if (frame.exits) endTask(interpreter, task, frame.code)
  return true
}

/** Ends a task after running its EXIT trap. The main task stays alive so that an interactive shell can continue. */
export function endTask(interpreter: Interpreter, task: Task, code: number): void {
  const isTerminal = task.id === MAIN_TASK && interpreter.host.interactive
  // The EXIT trap still sees the local variables, but not the redirections.
  if (!isTerminal) task.frames = task.frames.filter(({ kind }) => kind !== 'call')
  abandon(interpreter, task, code)
  if (runExitTrap(interpreter, task)) return
  if (task.id !== MAIN_TASK) task.code = code
  else interpreter.exitCode = code
}

/** Starts the EXIT trap if it is set and has not run. */
export function runExitTrap(interpreter: Interpreter, task: Task): boolean {
  const trap = task.scope.traps.EXIT
  if (!trap) return false
  const code = task.scope.lastCode
  task.scope.traps = { ...task.scope.traps, EXIT: '' }
  task.frames.push({ kind: 'status', code, exits: true })
  runText(interpreter, task, trap)
  return true
}
