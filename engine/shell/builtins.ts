/**
 * The shell builtins. Each receives its task and returns an exit code, or undefined if it pushed a frame that will
 * produce one.
 *
 * Left out: getopts, ulimit, umask, fc, bg, fg. Aliases are implemented as functions.
 */
import { evaluate } from './arithmetic.ts'
import { withList } from './arrays.ts'
import { absolutePath, type FileFailure, isFileFailure } from './command.ts'
import { testArguments } from './conditionals.ts'
import { sprintf } from './format.ts'
import type { Interpreter } from './interpreter/context.ts'
import { endTask } from './interpreter/exit.ts'
import { isTerminal, printError, write } from './interpreter/pipes.ts'
import { isRunning, jobsOf, startShell } from './interpreter/tasks.ts'
import { exportedVariables, getVariable, setVariable } from './interpreter/variables.ts'
import { type Invocation, parseInvocation } from './invocation.ts'
import { parseScript } from './parse.ts'
import { runText } from './run-text.ts'
import type { ShellOptions, Task } from './state.ts'

export type Builtin = (
  work: Interpreter,
  task: Task,
  args: readonly string[],
  assignments: Readonly<Record<string, string>>,
) => number | undefined

const source: Builtin = (work, task, [path, ...args]) => {
  if (path === undefined) {
    printError(work, task, 'source: filename argument required')
    return 2
  }
  const text = work.host.files.read(absolutePath(task.scope.directory, path))
  if (!isFileFailure(text)) return runText(work, task, text, args.length > 0 ? args : undefined)
  printError(work, task, `${path}: ${text.failure}`)
  return 1
}

const cd: Builtin = (work, task, [to]) => {
  const home = getVariable(work, task, 'HOME') ?? '/'
  const target = to === '-' ? (getVariable(work, task, 'OLDPWD') ?? home) : (to ?? home)
  const path = absolutePath(task.scope.directory, target)
  const stat = work.host.files.stat(path)
  if (path !== '/' && stat?.kind !== 'directory') {
    printError(work, task, `cd: ${target}: ${stat ? 'Not a directory' : 'No such file or directory'}`)
    return 1
  }
  setVariable(task, 'OLDPWD', task.scope.directory)
  task.scope.directory = path
  if (to === '-') write(work, task, 1, `${path}\n`)
  return 0
}

const declare =
  (exported: boolean): Builtin =>
  (work, task, args) => {
    const [, letter] = /^-.*?([aA])/.exec(args[0] ?? '') ?? []
    for (const arg of args.filter((text) => !text.startsWith('-'))) {
      if (letter) {
        task.scope.variables = withList(task.scope.variables, arg, [], { kind: letter === 'A' ? 'keyed' : 'indexed' })
        continue
      }
      const at = arg.indexOf('=')
      const name = at < 0 ? arg : arg.slice(0, at)
      setVariable(task, name, at < 0 ? (getVariable(work, task, name) ?? '') : arg.slice(at + 1), exported || undefined)
    }
    if (args.length === 0) for (const line of exportLines(task)) write(work, task, 1, line)
    return 0
  }

const exportLines = (task: Task): readonly string[] =>
  Object.entries(exportedVariables(task.scope))
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, value]) => `declare -x ${name}="${value}"\n`)

const local: Builtin = (work, task, args) => {
  const call = task.frames.findLast((frame) => frame.is === 'call')
  if (call?.is !== 'call') {
    printError(work, task, 'local: can only be used in a function')
    return 1
  }
  for (const arg of args) {
    const name = arg.split('=', 1)[0]!
    call.locals = { [name]: task.scope.variables[name] ?? null, ...call.locals }
  }
  return declare(false)(work, task, args, {})
}

const unset: Builtin = (_work, task, args) => {
  for (const name of args.filter((arg) => !arg.startsWith('-'))) {
    const { [name]: _variable, ...variables } = task.scope.variables
    const { [name]: _function, ...functions } = task.scope.functions
    task.scope.variables = variables
    task.scope.functions = functions
  }
  return 0
}

