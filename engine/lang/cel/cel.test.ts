import { expect, test } from 'vitest'
import { compile, isCompileFailure, LANGUAGE } from './cel.ts'
import { functionsOf } from './functions.ts'
import { DYN, typeOf, typeText } from './types.ts'
import { isErrorValue, jsonOfValue, valueOfJson } from './values.ts'
import '../../parts/extras.ts'

const FUNCTIONS = functionsOf(...LANGUAGE)

const compileText = (text: string) =>
  compile(text, { functions: FUNCTIONS, variables: { object: DYN, name: typeOf('string') } })

function evaluateText(text: string, object: object = {}): unknown {
  const program = compileText(text)
  if (isCompileFailure(program)) return program.problem
  const result = program.evaluateWithCost({ object: valueOfJson(object), name: 'web' })
  return isErrorValue(result) ? result.errorMessage : jsonOfValue(result)
}

test('expressions evaluate as on a real API server', () => {
  expect(evaluateText('7 / 2 + -7 % 3')).toBe(2)
  expect(evaluateText("object.list.filter(x, x > 1).map(x, string(x) + '!')", { list: [1, 2, 3] })).toEqual([
    '2!',
    '3!',
  ])
  expect(evaluateText("{'a': 1}.transformMap(k, v, v + 1)")).toEqual({ a: 2 })
  expect(evaluateText("object.?spec.?size.orValue('none')")).toBe('none')
  expect(evaluateText("'%s has %d: %s'.format([name, 2, ['a', 1.5]])")).toBe('web has 2: ["a", 1.500000]')
  expect(evaluateText("timestamp('2020-02-03T04:05:06Z') + duration('90m') > timestamp('2020-02-03T05:00:00Z')")).toBe(
    true,
  )
  expect(evaluateText("'a,b,c'.split(',', 2)")).toEqual(['a', 'b,c'])
})

test('logical operators absorb errors that cannot change the result', () => {
  expect(evaluateText('object.nope == 1 || name == "web"')).toBe(true)
  expect(evaluateText('object.nope == 1 && name == "web"')).toBe('no such key: nope')
  expect(evaluateText('[1, 2].exists(x, object.nope == x || x == 2)')).toBe(true)
  expect(evaluateText('1 / 0 == 1')).toBe('division by zero')
})

test('compile errors have the position and message of a real API server', () => {
  expect(evaluateText("name + 1 == 'x'")).toBe(
    "ERROR: <input>:1:6: found no matching overload for '_+_' applied to '(string, int)'\n | name + 1 == 'x'\n | .....^",
  )
  expect(evaluateText('nope && name.size() > 1')).toBe(
    "ERROR: <input>:1:1: undeclared reference to 'nope' (in container '')\n | nope && name.size() > 1\n | ^",
  )
  expect(evaluateText('name name name')).toBe(
    "ERROR: <input>:1:6: Syntax error: mismatched input 'name' expecting <EOF>\n | name name name\n | .....^",
  )
  expect(evaluateText("['a', 1] == []")).toBe(
    "ERROR: <input>:1:7: expected type 'string' but found 'int'\n | ['a', 1] == []\n | ......^",
  )
})

test('infers the result type at compile time', () => {
  const program = compileText("{'a': [name.size()]}")
  expect(isCompileFailure(program) ? program.problem : typeText(program.type)).toBe('map(string, list(int))')
})

test.each([
  "'ABC'.matches('^(?i)[[:alpha:]]+$')",
  String.raw`size(b'\000\xff') == 2 && b'\303\277' == b'ÿ' && size(br'\xff') == 4`,
  "timestamp('2024-07-01T12:00:00Z').getHours('Europe/Berlin') == 14",
  "timestamp('2024-01-01T12:00:00Z').getHours('Europe/Berlin') == 13",
  "timestamp('2024-01-01T12:00:00Z').getMinutes('-02:20') == 40",
  "optional.of(1) != null && duration('1s') != null",
])('%s is true', (expression) => expect(evaluateText(expression)).toBe(true))

test.each([
  '9007199254740993 != 9007199254740992 && 18446744073709551615u - 1u == 18446744073709551614u',
  "{1u: 'a'}[1u] == 'a' && {true: 1}[true] == 1 && dyn(1.0) in {1u: 2} && {1u: 1, 1u: 2}.size() == 1",
  "type(1) != type('a') && type(timestamp(0)) == google.protobuf.Timestamp && type(optional.none()) == optional_type",
  "{'a': null}.a == null && [null][0] == null",
  '[optional.none(), optional.of(1)].unwrapOpt() == [1] && optional.of(1).orValue(1 / 0) == 1',
  "[1].all(__proto__, {'constructor': __proto__}.constructor == 1) && !has(object.toString)",
  "string(duration('2562047h47m16.854775807s')) == '9223372036.854775807s'",
  "string(timestamp('2020-01-01T10:00:00+02:00') + duration('1h')) == '2020-01-01T11:00:00+02:00'",
  "'%.2f %.0f %e'.format([1234567.891, 2.5, 0.00012]) == '1,234,567.89 2 1.200000×10⁻⁰⁴'",
  "'abc'.replace('', 'x', 2) == 'xaxbc' && 'abc'.lastIndexOf('c', 3) == -1",
  "[b'b', b'a'].sort() == [b'a', b'b']",
])('%s holds as in cel-go', (expression) => expect(evaluateText(expression)).toBe(true))

test.each([
  ['9223372036854775807 + 1', 'integer overflow'],
  ['-9223372036854775808 % -1', 'integer overflow'],
  ['0u - 1u', 'unsigned integer overflow'],
  ["uint(double('NaN'))", 'unsigned integer overflow'],
  ["timestamp('9999-12-31T23:59:59Z') + duration('1s')", 'timestamp overflow'],
  ["duration('2000000h') + duration('2000000h')", 'integer overflow'],
  ["timestamp('2023-02-29T00:00:00Z')", 'invalid timestamp argument'],
  [String.raw`string(b'\xff')`, 'invalid UTF-8'],
  [String.raw`'\U00110000'`, 'invalid unicode code point'],
  ["double('NaN') < 1.0", 'NaN values cannot be ordered'],
  ["'%d'.format([1, 2])", 'too many arguments supplied to string.format (expected 1, got 2)'],
  ["'%f'.format([1])", 'fixed-point clause can only be used on doubles, was given int'],
  ["constructor('a')", "undeclared reference to 'constructor'"],
  ['object.constructor', 'no such key: constructor'],
])('%s fails with "%s"', (expression, message) => expect(evaluateText(expression)).toContain(message))
