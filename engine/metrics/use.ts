/**
 * Container CPU and memory usage, computed on demand from each program's baseline, its arguments and the requests that
 * it served.
 *
 * Left out: disk and network usage; CPU contention between containers.
 */

import { milliOf } from '../api/quantity-units.ts'
import type { Container } from '../api/types.generated.ts'
import { habitOf, workFor } from '../images/habits.ts'
import { PERIOD } from '../images/request-period.ts'
import type { Process } from '../node/runtime/process.ts'
import type { Millis } from '../std/time.ts'

export interface Use {
  readonly milliCpu: number
  readonly bytes: number
}

const MEBIBYTE = 2 ** 20

/** The number of cores that a busy loop or `stress` keeps occupied. */
function busyCores({ program, argv, state }: Process): number {
  if (program === 'shell') return (state as { readonly isBusy?: true } | null)?.isBusy ? 1 : 0
  if (program !== 'stress') return 0
  const at = argv.findIndex((word) => /^(?:-c|--?cpus?)(?:=|$)/.test(word))
  return at < 0 ? 0 : Number(argv[at]!.split('=')[1] ?? argv[at + 1] ?? 0)
}

/** The requests served in the period that starts at `since`. */
const answeredIn = ({ answered }: Process, since: Millis): number => {
  if (!answered) return 0
  const ago = answered.since - since
  return ago === 0 ? answered.now : ago === PERIOD ? answered.before : 0
}

/** CPU usage excluding the cost of requests. */
const steadyMilliCpu = (instance: Process): number =>
  instance.milliCpu ?? habitOf(instance.program).idle + busyCores(instance) * 1000

function useOfProcess(instance: Process, since: Millis): Use {
  const { mebibytes } = habitOf(instance.program)
  const work = (answeredIn(instance, since) * workFor(instance.program) * 1000) / PERIOD
  return {
    milliCpu: steadyMilliCpu(instance) + work,
    bytes: Math.max(mebibytes * MEBIBYTE, instance.memory),
  }
}

export const sumOfUse = (uses: readonly Use[]): Use => ({
  milliCpu: uses.reduce((sum, { milliCpu }) => sum + milliCpu, 0),
  bytes: uses.reduce((sum, { bytes }) => sum + bytes, 0),
})

const mostOf = ({ resources }: Container, ofMachine: number): number => {
  const limit = resources?.limits?.cpu as string | undefined
  return Math.min(ofMachine, limit === undefined ? ofMachine : milliOf(limit))
}

/** A container's cumulative CPU time, in milliseconds. */
export function workOfContainer(
  spec: Container,
  processes: readonly Process[],
  age: Millis,
  ofMachine: number,
): Millis {
  const steady = processes.reduce((sum, instance) => sum + steadyMilliCpu(instance), 0)
  const requests = processes.reduce((sum, { program, answered }) => sum + (answered?.all ?? 0) * workFor(program), 0)
  return Math.min((steady * age) / 1000 + requests, (mostOf(spec, ofMachine) * age) / 1000)
}

/** A container's usage in the period that starts at `since`. CPU is capped by its limit and the node's capacity. */
export function useOfContainer(spec: Container, processes: readonly Process[], since: Millis, most: number): Use {
  const { milliCpu, bytes } = sumOfUse(processes.map((instance) => useOfProcess(instance, since)))
  return { milliCpu: Math.min(milliCpu, mostOf(spec, most)), bytes }
}

export const cpuText = (milliCpu: number): string => (milliCpu === 0 ? '0' : `${Math.round(milliCpu * 1_000_000)}n`)

export const memoryText = (bytes: number): string => `${Math.round(bytes / 1024)}Ki`
