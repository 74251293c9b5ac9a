/** Shell variables, and the values that expansion and command substitution need. */
import { evaluate } from '../arithmetic.ts'
import { elementsOf, keyOf, valueOf } from '../arrays.ts'
import { type Expansion, substitutionsIn } from '../expand.ts'
import type { Frame, Scope, Task } from '../state.ts'
import type { Word } from '../syntax.ts'
import type { Interpreter } from './context.ts'
import { FIRST_CAPTURE } from './pipes.ts'
import { isRunning, scriptFrame, spawn } from './tasks.ts'

export function getVariable(work: Interpreter, task: Task, name: string): string | undefined {
  const { scope } = task
  switch (name) {
    case '?':
      return String(scope.lastCode)
    case '$':
      return String(1000 + task.id)
    case '!':
      return String(1000 + lastJob(work))
    case '0':
      return scope.name
    case '-':
      return scope.options.errexit ? 'e' : ''
    case 'PWD':
      return scope.directory
    case 'RANDOM':
      return String(Math.floor(work.host.draw('RANDOM', work.host.now(), work.budget) * 32768))
    case 'SECONDS':
      return String(Math.floor(work.host.now() / 1000))
    default:
      return valueOf(scope.variables, name)
  }
}

const lastJob = (work: Interpreter): number =>
  Math.max(0, ...[...work.tasks.values()].filter((task) => task.job).map(({ id }) => id))

export function setVariable(task: Task, name: string, value: string, exported?: boolean): void {
  const old = task.scope.variables[name]
  const keep = exported ?? old?.exported ?? task.scope.options.allexport ?? false
  task.scope.variables = { ...task.scope.variables, [name]: keep ? { value, exported: true } : { value } }
}

/** Evaluates an array subscript. */
function evaluateSubscript(text: string, get: (name: string) => string | undefined): number {
  const value = evaluate(text, { get: (name) => get(name) ?? '', set: () => undefined })
  return typeof value === 'number' ? value : 0
}

export function expansionFor(work: Interpreter, task: Task, outputs: readonly string[]): Expansion {
  const get = (name: string) => {
    const value = getVariable(work, task, name)
    if (value === undefined && task.scope.options.nounset) throw { expansion: `${name}: unbound variable` }
    return value
  }
  return {
    get,
    set: (name, value) => setVariable(task, name, value),
    elements: (name) => elementsOf(task.scope.variables, name),
    keyOf: (name, index) => keyOf(task.scope.variables, name, index, (text) => evaluateSubscript(text, get)),
    positional: task.scope.positional,
    outputs: [...outputs],
    processSubstitutionCount: 0,
    files: work.host.files,
    directory: task.scope.directory,
  }
}

/** Runs a frame's command substitutions in order. Returns their outputs once all have exited. */
export function runSubstitutions(
  work: Interpreter,
  task: Task,
  frame: Extract<Frame, { is: 'node' }>,
  wordsFor: (outputs: readonly string[]) => readonly Word[],
): readonly string[] | undefined {
  if (frame.child !== null) {
    const child = work.tasks.get(frame.child)!
    if (isRunning(child)) return undefined
    const pipe = captureOf(child)
    frame.outputs = [...frame.outputs, work.pipes.get(pipe) ?? '']
    task.scope.lastCode = child.code!
    work.pipes.delete(pipe)
    work.tasks.delete(child.id)
    frame.child = null
  }
  const scripts = substitutionsIn(wordsFor(frame.outputs))
  if (frame.outputs.length === scripts.length) return frame.outputs
  const pipe = FIRST_CAPTURE + work.nextId
  const channels = { ...task.channels, 1: { to: 'pipe', pipe } as const }
  const child = spawn(work, task, [scriptFrame(scripts[frame.outputs.length]!)], channels)
  child.scope.depth = (task.scope.depth ?? 0) + 1
  frame.child = child.id
  return undefined
}

const captureOf = (task: Task): number => {
  const channel = task.channels[1]!
  return channel.to === 'pipe' ? channel.pipe : -1
}

export const exportedVariables = (scope: Scope): Record<string, string> =>
  Object.fromEntries(
    Object.entries(scope.variables).flatMap(([name, { value, exported }]) => (exported ? [[name, value]] : [])),
  )
