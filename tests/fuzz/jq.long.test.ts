/** jq ends with an exit code for every program and every input. */
import fc from 'fast-check'
import { expect } from 'vitest'
import { runJq } from '../helpers/run-jq.ts'
import { fuzz, mutations } from './fuzz.ts'

const DOCUMENT = '{"a":[1,{"b":"x😀"},null],"__proto__":{"2":1.0,"1":9007199254740993},"s":"a1 b\\u00e9"}'

const ATOMS =
  '. .. .a .s .[] .[]? .[-1] .[1:] .__proto__ null true 0 1 -1 1.5 1e999 nan "" "a" "%Y" "(a)|" [] {} [[]] ["a",0] $v @base64d @uri @csv @sh'.split(
    ' ',
  )

/** `_` stands for a filter. */
const FORMS = [
  ...'| , + - * / % == < // = |= += and'.split(' ').map((operator) => `(_ ${operator} _)`),
  ...[
    '[_]',
    '{(_): _}',
    '.[_]',
    '.[_:_]',
    '(_)?',
    '"\\(_)"',
    '(try (_) catch (_))',
    'if _ then _ else _ end',
    '(_ as [$v] ?// {a: $v} | _)',
    '(reduce (_) as $v (_; _))',
    '(foreach (_) as $v (_; _; _))',
    '(label $out | _, break $out)',
    '(def f(g): g | _; f(_))',
  ],
]

/** Loops have tests of their own: most random ones would run until the step limit. */
const CALLS = (JSON.parse(runJq(['-n', 'builtins']).out) as string[])
  .filter((name) => !/^(repeat|until|while|recurse|range|combinations|halt_error)\//.test(name))
  .map((name) =>
    name.replace(/\/(\d)/, (_all, arity) => (arity === '0' ? '' : `(${Array(Number(arity)).fill('_').join('; ')})`)),
  )

function filters(depth: number): fc.Arbitrary<string> {
  const atom = fc.constantFrom(...ATOMS)
  if (depth === 0) return atom
  const form = fc.oneof(
    atom,
    fc.constantFrom(...FORMS),
    fc.constantFrom(...CALLS).map((call) => `(_ | ${call})`),
  )
  return fc
    .tuple(form, fc.array(filters(depth - 1), { minLength: 5, maxLength: 5 }))
    .map(([text, parts]) => parts.reduce((filled, part) => filled.replace(/\b_\b/, () => part), text))
}

const SAMPLES = [
  '.a[] | select(.b? == "x") | {b, c: "\\(.b)!"}',
  'def f($x): . as {a: [$y]} | $x + $y; f(1) // 2',
  '.s | gsub("(?<d>[0-9])"; .d; "x") | @json "v\\(.)"',
  'reduce .a[] as $x (0; . + 1) | if . > 1 then todate else -. end',
]

const TOKENS = [...'.[]{}()|,:;"\\$?@#-', '\\(', '\\u', ' as ', 'def ', '?//', 'end']

function expectExitCode(program: string, input: string): void {
  const { code, out, err } = runJq(['-c', '--arg', 'v', 'a', '--', program], input)
  expect([0, 3, 5]).toContain(code)
  expect(out + err).not.toMatch(/undefined[,\]}\n]|\[object /)
}

fuzz('jq runs generated programs', filters(3), (program) => expectExitCode(program, DOCUMENT))

fuzz('jq runs or rejects mutated programs', mutations(SAMPLES, TOKENS), (program) => expectExitCode(program, DOCUMENT))

fuzz('jq reads or rejects mutated input', mutations([DOCUMENT], TOKENS), (input) => expectExitCode('.', input))

fuzz('jq preserves JSON values', fc.json(), (text) => {
  expect(JSON.parse(runJq(['.'], text).out)).toEqual(JSON.parse(text))
})
