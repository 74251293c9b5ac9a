/** The input and output of awk: records, operands, files and commands. */
import { enforce, type Limit, spend, TEXT_LENGTH } from '../../../std/budget.ts'
import { absolutePath, type CommandOutput, isFileFailure } from '../../command.ts'
import { checkModelled, decodeEscapes, fail } from './lex.ts'
import {
  arrayOf,
  charged,
  type Effect,
  getVariable,
  type Machine,
  type Reader,
  regexOf,
  setting,
  setVariable,
  toText,
  type Writer,
} from './machine.ts'
import type { Redirection } from './syntax.ts'
import { inputValue, toNumber } from './values.ts'

const AWK_EFFECTS: Limit = { what: 'commands run and files opened by an awk program', max: 2_000 }

/** Thrown when the program must wait for standard input or for a command. */
export interface Suspension {
  readonly waitsFor: Pick<CommandOutput, 'reads' | 'runs'>
}

function suspend(waitsFor: Suspension['waitsFor']): never {
  throw { waitsFor } satisfies Suspension
}

/** Performs an effect once. A replay gets the recorded result. */
function once(machine: Machine, perform: () => Effect): Effect {
  enforce(AWK_EFFECTS, machine.replayed + 1)
  if (machine.replayed === machine.effects.length) machine.effects.push(perform())
  const effect = machine.effects[machine.replayed++]!
  machine.now = effect.endedAt ?? machine.now
  return effect
}

export const runCommand = (
  machine: Machine,
  command: string,
  options: { capture?: true; input?: string } = {},
): Effect => once(machine, () => suspend({ runs: { argv: ['sh', '-c', command], ...options } }))

/** On failure, the output is the reason. */
function readFile(machine: Machine, name: string): Effect {
  return once(machine, () => {
    const text = machine.host.files.read(absolutePath(machine.host.directory, name))
    return isFileFailure(text) ? { code: 1, output: text.failure } : { code: 0, output: charged(machine, text) }
  })
}

function flushFile(machine: Machine, name: string, writer: Writer): void {
  if (writer.isCommand || (writer.appends && writer.pending === '')) return
  const { files, directory } = machine.host
  const { code, output } = once(machine, () => {
    const path = absolutePath(directory, name)
    const old = writer.appends ? files.read(path) : ''
    const failed = files.write(path, charged(machine, (isFileFailure(old) ? '' : old) + writer.pending))
    return { code: failed ? 1 : 0, output: failed?.failure ?? '' }
  })
  Object.assign(writer, { appends: true, pending: '' })
  if (code !== 0) fail(`cannot redirect to "${name}": ${output}`)
}

export function flushFiles(machine: Machine): void {
  spend(machine.budget, machine.writers.size)
  for (const [name, writer] of machine.writers) flushFile(machine, name, writer)
}

/** Closes a file or a command. A command that was printed to runs now, with all of its input. */
export function close(machine: Machine, name: string): number {
  const writer = machine.writers.get(name)
  const wasRead = machine.readers.delete(name)
  if (!writer) return wasRead ? 0 : -1
  machine.writers.delete(name)
  if (writer.isCommand) return runCommand(machine, name, { input: writer.pending }).code
  flushFile(machine, name, writer)
  return 0
}

function appended(before: string, text: string): string {
  enforce(TEXT_LENGTH, before.length + text.length)
  return before + text
}

export function write(machine: Machine, text: string, name = '-', operator?: Redirection['operator']): void {
  spend(machine.budget, 8)
  if (name === '-' || name === '/dev/stdout') machine.out = appended(machine.out, text)
  else if (name === '/dev/stderr') machine.err = appended(machine.err, text)
  else if (name === '') fail('the name of the file or command in a redirection is empty')
  else if (name !== '/dev/null') {
    const writer = machine.writers.get(name) ?? { isCommand: operator === '|', appends: operator === '>>', pending: '' }
    writer.pending = appended(writer.pending, text)
    enforce(AWK_EFFECTS, machine.writers.set(name, writer).size)
  }
}

