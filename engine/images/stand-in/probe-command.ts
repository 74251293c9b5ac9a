/**
 * Recognises the command of an exec probe that succeeds whatever the application does, such as `true` or `sh -c "curl … || true"`. A real
 * Pod with such a probe is ready at once, so the probe must not wait for a stand-in to start.
 *
 * The programs of the image cannot run, so each of them may succeed or fail. A script is therefore followed along all its paths at once.
 * A loop, a `case`, a moved descriptor or a command such as `eval` is not followed, and counts as a way to fail.
 *
 * Left out: rare failures of commands that almost always succeed, such as `echo ${UNSET:?}` or `date -d nonsense`. These count as successes.
 * A command whose name the shell expands, such as `$CHECK`, is assumed to be a program, and not a built-in such as `exit`.
 *
 * The image's `sh` is assumed to accept bash's syntax. Dash does not: there, `check >&/dev/null || true` always fails, and
 * `check &>/dev/null` always succeeds, because it runs `check` in the background.
 */
import { sleepsIn } from '../../kinds/core/pod/lifecycle.ts'
import { parseScript } from '../../shell/parse.ts'
import type { Item, Node, Pipeline, Redirect, Script } from '../../shell/syntax.ts'
import { memoizeByString } from '../../std/cache.ts'
import type { Millis } from '../../std/time.ts'
import { baseName } from '../file-tree.ts'
import { isHarmlessFilter } from './harmless-filter.ts'
import {
  descriptorsChangedBy,
  followRedirections,
  mayMakeInputUnreadable,
  mayMoveDescriptor,
  STANDARD_OUTPUT,
  WRITABLE_AT_START,
  type Writable,
} from './redirections.ts'
import { EXIT_ON_ERROR, scriptCallOf, TRIVIAL_COMMANDS, wordsOf } from './script-call.ts'

/**
 * The paths that lead to one point of a script, by the exit status of their latest command. Each number is the least time that such a path
 * has slept, or `NEVER` if there is no such path.
 */
interface Paths {
  readonly success: Millis
  readonly failure: Millis
}

const NEVER = Number.POSITIVE_INFINITY
const NO_PATH: Paths = { success: NEVER, failure: NEVER }
const START: Paths = { success: 0, failure: NEVER }

const earliest = ({ success, failure }: Paths): Millis => Math.min(success, failure)

const isReached = (paths: Paths): boolean => earliest(paths) !== NEVER

const union = (one: Paths, other: Paths): Paths => ({
  success: Math.min(one.success, other.success),
  failure: Math.min(one.failure, other.failure),
})

const onlySuccesses = ({ success }: Paths): Paths => ({ success, failure: NEVER })
const onlyFailures = ({ failure }: Paths): Paths => ({ success: NEVER, failure })

/** The paths after a command that succeeds, that fails, and that may do either. */
const succeeding = (before: Paths): Paths => ({ success: earliest(before), failure: NEVER })
const failing = (before: Paths): Paths => ({ success: NEVER, failure: earliest(before) })
const undecided = (before: Paths): Paths => union(succeeding(before), failing(before))

/** A shell or a subshell. Once an option such as `set -e` may have been set, it stays in effect, so `set +e` is ignored. */
interface Shell {
  /** True for sh, dash and ash, and for bash with `--posix` or after `set -o posix`. */
  isPosix: boolean
  exitsOnError: boolean
  hasPipefail: boolean
  writable: Writable
  /** The paths on which it has exited so far. */
  exits: Paths
}

/** Besides the trivial commands, these succeed in any image if they get no arguments. */
const HARMLESS_COMMANDS: readonly string[] = ['ls', 'pwd', 'id', 'whoami', 'hostname', 'uname', 'env', 'ps']

/** These may end the shell, or change how it ends. */
const UNFOLLOWED_COMMANDS: readonly string[] = ['eval', 'source', '.', 'trap', 'shopt', 'kill', 'return']

/**
 * A POSIX shell exits if a redirection of one of these fails, even if `|| true` follows. The standard's other special built-ins are in
 * `UNFOLLOWED_COMMANDS`, except `break` and `continue`. Those belong in a loop, which is not followed either.
 */
const SPECIAL_BUILTINS: readonly string[] = [
  ':',
  'exec',
  'exit',
  'export',
  'readonly',
  'set',
  'shift',
  'times',
  'unset',
]

/** These print nothing, so they succeed without standard output too. */
const SILENT_COMMANDS: readonly string[] = ['true', ':', 'sleep']

