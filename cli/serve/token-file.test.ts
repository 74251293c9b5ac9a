import { expect, test } from 'vitest'
import { readTokens } from './token-file.ts'

test('reads the token, user, UID and groups of each line', () => {
  const tokens = readTokens('abc,jane,42,"team-a, team-b"\r\n\nxyz,"O""Brien",\n', 'tokens.csv')
  expect(tokens.get('abc')).toEqual({ name: 'jane', uid: '42', groups: ['team-a', 'team-b', 'system:authenticated'] })
  expect(tokens.get('xyz')).toEqual({ name: 'O"Brien', groups: ['system:authenticated'] })
})

test('an invalid or incomplete line is reported with its number', () => {
  expect(() => readTokens('a,b,c\nabc,jane\n', 'tokens.csv')).toThrow('tokens.csv:2: expected token,user,uid')
  expect(() => readTokens('a,"b"c,d\n', 'tokens.csv')).toThrow('tokens.csv:1: invalid CSV')
})
