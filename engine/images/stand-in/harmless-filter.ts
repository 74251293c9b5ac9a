/**
 * Recognises a command that succeeds whatever is piped into it. Without `pipefail`, a pipeline has the exit status of its last command, so
 * the probe `curl localhost/health | head -n 1` passes even if `curl` fails. `probe-command.ts` uses this to find probes that cannot fail.
 *
 * Left out: commands that fail on every input because they are written wrongly, such as `head -n abc`, or `tr` without arguments. These
 * count as successes.
 */
import { type OptionSpec, readArguments } from '../../shell/commands/arguments.ts'
import { baseName } from '../file-tree.ts'

/** These paths exist in every container, so `tee /dev/stderr` cannot fail because of a missing file. */
export const ALWAYS_OPEN_FILE = /^\/dev\/(?:null|stdout|stderr)$/

/** `head -20` is short for `head -n 20`. Each digit is listed as a flag, so that the parser accepts it as `-2 -0`. */
const HEAD_OR_TAIL: OptionSpec = { flags: 'qv0123456789', values: 'nc', long: { lines: 'n', bytes: 'c', quiet: 'q' } }

/**
 * For each command, the common options with which it still succeeds on any input. For example, `sort -c` is not listed, because it fails
 * on unsorted input, and neither is `sort -o FILE`, because it opens a file. A command with an unlisted option may fail.
 */
const HARMLESS_OPTIONS: ReadonlyMap<string, OptionSpec> = new Map([
  ['cat', { flags: 'nsv', long: { number: 'n' } }],
  ['cut', { flags: 's', values: 'bcdf', long: { bytes: 'b', characters: 'c', delimiter: 'd', fields: 'f' } }],
  ['head', HEAD_OR_TAIL],
  ['sort', { flags: 'bfghnrsuV', values: 'kt', long: { key: 'k', 'numeric-sort': 'n', reverse: 'r', unique: 'u' } }],
  ['tail', HEAD_OR_TAIL],
  ['tee', { flags: 'a', long: { append: 'a' } }],
  ['uniq', { flags: 'cdiu', values: 'fsw', long: { count: 'c' } }],
  ['wc', { flags: 'clmw', long: { bytes: 'c', lines: 'l', words: 'w' } }],
])

/**
 * True of `head -n 1`, but not of `head app.log`, which fails if that file is missing.
 * @param argv The command and its arguments. The caller passes '' for a word that the shell would expand, so `head $ARGS` arrives as
 * `['head', '']`. Such a word could name a missing file.
 */
export function isHarmlessFilter(argv: readonly string[]): boolean {
  const name = baseName(argv[0] ?? '')
  // `tr` never takes a file.
  if (name === 'tr') return true
  const options = HARMLESS_OPTIONS.get(name)
  if (!options || argv.includes('')) return false
  const parsed = readArguments(argv, options)
  // A string is an error message, such as that for the unlisted option in `sort -c`.
  if (typeof parsed === 'string') return false
  // `tail +2` means `tail -n +2`.
  const isLineNumber = (operand: string): boolean => name === 'tail' && /^\+\d+$/.test(operand)
  return parsed.operands.every((operand) => operand === '-' || ALWAYS_OPEN_FILE.test(operand) || isLineNumber(operand))
}
