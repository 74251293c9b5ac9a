import fc from 'fast-check'
import { expect } from 'vitest'
import { compile, FUNCTIONS } from '../../engine/api/expressions/cel-environment.ts'
import { isCompileFailure } from '../../engine/lang/cel/cel.ts'
import { DYN } from '../../engine/lang/cel/types.ts'
import { isErrorValue, jsonOfValue, valueOfJson } from '../../engine/lang/cel/values.ts'
import '../../engine/parts/extras.ts'
import { fuzz, HARD_WORDS, mutations } from './fuzz.ts'

const object = valueOfJson({ name: 'web', size: 3, items: [1, 'a', null, [2.5]], labels: { constructor: 'x' } })

function compileAndEvaluate(text: string): void {
  const program = compile(text, { variables: { object: DYN } })
  if (isCompileFailure(program)) return expect(program.problem).toMatch(/^ERROR: <input>:/)
  expect(program.cost({ max: 10, inside: () => undefined })).not.toBeLessThan(0)
  const result = program.evaluateWithCost({ object })
  expect(result).not.toBeUndefined()
  if (!isErrorValue(result)) JSON.stringify(jsonOfValue(result))
}

const VALUES = [
  ...'0 1 -1 2u 18446744073709551615u 9223372036854775807 -9223372036854775808 0.5 1e308 true null'.split(' '),
  ...'object object.name object.items object.labels object.missing [] {} [1,2] [[1],[]] {1u:2} int'.split(' '),
  ...[...HARD_WORDS, '', '%s %.2f', '(', '1h', '1Gi', '::1', '10.0.0.0/8', '1.2.3', '-01:00'].map(
    (word) => `'${word}'`,
  ),
  "['b', 'a']",
  "b'\\xff'",
  "double('NaN')",
  "duration('-1ns')",
  "timestamp('0001-01-01T00:00:00Z')",
  "timestamp('9999-12-31T23:59:59Z')",
  'optional.none()',
  'optional.of(1)',
  "quantity('1m')",
  "url('https://a/b?c=d')",
  "ip('::1')",
  "cidr('10.0.0.0/8')",
  "semver('1.0.0-a')",
  'format.uri()',
]

const OVERLOADS = [...FUNCTIONS.values()].flat().filter(({ name }) => /^[a-z]/.test(name))
const OPERATORS = '+ - * / % == != < >= in && ||'.split(' ')
const MACROS = 'all exists exists_one filter map sortBy optMap optFlatMap'.split(' ')
const PAIR_MACROS = 'all existsOne transformList transformMap transformMapEntry'.split(' ')

/** `dyn` gets every operand past the type checker. */
function expressions(depth: number): fc.Arbitrary<string> {
  const leaf = fc.constantFrom(...VALUES)
  if (depth === 0) return leaf
  const operand = expressions(depth - 1).map((text) => `dyn(${text})`)
  const body = fc.oneof(operand, fc.constantFrom('x', 'x == x', '{x: x}', '[x]'))
  const call = fc.tuple(fc.constantFrom(...OVERLOADS), operand, operand, operand, operand).map(([overload, ...all]) => {
    const args = all.slice(0, overload.parameterTypes.length)
    return overload.isMember ? `${args[0]}.${overload.name}(${args.slice(1)})` : `${overload.name}(${args})`
  })
  return fc.oneof(
    leaf,
    { arbitrary: call, weight: 6 },
    fc.tuple(operand, fc.constantFrom(...OPERATORS), operand).map((parts) => parts.join(' ')),
    fc
      .tuple(operand, operand)
      .chain(([a, b]) => fc.constantFrom(`${a}[${b}]`, `${a}[?${b}]`, `[${a}, ?${b}]`, `{${a}: ${b}}`)),
    fc.tuple(operand, fc.constantFrom(...MACROS), body).map(([range, name, step]) => `${range}.${name}(x, ${step})`),
    fc
      .tuple(operand, fc.constantFrom(...PAIR_MACROS), body)
      .map(([range, name, step]) => `${range}.${name}(i, x, ${step})`),
  )
}

const SAMPLES = [
  "object.items.filter(x, type(x) == int).map(x, x * 2) == [2] ? 'a' : 'b'",
  "has(object.labels.app) || object.?labels[?'app'].orValue('').matches('^a+$')",
  "'%s: %d'.format([object.name, object.size]).split(':', 2)[0].substring(1)",
  "{'a': [1u], ?'b': optional.none()}.transformMap(k, v, v.size() > 0, k)",
  "timestamp('2024-02-29T00:00:00+01:00') - duration('1.5h') < timestamp(0)",
  String.raw`size(b'\377' + bytes(r'''a\n''')) + size("\u00e9") // comment`,
]

const TOKENS = [...'()[]{}.,?:!-"\'\\', '\\U00110000', '0x', 'e9', ' in ', '.all(', 'has(', '\n']

fuzz(
  'CEL evaluates any call, operator or macro to a value or an error',
  fc.oneof(expressions(1), expressions(2)),
  compileAndEvaluate,
  3,
)
fuzz('CEL compiles or rejects a damaged expression', mutations(SAMPLES, TOKENS), compileAndEvaluate)
