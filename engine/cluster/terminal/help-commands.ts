/**
 * `why`, `hint` and `help`. They remember the last line that was none of them, and count their uses for the host.
 * `hint` only raises a counter, because the page or `kubefold drill` holds the hints.
 */

import { type Command, type CommandResult, simpleCommand } from '../../shell/command.ts'
import { withoutNotices } from '../../std/notice.ts'
import { lazyPart } from '../../std/part.ts'
import { wrapText } from '../../std/wrap-text.ts'
import { atObservedMoment, type World } from '../world.ts'
import { type AskedQuestion, type EndedLine, type HelpCounts, type HelpRequests, helpWidthOf } from './help-state.ts'
import { helpText, helpTextsOf } from './help-texts.ts'
import type { Terminal } from './terminal.ts'
import { echoBefore, lastEndedLine, startsWithCommand } from './typed-lines.ts'

/** The shell of an ssh or exec session. */
export interface RemoteShell {
  readonly host: string
  /** Runs a command in a discarded copy of the world. Undefined if it fails. */
  readonly outputOf: (command: string) => string | undefined
}

export interface WhyCall {
  readonly world: World
  readonly terminal: Terminal
  readonly args: readonly string[]
  readonly lastLine: EndedLine | undefined
  readonly previous: AskedQuestion | undefined
  readonly remote: RemoteShell | undefined
}

export interface WhyResult extends CommandResult {
  /** Absent if nothing was diagnosed, as for `--help`. */
  readonly question?: AskedQuestion
}

/** The diagnosis is a higher layer, so its type is written out here. */
const diagnosis = lazyPart<{ readonly runWhy: (call: WhyCall) => WhyResult }>('diagnosis')

/** Holds the terminal's requests while its shell runs commands. */
export interface HelpContext {
  readonly world: World
  helpRequests: HelpRequests | undefined
}

const NO_USES: HelpCounts = { why: 0, hint: 0 }

/** Notes that the running line asks for help. After another command on the same line, there is no last line to explain. */
function beginRequest(ctx: HelpContext, terminal: Terminal, name: string): void {
  const echo = echoBefore(terminal) ?? 0
  if (ctx.helpRequests?.echo === echo) return
  const after = echo > 0 && startsWithCommand(terminal, echo, name) ? lastEndedLine(terminal, echo) : undefined
  ctx.helpRequests = { counts: NO_USES, ...ctx.helpRequests, echo, after }
}

function countUse(ctx: HelpContext, name: keyof HelpCounts, question?: AskedQuestion): void {
  const requests = ctx.helpRequests ?? { counts: NO_USES, echo: 0 }
  const counts = { ...requests.counts, [name]: requests.counts[name] + 1 }
  ctx.helpRequests = { ...requests, counts, ...(question && { question }) }
}

export type HelpCall = Pick<WhyCall, 'terminal' | 'args' | 'lastLine' | 'remote'>

function why(ctx: HelpContext, call: HelpCall): CommandResult {
  const { question, ...result } = diagnosis().runWhy({
    ...call,
    world: atObservedMoment(ctx.world),
    previous: ctx.helpRequests?.question,
  })
  if (question) countUse(ctx, 'why', question)
  return result
}

/** The host shows the hint when it sees the count rise. */
function hint(ctx: HelpContext, { terminal, args }: HelpCall): CommandResult {
  const { hintUsage, noExercise } = helpTextsOf(terminal)
  if (args[0] === '--help' || args[0] === '-h') return { out: `${hintUsage}\n` }
  if (args.length > 0) return { err: `${hintUsage}\n`, code: 2 }
  if (terminal.help !== 'hints') return { out: wrapText(noExercise, helpWidthOf(terminal)) }
  countUse(ctx, 'hint')
  return {}
}

export function askForHelp(ctx: HelpContext, name: keyof HelpCounts, call: HelpCall): CommandResult {
  if (call.terminal.help === 'withheld') return { err: `${helpTextsOf(call.terminal).withheld(name)}\n`, code: 1 }
  return name === 'why' ? withoutNotices(() => why(ctx, call)) : hint(ctx, call)
}

export function helpCommands(
  ctx: HelpContext,
  terminal: Terminal,
  others: Readonly<Record<string, Command>>,
): Readonly<Record<string, Command>> {
  const asking = (name: keyof HelpCounts, description: string): Command => ({
    ...simpleCommand(({ argv }) => {
      beginRequest(ctx, terminal, name)
      const lastLine = ctx.helpRequests?.after
      return askForHelp(ctx, name, { terminal, args: argv.slice(1), lastLine, remote: undefined })
    }, description),
    yieldsToScript: true,
  })
  const commands = {
    why: asking('why', 'Explain a failed command, an object or a request: why [KIND/NAME | URL] [--fix]'),
    hint: asking('hint', 'Show the next hint of the exercise or drill.'),
  }
  const help = simpleCommand(({ argv, isTerminal }) => {
    beginRequest(ctx, terminal, 'help')
    return { out: helpText(terminal, { ...others, ...commands }, argv.length > 1 || !isTerminal.output) }
  }, 'List the available commands.')
  return { ...commands, help }
}
