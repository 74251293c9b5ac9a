import { expect, test } from 'vitest'
import { aFinding } from '../../model/fixtures.ts'
import { mentionedNames, mentionsKey } from './mentions.ts'

test.each([
  ['extra-7', { message: 'Secret default/extra-7 is missing' }, true],
  ['extra', { message: 'Secret default/extra-7 is missing' }, false],
  ['extra', { message: 'it needs extra.' }, true],
  ['a b', { message: 'Invalid value: "a b"' }, true],
  ['extra', { rule: 'not-ready', because: ['no extra'] }, true],
  ['extra', { because: ['no extra'] }, false],
])('whether %j is mentioned in %j: %s', (name, fields, expected) => {
  expect(mentionedNames(aFinding(fields))(name)).toBe(expected)
})

test('a key is mentioned in any case', () => {
  const finding = aFinding({ message: 'tls.secretName: Required value' })
  expect(['secretname', 'SecretName', 'host'].filter((key) => mentionsKey(finding, key))).toEqual([
    'secretname',
    'SecretName',
  ])
})
