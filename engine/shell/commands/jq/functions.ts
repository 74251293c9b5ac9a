/** The table of native builtins, and those of them that work on any value or on the process. */
import { type Budget, spend } from '../../../std/budget.ts'
import { COLLECTION_FUNCTIONS } from './collections.ts'
import { contains } from './compare.ts'
import { DATE_FUNCTIONS } from './dates.ts'
import { parseOne } from './inputs.ts'
import {
  codePointCount,
  type Halt,
  isList,
  isObject,
  isTruthy,
  type Json,
  jqError,
  kindOf,
  notModelled,
  plain,
} from './json.ts'
import { spendOnText } from './limits.ts'
import { MATH_FUNCTIONS } from './math.ts'
import type { NativeFunction, NativeFunctions } from './native.ts'
import { asPath, deletePaths, newEdit, setPath } from './paths.ts'
import { REGEX_FUNCTIONS } from './regular-expressions.ts'
import { describeValue, stringify, textOf } from './stringify.ts'
import { STRING_FUNCTIONS } from './strings.ts'

const length: NativeFunction = (input, _args, { budget }) => {
  const value = plain(input)
  if (value === null) return 0
  if (typeof value === 'boolean') throw jqError(`${describeValue(value)} has no length`)
  if (typeof value === 'number') return Math.abs(value)
  if (typeof value !== 'string') return isList(value) ? value.length : value.size
  spendOnText(budget, value.length)
  return codePointCount(value)
}

function has(value: Json, key: Json, budget: Budget): boolean {
  if (value === null) return false
  if (typeof key === 'string') spendOnText(budget, key.length)
  if (isObject(value) && typeof key === 'string') return value.has(key)
  if (isList(value) && typeof key === 'number') return key > -1 && key < value.length
  throw jqError(`Cannot check whether ${kindOf(value)} has a ${kindOf(key)} key`)
}

function checkContains(whole: Json, part: Json, budget: Budget): boolean {
  if (kindOf(whole) === kindOf(part) && isTruthy(whole) === isTruthy(part)) return contains(whole, part, budget)
  throw jqError(`${describeValue(whole)} and ${describeValue(part)} cannot have their containment checked`)
}

const fromJson: NativeFunction = (input, _args, { budget }) => {
  if (typeof input !== 'string') throw jqError(`${describeValue(input)} only strings can be parsed`)
  spendOnText(budget, input.length)
  spend(budget, input.length >> 2)
  return parseOne(input, budget)
}

const toNumber: NativeFunction = (input, args, runtime) => {
  const value = typeof input === 'string' ? fromJson(input, args, runtime) : input
  if (kindOf(value) !== 'number') throw jqError(`${describeValue(input)} cannot be parsed as a number`)
  return value
}

const delpaths: NativeFunction = (input, [paths = null], { budget }) => {
  if (!isList(paths)) throw jqError('Paths must be specified as an array')
  const invalid = paths.find((path) => !isList(path))
  if (invalid !== undefined) throw jqError(`Path must be specified as array, not ${kindOf(invalid)}`)
  return deletePaths(input, paths.map(asPath), budget)
}

const VALUE_FUNCTIONS: NativeFunctions = {
  'length/0': length,
  'has/1': (input, [key], { budget }) => has(input, plain(key!), budget),
  'contains/1': (input, [part], { budget }) => checkContains(input, part!, budget),
  'inside/1': (input, [whole], { budget }) => checkContains(whole!, input, budget),
  'type/0': kindOf,
  'not/0': (input) => !isTruthy(input),
  'tostring/0': (input, _args, { budget }) => textOf(input, budget),
  'tonumber/0': toNumber,
  'tojson/0': (input, _args, { budget }) => stringify(input, budget),
  'fromjson/0': fromJson,
  'setpath/2': (input, [path, value], { budget }) => setPath(input, asPath(path!), value!, newEdit(budget)),
  'delpaths/1': delpaths,
}

function halt(exitCode: number, stderr: string): never {
  throw { exitCode, stderr } satisfies Halt
}

const PROCESS_FUNCTIONS: NativeFunctions = {
  'env/0': (_input, _args, { environment }) => environment,
  'input/0': (_input, _args, { nextInput }) => {
    const value = nextInput()
    if (value === undefined) throw jqError('break')
    return value
  },
  'input_filename/0': (_input, _args, { inputPosition }) => inputPosition().file,
  'input_line_number/0': (_input, _args, { inputPosition }) => inputPosition().line,
  'debug/0': (input, _args, { writeError, budget }) => {
    writeError(`${stringify(['DEBUG:', input], budget)}\n`)
    return input
  },
  'stderr/0': (input, _args, { writeError, budget }) => {
    writeError(textOf(input, budget))
    return input
  },
  'halt/0': () => halt(0, ''),
  'halt_error/1': (input, [status], { budget }) => {
    const code = plain(status!)
    if (typeof code !== 'number') throw jqError(`${describeValue(input)} halt_error/1: number required`)
    return halt(code & 0xff, typeof input === 'string' ? input : input === null ? '' : `${stringify(input, budget)}\n`)
  },
}

const NOT_MODELLED =
  'modulemeta/0 get_search_list/0 get_jq_origin/0 get_prog_origin/0 j0/0 j1/0 jn/2 y0/0 y1/0 yn/2 erf/0 erfc/0 gamma/0 lgamma/0 lgamma_r/0 tgamma/0 fma/3'

const unsupported = (name: string): readonly [string, NativeFunction] => [
  name,
  () => {
    throw notModelled(`the builtin ${name}`)
  },
]

export const NATIVE_FUNCTIONS: ReadonlyMap<string, NativeFunction> = new Map([
  ...[
    VALUE_FUNCTIONS,
    PROCESS_FUNCTIONS,
    COLLECTION_FUNCTIONS,
    STRING_FUNCTIONS,
    MATH_FUNCTIONS,
    DATE_FUNCTIONS,
    REGEX_FUNCTIONS,
  ].flatMap((table) => Object.entries(table)),
  ...NOT_MODELLED.split(' ').map(unsupported),
])
