/** Limits how many runs of an Exploration go on at a time. Runs mostly wait, so by default their number follows the load of the machine. */
import { availableParallelism, cpus, freemem } from 'node:os'
import { performance } from 'node:perf_hooks'

export interface Slots {
  /** How many tasks may run now. */
  readonly count: () => number
  /** Tasks start by their priority, the highest first, and then in the order in which they arrive. */
  readonly use: <Result>(task: () => Promise<Result>, priority?: number) => Promise<Result>
  readonly close: () => void
}

const MAX_INITIAL_JOBS = 8
const MAX_DEFAULT_JOBS = 16
const SAMPLE_MS = 500
/** Below the first load there is room for another run, and above the second there is one too many. */
const LOW_LOAD = 0.8
const HIGH_LOAD = 0.95
const SPARE_MEMORY = 2 ** 30

type Times = readonly [busy: number, idle: number]

/** A container also sees the cores that it may not use, so their share of the time does not count as idle. */
export function coreTimes(cores = cpus(), usableCores = availableParallelism()): Times {
  const times = cores.map((cpu) => cpu.times)
  const busyCores = times.reduce((sum, { user, nice, sys }) => sum + user + nice + sys, 0)
  const idleCores = times.reduce((sum, core) => sum + core.idle, 0)
  const usableTime = (busyCores + idleCores) * Math.min(1, usableCores / cores.length)
  return [busyCores, usableTime - busyCores]
}

function busyAndIdleTimes(): readonly Times[] {
  const { active, idle } = performance.eventLoopUtilization()
  return [[active, idle], coreTimes()]
}

/** The function returns the load since its last call, where 1 is full: that of this thread or of the cores, whichever is higher. */
function loadMeter(): () => number {
  let last = busyAndIdleTimes()
  return () => {
    const before = last
    last = busyAndIdleTimes()
    const spent = last.map(([busy, idle], index) => [busy - before[index]![0], idle - before[index]![1]] as const)
    const load = Math.max(...spent.map(([busy, idle]) => busy / (busy + idle || 1)))
    return (process.availableMemory?.() ?? freemem()) < SPARE_MEMORY ? 1 : load
  }
}

/** With `jobs`, the number is fixed. */
export function openSlots(jobs: number | undefined, measureLoad = loadMeter()): Slots {
  const least = jobs ?? Math.min(MAX_INITIAL_JOBS, 2 * availableParallelism())
  const waiting: { readonly start: () => void; readonly priority: number }[] = []
  let count = least
  let running = 0
  function admit(): void {
    for (; running < count && waiting.length > 0; running++) waiting.shift()!.start()
  }
  function followLoad(): void {
    const load = measureLoad()
    if (load < LOW_LOAD && waiting.length > 0) count = Math.min(MAX_DEFAULT_JOBS, count + 1)
    if (load > HIGH_LOAD && running <= count) count = Math.max(least, count - 1)
    admit()
  }
  const timer = jobs === undefined ? setInterval(followLoad, SAMPLE_MS) : undefined
  async function use<Result>(task: () => Promise<Result>, priority = 0): Promise<Result> {
    await new Promise<void>((start) => {
      waiting.push({ start, priority })
      waiting.sort((one, other) => other.priority - one.priority)
      admit()
    })
    try {
      return await task()
    } finally {
      running--
      admit()
    }
  }
  return { count: () => count, use, close: () => clearInterval(timer) }
}
