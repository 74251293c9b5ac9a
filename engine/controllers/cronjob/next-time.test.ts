/** Expected times and messages are those of github.com/robfig/cron v3.0.1. */
import { expect, test } from 'vitest'
import { scheduleError } from '../../kinds/batch/cronjob/schedule.ts'
import { instantOf, timestamp } from '../../std/time.ts'
import { loadTimeZone } from '../../std/time-zone.ts'
import { nextTime } from './next-time.ts'

test.each([
  ['* * * *', 'expected exactly 5 fields, found 4: [* * * *]'],
  ['60 * * * *', 'end of range (60) above maximum (59): 60'],
  ['* * 0 * *', 'beginning of range (0) below minimum (1): 0'],
  ['* * * * 7', 'end of range (7) above maximum (6): 7'],
  ['5-1 * * * *', 'beginning of range (5) beyond end of range (1): 5-1'],
  ['*/0 * * * *', 'step of range should be a positive number: */0'],
  ['@never', 'unrecognized descriptor: @never'],
  ['@every 5', 'failed to parse duration @every 5: time: missing unit in duration "5"'],
  ['H * * * *', 'failed to parse int from H: strconv.Atoi: parsing "H": invalid syntax'],
])('rejects %s', (schedule, message) => expect(scheduleError(schedule)).toBe(message))

const inYear = (time: string): number => instantOf(`2026-${time}:00Z`)!

test.each([
  ['a step from a number', '0/5 * * * *', 'UTC', '01-05T09:31', '01-05T09:35'],
  ['a step larger than its field', '*/90 * * * *', 'UTC', '01-05T09:31', '01-05T10:00'],
  ['ranges and names', '30 8-18/2 * * MON-FRI', 'UTC', '01-09T19:00', '01-12T08:30'],
  ['either of two restricted day fields', '0 0 20 * fri', 'UTC', '01-05T09:00', '01-09T00:00'],
  ['a day wildcard with a step as restricted', '0 0 */10 * fri', 'UTC', '01-09T09:00', '01-11T00:00'],
  ['? as a wildcard', '0 0 ? * sun', 'UTC', '01-05T09:00', '01-11T00:00'],
  ['a later month', '0 0 1 mar *', 'UTC', '01-31T09:00', '03-01T00:00'],
  ['a descriptor', '@hourly', 'UTC', '01-05T09:30', '01-05T10:00'],
  ['an interval in whole seconds', '@every 120.9s', 'UTC', '01-05T09:30', '01-05T09:32'],
  ['a half-hour zone', '0 4 * * *', 'Asia/Kolkata', '01-05T09:30', '01-05T22:30'],
  ['a skipped local time', '30 2 * * *', 'Europe/Berlin', '03-28T12:00', '03-30T00:30'],
  ['a repeated local time', '30 2 * * *', 'Europe/Berlin', '10-25T00:30', '10-25T01:30'],
  ['a day without midnight', '0 12 * * sun', 'Asia/Beirut', '03-28T12:00', '04-05T09:00'],
])('handles %s', (_title, schedule, zone, after, next) => {
  expect(timestamp(nextTime(schedule, zone, inYear(after))!)).toBe(timestamp(inYear(next)))
})

test.each(['0 0 30 2 *', ', * * * *'])('%s is never due', (schedule) => {
  expect(nextTime(schedule, undefined, 0)).toBeUndefined()
})

test('only IANA names are time zones', () => {
  const valid = ['Europe/Berlin', 'UTC', 'Etc/GMT+5', 'US/Pacific', 'CET', 'America/Port-au-Prince']
  const invalid = ['Mars/Olympus', 'a b', 'europe/berlin', 'Europe/BERLIN', 'PST', '+01:00']
  expect([...valid, ...invalid].filter(loadTimeZone)).toEqual(valid)
})
