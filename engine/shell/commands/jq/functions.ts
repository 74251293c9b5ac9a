/** jq's builtins: native functions on values, and a prelude of those defined in jq itself. */

import { byteLength } from '../../../std/byte-length.ts'
import { lazy } from '../../../std/cache.ts'
import { parseUnix, unixTimestamp } from '../../../std/time.ts'
import {
  compare,
  describeValue,
  isList,
  isObject,
  isTruthy,
  type Json,
  type JsonObject,
  jqError,
  keysOf,
  kindOf,
  stringify,
  textOf,
} from './json.ts'
import { applyOperator } from './operators.ts'
import { elementOf, indexesOf, type Path, setPath } from './paths.ts'
import { regularExpressionFunctions } from './regular-expressions.ts'
import { type Definition, parseDefinitions } from './syntax.ts'

export interface FunctionContext {
  readonly environment: Readonly<Record<string, string>>
  readonly unixSeconds: () => number
}

export type NativeFunction = (input: Json, args: readonly Json[], context: FunctionContext) => Json

function length(value: Json): Json {
  if (value === null) return 0
  if (typeof value === 'boolean') throw jqError(`${describeValue(value)} has no length`)
  if (typeof value === 'number') return Math.abs(value)
  if (typeof value === 'string') return [...value].length
  return isList(value) ? value.length : Object.keys(value as JsonObject).length
}

function keys(value: Json, sorted: boolean): readonly Json[] {
  if (isList(value)) return value.map((_item, at) => at)
  if (!isObject(value)) throw jqError(`${describeValue(value)} has no keys`)
  return sorted ? keysOf(value) : Object.keys(value)
}

function has(value: Json, key: Json): boolean {
  if (value === null && typeof key === 'string') return false
  if (isObject(value) && typeof key === 'string') return Object.hasOwn(value, key)
  if (isList(value) && typeof key === 'number') return key >= 0 && key < value.length
  throw jqError(`Cannot check whether ${kindOf(value)} has a ${kindOf(key)} key`)
}

function contains(whole: Json, part: Json): boolean {
  if (isObject(whole) && isObject(part))
    return Object.keys(part).every((key) => Object.hasOwn(whole, key) && contains(whole[key]!, part[key]!))
  if (isList(whole) && isList(part)) return part.every((item) => whole.some((other) => sameKindContains(other, item)))
  if (typeof whole === 'string' && typeof part === 'string') return whole.includes(part)
  if (kindOf(whole) !== kindOf(part))
    throw jqError(`${describeValue(whole)} and ${describeValue(part)} cannot have their containment checked`)
  return compare(whole, part) === 0
}

const sameKindContains = (whole: Json, part: Json): boolean => kindOf(whole) === kindOf(part) && contains(whole, part)

function listOf(value: Json, operation: string): readonly Json[] {
  if (!isList(value)) throw jqError(`${describeValue(value)} cannot be ${operation}, as it is not an array`)
  return value
}

/** The values that `.[]` iterates over. */
function itemsOf(value: Json): readonly Json[] {
  if (isList(value)) return value
  if (!isObject(value)) throw jqError(`Cannot iterate over ${describeValue(value)}`)
  return Object.values(value)
}

interface Keyed {
  readonly item: Json
  readonly key: Json
}

function sortByKeys(input: Json, sortKeys: Json, operation: string): readonly Keyed[] {
  const items = listOf(input, operation).map((item, at): Keyed => ({ item, key: (sortKeys as readonly Json[])[at]! }))
  return items.sort((a, b) => compare(a.key, b.key))
}

function groups(sorted: readonly Keyed[]): readonly (readonly Json[])[] {
  const found: Json[][] = []
  sorted.forEach(({ item, key }, at) => {
    const before = sorted[at - 1]
    if (before && compare(before.key, key) === 0) found.at(-1)!.push(item)
    else found.push([item])
  })
  return found
}

const extreme =
  (sign: 1 | -1): NativeFunction =>
  (input, [itemKeys]) => {
    const items = listOf(input, 'iterated over').map((item, at) => ({ item, key: (itemKeys as readonly Json[])[at]! }))
    if (items.length === 0) return null
    return items.reduce((best, next) => {
      const order = compare(next.key, best.key)
      return (sign > 0 ? order >= 0 : order < 0) ? next : best
    }).item
  }