const OPTIONS: Readonly<Record<string, keyof ShellOptions>> = {
  a: 'allexport',
  e: 'errexit',
  u: 'nounset',
  x: 'xtrace',
}

const OPTION_NAMES: ReadonlySet<string> = new Set<keyof ShellOptions>([...Object.values(OPTIONS), 'pipefail'])

/** Options that are accepted and ignored, because they do not affect a script's output. */
const IGNORED_OPTIONS = /^([bhmB]|notify|hashall|monitor|braceexpand|posix)$/

const UNSUPPORTED_OPTIONS = /^([fnvCET]|noglob|noexec|verbose|noclobber|errtrace|functrace)$/

/** Returns an error message, or undefined on success. */
function setOption(task: Task, name: string, on: boolean): string | undefined {
  if (OPTION_NAMES.has(name)) task.scope.options = { ...task.scope.options, [name]: on }
  else if (UNSUPPORTED_OPTIONS.test(name)) return `kubefold does not model the option ${name}`
  else if (!IGNORED_OPTIONS.test(name)) return `${name}: invalid option name`
  return undefined
}

const set: Builtin = (work, task, args) => {
  const rest = [...args]
  for (let arg = rest[0]; arg !== undefined && /^[-+]/.test(arg); arg = rest[0]) {
    rest.shift()
    if (arg === '--') break
    const names = [...arg.slice(1)].map((letter) =>
      letter === 'o' ? (rest.shift() ?? '') : (OPTIONS[letter] ?? letter),
    )
    const error = names.map((name) => setOption(task, name, arg.startsWith('-'))).find(Boolean)
    if (error === undefined) continue
    printError(work, task, `set: ${error}`)
    return 2
  }
  if (rest.length > 0 || args.includes('--')) task.scope.positional = rest
  return 0
}

const shift: Builtin = (_work, task, [count = '1']) => {
  const by = Number(count)
  if (by > task.scope.positional.length) return 1
  task.scope.positional = task.scope.positional.slice(by)
  return 0
}

const isLoop = (frame: Task['frames'][number]): boolean => frame.is === 'while' || frame.is === 'for'

/** Unwinds frames for `break`, which pops the loop, and `continue`, which keeps it. */
const leaveLoop =
  (isBreak: boolean): Builtin =>
  (work, task, [levels = '1']) => {
    let remaining = Number(levels)
    if (!task.frames.some(isLoop)) {
      printError(
        work,
        task,
        `${isBreak ? 'break' : 'continue'}: only meaningful in a \`for', \`while', or \`until' loop`,
      )
      return 0
    }
    for (let top = task.frames.at(-1); top && remaining > 0; top = task.frames.at(-1)) {
      if (top.is === 'restore') task.channels = top.channels
      if (isLoop(top) && --remaining === 0 && !isBreak) {
        if (top.is === 'while') top.condition = false
        break
      }
      task.frames.pop()
    }
    task.scope.lastCode = 0
    return undefined
  }

const returnFrom: Builtin = (_work, task, [code]) => {
  const requested = code === undefined ? task.scope.lastCode : Number(code)
  const at = task.frames.findLastIndex((frame) => frame.is === 'call')
  for (let top = task.frames.at(-1); top && task.frames.length > Math.max(at + 1, 0); top = task.frames.at(-1)) {
    if (top.is === 'restore') task.channels = top.channels
    task.frames.pop()
  }
  task.scope.lastCode = requested & 255
  return undefined
}

const exit: Builtin = (work, task, [code]) => {
  endTask(work, task, code === undefined ? task.scope.lastCode : Number(code) & 255)
  return undefined
}

const read: Builtin = (work, task, args) => {
  const names = args.filter(
    (arg, index) => !arg.startsWith('-') && args[index - 1] !== '-p' && args[index - 1] !== '-t',
  )
  const prompt = args.indexOf('-p')
  if (prompt >= 0) write(work, task, 2, args[prompt + 1] ?? '')
  task.frames.push({ is: 'read', names: names.length > 0 ? names : ['REPLY'], raw: args.includes('-r') })
  return undefined
}

