/**
 * The shell interpreter. It takes a shell's state and one input (a script, typed text, Ctrl-C or a timer) and runs
 * until every task is blocked. It serves both the user's terminal and `sh -c` in containers.
 *
 * Upstream: POSIX.1-2024, Shell Command Language; messages follow bash.
 * Left out: job control beyond `&`, `jobs` and `wait`; output process substitution, `>(…)`.
 */

import type { Millis } from '../std/time.ts'
import { advanceNode } from './interpreter/commands.ts'
import type { Interpreter, ShellHost, ShellInput, ShellOutput } from './interpreter/context.ts'
import {
  advanceCall,
  advanceFor,
  advanceIf,
  advancePipeline,
  advanceRead,
  advanceRestore,
  advanceScript,
  advanceSubshell,
  advanceWait,
  advanceWhile,
} from './interpreter/control-flow.ts'
import { runExitTrap } from './interpreter/exit.ts'
import { failCommand } from './interpreter/failure.ts'
import { startCommand } from './interpreter/lookup.ts'
import { hasReader, hasWriter, isCapture, isTerminal } from './interpreter/pipes.ts'
import { advanceProgram, interruptProgram } from './interpreter/programs.ts'
import { abandon, isRunning, jobsOf, scriptFrame, topOf } from './interpreter/tasks.ts'
import { type Frame, MAIN_TASK, type Shell, type Task } from './state.ts'

/** The step budget of one time slice, and the simulated time that the slice takes. */
const STEP_BUDGET = 20_000

export const TIME_FOR_STEPS: Millis = 10

const copyTask = (task: Task): Task => ({
  ...task,
  scope: { ...task.scope },
  frames: task.frames.map((frame) => ({ ...frame })),
})

function createInterpreter(shell: Shell, host: ShellHost): Interpreter {
  const tasks = Object.values(shell.tasks).map((task): [number, Task] => [task.id, copyTask(task)])
  return {
    startCommand,
    host,
    name: shell.name,
    tasks: new Map(tasks),
    pipes: new Map(Object.entries(shell.pipes).map(([id, text]) => [Number(id), text])),
    printed: [],
    nextId: shell.nextId,
    typed: shell.typed,
    typedEnd: shell.typedEnd,
    budget: STEP_BUDGET,
  }
}

function snapshot(interpreter: Interpreter): Shell {
  const { nextId, typed, typedEnd, name } = interpreter
  const openPipes = [...interpreter.pipes].filter(
    ([id]) => isCapture(id) || hasReader(interpreter, id) || hasWriter(interpreter, id),
  )
  return {
    tasks: Object.fromEntries(interpreter.tasks),
    pipes: Object.fromEntries(openPipes),
    nextId,
    typed,
    typedEnd,
    name,
  }
}

function advanceTop(interpreter: Interpreter, task: Task, frame: Frame): boolean {
  switch (frame.is) {
    case 'script':
      return advanceScript(interpreter, task, frame)
    case 'pipeline':
      return advancePipeline(interpreter, task, frame)
    case 'node':
      return advanceNode(interpreter, task, frame)
    case 'if':
      return advanceIf(interpreter, task, frame)
    case 'while':
      return advanceWhile(interpreter, task, frame)
    case 'for':
      return advanceFor(interpreter, task, frame)
    case 'subshell':
      return advanceSubshell(interpreter, task, frame)
    case 'read':
      return advanceRead(interpreter, task, frame)
    case 'restore':
      return advanceRestore(interpreter, task, frame)
    case 'call':
      return advanceCall(interpreter, task, frame)
    case 'wait':
      return advanceWait(interpreter, task, frame)
    case 'program':
      return advanceProgram(interpreter, task, frame)
  }
}

function advanceOrFail(interpreter: Interpreter, task: Task, frame: Frame): boolean {
  try {
    return advanceTop(interpreter, task, frame)
  } catch (thrown) {
    failCommand(interpreter, task, frame, thrown)
    return true
  }
}