/** `sleep 5` succeeds after five seconds. The length of `sleep $DELAY` is unknown, so it is treated like a program that may fail. */
function afterSleep(args: readonly string[], before: Paths): Paths {
  const [sleep] = args.length === 1 ? sleepsIn(`sleep ${args[0]}`) : []
  if (!sleep || sleep.isGuess) return undecided(before)
  return { success: earliest(before) + Math.round(sleep.seconds * 1000), failure: NEVER }
}

/** The paths after a program has run. An unknown one may succeed or fail, and so may one such as `$CHECK`, whose name is '' here. */
function afterProgram([program = '', ...args]: readonly string[], writable: Writable, before: Paths): Paths {
  const name = baseName(program)
  if (name === 'false') return failing(before)
  if (!writable.includes(STANDARD_OUTPUT) && !SILENT_COMMANDS.includes(name)) return undecided(before)
  if (name === 'sleep') return afterSleep(args, before)
  const isHarmless = HARMLESS_COMMANDS.includes(name) && args.length === 0
  return TRIVIAL_COMMANDS.includes(name) || isHarmless ? succeeding(before) : undecided(before)
}

const redirectsOf = (node: Node): readonly Redirect[] => ('redirects' in node ? node.redirects : [])

function succeedsAsFilter(node: Node, shell: Shell): boolean {
  const redirects = redirectsOf(node)
  const { mayFail, writable } = followRedirections(redirects, shell.writable)
  return !mayFail && !redirects.some(mayMakeInputUnreadable) && isHarmlessFilter(wordsOf(node), writable)
}

function exit(shell: Shell, paths: Paths): Paths {
  shell.exits = union(shell.exits, paths)
  return NO_PATH
}

/** Matches the options of `bash --posix`, `set -o posix` and `set -oe posix`. */
const POSIX_OPTION = /(?:-[a-zA-Z]*o[a-zA-Z]* |--)posix/

/** An option that needs expansion is '', and may be `-e`, `pipefail` or `posix`. */
function setOptions(shell: Shell, options: readonly string[]): void {
  shell.exitsOnError ||= options.some((option) => option === '' || EXIT_ON_ERROR.test(option))
  shell.hasPipefail ||= options.some((option) => option === '' || option === 'pipefail')
  shell.isPosix ||= options.includes('') || POSIX_OPTION.test(options.join(' '))
}

/** True of `command exit 1` and `builtin set -e`, which affect the shell as `exit 1` and `set -e` do. `command -v kill` runs nothing. */
function wrapsShellCommand([program = '', ...args]: readonly string[]): boolean {
  if (program !== 'command' && program !== 'builtin') return false
  if (args[0] === '-v' || args[0] === '-V') return false
  return args.some((arg) => SPECIAL_BUILTINS.includes(arg) || UNFOLLOWED_COMMANDS.includes(arg))
}

function followSimpleCommand(words: readonly string[], shell: Shell, before: Paths): Paths {
  const [program = '', ...args] = words
  if (program === 'exit' && args.length === 0) return exit(shell, before)
  if (program === 'exit') return exit(shell, args[0] === '0' ? succeeding(before) : undecided(before))
  if (program === 'exec' && args.length > 0) return exit(shell, afterProgram(args, shell.writable, before))
  if (program === 'exec') return succeeding(before)
  if (UNFOLLOWED_COMMANDS.includes(program) || wrapsShellCommand(words)) return exit(shell, undecided(before))
  if (program === 'set' && isReached(before)) setOptions(shell, args)
  return afterProgram(words, shell.writable, before)
}

/**
 * Each branch gets the paths on which its condition succeeds, and the others go on to the next condition.
 * @param isTested Here and below: the command is a condition, or precedes `&&` or `||`, so that `set -e` does not apply in it.
 */
function followIf(node: Extract<Node, { kind: 'if' }>, shell: Shell, before: Paths, isTested: boolean): Paths {
  let finished = NO_PATH
  let remaining = before
  for (const { condition, body } of node.branches) {
    const tested = followScript(condition, shell, remaining, true)
    finished = union(finished, followScript(body, shell, onlySuccesses(tested), isTested))
    remaining = onlyFailures(tested)
  }
  return union(
    finished,
    node.otherwise ? followScript(node.otherwise, shell, remaining, isTested) : succeeding(remaining),
  )
}

/** An `exit` in a subshell only sets its status. */
function inSubshell(shell: Shell, follow: (subshell: Shell) => Paths): Paths {
  const subshell: Shell = { ...shell, exits: NO_PATH }
  const atEnd = follow(subshell)
  return union(atEnd, subshell.exits)
}

