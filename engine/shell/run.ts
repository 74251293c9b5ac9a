/**
 * The shell interpreter. It takes a shell's state and one input (a script, typed text, Ctrl-C or a timer) and runs
 * until every task is blocked. It serves both the user's terminal and `sh -c` in containers.
 *
 * Upstream: POSIX.1-2024, Shell Command Language; messages follow bash.
 * Left out: job control beyond `&`, `jobs` and `wait`; output process substitution, `>(…)`.
 */

import type { Millis } from '../std/time.ts'
import { advanceNode } from './interpreter/commands.ts'
import type { ShellHost, ShellInput, ShellOutput, Work } from './interpreter/context.ts'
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
import { exits, saysGoodbye } from './interpreter/exit.ts'
import { startCommand } from './interpreter/lookup.ts'
import { hasReader, hasWriter, isCapture, isTerminal } from './interpreter/pipes.ts'
import { advanceProgram, interruptProgram } from './interpreter/programs.ts'
import { abandon, isRunning, jobsOf, scriptFrame, topOf } from './interpreter/tasks.ts'
import { type Frame, MAIN, type Shell, type Task } from './state.ts'

/** The step budget of one time slice, and the simulated time that the slice takes. */
const STEPS_AT_ONCE = 20_000

export const TIME_FOR_STEPS: Millis = 10

const copyTask = (task: Task): Task => ({
  ...task,
  scope: { ...task.scope },
  frames: task.frames.map((frame) => ({ ...frame })),
})

function workOn(shell: Shell, host: ShellHost): Work {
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
    budget: STEPS_AT_ONCE,
  }
}

function finished(work: Work): Shell {
  const { nextId, typed, typedEnd, name } = work
  const held = [...work.pipes].filter(([id]) => isCapture(id) || hasReader(work, id) || hasWriter(work, id))
  return { tasks: Object.fromEntries(work.tasks), pipes: Object.fromEntries(held), nextId, typed, typedEnd, name }
}

function advanceTop(work: Work, task: Task, frame: Frame): boolean {
  switch (frame.is) {
    case 'script':
      return advanceScript(work, task, frame)
    case 'pipeline':
      return advancePipeline(work, task, frame)
    case 'node':
      return advanceNode(work, task, frame)
    case 'if':
      return advanceIf(work, task, frame)
    case 'while':
      return advanceWhile(work, task, frame)
    case 'for':
      return advanceFor(work, task, frame)
    case 'subshell':
      return advanceSubshell(work, task, frame)
    case 'read':
      return advanceRead(work, task, frame)
    case 'restore':
      return advanceRestore(work, task, frame)
    case 'call':
      return advanceCall(work, task, frame)
    case 'wait':
      return advanceWait(work, task, frame)
    case 'program':
      return advanceProgram(work, task, frame)
  }
}

/** Runs one task until it blocks. Returns whether it made progress. */
function advanceTask(work: Work, task: Task): boolean {
  let moved = false
  while (isRunning(task) && work.budget > 0) {
    const frame = topOf(task)
    if (!frame) break
    if (!advanceTop(work, task, frame)) return moved
    work.budget--
    moved = true
  }
  const isOver = task.frames.length === 0 && isRunning(task) && !exits.has(work)
  if (isOver && !(task.id === MAIN && work.host.interactive) && saysGoodbye(work, task)) return true
  if (task.frames.length === 0 && task.id !== MAIN && isRunning(task)) {
    task.code = task.scope.lastCode
    return true
  }
  return moved
}

function advanceAll(work: Work): void {
  for (let moved = true; moved && work.budget > 0; ) {
    moved = false
    for (const task of [...work.tasks.values()]) {
      // An earlier task may have killed this one.
      const isThere = work.tasks.has(task.id) && isRunning(task)
      if (isThere && advanceTask(work, task)) moved = true
    }
  }
}

function interrupt(work: Work): void {
  work.typed = ''
  for (const task of [...work.tasks.values()]) {
    const top = topOf(task)
    if (task.job !== undefined) continue
    const code = top?.is === 'program' ? interruptProgram(work, task, top) : 130
    if (code === undefined) continue
    if (task.id === MAIN) abandon(work, task, code)
    else work.tasks.delete(task.id)
  }
}

function take(work: Work, input: ShellInput): void {
  if (input.type === 'typed') work.typed += input.text
  if (input.type === 'endOfInput') work.typedEnd = true
  if (input.type === 'interrupt') interrupt(work)
  if (input.type === 'trapped') {
    const main = work.tasks.get(MAIN)!
    main.frames.splice(firstFree(main), 0, scriptFrame(input.script))
  }
}

/** A trap runs after the foreground command, so its frame goes between that command and the enclosing script. */
function firstFree(task: Task): number {
  const script = task.frames.findLastIndex((frame) => frame.is === 'script')
  return script < 0 ? task.frames.length : script + 1
}

const waitsForTyping = (task: Task): boolean => {
  const top = topOf(task)
  const reads = top?.is === 'read' || (top?.is === 'program' && top.waits === 'input')
  return isRunning(task) && reads && isTerminal(task.channels[0])
}

function wakeAtOf(work: Work): Millis | undefined {
  if (work.budget <= 0) return undefined
  let earliest: Millis | undefined
  for (const task of work.tasks.values()) {
    const top = topOf(task)
    if (!isRunning(task) || top?.is !== 'program' || top.wakeAt <= 0) continue
    earliest = Math.min(earliest ?? top.wakeAt, top.wakeAt)
  }
  return earliest
}

function doneCode(work: Work): number | undefined {
  const exit = exits.get(work)
  if (exit !== undefined) return exit
  const main = work.tasks.get(MAIN)!
  return main.frames.length === 0 ? main.scope.lastCode : undefined
}

function announceJobs(work: Work): void {
  if (!work.host.interactive) return
  for (const [index, task] of jobsOf(work).entries()) {
    if (isRunning(task)) continue
    work.printed.push({ stream: 'stdout', text: `[${index + 1}]+  Done                    ${task.job}\n` })
    work.tasks.delete(task.id)
  }
}

/** Runs the shell until every task is blocked. */
export function resume(shell: Shell, input: ShellInput, host: ShellHost): readonly [Shell, ShellOutput] {
  const work = workOn(shell, host)
  take(work, input)
  advanceAll(work)
  announceJobs(work)
  const output: ShellOutput = {
    printed: work.printed,
    wakeAt: wakeAtOf(work),
    reads: [...work.tasks.values()].some(waitsForTyping),
    isBusy: work.budget <= 0,
    done: doneCode(work),
  }
  return [finished(work), output]
}