/** Runs one task until it blocks. Returns whether it made progress. */
function advanceTask(interpreter: Interpreter, task: Task): boolean {
  let progressed = false
  while (isRunning(task) && interpreter.budget > 0) {
    const frame = topOf(task)
    if (!frame) break
    if (!advanceOrFail(interpreter, task, frame)) return progressed
    interpreter.budget--
    progressed = true
  }
  const isOver = task.frames.length === 0 && isRunning(task) && interpreter.exitCode === undefined
  if (isOver && !(task.id === MAIN_TASK && interpreter.host.interactive) && runExitTrap(interpreter, task)) return true
  if (task.frames.length === 0 && task.id !== MAIN_TASK && isRunning(task)) {
    task.code = task.scope.lastCode
    return true
  }
  return progressed
}

function advanceAll(interpreter: Interpreter): void {
  for (let progressed = true; progressed && interpreter.budget > 0; ) {
    progressed = false
    for (const task of [...interpreter.tasks.values()]) {
      // An earlier task may have killed this one.
      const exists = interpreter.tasks.has(task.id) && isRunning(task)
      if (exists && advanceTask(interpreter, task)) progressed = true
    }
  }
}

function interrupt(interpreter: Interpreter): void {
  interpreter.typed = ''
  for (const task of [...interpreter.tasks.values()]) {
    const top = topOf(task)
    if (task.job !== undefined) continue
    const code = top?.is === 'program' ? interruptProgram(interpreter, task, top) : 130
    if (code === undefined) continue
    if (task.id === MAIN_TASK) abandon(interpreter, task, code)
    else interpreter.tasks.delete(task.id)
  }
}

function applyInput(interpreter: Interpreter, input: ShellInput): void {
  if (input.type === 'typed') interpreter.typed += input.text
  if (input.type === 'endOfInput') interpreter.typedEnd = true
  if (input.type === 'interrupt') interrupt(interpreter)
  if (input.type === 'trapped') {
    const main = interpreter.tasks.get(MAIN_TASK)!
    main.frames.splice(trapFrameIndex(main), 0, scriptFrame(input.script))
  }
}

/** A trap runs after the foreground command, so its frame goes between that command and the enclosing script. */
function trapFrameIndex(task: Task): number {
  const script = task.frames.findLastIndex((frame) => frame.is === 'script')
  return script < 0 ? task.frames.length : script + 1
}

const waitsForTerminal = (task: Task): boolean => {
  const top = topOf(task)
  const reads = top?.is === 'read' || (top?.is === 'program' && top.waits === 'input')
  return isRunning(task) && reads && isTerminal(task.channels[0])
}

function wakeAtOf(interpreter: Interpreter): Millis | undefined {
  if (interpreter.budget <= 0) return undefined
  let earliest: Millis | undefined
  for (const task of interpreter.tasks.values()) {
    const top = topOf(task)
    if (!isRunning(task) || top?.is !== 'program' || top.wakeAt <= 0) continue
    earliest = Math.min(earliest ?? top.wakeAt, top.wakeAt)
  }
  return earliest
}

function doneCode(interpreter: Interpreter): number | undefined {
  if (interpreter.exitCode !== undefined) return interpreter.exitCode
  const main = interpreter.tasks.get(MAIN_TASK)!
  return main.frames.length === 0 ? main.scope.lastCode : undefined
}

function announceJobs(interpreter: Interpreter): void {
  if (!interpreter.host.interactive) return
  for (const [index, task] of jobsOf(interpreter).entries()) {
    if (isRunning(task)) continue
    interpreter.printed.push({ stream: 'stdout', text: `[${index + 1}]+  Done                    ${task.job}\n` })
    interpreter.tasks.delete(task.id)
  }
}

/** Runs the shell until every task is blocked. */
export function resume(shell: Shell, input: ShellInput, host: ShellHost): readonly [Shell, ShellOutput] {
  const interpreter = createInterpreter(shell, host)
  applyInput(interpreter, input)
  advanceAll(interpreter)
  announceJobs(interpreter)
  const output: ShellOutput = {
    printed: interpreter.printed,
    wakeAt: wakeAtOf(interpreter),
    reads: [...interpreter.tasks.values()].some(waitsForTerminal),
    isBusy: interpreter.budget <= 0,
    done: doneCode(interpreter),
  }
  return [snapshot(interpreter), output]
}
