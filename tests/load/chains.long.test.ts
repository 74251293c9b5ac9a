/** Rules for a server and its dependency that the recordings do not cover. */
import { describe, expect, test } from 'vitest'
import { seconds } from '../../engine/std/time.ts'
import type { TrafficSource } from '../../engine/traffic/settings.ts'
import { serverLoads, summarize } from '../../engine/traffic/statistics.ts'
import { type Service, systemOfServices } from './random-systems.ts'
import { runUntil, solveAt, startTraffic } from './run-solver.ts'

const IDLE: Service = { replicas: 1, cores: 1, cpu: 0.2, latency: 0, server: {}, calls: [] }
const USERS: TrafficSource = { name: 'users', url: 'http://web/', rate: 100 }
const END = seconds(60)

const chainOf = (web: Partial<Service>, database: Partial<Service>) =>
  systemOfServices([
    { ...IDLE, calls: [{ distance: 1 }], ...web },
    { ...IDLE, ...database },
  ])

describe('a caller with limited workers', () => {
  function run(server: Service['server'], database: Partial<Service>) {
    const system = chainOf({ server }, database)
    return summarize(runUntil(startTraffic(system, USERS), system, END), 'users', 0, END)
  }

  test.each([1, 10, 50])('serves what its overloaded dependency can, with %d of them', (concurrency) => {
    expect(run({ concurrency, queue: 10 }, { cpu: 20 }).errorRate).toBeCloseTo(0.5, 1)
  })

  test.each([1, 2, 4])('reaches a steady state with a busy dependency, with %d of them', (concurrency) => {
    const system = chainOf({ server: { concurrency } }, { cpu: 8 })
    const state = runUntil(startTraffic(system, USERS), system, seconds(600))
    expect(state.changesAt).toBeNull()
    expect(summarize(state, 'users', 0, seconds(600)).failed).toBe(0)
  })

  test('is rejected only by a dependency that has fewer workers', () => {
    const database = { latency: 80, server: { concurrency: 10, queue: 0 } }
    expect(run({ concurrency: 10 }, database).failed).toBe(0)
    expect(run({ concurrency: 20 }, database).errorRate).toBeGreaterThan(0.1)
  })
})

describe('a dependency that hangs for 8s', () => {
  function failedWith(web: Partial<Service>, source: Partial<TrafficSource>): number {
    const hung = chainOf(web, { server: { hungUntil: seconds(18) } })
    const state = solveAt(startTraffic(chainOf(web, {}), { ...USERS, ...source }), hung, seconds(10))
    return summarize(runUntil(state, hung, END), 'users', 0, END).failed
  }

  test.each([
    ['waits for a worker', { server: { concurrency: 20 } }],
    ['calls it ten times', { calls: [{ distance: 1, perRequest: 10 }] }],
  ])('delays a request that %s only once', (_name, web) => {
    expect(failedWith(web, { timeout: seconds(10) })).toBe(0)
    expect(failedWith(web, { timeout: seconds(5) })).toBeGreaterThan(250)
  })

  test('fails only the requests whose retries all time out before it ends', () => {
    expect(failedWith({}, { timeout: 3100, retries: 2 })).toBe(0)
    expect(failedWith({}, { timeout: 3100, retries: 1 })).toBeCloseTo(200)
  })

  test('makes each retry wait for the timeout of an optional call again', () => {
    const web = { calls: [{ distance: 1, timeout: seconds(2), optional: true }] }
    expect(failedWith(web, { timeout: 1500, retries: 1 })).toBeGreaterThan(490)
  })
})

test('retries with a backoff arrive after the outage has ended', () => {
  const up = chainOf({}, {})
  const down = chainOf({ replicas: 0 }, {})
  const failing = solveAt(startTraffic(up, { ...USERS, retries: 2, backoff: seconds(5) }), down, seconds(10))
  const recovered = solveAt(runUntil(failing, down, seconds(30)), up, seconds(30))
  const rateAt = (time: number) => serverLoads(runUntil(recovered, up, seconds(time)))[0].rate
  expect([31, 36].map(rateAt)).toEqual([300, 100])
})

test.each([
  ['retries', 40, { retries: 10 }],
  ['repeated calls', 22, { perRequest: 100, optional: true }],
])('a long chain in which %s multiply the rate has a finite load', (_name, length, call) => {
  const service = { ...IDLE, cpu: 0, calls: [{ distance: 1, ...call }] }
  const system = systemOfServices([...new Array(length - 1).fill(service), { ...IDLE, replicas: 0 }])
  const state = startTraffic(system, USERS)
  expect(Object.values(state.servers).filter(({ queue }) => !Number.isFinite(queue.rate + queue.workTime))).toEqual([])
  expect(summarize(state, 'users', 0, END).errorRate).not.toBeNaN()
})