function followBody(node: Node, shell: Shell, before: Paths, isTested: boolean): Paths {
  switch (node.kind) {
    case 'simple':
      return followSimpleCommand(wordsOf(node), shell, before)
    case 'group':
      return followScript(node.body, shell, before, isTested)
    case 'subshell':
      return inSubshell(shell, (subshell) => followScript(node.body, subshell, before, isTested))
    case 'if':
      return followIf(node, shell, before, isTested)
    case 'test':
    case 'arithmetic':
      return undecided(before)
    default:
      return exit(shell, undecided(before))
  }
}

/**
 * A redirection ends with its command, so `check 2>&-; echo ok >&2` cannot fail. Those of `exec` last for the rest of the script, if any
 * path reaches it.
 *
 * All paths share one `Shell`, and some may skip the `exec`. So after `check && exec 2>&-`, descriptor 2 counts as closed, but after
 * `check && exec 3>/dev/null`, descriptor 3 does not count as open.
 */
function followCommand(node: Node, shell: Shell, before: Paths, isTested: boolean): Paths {
  const [program = ''] = wordsOf(node)
  const redirects = redirectsOf(node)
  if (redirects.some(mayMoveDescriptor)) return exit(shell, undecided(before))
  const writableBefore = shell.writable
  const { mayFail, writable } = followRedirections(redirects, writableBefore)
  if (mayFail && shell.isPosix && SPECIAL_BUILTINS.includes(program)) exit(shell, failing(before))
  shell.writable = writable
  const after = followBody(node, shell, before, isTested)
  const keepsRedirections = program === 'exec' && isReached(before)
  const restored = keepsRedirections ? [] : redirects.flatMap(descriptorsChangedBy)
  const staysWritable = (descriptor: number): boolean =>
    restored.includes(descriptor) || shell.writable.includes(descriptor)
  shell.writable = writableBefore.filter(staysWritable)
  return mayFail ? union(after, failing(before)) : after
}

/** The last command of a pipeline decides its status, unless `pipefail` is on. */
function followPipeline({ negated, commands }: Pipeline, shell: Shell, before: Paths, isTested: boolean): Paths {
  const last = commands.at(-1)!
  const followLast = (within: Shell): Paths => followCommand(last, within, before, isTested || negated)
  const followPiped = (): Paths => {
    if (shell.hasPipefail) return undecided(before)
    return succeedsAsFilter(last, shell) ? succeeding(before) : inSubshell(shell, followLast)
  }
  const after = commands.length > 1 ? followPiped() : followLast(shell)
  if (negated) return { success: after.failure, failure: after.success }
  if (isTested || !shell.exitsOnError) return after
  exit(shell, onlyFailures(after))
  return onlySuccesses(after)
}

/** Follows pipelines that are joined by `&&` and `||`. */
function followItem({ pipelines, background }: Item, shell: Shell, before: Paths, isTested: boolean): Paths {
  if (background) return succeeding(before)
  let paths = before
  for (const [index, { after, pipeline }] of pipelines.entries()) {
    const running = { '': paths, '&&': onlySuccesses(paths), '||': onlyFailures(paths) }[after]
    const skipping = { '': NO_PATH, '&&': onlyFailures(paths), '||': onlySuccesses(paths) }[after]
    const isLast = index === pipelines.length - 1
    paths = union(skipping, followPipeline(pipeline, shell, running, isTested || !isLast))
  }
  return paths
}

const followScript = (script: Script, shell: Shell, before: Paths, isTested: boolean): Paths =>
  script.reduce((paths, item) => followItem(item, shell, paths, isTested), before)

function pathsThrough(argv: readonly string[]): Paths {
  const call = scriptCallOf(argv)
  if (!call) return afterProgram(argv, WRITABLE_AT_START, START)
  const parsed = parseScript(call.text)
  if (!('script' in parsed)) return failing(START)
  const shell: Shell = {
    isPosix: baseName(argv[0]!) !== 'bash',
    exitsOnError: false,
    hasPipefail: false,
    writable: WRITABLE_AT_START,
    exits: NO_PATH,
  }
  setOptions(shell, call.options)
  return inSubshell(shell, (subshell) => followScript(parsed.script, subshell, START, false))
}

/** A probe runs the same command every few seconds. The key is its words as JSON. */
const cachedPathsThrough = memoizeByString((json) => pathsThrough(JSON.parse(json)))

/** A command that cannot fail. */
export interface CertainSuccess {
  /** How long it sleeps at least. It can still exceed the timeout of its probe. */
  readonly sleepTime: Millis
}

/** Undefined if the command may fail. */
export function certainSuccessOf(argv: readonly string[]): CertainSuccess | undefined {
  const { success, failure } = cachedPathsThrough(JSON.stringify(argv))
  return failure === NEVER ? { sleepTime: success } : undefined
}
