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
