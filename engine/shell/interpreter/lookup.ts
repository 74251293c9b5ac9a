/** Finds what a command name refers to (function, builtin, program or script) and starts it. */
import { BUILTINS } from '../builtins.ts'
import { absolutePath } from '../command.ts'
import type { Task } from '../state.ts'
import type { Node } from '../syntax.ts'
import type { Interpreter } from './context.ts'
import { printError, write } from './pipes.ts'
import { nodeFrame } from './tasks.ts'
import { exportedVariables } from './variables.ts'

export function startCommand(
  work: Interpreter,
  task: Task,
  argv: readonly string[],
  assignments: Readonly<Record<string, string>>,
): void {
  const [name = '', ...rest] = argv
  const body = task.scope.functions[name]
  if (body) return callFunction(task, body, rest)
  const builtin = BUILTINS[BUILTINS_WITH_BINARIES.has(commandName(name)) ? commandName(name) : name]
  if (builtin) {
    const code = builtin(work, task, rest, assignments)
    if (code !== undefined) task.scope.lastCode = code
    return
  }
  if (!work.host.command(commandName(name))) {
    const script = findScript(work, task, name)
    return script ? startCommand(work, task, ['sh', script, ...rest], assignments) : notFound(work, task, name)
  }
  const environment = { ...exportedVariables(task.scope), PWD: task.scope.directory, ...assignments }
  const idle = { state: undefined, waits: 'start', wakeAt: 0, child: null, capture: null } as const
  task.frames.push({ is: 'program', name: commandName(name), argv, environment, ...idle, state: null })
}

/** Builtins that can also be invoked by path, such as `/bin/echo`. */
const BUILTINS_WITH_BINARIES: ReadonlySet<string> = new Set([
  '[',
  'echo',
  'false',
  'kill',
  'printf',
  'pwd',
  'test',
  'true',
])

/** `/bin/sleep` and `sleep` are the same program. */
const commandName = (name: string): string => name.replace(/^\/(usr\/)?(local\/)?s?bin\//, '')

export const isThere = (work: Interpreter, task: Task, name: string): boolean =>
  name in BUILTINS || work.host.command(commandName(name)) !== undefined || findScript(work, task, name) !== undefined

/** Finds an executable script by its path or on the PATH. */
function findScript({ host: { files } }: Interpreter, { scope }: Task, name: string): string | undefined {
  const places = name.includes('/')
    ? [name]
    : (scope.variables.PATH?.value ?? '').split(':').map((at) => `${at}/${name}`)
  return places
    .map((place) => absolutePath(scope.directory, place))
    .find((path) => {
      const stat = files.stat(path)
      return stat?.kind === 'file' && (stat.mode & 0o111) !== 0 && String(files.read(path)).startsWith('#!')
    })
}

function notFound(work: Interpreter, task: Task, name: string): void {
  const stat = name.includes('/') ? work.host.files.stat(absolutePath(task.scope.directory, name)) : undefined
  const lost = name.includes('/') ? `${name}: No such file or directory` : `${name}: command not found`
  const unusable = `${name}: ${stat?.kind === 'directory' ? 'Is a directory' : 'Permission denied'}`
  printError(work, task, stat ? unusable : (work.host.notFound?.(name) ?? lost))
  const advice = work.host.hintFor?.(name)
  if (advice !== undefined) write(work, task, 2, `${advice}\n`)
  task.scope.lastCode = stat ? 126 : 127
}

function callFunction(task: Task, body: Node, positional: readonly string[]): void {
  task.frames.push({ is: 'call', positional: task.scope.positional, locals: {} })
  task.scope.positional = positional
  task.frames.push(nodeFrame(body))
}
