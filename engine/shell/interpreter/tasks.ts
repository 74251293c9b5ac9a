/** Tasks (the shell itself, subshells, jobs) and their stacks of frames. */
import { type Channels, type Frame, newScope, type ShellInit, type Task } from '../state.ts'
import type { Node, Script } from '../syntax.ts'
import type { Interpreter } from './context.ts'

export const topOf = (task: Task): Frame | undefined => task.frames.at(-1)

export const isRunning = (task: Task): boolean => task.code === null

export function spawn(work: Interpreter, parent: Task, frames: Frame[], channels: Channels, job?: string): Task {
  const task: Task = {
    id: work.nextId++,
    scope: { ...parent.scope, traps: {} },
    frames,
    channels,
    code: null,
    ...(job !== undefined && { job }),
  }
  work.tasks.set(task.id, task)
  return task
}

/** Starts a child shell with a new scope. */
export function startShell(work: Interpreter, task: Task, script: Script, start: ShellInit): void {
  const child = spawn(work, task, [scriptFrame(script)], task.channels)
  work.tasks.set(child.id, { ...child, scope: newScope(start) })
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

/** Discards all frames of a task. */
export function abandon(_work: Interpreter, task: Task, code: number): void {
  task.scope.lastCode = code
  task.frames = []
}

function childrenOf(frame: Frame): readonly number[] {
  if ('children' in frame) return frame.children ?? []
  return 'child' in frame && frame.child !== null ? [frame.child] : []
}

/** Kills a task and, recursively, the children that it waits for. */
export function endGroup(work: Interpreter, id: number): void {
  const waited = work.tasks.get(id)?.frames.flatMap(childrenOf) ?? []
  work.tasks.delete(id)
  for (const child of waited) endGroup(work, child)
}
