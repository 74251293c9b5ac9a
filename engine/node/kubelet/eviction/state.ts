/**
 * The kubelet's resource settings and the state of its eviction manager. A machine with default settings and plenty of
 * free memory and disk has neither, and the eviction manager's code is not loaded for it.
 */

import { usageProfileOf } from '../../../images/resource-usage.ts'
import { sortedValues } from '../../../std/sorted.ts'
import type { Machine } from '../../machine-state.ts'
import type { NodeContext } from '../../node-context.ts'
import type { Pressure, ResourceSettings, ThresholdValue } from './types.ts'

export const MEBIBYTE = 2 ** 20

export const DEFAULT_SETTINGS: ResourceSettings = {
  thresholds: [
    { signal: 'memory.available', value: { bytes: 100 * MEBIBYTE } },
    { signal: 'nodefs.available', value: { fraction: 0.1 } },
    { signal: 'imagefs.available', value: { fraction: 0.15 } },
  ],
  transitionPeriod: 300_000,
  maxPodGraceSeconds: 0,
  imageGc: { high: 85, low: 80, minAge: 120_000, maxAge: 0 },
  reserved: { milliCpu: 0, memoryBytes: 0, ephemeralBytes: 0 },
}

export const settingsOf = ({ kubelet }: Machine): ResourceSettings => kubelet.resources ?? DEFAULT_SETTINGS

/** Upstream stores a percentage as a float32. */
export const bytesOf = (amount: ThresholdValue, capacity: number): number =>
  'bytes' in amount ? amount.bytes : Math.floor(capacity * Math.fround(amount.fraction))

const NO_PRESSURE: readonly Pressure[] = []

/** The node's current MemoryPressure and DiskPressure conditions. A kubelet restart clears them. */
export const pressureOn = ({ eviction, kubelet }: Machine): readonly Pressure[] =>
  eviction?.startedAt === kubelet.startedAt ? eviction.conditions : NO_PRESSURE

/** Makes the eviction manager compare the machine's usage with its thresholds after the current simulation event. */
export function requestUsageCheck(ctx: NodeContext): void {
  ctx.hasUsageGrown = true
}

/** Requests a usage check only for a program that uses at least 100 MiB. Smaller ones are unlikely to fill a node. */
export function checkUsageAfterStart(ctx: NodeContext, program: string): void {
  if (usageProfileOf(program).mebibytes >= 100) requestUsageCheck(ctx)
}

/** An image takes its compressed size plus its unpacked snapshot. */
export const UNPACKED_RATIO = 2.5

/**
 * The disk space that images use. It is 0 on a machine with `isStandIn`, which represents a node of the user's real
 * cluster, because the sizes of the user's images are unknown.
 */
export const imageBytes = ({ images, isStandIn }: Machine): number =>
  isStandIn ? 0 : sortedValues(images).reduce((sum, { sizeBytes }) => sum + sizeBytes, 0) * UNPACKED_RATIO

export function checkUsageAfterPull(ctx: NodeContext): void {
  if (imageBytes(ctx.machine) > ctx.machine.capacity.ephemeralBytes / 4) requestUsageCheck(ctx)
}
