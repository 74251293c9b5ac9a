/**
 * The `sed` command: options, input files and in-place editing.
 *
 * Upstream: GNU sed 4
 * Left out: the commands e, F, l, v, w, W and z; the different exit codes of busybox sed.
 */
import {
  absolutePath,
  afterInput,
  type Command,
  type CommandHost,
  type Finished,
  isFileFailure,
} from '../../command.ts'
import { type Arguments, linesOf, type NamedText, readArguments, readFiles, usage } from '../arguments.ts'
import { streaming } from '../streaming.ts'
import { type Editing, passAll } from './editing.ts'
import { type BadScript, type Edit, readScript } from './script.ts'

const GRAMMAR = {
  flags: 'nErsi',
  values: 'e',
  lines: 'e',
  long: { quiet: 'n', silent: 'n', 'regexp-extended': 'E', expression: 'e', 'in-place': 'i' },
} as const

/** `-i.bak` keeps a backup with that suffix. */
const KEPT = /^(?:-[nErs]*i|--in-place=)(.+)$/

/** The suffix of `-i` is optional and attached, so it is parsed separately. */
function argumentsOf({ argv }: CommandHost): (Arguments & { readonly ending: string }) | string {
  const [, ending = ''] = argv.map((word) => KEPT.exec(word)).find((found) => found) ?? []
  const words = argv.map((word) => (KEPT.test(word) ? '-i' : word))
  const args = readArguments(words, GRAMMAR)
  return typeof args === 'string' ? args : { ...args, ending }
}

const filesOf = ({ operands, values }: Arguments): readonly string[] => operands.slice(values.e === undefined ? 1 : 0)

/** Replaces the file with the edited text. */
function putBack(
  { files, directory }: CommandHost,
  old: NamedText,
  text: string,
  ending: string,
): Finished | undefined {
  if (ending) files.write(absolutePath(directory, old.name + ending), old.text)
  const failed = files.write(absolutePath(directory, old.name), text)
  const place = old.name.includes('/') ? old.name.replace(/\/[^/]*$/, '') : '.'
  return failed && usage(`sed: couldn't open temporary file ${place}/sedXXXXXX: ${failed.failure}`, 4)
}

interface Edited {
  readonly text: string
  readonly code: number
}

/** A missing final newline is preserved. */
function edit(edits: readonly Edit[], text: string, args: Arguments, { files, directory }: CommandHost): Edited {
  const editing: Editing = {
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
  passAll(editing)
  const isOpen = text !== '' && !text.endsWith('\n') && editing.out.endsWith(`${editing.line}\n`)
  return { text: isOpen ? editing.out.slice(0, -1) : editing.out, code: editing.code }
}

function editFiles(
  script: string,
  args: Exclude<ReturnType<typeof argumentsOf>, string>,
  input: string,
  host: CommandHost,
): Finished {
  const { flags, ending } = args
  const edits = readScript(script, flags.has('E') || flags.has('r'))
  const { texts, err: unread } = readFiles(host, filesOf(args), input)
  const err = unread.replace(/^sed: /gm, "sed: can't read ")
  const own = flags.has('i') || flags.has('s')
  const parts = own ? texts : [{ name: '-', text: texts.map(({ text }) => text).join('') }]
  const done = parts.map(({ text }) => edit(edits, text, args, host))
  const code = done.find((one) => one.code)?.code ?? (err ? 2 : 0)
  if (!flags.has('i')) return { out: done.map(({ text }) => text).join(''), err, code }
  const failed = done.map(({ text }, at) => putBack(host, texts[at]!, text, ending)).find((problem) => problem)
  return failed ?? { err, code }
}

function run(input: string, host: CommandHost): Finished {
  const args = argumentsOf(host)
  if (typeof args === 'string') return usage(args, 1)
  const script = args.values.e ?? args.operands[0]
  if (script === undefined) return usage('Usage: sed [-nE] [-i] SCRIPT [FILE]...', 1)
  try {
    return editFiles(script, args, input, host)
  } catch (thrown) {
    const { sed, code } = thrown as BadScript
    if (sed === undefined) throw thrown
    return usage(`sed: ${sed}`, code)
  }
}

/** Matches stateless scripts that can be streamed: no line numbers, ranges, branches or hold space. */
const ALIKE = /^(\/[^/]*\/)?[ ]*([spd]|s(.).*\3[gIip]*)$/

export const sed = streaming(
  afterInput(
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
      return typeof args !== 'string' && ALIKE.test(args.values.e ?? args.operands[0] ?? '')
    },
  },
)
