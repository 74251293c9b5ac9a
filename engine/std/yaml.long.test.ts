/** Expected values and messages are those of sigs.k8s.io/yaml v1.6.0. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { duplicateKeyErrors, formatYaml, parseYaml, splitYaml, type YamlReading } from './yaml.ts'

const read = (text: string, options?: YamlReading): unknown => {
  const parsed = parseYaml(text, options)
  return parsed.ok ? parsed.value : parsed.problem.fullMessage
}

test.each([
  ['[yes, off, "no", ~, Null, nULL]', [true, false, 'no', null, null, 'nULL']],
  [
    '[., e2, e123456, 1e999, +, 0x, 1:30, 2001-01-01]',
    ['.', 'e2', 'e123456', '1e999', '+', '0x', '1:30', '2001-01-01'],
  ],
  ['[0644, 0o17, 089, 0x1F, 0b11, 1_000, 1e3, .5, 1.]', [420, 15, 89, 31, 3, 1000, 1000, 0.5, 1]],
  ['a: 9223372036854775807', { a: 9223372036854775807n }],
  ['on: 1\n0x10: 2\n1.50: 3', { true: 1, 16: 2, 1.5: 3 }],
  ['a:\n  b: [\n"x",\ny1\n]\n', { a: { b: ['x', 'y1'] } }],
  ['a:\n  b: "one\ntwo\n\nthree"', { a: { b: 'one two\nthree' } }],
  [`a: 'it''s'\nb: "\\x41\\u00e9\\'\\_\\\n  c"`, { a: "it's", b: "Aé'\u00a0c" }],
  ['a:\tb\t# comment\nc: d#e', { a: 'b', c: 'd#e' }],
  ['a: >\n  b\n  c\n\n   d\ne: |+\n  f\n\ng: |2-\n   h\n', { a: 'b c\n\n d\n', e: 'f\n\n', g: ' h' }],
  ['a:\n- b\n-\n- c: d\n  e:\n? f\n: g', { a: ['b', null, { c: 'd', e: null }], f: 'g' }],
  ['[a: b, {c}, d:e]', [{ a: 'b' }, { c: null }, 'd:e']],
  ['- &m {a: 1}\n- {a: 2, <<: *m}\n- {<<: *m, a: 2}\n- <<: [{a: 3}, *m]', [{ a: 1 }, { a: 1 }, { a: 2 }, { a: 3 }]],
  ['[!!str 1, !!int "2", !Ref 3, ! 4, !!binary aGk=, !!binary /2k=]', ['1', 2, '3', '4', 'hi', '\ufffdi']],
  ['%YAML 1.1\n%TAG !e! tag:yaml.org,2002:\n--- !e!int "1"\n...\n--- 2', 1],
  ['{"a": "\\/\\ud83d\\ude00"}', { a: '/😀' }],
])('reads %j', (text, value) => expect(read(text)).toEqual(value))

test.each([
  ['a: b: c', 'mapping values are not allowed in this context'],
  ['a: 1\n b: 2\n', 'line 2: mapping values are not allowed in this context'],
  ['a:\n\tb: 1\n', 'line 2: found character that cannot start any token'],
  ['a: 1\n\tb: 1\n', 'line 2: found a tab character that violates indentation'],
  ['a: 1\nb\nc: 2\n', "line 3: could not find expected ':'"],
  ['a:\n    b: 1\n  c: 2\n', 'line 2: did not find expected key'],
  ['a: [b\nc: d\n', "line 1: did not find expected ',' or ']'"],
  ['a: "b\n', 'line 2: found unexpected end of stream'],
  ['a: "\\d"', 'found unknown escape character'],
  ['a: \x1b', 'control characters are not allowed'],
  ['a: *b', "unknown anchor 'b' referenced"],
  ['a: &a [*a]', "anchor 'a' value contains itself"],
  ['<<: 1', 'map merge requires map or sequence of maps as the value'],
  ['a: !!int b', 'cannot decode !!str `b` as a !!int'],
  ['a: .inf', 'json: unsupported value: +Inf'],
  ['a: {{ b }}', 'invalid map key: map[interface {}]interface {}{"b":interface {}(nil)}'],
  ['a: 1\na: 2', 'line 2: key "a" already set in map'],
])('rejects %j', (text, message) => expect(read(text)).toBe(message))

test('duplicate keys can be accepted and listed', () => {
  const text = 'a: 1\na: 2\nb: {c: 1, c: 2}\n'
  expect(read(text, { allowsRepeated: true })).toEqual({ a: 2, b: { c: 2 } })
  expect(duplicateKeyErrors(text)).toEqual(['line 2: key "a" already set in map', 'line 3: key "c" already set in map'])
})

test('for kustomize, "on" is a string and a merge keeps earlier keys', () => {
  expect(read('on: yes\n<<: {on: 1, b: true}', { keepsWords: true })).toEqual({ on: 'yes', b: true })
})

test('__proto__ is an ordinary key', () => {
  expect(Object.entries(read('__proto__: {a: 1}') as object)).toEqual([['__proto__', { a: 1 }]])
})

test.each(['\n', '\r\n'])('splits a stream with %j line ends', (lineEnd) => {
  expect(splitYaml('\ufeffa: |\n  x\n--- # c\n\n---\nb: 1\n--- c'.replaceAll('\n', lineEnd))).toEqual([
    { text: 'a: |\n  x\n', firstLine: 1 },
    { text: 'b: 1\n', firstLine: 6 },
    { text: ' c\n', firstLine: 7, onSeparatorLine: 'c' },
  ])
})

test('alias bombs are errors', () => {
  const levels = Array.from({ length: 12 }, (_, i) => `a${i + 1}: &a${i + 1} [${`*a${i}, `.repeat(9)}]`)
  expect(read(['a0: &a0 x', ...levels].join('\n'))).toBe('document contains excessive aliasing')
  expect(read(`- &a ${'x'.repeat(100_000)}\n${'- *a\n'.repeat(1000)}`)).toBe('document contains excessive aliasing')
})

test('deep nesting is an error, also through aliases', () => {
  const nested = (depth: number, inner: string): string => `${'['.repeat(depth)}${inner}${']'.repeat(depth)}`
  for (const text of [nested(20_000, ''), '- '.repeat(20_000), `- &a ${nested(900, '')}\n- ${nested(900, '*a')}`])
    expect(read(text)).toBe('exceeded max depth of 1000')
})

test('no text makes the reader throw', () => {
  const piece = fc.constantFrom(...' \n\t:-?,[]{}"\'\\#|>!%a1.', ': ', '- ', '&a ', '*a', '<<', '---', '\n  ')
  fc.assert(
    fc.property(fc.string({ unit: piece, maxLength: 30 }), (text) => typeof parseYaml(text).ok === 'boolean'),
    { numRuns: 2000 },
  )
})

test('strings that would be read as another type are quoted', () => {
  expect(formatYaml({ b: 'yes', a: '1', c: 'plain', d: '' })).toBe('a: "1"\nb: "yes"\nc: plain\nd: ""\n')
})

test('formatted values are read back unchanged', () => {
  const text = fc.string({ unit: fc.constantFrom(...' \n\t:-#"\'\\.e01_xXoé', 'a long run of words '), maxLength: 12 })
  fc.assert(
    fc.property(text, text, (first, second) => {
      const value = { list: [1, first, { three: null }], second, empty: {}, none: [] }
      expect(read(formatYaml(value))).toEqual(value)
    }),
    { numRuns: 2000 },
  )
})
