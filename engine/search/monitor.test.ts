import { expect, test } from 'vitest'
import { deadlineOf, isActive, newMonitor, type Outage, observe, observeOutage } from './monitor.ts'

test('a deadline is missed only when nothing more happens at that instant', () => {
  const monitor = newMonitor({ is: 'eventually', within: 100, for: 0 }, 50)
  expect(deadlineOf(monitor)).toBe(150)
  expect(observe(monitor, 149, false, true)).toBe(false)
  expect(observe(monitor, 150, false)).toBe(false)
  expect(observe(monitor, 150, false, true)).toBe(true)
  expect(observe(monitor, 151, false)).toBe(true)
})

test('`eventually` is met when the condition has been true for long enough without a break', () => {
  const monitor = newMonitor({ is: 'eventually', within: 100, for: 30 }, 0)
  observe(monitor, 10, true)
  observe(monitor, 20, false)
  observe(monitor, 40, true)
  expect([isActive(monitor), deadlineOf(monitor)]).toEqual([true, 70])
  observe(monitor, 70, true)
  expect([isActive(monitor), deadlineOf(monitor)]).toEqual([false, Number.POSITIVE_INFINITY])
})

test('`when` has a new deadline each time that the condition becomes false', () => {
  const monitor = newMonitor({ is: 'when', within: 100 }, 0)
  observe(monitor, 10, false)
  observe(monitor, 90, true)
  observe(monitor, 100, false)
  expect(observe(monitor, 199, false, true)).toBe(false)
  expect(observe(monitor, 200, false, true)).toBe(true)
})

test('an outage lasts from the first false observation to the next true one', () => {
  const outages: Outage[] = []
  for (const [now, holds] of [true, false, false, true, true, false].entries())
    observeOutage(outages, now, holds, () => ({ from: now }))
  expect(outages).toEqual([{ from: 1, until: 3 }, { from: 5 }])
})
