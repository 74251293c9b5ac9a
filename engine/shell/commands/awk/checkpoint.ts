/** Creates the state of an awk program, and converts it to and from plain data between two records. */
import { newBudget } from '../../../std/budget.ts'
import type { CommandHost } from '../../command.ts'
import {
  AWK_STEPS,
  arrayOf,
  type Cell,
  type Machine,
  type Progress,
  type Reader,
  setElement,
  type Writer,
} from './machine.ts'
import type { Program } from './syntax.ts'
import { DEFAULT_FORMAT, inputValue, UNINITIALIZED, type Value } from './values.ts'

/** JSON has no infinity and no NaN, so they are stored as text in a list. */
type StoredValue = string | number | readonly [text: string, isInput: boolean]

type StoredCell = { readonly scalar: StoredValue } | { readonly array: readonly (readonly [string, StoredValue])[] }

export interface Checkpoint {
  readonly progress: Omit<Progress, 'fields'>
  readonly fields?: readonly StoredValue[]
  readonly globals: readonly (readonly [string, StoredCell])[]
  readonly readers: readonly (readonly [string, Reader])[]
  readonly writers: readonly (readonly [string, Writer])[]
}

function store(value: Value): StoredValue {
  if (typeof value === 'object') return [value.text, true]
  return typeof value === 'string' || Number.isFinite(value) ? value : [String(value), false]
}

function load(stored: StoredValue): Value {
  if (typeof stored !== 'object') return stored
  const [text, isInput] = stored
  return !isInput ? Number(text) : text === '' ? UNINITIALIZED : inputValue(text)
}

const storeCell = ({ value = UNINITIALIZED }: Cell): StoredCell =>
  value instanceof Map
    ? { array: Array.from(value, ([key, element]) => [key, store(element)]) }
    : { scalar: store(value) }

const loadCell = (cell: StoredCell): Cell => ({
  value: 'array' in cell ? new Map(cell.array.map(([key, element]) => [key, load(element)])) : load(cell.scalar),
})

export function toCheckpoint(machine: Machine): Checkpoint {
  const {
    hasBegun,
    record,
    separator,
    fields,
    operand,
    hasOpenedInput,
    current,
    ranges,
    seed,
    draws,
    memory,
    exitCode,
  } = machine
  const stdin = { ...machine.stdin, text: machine.stdin.text.slice(machine.stdin.at), at: 0 }
  return {
    progress: {
      hasBegun,
      record,
      separator,
      operand,
      hasOpenedInput,
      current,
      stdin,
      ranges,
      seed,
      draws,
      memory,
      exitCode,
    },
    ...(fields && { fields: fields.map(store) }),
    globals: [...machine.globals].flatMap(([name, cell]) =>
      cell.value === undefined ? [] : [[name, storeCell(cell)] as const],
    ),
    readers: [...machine.readers],
    writers: [...machine.writers],
  }
}

export function fromCheckpoint(checkpoint: Checkpoint, program: Program, host: CommandHost): Machine {
  const { progress, fields, globals, readers, writers } = checkpoint
  return {
    ...progress,
    stdin: { ...progress.stdin },
    ranges: [...progress.ranges],
    fields: fields?.map(load),
    program,
    host,
    globals: new Map(globals.map(([name, cell]) => [name, loadCell(cell)])),
    readers: new Map(readers.map(([name, reader]) => [name, { ...reader }])),
    writers: new Map(writers.map(([name, writer]) => [name, { ...writer }])),
    patterns: new Map(),
    budget: newBudget(AWK_STEPS),
    effects: [],
    replayed: 0,
    now: host.now(),
    locals: undefined,
    returned: UNINITIALIZED,
    depth: 0,
    out: '',
    err: '',
  }
}

const DEFAULTS = {
  FS: ' ',
  OFS: ' ',
  ORS: '\n',
  RS: '\n',
  SUBSEP: '\x1c',
  CONVFMT: DEFAULT_FORMAT,
  OFMT: DEFAULT_FORMAT,
  NR: 0,
  FNR: 0,
  RSTART: 0,
  RLENGTH: -1,
}

const START: Checkpoint['progress'] = {
  hasBegun: false,
  record: '',
  separator: ' ',
  operand: 1,
  hasOpenedInput: false,
  current: undefined,
  stdin: { text: '', at: 0, isComplete: false },
  ranges: [],
  seed: 1,
  draws: 0,
  memory: 0,
  exitCode: 0,
}

export function newMachine(program: Program, host: CommandHost, operands: readonly string[]): Machine {
  const globals = Object.entries({ ...DEFAULTS, ARGC: operands.length + 1 }).map(
    ([name, scalar]) => [name, { scalar }] as const,
  )
  const machine = fromCheckpoint({ progress: START, globals, readers: [], writers: [] }, program, host)
  for (const [name, values] of [
    ['ENVIRON', host.environment],
    ['ARGV', ['awk', ...operands]],
  ] as const) {
    const array = arrayOf(machine, name)
    for (const [key, value] of Object.entries(values)) setElement(machine, array, key, inputValue(value))
  }
  return machine
}
