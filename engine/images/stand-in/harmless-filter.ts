/** Recognises a command at the end of a pipeline that succeeds whatever it reads, such as `head -n 1`. `probe-command.ts` uses it. */
import { type OptionSpec, readArguments } from '../../shell/commands/arguments.ts'
import { baseName } from '../file-tree.ts'

export const ALWAYS_OPEN_FILE = /^\/dev\/(?:null|stdout|stderr)$/

/** The digits are those of a count such as `head -20`. */
const HEAD_OR_TAIL: OptionSpec = { flags: 'qv0123456789', values: 'nc', long: { lines: 'n', bytes: 'c', quiet: 'q' } }

/**
 * The filters, with their common options that neither open a file nor judge the input. So `sort` has neither `-o` nor `-c`. A command with
 * any other option may fail.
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
 * @param argv A word that needs expansion is '', and may stand for any arguments.
 */
export function isHarmlessFilter(argv: readonly string[]): boolean {
  const name = baseName(argv[0] ?? '')
  // `tr` never takes a file.
  if (name === 'tr') return true
  const options = HARMLESS_OPTIONS.get(name)
  if (!options || argv.includes('')) return false
  const parsed = readArguments(argv, options)
  if (typeof parsed === 'string') return false
  // `tail +2` means `tail -n +2`.
  const isLineNumber = (operand: string): boolean => name === 'tail' && /^\+\d+$/.test(operand)
  return parsed.operands.every((operand) => operand === '-' || ALWAYS_OPEN_FILE.test(operand) || isLineNumber(operand))
}