function toNumber(value: Json): Json {
  if (typeof value === 'number') return value
  if (typeof value !== 'string') throw jqError(`${describeValue(value)} cannot be parsed as a number`)
  const number = Number(value)
  if (value.trim() !== '' && !Number.isNaN(number)) return number
  throw jqError(`Invalid numeric literal at EOF at line 1, column ${value.length} (while parsing '${value}')`)
}

function fromJson(value: Json): Json {
  if (typeof value !== 'string') throw jqError(`${describeValue(value)} only strings can be parsed`)
  try {
    return JSON.parse(value) as Json
  } catch {
    throw jqError(`Invalid JSON text (while parsing '${value}')`)
  }
}

const requireStrings = (input: Json, other: Json, message: string): readonly [string, string] => {
  if (typeof input !== 'string' || typeof other !== 'string') throw jqError(message)
  return [input, other]
}

const flat = (list: readonly Json[], depth: number): readonly Json[] =>
  list.flatMap((item) => (isList(item) && depth > 0 ? flat(item, depth - 1) : [item]))

function join(input: Json, separator: Json): Json {
  const piece = (item: Json): Json => (item === null ? '' : typeof item === 'object' ? item : textOf(item))
  const joined = itemsOf(input).reduce<Json>(
    (text, item) => applyOperator('+', text === null ? '' : applyOperator('+', text, separator), piece(item)),
    null,
  )
  return joined ?? ''
}

function indexes(input: Json, part: Json): Json {
  if (input === null) return null
  if (typeof input === 'string' && typeof part !== 'string') throw jqError(`Cannot index string with ${kindOf(part)}`)
  if (isObject(input)) throw jqError(`Cannot index object with ${kindOf(part)}`)
  if (typeof input !== 'string')
    return isList(part) ? indexesOf(input as readonly Json[], part) : indexesOf(input as readonly Json[], [part])
  const found: number[] = []
  const text = part as string
  for (let at = input.indexOf(text); at >= 0 && text !== ''; at = input.indexOf(text, at + 1)) found.push(at)
  return found
}

const entries = (input: Json): Json => keys(input, false).map((key) => ({ key, value: elementOf(input, key) }))

function fromUnixText(input: Json): Json {
  if (typeof input !== 'string') throw jqError('strptime/1 requires string inputs and arguments')
  const unix = parseUnix(input)
  if (unix === undefined) throw jqError(`date "${input}" does not match format "%Y-%m-%dT%H:%M:%SZ"`)
  return unix / 1000
}

function toUnixText(input: Json): Json {
  if (typeof input !== 'number') throw jqError('strftime/1 requires parsed datetime inputs')
  return unixTimestamp(Math.floor(input) * 1000)
}

const withString = (input: Json, run: (text: string) => Json): Json => {
  if (typeof input !== 'string') throw jqError('explode input must be a string')
  return run(input)
}

const numeric =
  (run: (number: number) => number): NativeFunction =>
  (input) => {
    if (typeof input !== 'number') throw jqError(`${describeValue(input)} number required`)
    return run(input)
  }

function implode(input: Json): Json {
  if (!isList(input)) throw jqError('implode input must be an array')
  const hasNonNumber = input.some((code) => typeof code !== 'number')
  if (hasNonNumber) throw jqError('Unicode codepoint must be numeric')
  return String.fromCodePoint(...(input as readonly number[]))
}

const lower = (text: string): string => text.replace(/[A-Z]/g, (char) => char.toLowerCase())
const upper = (text: string): string => text.replace(/[a-z]/g, (char) => char.toUpperCase())

const VALUE_FUNCTIONS: Readonly<Record<string, NativeFunction>> = {
  'length/0': length,
  'utf8bytelength/0': (input) => {
    if (typeof input !== 'string') throw jqError(`${describeValue(input)} only strings have UTF-8 byte length`)
    return byteLength(input)
  },
  'keys/0': (input) => keys(input, true),
  'keys_unsorted/0': (input) => keys(input, false),
  'has/1': (input, [key]) => has(input, key!),
  'contains/1': (input, [part]) => contains(input, part!),
  'inside/1': (input, [whole]) => contains(whole!, input),
  'type/0': kindOf,
  'not/0': (input) => !isTruthy(input),
  'to_entries/0': entries,
  'tostring/0': textOf,
  'tonumber/0': toNumber,
  'tojson/0': (input) => stringify(input),
  'fromjson/0': fromJson,
  'error/0': (input) => {
    throw jqError(input)
  },
  'error/1': (_input, [value]) => {
    throw jqError(value!)
  },
  'setpath/2': (input, [path, value]) => setPath(input, path as Path, value!),
  'env/0': (_input, _args, { environment }) => environment,
  'now/0': (_input, _args, { unixSeconds }) => unixSeconds(),
  'input_filename/0': () => null,
  'fromdate/0': fromUnixText,
  'fromdateiso8601/0': fromUnixText,
  'todate/0': toUnixText,
  'todateiso8601/0': toUnixText,
}