/** The start and end of the next record separator. */
function findSeparator(
  machine: Machine,
  { text, at }: Reader,
  separator: string,
): readonly [number, number] | undefined {
  if (separator.length === 1) {
    const start = text.indexOf(separator, at)
    return start < 0 ? undefined : [start, start + 1]
  }
  const match = regexOf(machine, separator === '' ? '\n\n+' : separator).exec(text, at)
  return match && match.end > match.start ? [match.start, match.end] : undefined
}

export function readRecord(machine: Machine, reader: Reader): string | undefined {
  const separator = setting(machine, 'RS')
  const { text, isComplete } = reader
  while (separator === '' && text[reader.at] === '\n') reader.at++
  const found = findSeparator(machine, reader, separator)
  const mayGrow = !found || (separator.length > 1 && found[1] === text.length)
  if (mayGrow && !isComplete) suspend({ reads: true })
  if (reader.at >= text.length) return undefined
  const [start, end] = found ?? [text.length - Number(separator === '' && text.endsWith('\n')), text.length]
  const record = text.slice(reader.at, start)
  reader.at = end
  setVariable(machine, 'RT', text.slice(start, end))
  return charged(machine, record)
}

const isStdin = (name: string): boolean => name === '-' || name === '/dev/stdin'

/** The source of `getline < FILE` or `COMMAND | getline`. Undefined if the file cannot be read. */
export function openReader(machine: Machine, name: string, isCommand: boolean): Reader | undefined {
  if (!isCommand && isStdin(name)) return machine.stdin
  if (!machine.readers.has(name)) {
    flushFiles(machine)
    const { code, output } = isCommand ? runCommand(machine, name, { capture: true }) : readFile(machine, name)
    if (isCommand || code === 0) machine.readers.set(name, { text: output, at: 0, isComplete: true })
  }
  return machine.readers.get(name)
}

/** Performs `NAME=VALUE` from the command line. Returns false for any other text. */
export function assignArgument(machine: Machine, argument: string): boolean {
  const [, name, value = ''] = /^([A-Za-z_]\w*)=(.*)$/s.exec(argument) ?? []
  if (name === undefined) return false
  checkModelled(name)
  setVariable(machine, name, inputValue(decodeEscapes(value)))
  return true
}

function openInput(machine: Machine, name: string): void {
  machine.hasOpenedInput = true
  const file = isStdin(name) ? undefined : readFile(machine, name)
  if (file?.code) fail(`cannot open file "${name}" for reading: ${file.output}`)
  machine.current = file ? { text: file.output, at: 0, isComplete: true } : 'stdin'
  setVariable(machine, 'FILENAME', name)
  setVariable(machine, 'FNR', 0)
}

/** Opens the next file in ARGV, or standard input if ARGV names none. */
function openNextInput(machine: Machine): void {
  while (!machine.current && machine.operand < toNumber(getVariable(machine, 'ARGC'))) {
    spend(machine.budget, 10)
    const operand = toText(machine, arrayOf(machine, 'ARGV').get(String(machine.operand++)) ?? '')
    if (operand !== '' && !assignArgument(machine, operand)) openInput(machine, operand)
  }
  if (!machine.hasOpenedInput) openInput(machine, '-')
}

/** Reads the next record of the main input and counts it. */
export function nextRecord(machine: Machine): string | undefined {
  for (;;) {
    if (!machine.current) openNextInput(machine)
    if (!machine.current) return undefined
    const record = readRecord(machine, machine.current === 'stdin' ? machine.stdin : machine.current)
    if (record !== undefined) {
      for (const name of ['NR', 'FNR']) setVariable(machine, name, toNumber(getVariable(machine, name)) + 1)
      return record
    }
    machine.current = undefined
  }
}
