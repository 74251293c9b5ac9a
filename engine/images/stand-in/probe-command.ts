/**
 * Recognises the command of an exec probe that succeeds whatever the application does, such as `true` or `sh -c "curl … || true"`. A real
 * Pod with such a probe is ready at once, so the probe must not wait for a stand-in to start.
 *
 * The programs of the image cannot run, so each of them may succeed or fail. A script is therefore followed along all its courses at once.
 * A loop, a `case` or a command such as `eval` is not followed, and counts as a way to fail.
 */
import { sleepsIn } from '../../kinds/core/pod/lifecycle.ts'
import { parseScript } from '../../shell/parse.ts'
import type { Item, Node, Pipeline, Redirect, Script } from '../../shell/syntax.ts'
import { memoizeByString } from '../../std/cache.ts'
import { sum } from '../../std/lists.ts'
import type { Millis } from '../../std/time.ts'
import { baseName } from '../file-tree.ts'
import { EXIT_ON_ERROR, literalText, shellCallOf, simpleCommandOf, TRIVIAL_COMMANDS } from './shell-call.ts'

/** The exit statuses that are possible at one point. It is empty if no course of the script gets there. */
type Statuses = readonly ('success' | 'failure')[]

const SUCCESS: Statuses = ['success']
const EITHER: Statuses = ['success', 'failure']

const union = (...all: readonly Statuses[]): Statuses => EITHER.filter((one) => all.some((some) => some.includes(one)))

/** A shell or a subshell. An option counts from the point at which it may be on, even if a later command turns it off. */
interface Shell {
  exitsOnError: boolean
  hasPipefail: boolean
  /** The statuses with which it may have exited so far. */
  exits: Statuses
}

/** Besides the trivial commands, these succeed in any image if they get no arguments. */
const HARMLESS_COMMANDS: readonly string[] = ['ls', 'pwd', 'id', 'whoami', 'hostname', 'uname', 'env', 'ps']

/** At the end of a pipeline, these succeed whatever they read. */
const FILTERS: readonly string[] = ['cat', 'head', 'tail', 'tee', 'wc', 'sort', 'uniq', 'cut', 'tr']

/** These may end the shell, or change how it ends. */
const UNFOLLOWED_COMMANDS: readonly string[] = ['eval', 'source', '.', 'trap', 'kill', 'return']

function statusesOfProgram([program = '', ...args]: readonly string[]): Statuses {
  const name = baseName(program)
  if (name === 'false') return ['failure']
  return TRIVIAL_COMMANDS.includes(name) || (HARMLESS_COMMANDS.includes(name) && args.length === 0) ? SUCCESS : EITHER
}

/** Opening a file or `/dev/tcp` may fail. Copying or closing a descriptor does not. */
const mayFailToRedirect = ({ kind, target }: Redirect): boolean =>
  literalText(target) !== '/dev/null' && !(kind === '>&' && /^(?:\d+|-)$/.test(literalText(target)))

function exit(shell: Shell, statuses: Statuses): Statuses {
  shell.exits = union(shell.exits, statuses)
  return []
}

/** An option that needs expansion is '', and may be any. */
function setOptions(shell: Shell, options: readonly string[]): void {
  shell.exitsOnError ||= options.some((option) => option === '' || EXIT_ON_ERROR.test(option))
  shell.hasPipefail ||= options.some((option) => option === '' || option === 'pipefail')
}

/** @param before The statuses of the previous command, with which a bare `exit` exits. */
function followSimpleCommand(words: readonly string[], shell: Shell, before: Statuses): Statuses {
  const [program = '', ...args] = words
  if (program === 'exit') return exit(shell, args.length === 0 ? before : args[0] === '0' ? SUCCESS : EITHER)
  if (program === 'exec' && args.length > 0) return exit(shell, statusesOfProgram(args))
  if (UNFOLLOWED_COMMANDS.includes(program)) return exit(shell, EITHER)
  if (program === 'set') setOptions(shell, args)
  return statusesOfProgram(words)
}

/** A branch is taken if its condition may succeed, and the next one is tried if it may fail. */
function followIf(node: Extract<Node, { kind: 'if' }>, shell: Shell, before: Statuses, isTested: boolean): Statuses {
  let results: Statuses = []
  for (const { condition, body } of node.branches) {
    const tested = followScript(condition, shell, before, true)
    if (tested.includes('success')) results = union(results, followScript(body, shell, SUCCESS, isTested))
    if (!tested.includes('failure')) return results
  }
  return union(results, node.otherwise ? followScript(node.otherwise, shell, ['failure'], isTested) : SUCCESS)
}

/** An `exit` in a subshell only sets its status. */
function inSubshell(shell: Shell, follow: (subshell: Shell) => Statuses): Statuses {
  const subshell: Shell = { ...shell, exits: [] }
  const atEnd = follow(subshell)
  return union(atEnd, subshell.exits)
}

