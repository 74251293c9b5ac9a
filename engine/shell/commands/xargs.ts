/**
 * `xargs`.
 *
 * Upstream: GNU findutils 4.9
 * Left out: parallelism (`-P` runs the commands one after another, which is one valid interleaving).
 */
import { enforce, type Limit, TEXT_LENGTH } from '../../std/budget.ts'
import type { Command, CommandHost, CommandOutput } from '../command.ts'
import { type Arguments, decodeEscapes, linesOf, parseArguments, readFiles, recordsOf } from './arguments.ts'
import { chunksOf } from './bytes.ts'

const XARGS_COMMANDS: Limit = { what: 'commands run by xargs', max: 20_000 }

/** The size of a command line in GNU xargs. */
const COMMAND_LINE_SIZE = 131_072

type Argv = readonly string[]

interface XargsState {
  readonly text: string
  /** The commands to run, of which `started` have been started. */
  readonly left: readonly Argv[]
  readonly started?: number
  readonly code: number
}

const OPTIONS = {
  flags: 'r0it',
  values: 'nLIdPa',
  long: {
    'no-run-if-empty': 'r',
    null: '0',
    'max-args': 'n',
    'max-lines': 'L',
    delimiter: 'd',
    'max-procs': 'P',
    verbose: 't',
    'arg-file': 'a',
    replace: 'i',
  },
}

/** `-i{}` is the deprecated form of `-I {}`. */
function parseXargs({ argv }: CommandHost): Arguments | string {
  const args = parseArguments(
    argv.map((arg, at) => (at === 1 ? arg.replace(/^-i(?=.)/, '-I') : arg)),
    OPTIONS,
    1,
  )
  const maxItems = typeof args === 'string' ? undefined : (args.values.L ?? args.values.n)
  return maxItems === undefined || /^[1-9]\d*$/.test(maxItems) ? args : `xargs: invalid number "${maxItems}"`
}

const QUOTED = /"([^"]*)"|'([^']*)'|\\(.)/g

const unquote = (word: string): string => word.replace(QUOTED, '$1$2$3')

const wordsOf = (line: string): readonly string[] =>
  (line.match(/(?:"[^"]*"|'[^']*'|\\.|[^ \t"'\\]+)+/g) ?? []).map(unquote)

function groupsBySize(items: Argv, command: Argv): readonly Argv[] {
  const groups: string[][] = []
  let remainingChars = 0
  for (const item of items) {
    if (remainingChars <= item.length) {
      groups.push([])
      remainingChars = COMMAND_LINE_SIZE - command.join(' ').length - 1
    }
    groups.at(-1)!.push(item)
    remainingChars -= item.length + 1
  }
  return groups
}

function commandsFor(text: string, { flags, values, operands }: Arguments): readonly Argv[] | string {
  const command = operands.length > 0 ? operands : ['echo']
  const name = values.I ?? (flags.has('i') ? (values.i ?? '{}') : undefined)
  const delimiter = flags.has('0') ? '\0' : decodeEscapes(values.d ?? '')
  const lines = delimiter ? recordsOf(text, delimiter) : linesOf(text).filter((line) => line.trim() !== '')
  if (!delimiter && lines.some((line) => /["']/.test(line.replace(QUOTED, ''))))
    return 'xargs: unmatched quote; by default quotes are special to xargs unless you use the -0 option'
  if (name !== undefined) {
    enforce(XARGS_COMMANDS, lines.length)
    enforce(TEXT_LENGTH, text.length * (command.join(' ').split(name).length - 1))
    const items = delimiter ? lines : lines.map((line) => unquote(line.trimStart()))
    return items.map((item) => command.map((arg) => arg.replaceAll(name, () => item)))
  }
  if (lines.length === 0) return flags.has('r') ? [] : [command]
  const itemsOf = (some: Argv): Argv => (delimiter ? some : some.flatMap(wordsOf))
  const groups = values.L
    ? chunksOf(lines, Number(values.L)).map(itemsOf)
    : values.n
      ? chunksOf(itemsOf(lines), Number(values.n))
      : groupsBySize(itemsOf(lines), command)
  enforce(XARGS_COMMANDS, groups.length)
  return groups.map((group) => [...command, ...group])
}

function startNext(state: XargsState, { flags }: Arguments): readonly [XargsState, CommandOutput] {
  const { left, started = 0, code } = state
  const argv = left[started]
  if (!argv) return [state, { exit: code }]
  return [
    { ...state, started: started + 1 },
    { runs: { argv }, ...(flags.has('t') && { stderr: `${argv.join(' ')}\n` }) },
  ]
}

export const xargs: Command<XargsState> = {
  description: 'Run a command with arguments read from standard input; -n COUNT, -I NAME.',
  run: (saved, input, host) => {
    const state = saved ?? { text: '', left: [], code: 0 }
    const fail = (message: string, exit = 1) => [state, { stderr: `${message}\n`, exit }] as const
    if (input.type === 'signal') return [state, { exit: 130 }]
    const args = parseXargs(host)
    if (typeof args === 'string') return fail(args)
    if (input.type === 'ended') {
      if (input.code === 255) return fail(`xargs: ${args.operands[0]}: exited with status 255; aborting`, 124)
      if (input.code === 126 || input.code === 127) return [state, { exit: input.code }]
      return startNext({ ...state, code: input.code === 0 ? state.code : 123 }, args)
    }
    const text = state.text + (input.type === 'input' ? input.text : '')
    const file = args.values.a ?? '-'
    if (file === '-' && !(input.type === 'input' && input.end)) return [{ ...state, text }, { reads: true }]
    const { texts, err } = readFiles(host, [file], text)
    const left = err.trim() || commandsFor(texts[0]!.text, args)
    return typeof left === 'string' ? fail(left) : startNext({ text: '', left, code: 0 }, args)
  },
}
