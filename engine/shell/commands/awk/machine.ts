/** The state of a running awk program (variables, arrays, the record, open files) and its limits. */
import { compileRegex, matchesOf, type Regex } from '../../../lang/regexp/regex.ts'
import { type Budget, enforce, type Limit, spend, TEXT_LENGTH } from '../../../std/budget.ts'
import type { Millis } from '../../../std/time.ts'
import type { CommandHost } from '../../command.ts'
import { fail } from './lex.ts'
import type { Program } from './syntax.ts'
import { inputValue, toNumber, UNINITIALIZED, type Value, valueText } from './values.ts'

export const AWK_STEPS: Limit = { what: 'steps of an awk program', max: 30_000_000 }
const AWK_FIELDS: Limit = { what: 'fields in an awk record', max: 1_000_000 }
const AWK_MEMORY: Limit = { what: 'characters in the arrays of an awk program', max: 100_000_000 }

/** What an array element counts against AWK_MEMORY, besides its key and value. */
const ELEMENT_SIZE = 64

export type AwkArray = Map<string, Value>

/** A variable. It becomes a scalar or an array at its first use. */
export interface Cell {
  value: Value | AwkArray | undefined
  /** The caller's unused variable that was passed as this parameter. It becomes an array if the parameter does. */
  readonly origin?: Cell
}

export interface Reader {
  text: string
  at: number
  /** False for standard input until its end arrives. */
  isComplete: boolean
}

export interface Writer {
  readonly isCommand: boolean
  /** Whether the file keeps its content. `>` truncates it only at the first write. */
  appends: boolean
  pending: string
}

/** The part of the state that is plain data. */
export interface Progress {
  hasBegun: boolean
  record: string
  /** The value of FS when the record was read. */
  separator: string
  /** Undefined until a field is used. */
  fields: Value[] | undefined
  /** The position in ARGV of the next operand. */
  operand: number
  hasOpenedInput: boolean
  current: Reader | 'stdin' | undefined
  stdin: Reader
  /** Whether the range pattern of each rule is active. */
  ranges: boolean[]
  seed: number
  draws: number
  memory: number
  exitCode: number
}

/** The result of reading or writing a file, or of running a command. */
export interface Effect {
  readonly code: number
  readonly output: string
  /** When a command ended. */
  readonly endedAt?: Millis
}

export interface Machine extends Progress {
  readonly program: Program
  readonly host: CommandHost
  readonly globals: Map<string, Cell>
  readonly readers: Map<string, Reader>
  readonly writers: Map<string, Writer>
  readonly patterns: Map<string, Regex>
  readonly budget: Budget
  /** The effects since the last checkpoint, and how many of them this run has passed. */
  readonly effects: Effect[]
  replayed: number
  /** The time that the program sees, which must be the same in a replay. */
  now: Millis
  locals: Map<string, Cell> | undefined
  returned: Value
  depth: number
  out: string
  err: string
}

/** Charges for work that is proportional to the length of a text. */
export function charged(machine: Machine, text: string): string {
  enforce(TEXT_LENGTH, text.length)
  spend(machine.budget, text.length >> 3)
  return text
}

export function cellOf({ locals, globals }: Machine, name: string): Cell {
  const existing = locals?.get(name) ?? globals.get(name)
  if (existing) return existing
  const cell = { value: undefined }
  globals.set(name, cell)
  return cell
}

export function arrayOf(machine: Machine, name: string): AwkArray {
  const cell = cellOf(machine, name)
  if (cell.value instanceof Map) return cell.value
  if (cell.value !== undefined) fail(`attempt to use scalar ${name} as an array`)
  const array: AwkArray = new Map()
  for (let at: Cell | undefined = cell; at; at = at.origin) at.value ??= array
  return array
}

const sizeOf = (key: string, value: Value | undefined): number =>
  value === undefined ? 0 : ELEMENT_SIZE + key.length + (typeof value === 'number' ? 0 : valueText(value).length)

export function setElement(machine: Machine, array: AwkArray, key: string, value: Value | undefined): void {
  machine.memory += sizeOf(key, value) - sizeOf(key, array.get(key))
  enforce(AWK_MEMORY, machine.memory)
  spend(machine.budget, 10)
  if (value === undefined) array.delete(key)
  else array.set(key, value)
}

export function clearArray(machine: Machine, array: AwkArray): void {
  for (const [key, value] of array) machine.memory -= sizeOf(key, value)
  array.clear()
}

export function getVariable(machine: Machine, name: string): Value {
  if (name === 'NF') return fieldsOf(machine).length
  const { value = UNINITIALIZED } = cellOf(machine, name)
  return value instanceof Map ? fail(`attempt to use array ${name} in a scalar context`) : value
}

