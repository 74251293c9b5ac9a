import { expect, test } from 'vitest'
import { compileRe2, type Re2 } from './re2.ts'

const compiled = (source: string): Re2 => compileRe2(source) as Re2

test.each([
  ['^(?i)(red|green)?$', 'RED', 'blue'],
  ['^a\\-\\_b$', 'a-_b', 'a-_b\n'],
  ['^[[:alpha:]]+\\z', 'abc', 'a1'],
  ['^[\\w-.]{2}\\pL$', '-.é', '-.1'],
  ['^(a+)+$', 'aaa', `${'a'.repeat(100)}b`],
])('%s has RE2 syntax', (source, matching, other) => {
  expect([matching, other].map(compiled(source).test)).toEqual([true, false])
})

test('finds matches as Go does', () => {
  expect(compiled('a*').findAll('baaac')).toEqual(['', 'aaa', ''])
  expect(['a12b3', 'ab'].map(compiled('\\d+').find)).toEqual(['12', undefined])
})

test.each([
  ['(a', 'missing closing ): `(a`'],
  ['(?!a)', 'invalid or unsupported Perl syntax: `(?!`'],
  ['(a)\\1', 'invalid escape sequence: `\\1`'],
  ['a{1001}', 'invalid repeat count: `{1001}`'],
])("rejects %s with Go's message", (source, message) => {
  expect(compileRe2(source)).toEqual({ problem: `error parsing regexp: ${message}` })
})