const testAs =
  (name: string): Builtin =>
  (work, task, args) => {
    const result = testArguments(args, {
      files: work.host.files,
      directory: task.scope.directory,
      isTerminal: (descriptor) => work.host.interactive && isTerminal(task.channels[descriptor]),
    })
    if (typeof result !== 'string') return result ? 0 : 1
    printError(work, task, `${name}: ${result}`)
    return 2
  }

const test = testAs('test')

const bracketTest = testAs('[')

const bracket: Builtin = (work, task, args) => {
  if (args.at(-1) === ']') return bracketTest(work, task, args.slice(0, -1), {})
  printError(work, task, "[: missing `]'")
  return 2
}

const echo: Builtin = (work, task, args) => {
  const flags = args.findIndex((arg) => !/^-[neE]+$/.test(arg))
  const words = flags < 0 ? [] : args.slice(flags)
  const options = args.slice(0, flags < 0 ? args.length : flags).join('')
  const interpretsEscapes = options.includes('e') || (work.host.echoesEscapes && !options.includes('E'))
  const text = interpretsEscapes ? sprintf('%b', [words.join(' ')]).text : words.join(' ')
  write(work, task, 1, options.includes('n') ? text : `${text}\n`)
  return 0
}

const printf: Builtin = (work, task, [format, ...args]) => {
  if (format === undefined) {
    printError(work, task, 'printf: usage: printf format [arguments]')
    return 2
  }
  const { text, problem: error } = sprintf(format, args)
  write(work, task, 1, text)
  if (error) printError(work, task, `printf: ${error}`)
  return error ? 1 : 0
}

/** Finds a program in the first PATH directory that has it. */
function programPath({ host }: Interpreter, { scope }: Task, name: string): string | undefined {
  if (!host.command(name) && BUILTINS[name] !== childShell) return undefined
  const candidates = (scope.variables.PATH?.value ?? '').split(':').map((at) => `${at}/${name}`)
  return candidates.find((path) => host.files.stat(path)?.kind === 'file') ?? `/usr/bin/${name}`
}

const typeOf: Builtin = (work, task, args) => {
  let code = 0
  for (const name of args.filter((arg) => !arg.startsWith('-'))) {
    const aliased = task.scope.aliases?.[name]
    if (aliased !== undefined) write(work, task, 1, `${name} is aliased to \`${aliased}'\n`)
    else if (task.scope.functions[name]) write(work, task, 1, `${name} is a function\n`)
    else if (BUILTINS[name]) write(work, task, 1, `${name} is a shell builtin\n`)
    else if (work.host.command(name)) write(work, task, 1, `${name} is ${programPath(work, task, name)}\n`)
    else {
      printError(work, task, `type: ${name}: not found`)
      code = 1
    }
  }
  return code
}

const command: Builtin = (work, task, args, assignments) => {
  if (args[0] !== '-v' && args[0] !== '-V') return startIgnoringFunction(work, task, args, assignments)
  const name = args[1] ?? ''
  if (task.scope.functions[name] || BUILTINS[name]) write(work, task, 1, `${name}\n`)
  else if (work.host.command(name)) write(work, task, 1, `${programPath(work, task, name)}\n`)
  else return 1
  return 0
}

function startIgnoringFunction(
  work: Interpreter,
  task: Task,
  args: readonly string[],
  assignments: Readonly<Record<string, string>>,
): undefined {
  const { [args[0] ?? '']: _shadowed, ...functions } = task.scope.functions
  task.scope.functions = functions
  work.startCommand(work, task, args, assignments)
}

/** `-a` is accepted and changes nothing, because each program has one location. */
const which: Builtin = (work, task, args) => {
  const unknown = args.find((arg) => arg.startsWith('-') && arg !== '-a')
  if (unknown) {
    write(work, task, 2, `Illegal option ${unknown}\n`)
    return 2
  }
  const found = args.filter((arg) => arg !== '-a').map((name) => programPath(work, task, name))
  write(work, task, 1, found.map((path) => (path === undefined ? '' : `${path}\n`)).join(''))
  return found.includes(undefined) ? 1 : 0
}