/** @param isTested The command is a condition, or precedes `&&` or `||`, so that `set -e` does not apply in it. */
function followCommand(node: Node, shell: Shell, before: Statuses, isTested: boolean): Statuses {
  const ofRedirects: Statuses = 'redirects' in node && node.redirects.some(mayFailToRedirect) ? ['failure'] : []
  switch (node.kind) {
    case 'simple':
      return union(ofRedirects, followSimpleCommand(node.words.map(literalText), shell, before))
    case 'group':
      return union(ofRedirects, followScript(node.body, shell, before, isTested))
    case 'subshell':
      return union(
        ofRedirects,
        inSubshell(shell, (subshell) => followScript(node.body, subshell, before, isTested)),
      )
    case 'if':
      return union(ofRedirects, followIf(node, shell, before, isTested))
    case 'test':
    case 'arithmetic':
      return EITHER
    default:
      return exit(shell, EITHER)
  }
}

/** The last command of a pipeline decides its status, unless `pipefail` is on. */
function followPipeline({ negated, commands }: Pipeline, shell: Shell, before: Statuses, isTested: boolean): Statuses {
  const last = commands.at(-1)!
  const ofLongPipeline = (): Statuses => {
    if (shell.hasPipefail) return EITHER
    const isFilter = last.kind === 'simple' && FILTERS.includes(baseName(literalText(last.words[0] ?? [])))
    return isFilter ? SUCCESS : inSubshell(shell, (subshell) => followCommand(last, subshell, before, isTested))
  }
  const statuses = commands.length > 1 ? ofLongPipeline() : followCommand(last, shell, before, isTested || negated)
  if (negated) return statuses.map((status) => (status === 'success' ? 'failure' : 'success'))
  if (isTested || !shell.exitsOnError || !statuses.includes('failure')) return statuses
  exit(shell, ['failure'])
  return statuses.filter((status) => status === 'success')
}

/** Follows pipelines that are joined by `&&` and `||`. */
function followItem({ pipelines, background }: Item, shell: Shell, before: Statuses, isTested: boolean): Statuses {
  if (background) return SUCCESS
  let statuses = before
  for (const [index, { after, pipeline }] of pipelines.entries()) {
    const skipping = statuses.filter((status) => after === (status === 'success' ? '||' : '&&'))
    const running = statuses.filter((status) => !skipping.includes(status))
    const isLast = index === pipelines.length - 1
    if (running.length > 0) statuses = union(skipping, followPipeline(pipeline, shell, running, isTested || !isLast))
  }
  return statuses
}

function followScript(script: Script, shell: Shell, before: Statuses, isTested: boolean): Statuses {
  let statuses = before
  for (const item of script) if (statuses.length > 0) statuses = followItem(item, shell, statuses, isTested)
  return statuses
}

/** A command that cannot fail. */
export interface CertainSuccess {
  /** How long it sleeps whatever the application does. It can still exceed the timeout of its probe. */
  readonly sleepTime: Millis
}

function sleepTimeOf([program = '', ...args]: readonly string[]): Millis {
  const sleeps = baseName(program) === 'sleep' ? sleepsIn(`sleep ${args.join(' ')}`) : []
  return Math.round(sum(sleeps.map(({ seconds, isGuess }) => (isGuess ? 0 : seconds * 1000))))
}

/** The first commands of its items run in every course, up to the first item after which the shell may have exited. */
function successOfScript(script: Script, options: readonly string[]): CertainSuccess | undefined {
  const shell: Shell = { exitsOnError: false, hasPipefail: false, exits: [] }
  setOptions(shell, options)
  let statuses = SUCCESS
  let sleepTime = 0
  for (const item of script) {
    const isAlwaysRun = shell.exits.length === 0 && !item.background
    if (isAlwaysRun) sleepTime += sleepTimeOf(simpleCommandOf(item.pipelines[0]!.pipeline))
    statuses = followScript([item], shell, statuses, false)
  }
  return union(statuses, shell.exits).includes('failure') ? undefined : { sleepTime }
}

function successOfCommand(argv: readonly string[]): CertainSuccess | undefined {
  const call = shellCallOf(argv)
  if (!call) return statusesOfProgram(argv).includes('failure') ? undefined : { sleepTime: sleepTimeOf(argv) }
  const parsed = parseScript(call.text)
  return 'script' in parsed ? successOfScript(parsed.script, call.options) : undefined
}

/** A probe runs the same command every few seconds. */
const successByCommand = memoizeByString((json) => ({ success: successOfCommand(JSON.parse(json)) }))

/** Undefined if the command may fail. */
export const certainSuccessOf = (argv: readonly string[]): CertainSuccess | undefined =>
  successByCommand(JSON.stringify(argv)).success
