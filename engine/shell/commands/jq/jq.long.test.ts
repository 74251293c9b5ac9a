/** The expected values are the output of jq 1.7.1. */

import { expect, test } from 'vitest'
import { lowerLimit } from '../../../../tests/helpers/limits.ts'
import { runJq } from '../../../../tests/helpers/run-jq.ts'
import { JQ_STEPS } from './limits.ts'

function expectOutputs(program: string, outputs: string): void {
  const { out, err } = runJq(['-nc', program])
  expect({ outputs: out.trim().replaceAll('\n', ' '), err }).toEqual({ outputs, err: '' })
}

test.each([
  [
    '{b: 1, "10": 2, "2": 3} | ., keys, (.b = 0), (del(.b) | .b = 4)',
    '{"b":1,"10":2,"2":3} ["10","2","b"] {"b":0,"10":2,"2":3} {"10":2,"2":3,"b":4}',
  ],
  ['{} | .constructor, has("toString"), .["__proto__"]', 'null false null'],
  [
    '{} | .__proto__.x = 1 | ., {}.x, . * {"__proto__": {y: 2}}',
    '{"__proto__":{"x":1}} null {"__proto__":{"x":1,"y":2}}',
  ],
  ['def constructor: 1; 2 as $__proto__ | {constructor: constructor, $__proto__}', '{"constructor":1,"__proto__":2}'],
  ['[{key: "__proto__", value: 1}] | from_entries | to_entries', '[{"key":"__proto__","value":1}]'],
  [
    'env.constructor, $ENV.toString, (try format("constructor") catch .)',
    'null null "constructor is not a valid format"',
  ],
])('key order and prototype keys: %s', expectOutputs)

test.each([
  [
    '9223372036854775807 | ., tostring, . + 0, . == 9223372036854775806',
    '9223372036854775807 "9223372036854775807" 9223372036854776000 false',
  ],
  [
    '1.10, 1e3, 0.00001, 0.0000001, 1.10 + 0, 1e17 * 1, 123456789e9 * 1, 1e-5 * 1',
    '1.10 1E+3 0.00001 1E-7 1.1 1e+17 123456789000000000 1e-05',
  ],
  ['"18446744073709551615" | tonumber', '18446744073709551615'],
  ['[1e1000, infinite, nan, -0], ([nan] == [nan]), (nan < 1)', '[1E+1000,1.7976931348623157e+308,null,-0] false true'],
  ['-5 | abs, . % 3, (. / 2 | round, rint, trunc)', '5 -2 -3 -2 -2'],
  [
    '10 | frexp, significand, logb, drem(.; 3), ldexp(.; 2), nextafter(.; 0), (2.5 | modf)',
    '[0.625,4] 1.25 3 1 40 9.999999999999998 [0.5,2]',
  ],
])('numbers: %s', expectOutputs)

test.each([
  ['{a: {b: 1, c: 2}, d: [1, 2]} | pick(.a.c, .d[1], .x)', '{"a":{"c":2},"d":[null,2],"x":null}'],
  ['[1, 2, 3, 4] | del(.[0, -1]), (.[] |= select(. > 2)), (.[1:3] = [0])', '[2,3] [3,4] [1,0,4]'],
  [
    '{a: [1, {b: 2}]} | [tostream] | ., fromstream(.[])',
    '[[["a",0],1],[["a",1,"b"],2],[["a",1,"b"]],[["a",1]],[["a"]]] {"a":[1,{"b":2}]}',
  ],
  ['try path(1 | .a) catch .', '"Invalid path expression near attempt to access element \\"a\\" of 1"'],
  ['{a: null} | (.a // .b) = 1', '{"a":null,"b":1}'],
  ['"a😀bc" | length, .[1:3], ("\\uffff" < "😀")', '4 "😀b" true'],
])('paths: %s', expectOutputs)

test.each([
  ['[[1], {a: 2}][] as [$x] ?// {a: $x} | $x', '1 2'],
  ['[label $out | range(9) | ., (select(. == 2) | break $out)]', '[0,1,2]'],
  ['[limit(3; repeat(1))], first(range(1e18)), any(range(1e18); . > 2)', '[1,1,1] 0 true'],
  ['def count: if . < 20000 then . + 1 | count else . end; 0 | count', '20000'],
  ['[range(20000)] | (.[] += 1) | add', '200010000'],
  [
    '["\\(1, 2)-\\(3, 4)"], [(1, 2) + (10, 20)], [{a: (1, 2), b: (3, 4)}]',
    '["1-3","2-3","1-4","2-4"] [11,12,21,22] [{"a":1,"b":3},{"a":1,"b":4},{"a":2,"b":3},{"a":2,"b":4}]',
  ],
  ['try (try 1 catch 2 | error("late")) catch .', '"late"'],
  ['[foreach (1, 2, 3) as $x (0; . + $x; [$x, .])]', '[[1,1],[2,3],[3,6]]'],
  ['try (error("left") // 1) catch .', '"left"'],
])('control flow: %s', expectOutputs)

test.each([
  ['"Web-1" | test("web"; "i"), test("W e b # name"; "x"), test(["WEB", "i"])', 'true true true'],
  ['"a\\nb" | test("a.b"; "s", "p"), test("^b")', 'false true false'],
  ['"a bbb cc" | [match("\\\\w+"; "l", "gl").string], [match("b*"; "gn").offset]', '["bbb","bbb","cc"] [2]'],
  ['"😀nginx:1.27" | match("[a-z]+").offset, capture("(?<name>\\\\w+):(?<tag>.*)")', '1 {"name":"nginx","tag":"1.27"}'],
  [
    '"a1b22" | gsub("(?<n>\\\\d+)"; "<\\(.n)>"), gsub(""; "-"), [splits("\\\\d")], [scan("([a-z])(\\\\d)")]',
    '"a<1>b<22>" "-a-1-b-2-2-" ["a","b","",""] [["a","1"],["b","2"]]',
  ],
  ['"a" * 18 + "!" | test("^(a+)+$"; "") | not', 'true'],
  [
    'try ("a" | test("(")) catch ., try ("a" | test("a"; "q")) catch .',
    '"Regex failure: end pattern with unmatched parenthesis" "q is not a valid modifier string"',
  ],
])('regular expressions: %s', expectOutputs)

