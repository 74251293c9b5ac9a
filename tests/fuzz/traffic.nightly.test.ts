/** Properties of the traffic model's solver, on random call graphs. */

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { boundedCache, getOrCompute } from '../../engine/std/cache.ts'
import { type Millis, seconds } from '../../engine/std/time.ts'
import { TRAFFIC_DEFAULTS, type TrafficSource } from '../../engine/traffic/settings.ts'
import { type TrafficState, withRate } from '../../engine/traffic/state.ts'
import { latencyQuantile, summarize, totalsOf } from '../../engine/traffic/statistics.ts'
import {
  randomRate,
  randomService,
  randomServices,
  randomSource,
  type Service,
  systemOfServices,
} from '../load/random-systems.ts'
import { runUntil, solveAt, startTraffic } from '../load/run-solver.ts'
import { fuzz } from './fuzz.ts'

const PHASE = seconds(5)

/** At the start of a phase, the rate changes and one Service is scaled, which stops its surplus Pods at once. */
const phase = fc.record({ rate: randomRate, over: fc.constantFrom(0, 2500), scaled: fc.nat(3), replicas: fc.nat(3) })
const histories = fc.record({
  services: randomServices,
  source: randomSource,
  phases: fc.array(phase, { maxLength: 3 }),
})
type History = typeof histories extends fc.Arbitrary<infer Value> ? Value : never

function run(services: readonly Service[], source: TrafficSource, until: Millis): TrafficState {
  const system = systemOfServices(services)
  return runUntil(startTraffic(system, source), system, until)
}

function play({ services, source, phases }: History, betweenPhases = (state: TrafficState) => state) {
  let state = run(services, source, PHASE)
  let now = PHASE
  let sent = (source.rate * PHASE) / 1000
  let previousRate = source.rate
  for (const { rate, over, scaled, replicas } of phases) {
    const system = systemOfServices(services.map((one, index) => (index === scaled ? { ...one, replicas } : one)))
    state = solveAt(withRate(betweenPhases(state), { name: 'users', rate, over }, now), system, now)
    now += PHASE
    state = runUntil(state, system, now)
    sent += (rate * PHASE + ((previousRate - rate) * over) / 2) / 1000
    previousRate = rate
  }
  return { state, now, sent }
}

const plays = boundedCache<string, ReturnType<typeof play>>(500)

/** The properties have one seed, so they get the same histories. */
function played(history: History) {
  const key = fc.stringify(history)
  return getOrCompute(plays, key, () => play(history))
}

const errorRate = (state: TrafficState, from: Millis, until: Millis) => summarize(state, 'users', from, until).errorRate

const numbersIn = (value: unknown): number[] => {
  if (typeof value === 'number') return [value]
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(numbersIn) : []
}

fuzz('every request is served, failed or in flight', histories, (history) => {
  const { state, now, sent } = played(history)
  const { served, failed, inFlight } = totalsOf(state, 'users', now)
  expect(Math.min(served, failed, inFlight)).toBeGreaterThanOrEqual(0)
  expect(Math.abs(served + failed + inFlight - sent)).toBeLessThanOrEqual(1e-9 * sent)
})

fuzz('no number is negative, infinite or NaN, and every failure has a cause', histories, (history) => {
  const { state, now } = played(history)
  const summary = summarize(state, 'users', 0, now)
  const numbers = numbersIn([state, summary, latencyQuantile(state, 'users', 0.99, 0, now)])
  expect(numbers.filter((number) => !Number.isFinite(number) || number < 0)).toEqual([])
  expect(summary.causes.filter(({ cause }) => !cause)).toEqual([])
})

fuzz('saving and loading changes nothing', histories, (history) => {
  const reloaded = play(history, (state) => JSON.parse(JSON.stringify(state)))
  expect(JSON.stringify(reloaded)).toBe(JSON.stringify(played(history)))
})

/** A few connections are placed by chance, which depends on the time and on the number of Pods. */
const withoutKeepAlive = <Client extends { keepAlive?: unknown }>({ keepAlive: _, ...client }: Client) => client
const balancedSource = randomSource.map(withoutKeepAlive)
const balancedServices = randomServices.map((services) =>
  services.map((service) => ({ ...service, calls: service.calls.map(withoutKeepAlive) })),
)

