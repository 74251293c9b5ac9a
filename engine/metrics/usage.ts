/**
 * Container CPU and memory usage, computed on demand from each program's baseline, its arguments and the requests that
 * it served.
 *
 * Left out: disk and network usage; CPU contention between containers.
 */

import { milliOf } from '../api/quantity-units.ts'
import type { Container } from '../api/types.generated.ts'
import { METRICS_PERIOD } from '../images/request-period.ts'
import { cpuTimePerRequest, usageProfileOf } from '../images/resource-usage.ts'
import type { Process } from '../node/runtime/process.ts'
import type { Millis } from '../std/time.ts'

export interface ResourceUsage {
  readonly milliCpu: number
  readonly bytes: number
}

const MEBIBYTE = 2 ** 20

/** The number of cores that a busy loop or `stress` keeps occupied. */
function busyCores({ program, argv, state }: Process): number {
  if (program === 'shell') return (state as { readonly isBusy?: true } | null)?.isBusy ? 1 : 0
  if (program !== 'stress') return 0
  const at = argv.findIndex((arg) => /^(?:-c|--?cpus?)(?:=|$)/.test(arg))
  return at < 0 ? 0 : Number(argv[at]!.split('=')[1] ?? argv[at + 1] ?? 0)
}

/** The requests served in the period that starts at `since`. */
const requestsIn = ({ answered }: Process, since: Millis): number => {
  if (!answered) return 0
  const ago = answered.since - since
  return ago === 0 ? answered.now : ago === METRICS_PERIOD ? answered.before : 0
}

/** CPU usage excluding the cost of requests. */
const steadyMilliCpu = (instance: Process): number =>
  instance.milliCpu ?? usageProfileOf(instance.program).idle + busyCores(instance) * 1000

function processUsage(instance: Process, since: Millis): ResourceUsage {
  const { mebibytes } = usageProfileOf(instance.program)
  const work = (requestsIn(instance, since) * cpuTimePerRequest(instance.program) * 1000) / METRICS_PERIOD
  return {
    milliCpu: steadyMilliCpu(instance) + work,
    bytes: Math.max(mebibytes * MEBIBYTE, instance.memory),
  }
}

export const sumUsage = (usages: readonly ResourceUsage[]): ResourceUsage => ({
  milliCpu: usages.reduce((sum, { milliCpu }) => sum + milliCpu, 0),
  bytes: usages.reduce((sum, { bytes }) => sum + bytes, 0),
})

const cpuCapOf = ({ resources }: Container, nodeMilliCpu: number): number => {
  const limit = resources?.limits?.cpu as string | undefined
  return Math.min(nodeMilliCpu, limit === undefined ? nodeMilliCpu : milliOf(limit))
}

/** A container's cumulative CPU time, in milliseconds. */
export function containerCpuTime(
  spec: Container,
  processes: readonly Process[],
  age: Millis,
  nodeMilliCpu: number,
): Millis {
  const steady = processes.reduce((sum, instance) => sum + steadyMilliCpu(instance), 0)
  const requests = processes.reduce(
    (sum, { program, answered }) => sum + (answered?.all ?? 0) * cpuTimePerRequest(program),
    0,
  )
  return Math.min((steady * age) / 1000 + requests, (cpuCapOf(spec, nodeMilliCpu) * age) / 1000)
}

/** A container's usage in the period that starts at `since`. CPU is capped by its limit and the node's capacity. */
export function containerUsage(
  spec: Container,
  processes: readonly Process[],
  since: Millis,
  nodeMilliCpu: number,
): ResourceUsage {
  const { milliCpu, bytes } = sumUsage(processes.map((instance) => processUsage(instance, since)))
  return { milliCpu: Math.min(milliCpu, cpuCapOf(spec, nodeMilliCpu)), bytes }
}

export const formatNanoCores = (milliCpu: number): string =>
  milliCpu === 0 ? '0' : `${Math.round(milliCpu * 1_000_000)}n`

export const formatKibibytes = (bytes: number): string => `${Math.round(bytes / 1024)}Ki`