const ARRAY_FUNCTIONS: Readonly<Record<string, NativeFunction>> = {
  'sort/0': (input) => [...listOf(input, 'sorted')].sort(compare),
  '_sort_by/1': (input, [itemKeys]) => sortByKeys(input, itemKeys!, 'sorted').map(({ item }) => item),
  '_group_by/1': (input, [itemKeys]) => groups(sortByKeys(input, itemKeys!, 'grouped')),
  '_unique_by/1': (input, [itemKeys]) => groups(sortByKeys(input, itemKeys!, 'grouped')).map(([first]) => first!),
  '_min_by/1': extreme(-1),
  '_max_by/1': extreme(1),
  'reverse/0': (input) =>
    typeof input === 'string'
      ? [...input].reverse().join('')
      : input === null
        ? []
        : [...listOf(input, 'reversed')].reverse(),
  'flatten/0': (input) => flat(itemsOf(input), Number.POSITIVE_INFINITY),
  'flatten/1': (input, [depth]) => flat(itemsOf(input), depth as number),
  'join/1': (input, [separator]) => join(input, separator!),
  'indices/1': (input, [part]) => indexes(input, part!),
  'index/1': (input, [part]) => (indexes(input, part!) as readonly Json[] | null)?.[0] ?? null,
  'rindex/1': (input, [part]) => (indexes(input, part!) as readonly Json[] | null)?.at(-1) ?? null,
  'transpose/0': (input) => {
    const rows = input as readonly (readonly Json[])[]
    const width = Math.max(0, ...rows.map((row) => row.length))
    return Array.from({ length: width }, (_, at) => rows.map((row) => row[at] ?? null))
  },
}

const STRING_FUNCTIONS: Readonly<Record<string, NativeFunction>> = {
  'split/1': (input, [separator]) => {
    const [text, by] = requireStrings(input, separator!, 'split input and separator must be strings')
    return text === '' ? [] : text.split(by)
  },
  'startswith/1': (input, [start]) => {
    const [text, other] = requireStrings(input, start!, 'startswith() requires string inputs')
    return text.startsWith(other)
  },
  'endswith/1': (input, [end]) => {
    const [text, other] = requireStrings(input, end!, 'endswith() requires string inputs')
    return text.endsWith(other)
  },
  'ltrimstr/1': (input, [start]) =>
    typeof input === 'string' && typeof start === 'string' && input.startsWith(start)
      ? input.slice(start.length)
      : input,
  'rtrimstr/1': (input, [end]) =>
    typeof input === 'string' && typeof end === 'string' && end !== '' && input.endsWith(end)
      ? input.slice(0, -end.length)
      : input,
  'ascii_downcase/0': (input) => withString(input, lower),
  'ascii_upcase/0': (input) => withString(input, upper),
  'trim/0': (input) => withString(input, (text) => text.trim()),
  'explode/0': (input) => {
    if (typeof input !== 'string') throw jqError('explode input must be a string')
    return [...input].map((char) => char.codePointAt(0)!)
  },
  'implode/0': implode,
}

const MATH_FUNCTIONS: Readonly<Record<string, NativeFunction>> = {
  'floor/0': numeric(Math.floor),
  'ceil/0': numeric(Math.ceil),
  'round/0': numeric(Math.round),
  'sqrt/0': numeric(Math.sqrt),
  'fabs/0': numeric(Math.abs),
  'log/0': numeric(Math.log),
  'exp/0': numeric(Math.exp),
  'pow/2': (_input, [base, power]) => (base as number) ** (power as number),
  'infinite/0': () => Number.POSITIVE_INFINITY,
  'nan/0': () => Number.NaN,
  'isnan/0': (input) => Number.isNaN(input),
}

const NATIVE_FUNCTIONS: Readonly<Record<string, NativeFunction>> = {
  ...VALUE_FUNCTIONS,
  ...ARRAY_FUNCTIONS,
  ...STRING_FUNCTIONS,
  ...MATH_FUNCTIONS,
  ...regularExpressionFunctions,
}

export const nativeFunction = (name: string): NativeFunction | undefined =>
  Object.hasOwn(NATIVE_FUNCTIONS, name) ? NATIVE_FUNCTIONS[name] : undefined