/** `alias k=kubectl`. An alias that starts with its own name runs the program instead of recursing. */
const alias: Builtin = (work, task, args) => {
  const all = task.scope.aliases ?? {}
  const show = (name: string): void => void write(work, task, 1, `alias ${name}='${all[name]}'\n`)
  if (args.length === 0) for (const name of Object.keys(all).sort()) show(name)
  let script = ''
  for (const arg of args) {
    const at = arg.indexOf('=')
    const name = at < 0 ? arg : arg.slice(0, at)
    const text = arg.slice(at + 1)
    if (at < 0 && name in all) show(name)
    else if (at < 0) printError(work, task, `alias: ${name}: not found`)
    else {
      task.scope.aliases = { ...task.scope.aliases, [name]: text }
      script += `${name}() { ${text.split(' ', 1)[0] === name ? 'command ' : ''}${text} "$@"; }\n`
    }
  }
  return script === '' ? 0 : runText(work, task, script)
}

const unalias: Builtin = (work, task, args) => {
  task.scope.aliases = Object.fromEntries(
    Object.entries(task.scope.aliases ?? {}).filter(([name]) => !args.includes(name)),
  )
  return unset(work, task, args, {})
}

/** Resolves a job spec (`%1`) or a PID to a task ID. */
const resolveJob = (work: Interpreter, word: string): number =>
  word.startsWith('%') ? (jobsOf(work)[Number(word.slice(1)) - 1]?.id ?? -1) : Number(word) - 1000

const wait: Builtin = (work, task, args) => {
  const requested = args.map((arg) => resolveJob(work, arg))
  const children = args.length > 0 ? requested : jobsOf(work).map(({ id }) => id)
  task.frames.push({ is: 'wait', children })
  return undefined
}

const jobs: Builtin = (work, task) => {
  for (const [index, job] of jobsOf(work).entries())
    write(work, task, 1, `[${index + 1}]   ${(isRunning(job) ? 'Running' : 'Done').padEnd(24)}${job.job}\n`)
  return 0
}

const SIGNALS: Readonly<Record<string, string>> = {
  1: 'HUP',
  2: 'INT',
  3: 'QUIT',
  9: 'KILL',
  10: 'USR1',
  12: 'USR2',
  15: 'TERM',
}

/** `-9`, `-KILL`, `-SIGKILL`, `-s KILL` */
function parseSignal(args: readonly string[]): string {
  const at = args.indexOf('-s')
  const spec = at < 0 ? args.find((text) => text.startsWith('-'))?.slice(1) : args[at + 1]
  const name = (spec ?? 'TERM').toUpperCase().replace(/^SIG/, '')
  return `SIG${SIGNALS[name] ?? name}`
}

/** `kill -0` sends no signal and only checks that the process exists. */
const PROBE = 'SIG0'

const SUPPORTED_SIGNALS = [PROBE, ...Object.values(SIGNALS).map((name) => `SIG${name}`)]

const kill: Builtin = (work, task, args) => {
  const signal = parseSignal(args)
  const targets = args.filter((text, at) => !text.startsWith('-') && args[at - 1] !== '-s')
  if (!SUPPORTED_SIGNALS.includes(signal) || targets.length === 0) {
    printError(
      work,
      task,
      'kill: kubefold models "kill [-SIGNAL] PID" with 0, HUP, INT, QUIT, KILL, TERM, USR1 and USR2',
    )
    return 2
  }
  const absent = targets.filter((target) => !sendSignal(work, task, target, signal))
  for (const target of absent) printError(work, task, `kill: (${target}) - No such process`)
  return absent.length > 0 ? 1 : 0
}

