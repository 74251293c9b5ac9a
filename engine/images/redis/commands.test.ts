import { expect, test } from 'vitest'
import { executeCommand, formatRawReply, type RedisState } from './commands.ts'

/** Runs one command each second. */
function replies(...lines: string[]): string[] {
  let state: RedisState = { values: {}, settings: {} }
  return lines.map((line, second) => {
    const [next, reply] = executeCommand(state, line, second * 1000)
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

test('a key expires, unless a later SET clears its time to live', () => {
  expect(replies('SET a 1 EX 3', 'INCR a', 'TTL a', 'GET a', 'TTL a')).toEqual(['OK', '2', '1', '', '-2'])
  expect(replies('SET a 1 PX 1500', 'SET a 2', 'GET a', 'TTL a')).toEqual(['OK', 'OK', '2', '-1'])
  expect(replies('SET a 1', 'EXPIRE a 2', 'SET a 2 KEEPTTL', 'DBSIZE')).toEqual(['OK', '1', 'OK', '0'])
  expect(replies('SET a 1 EX 0')).toEqual(["ERR invalid expire time in 'set' command"])
})
