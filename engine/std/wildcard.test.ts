import { expect, test } from 'vitest'
import { matchesWildcard } from './wildcard.ts'

test.each([
  ['a.b', 'a.b', 'axb'],
  ['*.example.com', 'a.b.example.com', 'example.com'],
  ['ab*ba', 'abba', 'aba'],
  [`${'*a'.repeat(30)}*b`, `${'a'.repeat(60)}b`, 'a'.repeat(60)],
])('%s matches %s and not %s', (pattern, matching, other) => {
  expect([matchesWildcard(matching, pattern), matchesWildcard(other, pattern)]).toEqual([true, false])
})
