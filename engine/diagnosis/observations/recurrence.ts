/** Recognises the common forms of a cron schedule. */

import type { Recurrence } from '../causes/observations/workloads.ts'

const MACROS: ReadonlyMap<string, string> = new Map([
  ['@hourly', '0 * * * *'],
  ['@daily', '0 0 * * *'],
  ['@midnight', '0 0 * * *'],
])

const isNumber = (field: string): boolean => /^\d+$/.test(field)

/** Undefined for any other form, such as one that restricts the days. */
export function recurrenceOf(schedule: string): Recurrence | undefined {
  const [minute = '', hour = '', ...days] = (MACROS.get(schedule) ?? schedule).trim().split(/\s+/)
  if (days.join(' ') !== '* * *') return undefined
  if (isNumber(hour) && minute === '*') return { type: 'each-minute-of-hour', hour: Number(hour) }
  if (isNumber(hour) && isNumber(minute))
    return { type: 'daily', time: `${hour.padStart(2, '0')}:${minute.padStart(2, '0')}` }
  if (hour !== '*') return undefined
  if (isNumber(minute)) return { type: 'hourly', minute: Number(minute) }
  const step = minute === '*' ? 1 : Number(/^\*\/(\d+)$/.exec(minute)?.[1])
  return 60 % step === 0 ? { type: 'minutes', step } : undefined
}
