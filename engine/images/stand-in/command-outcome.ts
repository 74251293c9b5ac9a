/**
 * Recognises a container command whose outcome does not depend on what its image contains. `sh -c "echo no; exit 1"` always fails, so
 * the shell runs it in place of the stand-in, which would succeed. `true` always succeeds, so as a probe it need not wait for the stand-in.
 */
import { parseScript } from '../../shell/parse.ts'
import type { Pipeline, Redirect, Script, Word } from '../../shell/syntax.ts'
import { baseName } from '../file-tree.ts'

const SHELLS = /^(?:ba|da|a)?sh$/

/** Commands that end by themselves, and succeed. */
const TRIVIAL_COMMANDS: readonly string[] = ['echo', 'printf', 'sleep', 'date', 'true', ':', 'set', 'export']

/** Commands after which the rest of a script may not decide its exit code. */
const DIVERTING_COMMANDS: readonly string[] = ['', 'exec', 'eval', 'source', '.', 'trap', 'kill', 'return', 'command']

const EXIT_ON_ERROR = /^(?:-[a-z]*e[a-z]*|errexit)$/

/** '' if the word needs expansion. */
const literalText = (word: Word): string =>
  word.every((part) => part.kind === 'text') ? word.map(({ text }) => text).join('') : ''

/** Empty unless the pipeline is one simple command. */
function simpleCommandOf({ negated, commands }: Pipeline): readonly string[] {
  const [command] = commands
  return !negated && commands.length === 1 && command?.kind === 'simple' ? command.words.map(literalText) : []
}

/** An option that is turned off, or that needs expansion, may be `errexit`. */
function exitsOnErrorAfterSet(args: readonly string[], before: boolean): boolean {
  if (args.some((arg) => arg === '' || arg.startsWith('+'))) return false
  return before || (args[0] !== '--' && args.some((option) => EXIT_ON_ERROR.test(option)))
}

/** Follows the script for as long as its course is certain. */
function scriptFails(script: Script, options: readonly string[], programsEnd: boolean): boolean {
  let exitsOnError = options.some((option) => EXIT_ON_ERROR.test(option))
  let hasFailed = false
  for (const { pipelines, background } of script) {
    if (background) return false
    for (const [index, { after, pipeline }] of pipelines.entries()) {
      if (after === (hasFailed ? '&&' : '||')) continue
      const [program = '', ...args] = simpleCommandOf(pipeline)
      if (program === 'exit') return args.length === 0 ? hasFailed : Number(args[0]) % 256 > 0
      if (DIVERTING_COMMANDS.includes(program) || args[0] === 'infinity') return false
      if (program === 'set') exitsOnError = exitsOnErrorAfterSet(args, exitsOnError)
      const isLast = index === pipelines.length - 1
      hasFailed = baseName(program) === 'false'
      if (hasFailed && exitsOnError && isLast) return true
      // Another program may run for ever, and nothing may depend on its result.
      if (!hasFailed && !TRIVIAL_COMMANDS.includes(program) && !(programsEnd && isLast)) return false
    }
  }
  return hasFailed
}

