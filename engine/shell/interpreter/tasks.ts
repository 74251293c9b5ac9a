/** Tasks (the shell itself, subshells, jobs) and their stacks of frames. */
import { enforce } from '../../std/budget.ts'
import { charge, putVariable, removeVariable } from '../arrays.ts'
import { SHELL_LEVELS, SHELL_PROCESSES } from '../limits.ts'
import { type Channels, type Frame, MAIN_TASK, newScope, type ShellInit, type Task } from '../state.ts'
import type { Node, Script } from '../syntax.ts'
import type { Interpreter } from './context.ts'

export const topOf = (task: Task): Frame | undefined => task.frames.at(-1)

export const isRunning = (task: Task): boolean => task.code === null

/** Whether a failure is being tested, so that `set -e` and the ERR trap ignore it. */
export const isInCondition = (task: Task): boolean =>
  task.frames.some((frame) => {
    if (frame.is === 'if' || frame.is === 'while') return frame.condition
    if (frame.is === 'pipeline') return frame.pipeline.negated
    if (frame.is !== 'script') return frame.is === 'status'
    const item = frame.script[frame.item]
    return item !== undefined && frame.pipeline > 0 && frame.pipeline < item.pipelines.length
  })

const REMEMBERED_JOBS = 64

/** Removes a finished job. Its parent remembers the exit code for `wait`. */
export function reap(work: Interpreter, job: Task): void {
  work.tasks.delete(job.id)
  const scope = work.tasks.get(job.parent ?? MAIN_TASK)?.scope
  if (scope)
    scope.jobCodes = Object.fromEntries([
      ...Object.entries(scope.jobCodes ?? {}).slice(1 - REMEMBERED_JOBS),
      [job.id, job.code!],
    ])
}

export function spawn(work: Interpreter, parent: Task, frames: Frame[], channels: Channels, job?: string): Task {
  const level = (parent.scope.level ?? 0) + (job === undefined ? 1 : 0)
  enforce(SHELL_LEVELS, level)
  enforce(SHELL_PROCESSES, work.tasks.size + 1)
  charge(parent.scope, 5 + (work.tasks.size >> 4))
  parent.scope.ownsVariables = false
  const { options } = parent.scope
  const task: Task = {
    id: work.nextId++,
    scope: {
      ...parent.scope,
      traps: {},
      level,
      unpaid: 0,
      options: options.errexit && isInCondition(parent) ? { ...options, errexit: false } : options,
    },
    frames,
    channels,
    code: null,
    ...(job !== undefined && { job, parent: parent.id }),
  }
  work.tasks.set(task.id, task)
  work.active.add(task.id)
  return task
}

/** Starts a child shell with a new scope. */
export function startShell(work: Interpreter, task: Task, script: Script, start: ShellInit): void {
  const child = spawn(work, task, [scriptFrame(script)], task.channels)
  const { level, umask } = child.scope
  const scope = { ...newScope(start), level: level!, shellTask: child.id, ...(umask !== undefined && { umask }) }
  work.tasks.set(child.id, { ...child, scope })
  task.frames.push({ is: 'subshell', child: child.id })
}

export const scriptFrame = (script: Script): Frame => ({ is: 'script', script, item: 0, pipeline: 0 })

export const nodeFrame = (node: Node): Frame => ({ is: 'node', node, outputs: [], child: null })

export const pop = (task: Task): void => void task.frames.pop()

export function popWith(task: Task, code: number): void {
  task.scope.lastCode = code
  task.frames.pop()
}

export type Advance<Kind extends Frame['is']> = (
  work: Interpreter,
  task: Task,
  frame: Extract<Frame, { is: Kind }>,
) => boolean

export const jobsOf = (work: Interpreter): readonly Task[] =>
  [...work.tasks.values()].filter((task) => task.job !== undefined)

/** Pops the top frame, and undoes its redirections, arguments and local variables. */
export function leaveFrame(task: Task): void {
  const frame = task.frames.pop()
  if (frame?.is === 'restore') task.channels = frame.channels
  if (frame?.is !== 'call') return
  if (frame.positional) task.scope.positional = frame.positional
  const locals = Object.entries(frame.locals)
  for (const [name] of locals) removeVariable(task.scope, name)
  for (const [name, old] of locals) if (old) putVariable(task.scope, name, old)
}

/** Leaves all frames of a task. */
export function abandon(work: Interpreter, task: Task, code: number): void {
  for (const child of task.frames.flatMap(childrenOf)) endGroup(work, child)
  while (task.frames.length > 0) {
    task.scope.unpaid = 0
    leaveFrame(task)
  }
  task.scope.lastCode = code
}

/** A trap runs after the foreground command, so its frames go between that command and the enclosing script. */
export function pushTrap(task: Task, script: Script): void {
  const at = task.frames.findLastIndex((frame) => frame.is === 'script')
  task.frames.splice(at < 0 ? task.frames.length : at + 1, 0, scriptFrame(script))
}

function childrenOf(frame: Frame): readonly number[] {
  if (frame.is === 'wait') return []
  if ('children' in frame) return frame.children ?? []
  return 'child' in frame && frame.child !== null ? [frame.child] : []
}

/** A task and, recursively, the children that it waits for. */
export const groupOf = (work: Interpreter, id: number): readonly number[] => [
  id,
  ...(work.tasks.get(id)?.frames.flatMap(childrenOf) ?? []).flatMap((child) => groupOf(work, child)),
]

/** Pipes with IDs from this value up capture substitution output and are read by the shell itself. */
export const FIRST_CAPTURE = 1_000_000

/** Kills a task and the children that it waits for. */
export function endGroup(work: Interpreter, id: number): void {
  for (const member of groupOf(work, id)) {
    work.tasks.delete(member)
    work.pipes.delete(FIRST_CAPTURE + member)
  }
}