fuzz(
  'further intervals change the error rate of a minute by at most 5 points',
  fc.tuple(balancedServices, balancedSource, fc.integer({ min: 300, max: 5000 })),
  ([services, source, slice]) => {
    const end = seconds(60)
    const system = systemOfServices(services)
    let sliced = startTraffic(system, source)
    for (let now = slice; now < end; now += slice) sliced = solveAt(runUntil(sliced, system, now), system, now)
    const difference = errorRate(runUntil(sliced, system, end), 0, end) - errorRate(run(services, source, end), 0, end)
    expect(Math.abs(difference)).toBeLessThanOrEqual(0.05)
  },
)

/** Undefined if the queues still change after an hour. */
function steadyErrorRate(services: readonly Service[], source: TrafficSource): number | undefined {
  const state = run(services, source, seconds(3600))
  return state.changesAt === null ? errorRate(state, state.at, state.at + 1) : undefined
}

/** The solver accepts loads that differ by a thousandth, and retries multiply that. */
const SOLVER_PRECISION = 0.005

fuzz(
  'in a steady state, no Service serves more than its CPU allows',
  fc.tuple(randomService, randomSource.map(withoutKeepAlive)),
  ([service, source]) => {
    const errors = steadyErrorRate([service], source)
    fc.pre(errors !== undefined && source.rate > 0)
    const capacity = (service.replicas * service.cores * 1000) / service.cpu
    expect(1 - errors).toBeLessThanOrEqual(capacity / source.rate + SOLVER_PRECISION)
  },
)

fuzz(
  'a Service that every request calls, however often, serves no more than its CPU allows',
  fc.tuple(randomService, balancedSource, fc.constantFrom(1, 2, 5, 20), fc.nat(2), fc.constantFrom(undefined, 50)),
  ([service, source, perRequest, retries, concurrency]) => {
    fc.pre(source.rate > 0)
    const calls = [{ distance: 1, perRequest, retries, timeout: 2000 }]
    const front = { replicas: 2, cores: 64, cpu: 0.01, latency: 0, server: concurrency ? { concurrency } : {}, calls }
    const errors = errorRate(run([front, service], source, seconds(120)), seconds(60), seconds(120))
    const capacity = (service.replicas * service.cores * 1000) / service.cpu
    // Within the call's timeout, a queue can take two more seconds of work.
    expect(1 - errors).toBeLessThanOrEqual((capacity * 62) / 60 / (source.rate * perRequest) + SOLVER_PRECISION)
  },
)

const growth = fc.record({ replicas: fc.nat(2), cpuFactor: fc.constantFrom(1, 1.02, 1.25, 3), workers: fc.nat(3) })

fuzz(
  'in a steady state, more replicas, CPU or workers never give a single Service more errors',
  fc.tuple(randomService, balancedSource, growth),
  ([service, source, { replicas, cpuFactor, workers }]) => {
    // Responses with similar times are merged, so a timeout close to the time of an idle server cuts them imprecisely.
    const idleTime = service.cpu / Math.min(1, service.cores) + service.latency
    fc.pre((source.timeout ?? TRAFFIC_DEFAULTS.sourceTimeout) >= 2 * idleTime)
    const { concurrency } = service.server
    const larger = {
      ...service,
      replicas: service.replicas + replicas,
      cores: service.cores * cpuFactor,
      server: { ...service.server, ...(concurrency && { concurrency: concurrency + workers }) },
    }
    const before = steadyErrorRate([service], source)
    const after = steadyErrorRate([larger], source)
    fc.pre(before !== undefined && after !== undefined)
    expect(after).toBeLessThanOrEqual(before + SOLVER_PRECISION)
  },
)

test('more capacity in front of an overloaded dependency can give more errors, because less load is shed', () => {
  const web = { replicas: 1, cores: 0.5, cpu: 10, latency: 0, server: { queue: 10 }, calls: [{ distance: 1 }] }
  const database = { replicas: 1, cores: 1, cpu: 10, latency: 0, server: {}, calls: [] }
  const source = { name: 'users', url: 'http://web/', rate: 200, timeout: seconds(2) }
  expect(steadyErrorRate([web, database], source)).toBeCloseTo(0.75)
  expect(steadyErrorRate([{ ...web, replicas: 3 }, database], source)).toBeCloseTo(1)
})
