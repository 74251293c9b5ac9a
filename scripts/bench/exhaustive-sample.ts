/** Estimates the CPU time of an exhaustive search from a seeded random sample of its items, in this process. */
import { createHash } from 'node:crypto'
import '../../engine/parts/index.ts'
import { withoutChecks } from '../../engine/check/checks/inputs/inputs.ts'
import { runCheck } from '../../engine/check/checks/run-check.ts'
import type { Scheduling } from '../../engine/check/checks/search/task.ts'
import { readManifests } from '../../engine/check/load/files/read-manifests.ts'
import type { Executor } from '../../engine/check/model/executor.ts'
import type { CheckResult } from '../../engine/check/model/results/check-result.ts'
import { sum } from '../../engine/std/lists.ts'

const SAMPLE_SEED = 1

interface Sample {
  /** The number of all items. With one fault an item is usually one run, and with more it can be many. */
  population: number
  /** The time of each sampled item. */
  readonly seconds: number[]
  /** The time of all items that were computed, including those that are not part of the sample. */
  spentSeconds: number
}

export interface Estimate {
  readonly seconds: number
  readonly standardError: number
  readonly items: number
  readonly sampledItems: number
}

export function timed<Result>(compute: () => Result): { readonly result: Result; readonly seconds: number } {
  const before = process.cpuUsage()
  const result = compute()
  const { user, system } = process.cpuUsage(before)
  return { result, seconds: (user + system) / 1e6 }
}

export function runCheckText(text: string, scheduling: Scheduling): CheckResult {
  const { manifests } = readManifests(text, 'check.yaml')
  const inputs = { manifests: withoutChecks(manifests), files: {}, findings: [] }
  return runCheck({ manifest: manifests[0]!, inputsOf: () => inputs, seed: 1, scheduling })
}

export function requireVerdict(name: string, { expectations }: CheckResult, expected: string): void {
  if (expectations.length === 0 || expectations.some(({ verdict }) => verdict !== expected))
    throw new Error(`${name}: expected the verdict ${expected}, but got ${JSON.stringify(expectations)}`)
}

/** Distinct, and in ascending order. */
function sampledIndexes(count: number, size: number): readonly number[] {
  const indexes = new Set<number>()
  for (let draw = 0; indexes.size < Math.min(size, count); draw++)
    indexes.add(createHash('sha256').update(`${SAMPLE_SEED}/${draw}`).digest().readUIntBE(0, 6) % count)
  return [...indexes].sort((one, other) => one - other)
}

/** Computes only a random sample of the items, and records it in `sample`. */
function samplingExecutor(sample: Sample, size: number): Executor {
  return {
    *results({ count, compute }) {
      sample.population = count
      let latest = -1
      for (const index of sampledIndexes(count, size)) {
        // In the whole search, a run forks from the one before it.
        if (index - 1 > latest) sample.spentSeconds += timed(() => compute(index - 1)).seconds
        const { result, seconds } = timed(() => compute(index))
        latest = index
        sample.seconds.push(seconds)
        sample.spentSeconds += seconds
        yield [index, result]
      }
    },
  }
}

/** `check` is a file whose Check holds. The estimate is the preparation, plus the mean time of an item times their number. */
export function estimateSearch(name: string, check: string, size: number, scheduling: Scheduling = {}): Estimate {
  const sample: Sample = { population: 0, seconds: [], spentSeconds: 0 }
  const sampled = timed(() => runCheckText(check, { ...scheduling, executor: samplingExecutor(sample, size) }))
  const { population, seconds, spentSeconds } = sample
  requireVerdict(name, sampled.result, seconds.length < population ? 'undecided' : 'held')
  // A search leaves out a number of faults that needs too many runs, and the estimate would then be far too low.
  const unsampled = sampled.result.faultCoverage?.cases?.at(-1)
  if (unsampled?.runs === 0) throw new Error(`${name}: the sample has no run with ${unsampled.faults} faults`)
  const mean = sum(seconds) / seconds.length
  const variance = sum(seconds.map((one) => (one - mean) ** 2)) / (seconds.length - 1)
  return {
    seconds: sampled.seconds - spentSeconds + mean * population,
    standardError: Math.sqrt(variance / seconds.length) * population,
    items: population,
    sampledItems: seconds.length,
  }
}
