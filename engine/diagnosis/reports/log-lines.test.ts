import { expect, test } from 'vitest'
import { isMinorLine, tellingLine, tellingLineWhileRunning } from './log-lines.ts'

test.each([
  [['bye', 'Error: no database', 'Error: no cache'], 'Error: no database'],
  [['at handleError (app.js:3:1)', 'TypeError: x is undefined'], 'TypeError: x is undefined'],
  [['bye', 'hello'], 'bye'],
  [[], undefined],
])('of the lines %j, newest first, %j tells why the program ended', (log, expected) => {
  expect(tellingLine(log)).toBe(expected)
})

test.each([
  [['GET / 503', 'waiting for peers'], 'waiting for peers'],
  [['WARN slow', 'connection refused'], 'connection refused'],
  [['GET / 503', 'hello'], 'GET / 503'],
])('of the lines %j of a running program, %j is quoted', (log, expected) => {
  expect(tellingLineWhileRunning(log)).toBe(expected)
})

test.each([
  ['level=warn msg="cannot read cache"', true],
  ['W0601 12:00:00 cannot read cache', true],
  ['E0601 12:00:00 cannot read cache', false],
  ['ERROR missing information', false],
  [`ERROR ${'x'.repeat(100)} run with debug for more`, false],
])('%j is below the level of an error: %s', (line, expected) => {
  expect(isMinorLine(line)).toBe(expected)
})
