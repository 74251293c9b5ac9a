import { expect, test } from 'vitest'
import { isShortWord } from '../../model/objects/secrets.ts'
import { copiesOf } from './copies.ts'

const copies = (text, key = 'config') => copiesOf({ key, text })

test.each([
  ['a-b-c', true],
  ['a-b-cd', false],
  ['Marketing', true],
  ['production', false],
  ['10.0.0.1', true],
])('whether %s may occur by chance: %s', (text, expected) => expect(isShortWord(text)).toBe(expected))

test.each(['admin', '5432', 'a-b', 'disabled', 'RollingUpdate', 'encrypted'])('%s is too common to be masked', (text) =>
  expect(copies(text)).toEqual([]),
)

test('a common word is masked if it is a password', () => expect(copies('admin', 'password')).toContain('admin'))

test.each([
  ['a-b1', 'a-b1'],
  ['hunter', 'hunter'],
  [' hunter2\n', 'hunter2'],
  ['hunter2', 'aHVudGVyMg'],
  ['a b!c', 'a%20b!c'],
  ['a b*c', 'a+b%2Ac'],
  ["it's", "it''s"],
  ['ab,cd', 'ab\\,cd'],
  ['ab"cd', 'ab\\"cd'],
  ['ab<cd', 'ab\\u003ccd'],
  ['host: db.internal', 'db.internal'],
  ['{"a":{"b":"nested"}}', 'nested'],
  ['port = 5432\nhost = "db.internal";', 'db.internal'],
  ['file: |\n  host: db.internal', 'db.internal'],
  ['kind: Secret\ndata: {a: aHVudGVyMg==}', 'hunter2'],
  ['redis://me:hunter2@cache', 'hunter2'],
  ['Bearer a1b2c3d4e5f6', 'a1b2c3d4e5f6'],
])('the secret %j is recognised as %s', (text, copy) => expect(copies(text)).toContain(copy))

test.each([
  ['level: info\nport: 5432', 'info'],
  ['host=db.internal', 'db.internal'],
  ['use postgresql16', 'postgresql16'],
  ['use 2fa-provider', '2fa-provider'],
])('in %j, %s alone is no secret', (text, part) => expect(copies(text)).not.toContain(part))

test.each([
  [7, false],
  [8, true],
  [256, true],
  [257, false],
])('whether a password of %i characters is recognised inside base64: %s', (length, expected) => {
  const password = 'hunter2'.padEnd(length, '!')
  for (const user of ['bob', 'anna'])
    expect(copies(password).some((copy) => btoa(`${user}:${password}@db`).includes(copy))).toBe(expected)
})

test('a very long value is neither parsed nor escaped', () => {
  expect(copies(`host: db.internal\n# ${'. '.repeat(100_000)}`)).toHaveLength(2)
})