/** Syntax that a real shell may read differently from our parser, and placeholders that are replaced before it runs. */
const UNCERTAIN_SYNTAX = /[\\`(\r]|<<|\[\[|\{\{|\$['"[]|\$\{(?!\w+\})|\b(?:alias|coproc|function|select|time)\b/

/** Limits the work, because the script is parsed again for each line. */
const MAX_UNCLOSED_LINES = 100

/** A shell runs the complete lines before it reads an unclosed command, and they may never return. */
function reachesUnclosedCommand(text: string, programsEnd: boolean): boolean {
  const lines = text.split('\n')
  if (UNCERTAIN_SYNTAX.test(text) || lines.length > MAX_UNCLOSED_LINES) return false
  for (let count = lines.length - 1; count > 0; count--) {
    const before = lines.slice(0, count).join('\n')
    if (!('script' in parseScript(before))) continue
    // The syntax error acts like an `exit` in its place.
    const parsed = parseScript(`${before}\nexit 2`)
    return 'script' in parsed && scriptFails(parsed.script, [], programsEnd)
  }
  return true
}

/** A command line in place of an executable: `npm run start`, `/app/run --fast`. A path such as `/opt/My App/run` may exist. */
export const isCommandLine = (executable: string): boolean =>
  /^[\w.-]+ +[^/]+$|^[\w./-]+ +(?:--?\w|\.?\/)/.test(executable) && !/\\|\$\(|\{\{/.test(executable)

interface ShellCall {
  readonly options: readonly string[]
  readonly text: string
}

/** The script of a command such as `sh -ec "…"`. */
function shellCallOf([program = '', ...args]: readonly string[]): ShellCall | undefined {
  const scriptIndex = args.findIndex((arg) => !/^(?:-|pipefail$|errexit$)/.test(arg))
  const options = args.slice(0, scriptIndex)
  const runsScript = SHELLS.test(baseName(program)) && options.some((option) => /^-[a-z]*c/.test(option))
  return runsScript ? { options, text: args[scriptIndex] ?? '' } : undefined
}

/** Besides the trivial commands, these succeed in any image if they get no arguments. */
const HARMLESS_COMMANDS: readonly string[] = ['ls', 'pwd', 'id', 'whoami', 'hostname', 'uname', 'env', 'ps']

/** Opening a file or `/dev/tcp` may fail. */
const mayFailToRedirect = ({ kind, target }: Redirect): boolean => kind !== '>&' && literalText(target) !== '/dev/null'

/** Whether a command may fail. The program is '' if it needs expansion. */
function mayFail([program = '', ...args]: readonly string[]): boolean {
  const name = baseName(program)
  return !TRIVIAL_COMMANDS.includes(name) && !(HARMLESS_COMMANDS.includes(name) && args.length === 0)
}

/** Follows all courses of the script at once. `mayHaveFailed` says whether the latest command has failed in any of them. */
function scriptSucceeds(script: Script, options: readonly string[]): boolean {
  // Unlike `scriptFails`, this must not overlook the option, so it stays on once it may be on.
  let mayExitOnError = options.some((option) => EXIT_ON_ERROR.test(option))
  let mayHaveFailed = false
  for (const { pipelines } of script) {
    for (const [index, { after, pipeline }] of pipelines.entries()) {
      if (after === '||' && !mayHaveFailed) continue
      // A compound command, such as `if`, may contain an `exit`.
      if (!pipeline.commands.every(({ kind }) => kind === 'simple')) return false
      const words = simpleCommandOf(pipeline)
      const [program, ...args] = words
      if (program !== undefined && DIVERTING_COMMANDS.includes(program)) return false
      if (program === 'set') mayExitOnError ||= args.some((arg) => arg === '' || EXIT_ON_ERROR.test(arg))
      const mayBeSkipped: boolean = after === '&&' && mayHaveFailed
      if (program === 'exit') {
        const mayExitWithError = args.length === 0 ? mayHaveFailed && after !== '&&' : args[0] !== '0'
        if (mayExitWithError) return false
        if (after === '') return true
        mayHaveFailed = mayBeSkipped
        continue
      }
      const redirects = pipeline.commands.flatMap((command) => ('redirects' in command ? command.redirects : []))
      const mayFailHere = mayFail(words) || redirects.some(mayFailToRedirect)
      if (mayFailHere && mayExitOnError && index === pipelines.length - 1) return false
      mayHaveFailed = mayFailHere || mayBeSkipped
    }
  }
  return !mayHaveFailed
}

/** Whether a command succeeds whatever the application does, as `true` and `sh -c "healthcheck || true"` do. */
export function plainlySucceeds(argv: readonly string[]): boolean {
  const call = shellCallOf(argv)
  if (!call) return !mayFail(argv)
  const parsed = parseScript(call.text)
  return 'script' in parsed && scriptSucceeds(parsed.script, call.options)
}

/** @param programsEnd The container is meant to complete, so the programs that it runs are not servers. */
export function plainlyFails(argv: readonly string[], programsEnd: boolean): boolean {
  const call = shellCallOf(argv)
  if (!call) return baseName(argv[0] ?? '') === 'false'
  const { options, text } = call
  const parsed = parseScript(text)
  if ('incomplete' in parsed) return reachesUnclosedCommand(text, programsEnd)
  return 'script' in parsed && scriptFails(parsed.script, options, programsEnd)
}
