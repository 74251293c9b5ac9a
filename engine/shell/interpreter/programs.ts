/** Runs an external program: feeds it input, writes its output and starts its child processes. */

import { enforce, TEXT_LENGTH } from '../../std/budget.ts'
import type { Command, CommandHost, CommandInput } from '../command.ts'
import { withUmask } from '../modes.ts'
import { type Frame, type Task, variablesOf } from '../state.ts'
import type { Interpreter } from './context.ts'
import { isThere, startCommand } from './lookup.ts'
import { isTerminal, takeInput, textPipe, write } from './pipes.ts'
import { type Advance, endGroup, FIRST_CAPTURE, groupOf, isRunning, popWith, spawn } from './tasks.ts'

type ProgramFrame = Extract<Frame, { is: 'program' }>

function nextInput(work: Interpreter, task: Task, frame: ProgramFrame): CommandInput | undefined {
  switch (frame.waits) {
    case 'start':
      return { type: 'start' }
    case 'time':
      return work.host.now() >= frame.wakeAt ? { type: 'woke' } : undefined
    case 'child':
      return endedChild(work, frame) ?? killChildOnTimeout(work, frame)
    case 'input': {
      const taken = takeInput(work, task, frame.held ?? 0)
      if (taken) return { type: 'input', ...taken }
      return frame.wakeAt > 0 && work.host.now() >= frame.wakeAt ? { type: 'woke' } : undefined
    }
  }
}

function endedChild(work: Interpreter, frame: ProgramFrame): CommandInput | undefined {
  const child = work.tasks.get(frame.child!)!
  if (isRunning(child)) return undefined
  const output = frame.capture === null ? '' : (work.pipes.get(frame.capture) ?? '')
  if (frame.capture !== null) work.pipes.delete(frame.capture)
  work.tasks.delete(child.id)
  return { type: 'ended', code: child.code!, output }
}

/** Kills the child if the parent's timer has expired. */
function killChildOnTimeout(work: Interpreter, frame: ProgramFrame): CommandInput | undefined {
  if (frame.wakeAt <= 0 || work.host.now() < frame.wakeAt) return undefined
  const traps = [...groupOf(work, frame.child!)].flatMap((id) => Object.keys(work.tasks.get(id)?.scope.traps ?? {}))
  endGroup(work, frame.child!)
  return { type: 'woke', traps }
}

const chargingReads = (work: Interpreter, files: CommandHost['files']): CommandHost['files'] => ({
  ...files,
  read: (path) => {
    const text = files.read(path)
    if (typeof text === 'string') work.programSteps += text.length >> 1
    return text
  },
})

const hostFor = (work: Interpreter, task: Task, frame: ProgramFrame): CommandHost => ({
  argv: frame.argv,
  environment: frame.environment,
  directory: task.scope.directory,
  files: chargingReads(work, withUmask(work.host.files, task.scope.umask)),
  charge: (steps) => {
    work.programSteps += steps
  },
  now: work.host.now,
  draw: work.host.draw,
  isTerminal: {
    input: work.host.interactive && isTerminal(task.channels[0]),
    output: work.host.interactive && isTerminal(task.channels[1]),
  },
  isPiped: task.channels[1]?.to === 'pipe',
  columns: work.host.columns,
  rows: work.host.rows,
})

/** The steps that one call of a program counts as. */
const PROGRAM_COST = 30

export const advanceProgram: Advance<'program'> = (work, task, frame) => {
  const input = nextInput(work, task, frame)
  if (!input) return false
  const command = work.host.command(frame.name)!
  const started = frame.waits !== 'start'
  const taken = input.type === 'input' ? input.text.length : 0
  if (taken > 0) frame.held = (frame.held ?? 0) + taken
  enforce(TEXT_LENGTH, frame.held ?? 0)
  work.budget -= PROGRAM_COST + (taken >> 6)
  const [state, output] = command.run(started ? frame.state : undefined, input, hostFor(work, task, frame))
  work.programSteps += (taken + (output.stdout?.length ?? 0)) >> 1
  frame.state = state === undefined ? null : state
  if (output.stdout) delete frame.held
  if (output.errorsFirst) write(work, task, 2, output.stderr ?? '')
  const heard = write(work, task, 1, output.stdout ?? '')
  if (!output.errorsFirst) write(work, task, 2, output.stderr ?? '')
  if (output.exit !== undefined) popWith(task, output.exit)
  else if (!heard) popWith(task, 141)
  else waitFor(work, task, frame, output)
  return true
}

function waitFor(work: Interpreter, task: Task, frame: ProgramFrame, output: ReturnType<Command['run']>[1]): void {
  frame.wakeAt = output.wakeAt ?? 0
  if (output.isWorking) frame.isWorking = true
  else if (frame.isWorking) delete frame.isWorking
  if (output.runs) return runChild(work, task, frame, output.runs)
  if (output.reads) frame.waits = 'input'
  else if (output.wakeAt !== undefined) frame.waits = 'time'
  else popWith(task, 0)
}

function runChild(
  work: Interpreter,
  task: Task,
  frame: ProgramFrame,
  runs: NonNullable<ReturnType<Command['run']>[1]['runs']>,
): void {
  const capture = runs.capture ? FIRST_CAPTURE + work.nextId : null
  const child = spawn(work, task, [], {
    ...task.channels,
    ...(capture !== null && { 1: { to: 'pipe', pipe: capture } as const }),
    ...(runs.input !== undefined && { 0: textPipe(work, runs.input) }),
  })
  frame.waits = 'child'
  frame.child = child.id
  frame.capture = capture
  if (runs.environment) child.scope.variables = variablesOf(runs.environment)
  if (runs.mayBeMissing && !isThere(work, child, runs.argv[0]!)) child.scope.lastCode = 127
  else startCommand(work, child, runs.argv, runs.environment ? {} : frame.environment)
}

/**
 * Sends SIGINT to a program. Returns its exit code, or undefined if it keeps running, as `kubectl exec -it` does when
 * it forwards Ctrl-C.
 */
export function interruptProgram(work: Interpreter, task: Task, frame: ProgramFrame): number | undefined {
  const command = work.host.command(frame.name)!
  const [state, output] = command.run(frame.state, { type: 'signal', signal: 'SIGINT' }, hostFor(work, task, frame))
  write(work, task, 1, output.stdout ?? '')
  if (output.exit !== undefined) return output.exit
  frame.state = state
  waitFor(work, task, frame, output)
  return undefined
}
