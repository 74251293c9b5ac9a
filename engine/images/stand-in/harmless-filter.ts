/**
 * Recognises a command whose success does not depend on what is piped into it. Without `pipefail`, a pipeline has the exit status of its
 * last command, so the probe `curl localhost/health | head -n 1` passes even if `curl` fails. `probe-command.ts` uses this to find probes
 * that cannot fail.
 *
 * A command with an option that the simulated shell does not know is treated as one that may fail.
 *
 * Left out: commands that fail on every input because they are written wrongly, such as `head -n abc`, or `tr` without arguments. These
 * count as successes.
 */
import { type OptionSpec, readArguments } from '../../shell/commands/arguments.ts'
import { CAT, CUT, HEAD, SORT, TAIL, TEE, UNIQ, WC } from '../../shell/commands/filter-options.ts'
import { baseName } from '../file-tree.ts'
import { isWritableFile, STANDARD_OUTPUT, type Writable } from './redirections.ts'

/** `-` is the pipe itself. `/dev/stdout` is not listed, because reading it never ends. */
const ALWAYS_READABLE_FILE = /^(?:-|\/dev\/null)$/

interface Filter {
  readonly options: OptionSpec
  /** The letters of the options with which it may fail or wait. */
  readonly riskyOptions?: string
  /** Whether its operands are files that it writes. Otherwise it reads them. */
  readonly writesOperands?: true
}

const FILTERS: ReadonlyMap<string, Filter> = new Map([
  ['cat', { options: CAT }],
  ['cut', { options: CUT }],
  ['head', { options: HEAD }],
  // `-c` and `-C` fail on unsorted input, and `-o` opens a file.
  ['sort', { options: SORT, riskyOptions: 'cCo' }],
  // `-f` and `-F` may wait for more input.
  ['tail', { options: TAIL, riskyOptions: 'fF' }],
  ['tee', { options: TEE, writesOperands: true }],
  ['uniq', { options: UNIQ }],
  ['wc', { options: WC }],
])

/** `head -20`, `tail -20` and `tail +2` are short forms of `-n`. They count only by themselves: in `tail -n 1 +2`, `+2` is a file. */
const SHORT_COUNT_COMMAND = /^(?:head -|tail [-+])\d+$/

/**
 * True of `head -n 1`, but not of `head app.log`, which fails if that file is missing.
 * @param argv The command and its arguments. The caller passes '' for a word that the shell would expand, so `head -n $COUNT` arrives as
 * `['head', '-n', '']`. Such a word could be a missing file or an invalid value, so the command may fail.
 * @param writable The descriptors to which it can write after its redirections.
 */
export function isHarmlessFilter(argv: readonly string[], writable: Writable): boolean {
  if (argv.includes('') || !writable.includes(STANDARD_OUTPUT)) return false
  const name = baseName(argv[0] ?? '')
  // `tr` never takes a file.
  if (name === 'tr') return true
  if (argv.length === 2 && SHORT_COUNT_COMMAND.test(`${name} ${argv[1]}`)) return true
  const filter = FILTERS.get(name)
  if (!filter) return false
  const parsed = readArguments(argv, filter.options)
  // A string is an error message, such as that for an unknown option.
  if (typeof parsed === 'string') return false
  const { riskyOptions = '', writesOperands } = filter
  if ([...riskyOptions].some((letter) => parsed.flags.has(letter) || letter in parsed.values)) return false
  return parsed.operands.every((file) =>
    writesOperands ? isWritableFile(file, writable) : ALWAYS_READABLE_FILE.test(file),
  )
}
