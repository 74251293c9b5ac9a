/** The CPU and memory usage of a container as the metrics report it, and its quantity formats. */

import type { Machine } from '../node/machine-state.ts'
import { cpuUsage } from '../node/runtime/cpu-time.ts'
import { SYSTEM_MILLI_CPU, systemMemory } from '../node/runtime/node-usage.ts'
import { containerMemory, type RunningContainer } from '../node/runtime/usage.ts'
import type { Millis } from '../std/time.ts'

export interface ResourceUsage {
  readonly milliCpu: number
  readonly bytes: number
}

export const sumUsage = (usages: readonly ResourceUsage[]): ResourceUsage => ({
  milliCpu: usages.reduce((sum, { milliCpu }) => sum + milliCpu, 0),
  bytes: usages.reduce((sum, { bytes }) => sum + bytes, 0),
})

/** A container's usage in the period that starts at `since`. */
export const containerUsage = (machine: Machine, running: RunningContainer, since: Millis): ResourceUsage => ({
  milliCpu: cpuUsage(machine, running, since),
  bytes: containerMemory(running),
})

/** The usage of the operating system, the kubelet and the container runtime. */
export const systemUsageOf = (machine: Machine): ResourceUsage => ({
  milliCpu: SYSTEM_MILLI_CPU,
  bytes: systemMemory(machine),
})

export const withinCapacity = ({ capacity }: Machine, { milliCpu, bytes }: ResourceUsage): ResourceUsage => ({
  milliCpu: Math.min(milliCpu, capacity.milliCpu),
  bytes: Math.min(bytes, capacity.memoryBytes),
})

export const formatNanoCores = (milliCpu: number): string =>
  milliCpu === 0 ? '0' : `${Math.round(milliCpu * 1_000_000)}n`

export const formatKibibytes = (bytes: number): string => `${Math.round(bytes / 1024)}Ki`
