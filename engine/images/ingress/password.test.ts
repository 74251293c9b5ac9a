import { expect, test } from 'vitest'
import { matchesHash } from './password.ts'

const PASSWORD = 'a long password with more than sixteen bytes: ä'

// The digests come from `openssl passwd` and `openssl dgst`.
test.each([
  '$apr1$abc$UL86bljwmpt3hIQ8iK2pv.',
  '$1$12345678$Wvz42B4cnISN13HqHTxAO/',
  '{SHA}5iovu2Eysl1rva9sVOZUnboFGLA=',
  `{PLAIN}${PASSWORD}`,
])('%s matches its password and no other', (hash) => {
  expect([PASSWORD, `${PASSWORD} `, ''].map((password) => matchesHash(password, hash))).toEqual([true, false, false])
})

test('a hash in an unknown format is not its own password', () => {
  expect(matchesHash('secret', 'secret')).toBe(false)
})