export function setVariable(machine: Machine, name: string, value: Value): void {
  if (name === 'NF') return rebuildRecord(machine, resizeFields(machine, Math.trunc(toNumber(value))))
  const cell = cellOf(machine, name)
  if (cell.value instanceof Map) fail(`attempt to use array ${name} in a scalar context`)
  cell.value = value
}

/** The text of a special variable such as FS. */
export const setting = (machine: Machine, name: string): string => valueText(getVariable(machine, name))

export function toText(machine: Machine, value: Value, format: 'CONVFMT' | 'OFMT' = 'CONVFMT'): string {
  if (typeof value !== 'number' || Number.isSafeInteger(value)) return valueText(value)
  spend(machine.budget, 40)
  return charged(machine, valueText(value, setting(machine, format)))
}

/** Returns a matcher that charges its work to the program's budget. */
export function regexOf({ patterns, budget }: Machine, source: string): Regex {
  const known = patterns.get(source)
  if (known) return known
  spend(budget, 3000 + 100 * source.length)
  const regex = compileRegex(source, 'awk')
  if ('problem' in regex) return fail(`invalid regular expression /${source}/: ${regex.problem}`)
  const test: Regex['test'] = (text) => {
    spend(budget, 10 + (text.length >> 1))
    return regex.test(text)
  }
  const exec: Regex['exec'] = (text, from = 0) => {
    const match = regex.exec(text, from)
    spend(budget, 25 + (match?.end ?? text.length) - from)
    return match
  }
  patterns.set(source, { ...regex, test, exec })
  return patterns.get(source)!
}

export function splitByRegex(text: string, regex: Regex): string[] {
  const parts: string[] = []
  let from = 0
  for (const { start, end } of matchesOf(regex, text)) {
    if (end === start) continue
    parts.push(text.slice(from, start))
    from = end
  }
  return text === '' ? [] : [...parts, text.slice(from)]
}

/** Splits a text by the rules of FS. */
export function splitText(machine: Machine, text: string, separator: string): string[] {
  if (charged(machine, text) === '') return []
  const max = AWK_FIELDS.max + 2
  const parts =
    separator.length > 1
      ? splitByRegex(text, regexOf(machine, separator))
      : text.split(separator === ' ' ? /[ \t\n]+/ : separator, max)
  enforce(AWK_FIELDS, parts.length)
  spend(machine.budget, 2 * parts.length)
  return separator === ' ' ? parts.filter((part) => part !== '') : parts
}

export function setRecord(machine: Machine, text: string): void {
  machine.record = text
  machine.separator = setting(machine, 'FS')
  machine.fields = undefined
}

/** In paragraph mode, a newline always separates fields. */
function fieldsOf(machine: Machine): Value[] {
  const { record, separator, fields } = machine
  if (fields) return fields
  const lines = setting(machine, 'RS') === '' ? record.split('\n') : undefined
  const parts = lines?.flatMap((line) => splitText(machine, line, separator)) ?? splitText(machine, record, separator)
  machine.fields = parts.map(inputValue)
  return machine.fields
}

function resizeFields(machine: Machine, count: number): Value[] {
  if (!(count >= 0)) fail(`NF set to invalid value ${count}`)
  enforce(AWK_FIELDS, count)
  const fields = fieldsOf(machine)
  while (fields.length < count) fields.push('')
  fields.length = count
  return fields
}

function rebuildRecord(machine: Machine, fields: readonly Value[]): void {
  spend(machine.budget, 2 * fields.length)
  machine.record = joinTexts(
    machine,
    fields.map((field) => toText(machine, field)),
    setting(machine, 'OFS'),
  )
}

export function joinTexts(machine: Machine, texts: readonly string[], separator: string): string {
  enforce(
    TEXT_LENGTH,
    texts.reduce((sum, { length }) => sum + length + separator.length, 0),
  )
  return charged(machine, texts.join(separator))
}

export function getField(machine: Machine, index: number): Value {
  if (!(index >= 0)) fail(`attempt to access field ${index}`)
  return index === 0 ? inputValue(machine.record) : (fieldsOf(machine)[index - 1] ?? '')
}

export function setField(machine: Machine, index: number, value: Value): void {
  if (!(index >= 0)) fail(`attempt to access field ${index}`)
  if (index === 0) return setRecord(machine, toText(machine, value))
  const fields = resizeFields(machine, Math.max(index, fieldsOf(machine).length))
  fields[index - 1] = value
  rebuildRecord(machine, fields)
}
