import { expect, test } from 'vitest'
import { goPattern } from './go-pattern.ts'

/** The messages of Go 1.26. */
const INVALID_PATTERNS: Readonly<Record<string, string>> = {
  '(a': 'missing closing ): `(a`',
  'a)': 'unexpected ): `a)`',
  '*a': 'missing argument to repetition operator: `*`',
  'a|*': 'missing argument to repetition operator: `*`',
  'a**': 'invalid nested repetition operator: `**`',
  'x[': 'missing closing ]: `[`',
  '[b-a]': 'invalid character class range: `b-a`',
  '(?=a)': 'invalid or unsupported Perl syntax: `(?=`',
  '(?<=a)': 'invalid named capture: `(?<=a)`',
  '(?z)': 'invalid or unsupported Perl syntax: `(?z`',
  '(a)\\1': 'invalid escape sequence: `\\1`',
  '\\': 'trailing backslash at end of expression: ``',
}

test('invalid patterns get the error messages of Go', () => {
  for (const [source, message] of Object.entries(INVALID_PATTERNS))
    expect([source, goPattern(source)]).toEqual([source, { problem: `error parsing regexp: ${message}` }])
})

test('accepts valid Go patterns', () => {
  const valid = ['(?i)^a\\.b$', '[(*+?)]+', '(?P<year>\\d{4})-(?:x|y)*?', '\\(\\?=', '^$', '\\\\']
  for (const source of valid) expect([source, goPattern(source) instanceof RegExp]).toEqual([source, true])
})