const PRELUDE = `
def map(f): [.[] | f];
def select(f): if f then . else empty end;
def recurse: recurse(.[]?);
def recurse(f; condition): recurse(f | select(condition));
def values: select(. != null);
def nulls: select(. == null);
def booleans: select(type == "boolean");
def numbers: select(type == "number");
def strings: select(type == "string");
def arrays: select(type == "array");
def objects: select(type == "object");
def iterables: select(type == "array" or type == "object");
def scalars: select(type != "array" and type != "object");
def map_values(f): .[] |= f;
def add: reduce .[] as $item (null; . + $item);
def any: reduce .[] as $item (false; . or $item);
def all: reduce .[] as $item (true; . and $item);
def any(f): map(f) | any;
def all(f): map(f) | all;
def any(source; f): [source | f] | any;
def all(source; f): [source | f] | all;
def isempty(f): [limit(1; f)] == [];
def first(f): limit(1; f);
def last(f): reduce f as $item (null; $item);
def nth($at; f): last(limit($at + 1; f));
def first: .[0];
def last: .[-1];
def nth($at): .[$at];
def range($to): range(0; $to; 1);
def range($from; $to): range($from; $to; 1);
def range($from; $to; $by): $from | recurse(. + $by; if $by > 0 then . < $to else . > $to end)
  | select(if $by > 0 then . < $to else . > $to end);
def while(condition; f): def next: if condition then ., (f | next) else empty end; next;
def until(condition; f): def next: if condition then . else (f | next) end; next;
def repeat(f): def next: ., (f | next); next;
def sort_by(f): _sort_by(map([f]));
def group_by(f): _group_by(map([f]));
def unique_by(f): _unique_by(map([f]));
def unique: _unique_by(map(.));
def min_by(f): _min_by(map([f]));
def max_by(f): _max_by(map([f]));
def min: _min_by(map(.));
def max: _max_by(map(.));
def from_entries: reduce .[] as $entry ({}; . + {
  ($entry | if .key == null then .k // .name // .Name // .K // .Key else .key end
    | if type == "string" then . else tojson end):
  ($entry | if has("value") then .value else .Value end)});
def with_entries(f): to_entries | map(f) | from_entries;
def paths: path(..) | select(length > 0);
def paths(f): . as $whole | paths | select(. as $path | $whole | getpath($path) | f);
def leaf_paths: paths(scalars);
def delpaths($paths): reduce ($paths | sort | reverse)[] as $path (.; del(getpath($path)));
def in(whole): . as $key | whole | has($key);
def IN(source): any(source == .; .);
def IN(from; source): any(from == source; .);
def walk(f): . as $whole | if type == "object" then with_entries(.value |= walk(f)) | f
  elif type == "array" then map(walk(f)) | f else f end;
def combinations: if length == 0 then [] else .[0][] as $item | (.[1:] | combinations) as $rest | [$item] + $rest end;
def splits($pattern): splits($pattern; null);
def splits($pattern; $flags): split($pattern; $flags) | .[];
def match($pattern): _match($pattern; null) | .[];
def match($pattern; $flags): _match($pattern; $flags) | .[];
def capture($pattern): capture($pattern; null);
def capture($pattern; $flags): match($pattern; $flags)
  | [.captures | .[] | select(.name != null) | {key: .name, value: .string}] | from_entries;
def scan($pattern): _match($pattern; "g") | .[]
  | if (.captures | length) > 0 then [.captures | .[] | .string] else .string end;
def sub($pattern; replacement): sub($pattern; replacement; "");
def gsub($pattern; replacement): sub($pattern; replacement; "g");
def gsub($pattern; replacement; $flags): sub($pattern; replacement; $flags + "g");
def sub($pattern; replacement; $flags): . as $text
  | reduce _match($pattern; $flags)[] as $found ({at: 0, text: ""};
      ($found.captures | map(select(.name != null) | {key: .name, value: .string}) | from_entries | replacement) as $new
      | {at: ($found.offset + $found.length), text: (.text + $text[.at:$found.offset] + $new)})
  | .text + $text[.at:];
def ascii: [.] | implode;
`

const definitions = lazy(
  () => new Map(parseDefinitions(PRELUDE).map((one) => [`${one.name}/${one.parameters.length}`, one])),
)

/** Looks up a prelude function. The prelude is parsed on first use. */
export const preludeFunction = (name: string): Definition | undefined => definitions().get(name)
