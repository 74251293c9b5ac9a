/**
 * Gives the traffic model the settings of a recorded run, and pairs its figures with the real ones. k6 sent requests at
 * four rates, with and without a retry and keep-alive. The load of a run is a share of the server's capacity.
 *
 * The model gives a typical run, and not the spread between runs. It may merge response times that differ by up to 25 %
 * into their mean, so it is imprecise if a timeout lies within 25 % of the usual response time. The tests in
 * tests/fuzz/traffic.nightly.test.ts check general properties of the model on random call graphs.
 */
import { seconds } from '../../engine/std/time.ts'
import { latencyQuantile, summarize } from '../../engine/traffic/statistics.ts'
import type { Run, Setup } from './recording.ts'
import { runUntil, type System, startTraffic } from './run-solver.ts'

export interface Figures {
  /** Served requests, in percent of the capacity. */
  readonly throughput: number
  /** In percent of the requests. */
  readonly errorRate: number
  readonly medianMs: number
  readonly p99Ms: number
}

export interface Comparison {
  readonly run: Run
  readonly real: Figures
  readonly model: Figures
}

/** Those of the machine on which the runs were recorded. */
export const NODE_CORES = 2

function systemOf({ queue, waitMs, limitMillicores }: Setup, { requestCpuMs }: Run): System {
  return {
    graph: {
      // The real server's bound includes the request that it is handling.
      servers: { web: { node: 'node', pod: 'web', workload: 'Pod default/web', startedAt: 0, queue: queue - 1 } },
      handlers: { root: { server: 'web', cpu: requestCpuMs, latency: waitMs, memoryBytes: 0, calls: [] } },
      routes: { web: [{ share: 1, delay: 0, handler: 'root' }] },
      sources: { users: 'web' },
    },
    cpu: { web: { cores: limitMillicores / 1000, burstCores: NODE_CORES } },
  }
}

export function compareRun(setup: Setup, run: Run): Comparison {
  const system = systemOf(setup, run)
  const end = seconds(setup.seconds)
  const started = startTraffic(system, {
    name: 'users',
    url: 'http://web/',
    rate: run.requests / setup.seconds,
    timeout: setup.timeoutMs,
    retries: run.retries,
    ...(run.keepAlive && { keepAlive: {} }),
  })
  const state = runUntil(started, system, end)
  const latency = (quantile: number): number => latencyQuantile(state, 'users', quantile, 0, end)!.time
  const percentages = (failedShare: number): Pick<Figures, 'throughput' | 'errorRate'> => ({
    throughput: 100 * run.load * (1 - failedShare),
    errorRate: 100 * failedShare,
  })
  return {
    run,
    real: { ...percentages(1 - run.served / run.requests), medianMs: run.medianMs, p99Ms: run.p99Ms },
    model: {
      ...percentages(summarize(state, 'users', 0, end).errorRate),
      medianMs: latency(0.5),
      p99Ms: latency(0.99),
    },
  }
}

export const MAX_POINTS = 10
export const MAX_FACTOR = 2

/** The figures that are out of bounds. Latency counts only below capacity. */
export function missedFigures({ run, real, model }: Comparison): readonly (keyof Figures)[] {
  const isNear = (name: keyof Figures): boolean => Math.abs(real[name] - model[name]) <= MAX_POINTS
  const isWithinFactor = (name: keyof Figures): boolean =>
    Math.max(real[name] / model[name], model[name] / real[name]) <= MAX_FACTOR
  const shares = (['throughput', 'errorRate'] as const).filter((name) => !isNear(name))
  const latencies = (['medianMs', 'p99Ms'] as const).filter((name) => run.load < 1 && !isWithinFactor(name))
  return [...shares, ...latencies]
}