test.each([
  ['"5 Jan 2026 09:07 PM" | strptime("%d %b %Y %I:%M %p") | ., mktime', '[2026,0,5,21,7,0,1,4] 1767647220'],
  [
    '1798761600 | strftime("%a %e %B %G-W%V-%u %j %U %-m %c"), todate',
    '"Fri  1 January 2026-W53-5 001 00 1 Fri Jan  1 00:00:00 2027" "2027-01-01T00:00:00Z"',
  ],
  ['"2024-02-29T23:59:59Z" | fromdate | gmtime', '[2024,1,29,23,59,59,4,59]'],
  [
    'try ("2026-01-05T09:00:00.5Z" | fromdate) catch .',
    '"date \\"2026-01-05T09:00:00.5Z\\" does not match format \\"%Y-%m-%dT%H:%M:%SZ\\""',
  ],
])('dates: %s', expectOutputs)

test.each([
  ['"aGk" | @base64d, (try ("a!" | @base64d) catch .)', '"hi" "string (\\"a!\\") is not valid base64 data"'],
  [
    '[1.0, "a\\"b", null] | @csv, @tsv, @sh, @html, @uri',
    '"1.0,\\"a\\"\\"b\\"," "1.0\\ta\\"b\\t" "1.0 \'a\\"b\' null" "[1.0,&quot;a\\\\&quot;b&quot;,null]" "%5B1.0%2C%22a%5C%22b%22%2Cnull%5D"',
  ],
])('formats: %s', expectOutputs)

test('an update does not change a value that an earlier update has duplicated', () => {
  expectOutputs('{a: {b: 1}} | (.a.b, .a) |= [., .] | .a[0].b = 0', '{"a":[{"b":0},{"b":[1,1]}]}')
  expectOutputs('{a: {b: 1}} | (.a.b, .a, .a.x.b) |= (numbers + 1, {x: ., y: .})', '{"a":{"x":{"b":3},"y":{"b":2}}}')
})

test.each([
  [['--stream', '-c', '.'], '{"a":[1]}', '[["a",0],1]\n[["a",0]]\n[["a"]]\n'],
  [['-nc', '$ARGS', '--arg', '__proto__', 'x', '--args', 'a'], '', '{"positional":["a"],"named":{"__proto__":"x"}}\n'],
  [['-nc', '--argjson', 'x', '{"code":1,"err":2}', '$x'], '', '{"code":1,"err":2}\n'],
  [['-Rnc', '[inputs]'], 'a\nb', '["a","b"]\n'],
  [['--raw-output0', '.[]'], '["a",1]', 'a\u00001\u0000'],
  [['-c', '.'], '{"2":9007199254740993,"1":1.0}', '{"2":9007199254740993,"1":1.0}\n'],
  [['-f', '/filter.jq'], '{"a":1}', '1\n'],
  [['input_line_number'], '1\n2\n', '1\n2\n'],
])('options: jq %j', (args, input, out) => {
  expect(runJq(args, input, { '/filter.jq': '# a comment\n.a' })).toEqual({ out, err: '', code: 0 })
})

test.each([
  ['{"a":1,}', 'Expected another key-value pair at line 1, column 8'],
  ['[1,', 'Unfinished JSON term at EOF at line 1, column 3'],
  ['['.repeat(100_000), 'Exceeds depth limit for parsing at line 1, column 257'],
])('invalid input %#', (input, message) => {
  expect(runJq(['.'], input)).toEqual({ out: '', err: `jq: parse error: ${message}\n`, code: 5 })
})

test('halt_error prints its input and sets the exit code', () => {
  expect(runJq(['-n', '1, ("stop" | halt_error(3)), 2'])).toEqual({ out: '1\n', err: 'stop', code: 3 })
})

test.each(['import "a" as a; 1', 'try (1 | lgamma)', '"1" | strptime("%U")'])(
  '%s is reported as not modelled',
  (program) => {
    expect(runJq(['-n', program])).toMatchObject({ err: expect.stringContaining('is not modelled'), code: 5 })
  },
)

const DOUBLED = 'reduce range(99) as $_ (0; [., .])'

test.each([
  ['range(1e18) | empty', 'steps'],
  [`${DOUBLED} | . == .`, 'steps'],
  ['def f: f; try f', 'nested function calls'],
  ['def f: [[[[[[f]]]]]]; f', 'suspended generators'],
  ['.[999999999] = 1', 'elements in a jq array'],
  ['[1] | until(false; . + .)', 'elements in a jq array'],
  ['"a" * 1e9', 'characters'],
  ['reduce range(1000) as $_ (0; [.])', 'levels of nesting in a jq value'],
  ['('.repeat(10_000), 'levels of nesting in a program'],
  ['"\\('.repeat(10_000), 'levels of nesting in a program'],
])('runaway program %# stops at a named limit', (program, limit) => {
  if (limit === 'steps') lowerLimit(JQ_STEPS, 100_000)
  expect(runJq(['-n', program])).toMatchObject({ err: expect.stringContaining(limit), code: 5 })
})

test('long chains of operators and pipes do not count as nesting', () => {
  expectOutputs(`0${' + 1'.repeat(10_000)}${' | .'.repeat(10_000)}`, '10000')
})
