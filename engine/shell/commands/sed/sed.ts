/**
 * The `sed` command: options, input files and in-place editing.
 *
 * Upstream: GNU sed 4
 * Left out: the commands e, F, l, v, w, W and z; the different exit codes of busybox sed.
 */
import {
  absolutePath,
  bufferedCommand,
  type Command,
  type CommandHost,
  type CommandResult,
  isFileFailure,
} from '../../command.ts'
import { type Arguments, linesOf, type NamedText, parseArguments, readFiles, usageError } from '../arguments.ts'
import { streaming } from '../streaming.ts'
import { executeScript, type SedState } from './execute.ts'
import { compileScript, type ScriptError, type SedCommand } from './script.ts'

const GRAMMAR = {
  flags: 'nErsi',
  values: 'e',
  lines: 'e',
  long: { quiet: 'n', silent: 'n', 'regexp-extended': 'E', expression: 'e', 'in-place': 'i' },
} as const

/** `-i.bak` keeps a backup with that suffix. */
const BACKUP_OPTION = /^(?:-[nErs]*i|--in-place=)(.+)$/

/** The suffix of `-i` is optional and attached, so it is parsed separately. */
function argumentsOf({ argv }: CommandHost): (Arguments & { readonly ending: string }) | string {
  const [, ending = ''] = argv.map((arg) => BACKUP_OPTION.exec(arg)).find((found) => found) ?? []
  const words = argv.map((arg) => (BACKUP_OPTION.test(arg) ? '-i' : arg))
  const args = parseArguments(words, GRAMMAR)
  return typeof args === 'string' ? args : { ...args, ending }
}

const filesOf = ({ operands, values }: Arguments): readonly string[] => operands.slice(values.e === undefined ? 1 : 0)

/** Replaces the file with the edited text. */
function writeInPlace(
  { files, directory }: CommandHost,
  old: NamedText,
  text: string,
  ending: string,
): CommandResult | undefined {
  if (ending) files.write(absolutePath(directory, old.name + ending), old.text)
  const failed = files.write(absolutePath(directory, old.name), text)
  const dir = old.name.includes('/') ? old.name.replace(/\/[^/]*$/, '') : '.'
  return failed && usageError(`sed: couldn't open temporary file ${dir}/sedXXXXXX: ${failed.failure}`, 4)
}

interface Edited {
  readonly text: string
  readonly code: number
}

/** A missing final newline is preserved. */
function runScript(
  edits: readonly SedCommand[],
  text: string,
  args: Arguments,
  { files, directory }: CommandHost,
): Edited {
  const state: SedState = {
    edits,
    isQuiet: args.flags.has('n'),
    lines: linesOf(text),
    number: 0,
    line: '',
    held: '',
    out: '',
    after: '',
    open: new Map(),
    lastPattern: /(?:)/,
    hasReplaced: false,
    code: 0,
    readFile: (name) => {
      const found = files.read(absolutePath(directory, name))
      return isFileFailure(found) ? '' : found
    },
  }
  executeScript(state)
  const isOpen = text !== '' && !text.endsWith('\n') && state.out.endsWith(`${state.line}\n`)
  return { text: isOpen ? state.out.slice(0, -1) : state.out, code: state.code }
}

function editFiles(
  script: string,
  args: Exclude<ReturnType<typeof argumentsOf>, string>,
  input: string,
  host: CommandHost,
): CommandResult {
  const { flags, ending } = args
  const edits = compileScript(script, flags.has('E') || flags.has('r'))
  const { texts, err: readErrors } = readFiles(host, filesOf(args), input)
  const err = readErrors.replace(/^sed: /gm, "sed: can't read ")
  const isPerFile = flags.has('i') || flags.has('s')
  const parts = isPerFile ? texts : [{ name: '-', text: texts.map(({ text }) => text).join('') }]
  const results = parts.map(({ text }) => runScript(edits, text, args, host))
  const code = results.find((result) => result.code)?.code ?? (err ? 2 : 0)
  if (!flags.has('i')) return { out: results.map(({ text }) => text).join(''), err, code }
  const failed = results.map(({ text }, at) => writeInPlace(host, texts[at]!, text, ending)).find((problem) => problem)
  return failed ?? { err, code }
}

function run(input: string, host: CommandHost): CommandResult {
  const args = argumentsOf(host)
  if (typeof args === 'string') return usageError(args, 1)
  const script = args.values.e ?? args.operands[0]
  if (script === undefined) return usageError('Usage: sed [-nE] [-i] SCRIPT [FILE]...', 1)
  try {
    return editFiles(script, args, input, host)
  } catch (thrown) {
    const { sed, code } = thrown as ScriptError
    if (sed === undefined) throw thrown
    return usageError(`sed: ${sed}`, code)
  }
}

/** Matches stateless scripts that can be streamed: no line numbers, ranges, branches or hold space. */
const STATELESS_SCRIPT = /^(\/[^/]*\/)?[ ]*([spd]|s(.).*\3[gIip]*)$/

export const sed = streaming(
  bufferedCommand(
    (host) => {
      const args = argumentsOf(host)
      return (
        typeof args !== 'string' &&
        args.operands.length + Object.keys(args.values).length > 0 &&
        filesOf(args).length === 0
      )
    },
    run,
    'Edit a stream of lines: sed s/a/b/, sed -n 2,5p, sed /x/d.',
  ) as Command,
  {
    isLineByLine: (host) => {
      const args = argumentsOf(host)
      return typeof args !== 'string' && STATELESS_SCRIPT.test(args.values.e ?? args.operands[0] ?? '')
    },
  },
)