/** Returns false if there is no such process. */
function sendSignal(work: Interpreter, task: Task, target: string, signal: string): boolean {
  const id = resolveJob(work, target)
  const job = id === task.id ? undefined : work.tasks.get(id)
  if (!job) return work.host.kill?.(Number(target), signal) ?? false
  return signal === PROBE ? isRunning(job) : work.tasks.delete(id)
}

const trap: Builtin = (_work, task, [script = '', ...signals]) => {
  for (const signal of signals) {
    const name = signal.replace(/^SIG/, '')
    task.scope.traps = { ...task.scope.traps, [name === '0' ? 'EXIT' : name]: script === '-' ? '' : script }
  }
  return 0
}

const letBuiltin: Builtin = (work, task, args) => {
  let value: ReturnType<typeof evaluate> = 0
  for (const arg of args)
    value = evaluate(arg, {
      get: (name) => getVariable(work, task, name) ?? '',
      set: (name, text) => setVariable(task, name, text),
    })
  if (typeof value === 'number') return value === 0 ? 1 : 0
  printError(work, task, `let: ${value.arithmetic}`)
  return 1
}

/** The script of a nested shell that reads its commands from stdin. */
const STDIN_SCRIPT = 'eval "$(cat)"'

function scriptFor(work: Interpreter, task: Task, { from, rest: [first = ''] }: Invocation): string | FileFailure {
  if (from === 'word') return first
  if (from === 'file') return work.host.files.read(absolutePath(task.scope.directory, first))
  const isTyped = work.host.interactive && task.channels[0]?.to === 'terminal'
  return isTyped ? { failure: 'nested interactive shells are not supported: pass -c SCRIPT or a file' } : STDIN_SCRIPT
}

/** Starts a child shell: `sh -c`, `bash script`, `… | sh`. */
const childShell: Builtin = (work, task, args, assignments) => {
  const invocation = parseInvocation(args)
  const { prelude, from, rest, unknown } = invocation
  if (unknown) {
    printError(work, task, `-${unknown}: invalid option`)
    return 2
  }
  const text = scriptFor(work, task, invocation)
  if (isFileFailure(text)) {
    printError(work, task, from === 'file' ? `${rest[0]}: ${text.failure}` : text.failure)
    return from === 'file' ? 127 : 2
  }
  const parsed = parseScript(prelude + text)
  if (!('script' in parsed)) return runText(work, task, text)
  const [name = 'bash', ...positional] = from === 'word' ? rest.slice(1) : from === 'file' ? rest : ['bash', ...rest]
  const environment = { ...exportedVariables(task.scope), ...assignments }
  startShell(work, task, parsed.script, { name, environment, directory: task.scope.directory, positional })
  return undefined
}

export const BUILTINS: Readonly<Record<string, Builtin>> = {
  ':': () => 0,
  true: () => 0,
  false: () => 1,
  '.': source,
  source,
  /** Does nothing, because the terminal always completes commands, including aliases. */
  complete: () => 0,
  cd,
  export: declare(true),
  readonly: declare(false),
  declare: declare(false),
  typeset: declare(false),
  local,
  unset,
  set,
  shift,
  break: leaveLoop(true),
  continue: leaveLoop(false),
  return: returnFrom,
  exit,
  eval: (work, task, args) => runText(work, task, args.join(' ')),
  /** Discards the remaining frames, so that nothing runs after the command. */
  exec: (work, task, args, assignments) => {
    if (args.length === 0) return 0
    task.frames = []
    work.startCommand(work, task, args, assignments)
    return undefined
  },
  read,
  test,
  '[': bracket,
  echo,
  printf,
  pwd: (work, task) => {
    write(work, task, 1, `${task.scope.directory}\n`)
    return 0
  },
  type: typeOf,
  which,
  alias,
  unalias,
  command,
  builtin: (work, task, [name = '', ...args], assignments) => BUILTINS[name]?.(work, task, args, assignments) ?? 1,
  wait,
  jobs,
  kill,
  trap,
  let: letBuiltin,
  sh: childShell,
  bash: childShell,
  ash: childShell,
}
