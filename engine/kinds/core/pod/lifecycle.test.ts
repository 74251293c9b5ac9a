import { expect, test } from 'vitest'
import { isAlwaysPulled, preStopDoesWork, preStopSleepSeconds, secondsAllowedBy } from './lifecycle.ts'

const exec = (...command: readonly string[]) => ({ exec: { command } })

test.each([
  [undefined, 0, false],
  [{ sleep: { seconds: 10 } }, 10, false],
  [exec('sleep', '10'), 10, false],
  [exec('/bin/sleep', '0.5'), 0.5, false],
  [exec('/bin/bash', '-c', 'sleep  2m\n'), 120, false],
  [exec('sh', '-c', 'sleep 10; nginx -s quit'), 10, true],
  [exec('sh', '-c', 'sleep $DELAY'), 0, true],
  [exec('drain', '--max-sleep', '60'), 0, true],
  [exec('sh', '-c', 'sleep "10" || sleep 20'), 10, true],
  [exec('sleep', 'infinity'), 0, true],
  [{ httpGet: { port: 80 } }, 0, true],
])('the hook %j sleeps for %d seconds, and does other work: %s', (preStop, seconds, doesWork) => {
  expect(preStopSleepSeconds({ lifecycle: { preStop } })).toBe(seconds)
  expect(preStopDoesWork({ lifecycle: { preStop } })).toBe(doesWork)
})

test('fields that are left out have their defaults', () => {
  expect(secondsAllowedBy({ initialDelaySeconds: 5, periodSeconds: 0 })).toBe(25)
  expect(['web', 'web:latest', 'web:1'].map((image) => isAlwaysPulled({ image }))).toEqual([true, true, false])
})
