import { expect, test } from 'vitest'
import { executeCommand, formatRawReply, type RedisState } from './commands.ts'

function replies(...lines: string[]): string[] {
  let state: RedisState = { values: {}, settings: {} }
  return lines.map((line) => {
    const [next, reply] = executeCommand(state, line)
    state = next
    return formatRawReply(reply)
  })
}

test('INCR is exact up to the end of int64', () => {
  expect(replies('SET n 9223372036854775806', 'INCR n', 'INCR n')).toEqual([
    'OK',
    '9223372036854775807',
    'ERR increment or decrement would overflow',
  ])
})

test('SET honours NX, XX and GET, whatever the key', () => {
  expect(
    replies('SET constructor 1 XX', 'SET constructor 2 NX', 'SET constructor 3 NX', 'SET constructor 4 GET'),
  ).toEqual(['', 'OK', '', '2'])
})
