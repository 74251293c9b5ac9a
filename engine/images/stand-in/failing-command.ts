/**
 * Recognises a container command that fails whatever its image contains, such as `sh -c "echo no; exit 1"`. The shell
 * runs such a command in place of the stand-in, which would succeed. A whole command line in place of an executable fails too.
 */
import { parseScript } from '../../shell/parse.ts'
import type { Pipeline, Script } from '../../shell/syntax.ts'
import { baseName } from '../file-tree.ts'
import { EXIT_ON_ERROR, scriptCallOf, TRIVIAL_COMMANDS, wordsOf } from './script-call.ts'

/** Commands after which the rest of a script may not decide its exit code. */
const DIVERTING_COMMANDS: readonly string[] = ['', 'exec', 'eval', 'source', '.', 'trap', 'kill', 'return', 'command']

/** Empty unless the pipeline is one simple command. */
function simpleCommandOf({ negated, commands }: Pipeline): readonly string[] {
  const [command] = commands
  return !negated && commands.length === 1 && command ? wordsOf(command) : []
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

/** @param programsEnd The container is meant to complete, so the programs that it runs are not servers. */
export function plainlyFails(argv: readonly string[], programsEnd: boolean): boolean {
  const call = scriptCallOf(argv)
  if (!call) return baseName(argv[0] ?? '') === 'false'
  const { options, text } = call
  const parsed = parseScript(text)
  if ('incomplete' in parsed) return reachesUnclosedCommand(text, programsEnd)
  return 'script' in parsed && scriptFails(parsed.script, options, programsEnd)
}
