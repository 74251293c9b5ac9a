/**
 * The kubelet's resource settings and the state of its eviction manager. A machine with default settings and plenty of
 * free memory and disk has neither, and the eviction manager's code is not loaded for it.
 */
import { usageProfileOf } from '../../../images/resource-usage.ts'
import { part } from '../../../std/part.ts'
import { sortedValues } from '../../../std/sorted.ts'
import type { Millis } from '../../../std/time.ts'
import type { Machine } from '../../machine-state.ts'
import type { NodeContext } from '../../node-context.ts'

export const evictionManager = part<typeof import('./manager.ts')>('programs')

export const MEBIBYTE = 2 ** 20

/** A number of bytes, or a fraction of the capacity. */
export type ThresholdValue = { readonly bytes: number } | { readonly fraction: number }

export type Signal = 'memory.available' | 'allocatableMemory.available' | 'nodefs.available' | 'imagefs.available'

export interface Threshold {
  readonly signal: Signal
  readonly value: ThresholdValue
  /** Set for a soft threshold. */
  readonly gracePeriod?: Millis
  readonly minimumReclaim?: ThresholdValue
}

export interface ResourceSettings {
  readonly thresholds: readonly Threshold[]
  readonly transitionPeriod: Millis
  readonly maxPodGraceSeconds: number
  readonly imageGc: { readonly high: number; readonly low: number; readonly minAge: Millis; readonly maxAge: Millis }
  /** The sum of kubeReserved and systemReserved. */
  readonly reserved: { readonly milliCpu: number; readonly memoryBytes: number; readonly ephemeralBytes: number }
}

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

export type PressureType = 'MemoryPressure' | 'DiskPressure'

export interface Pressure {
  readonly type: PressureType
  /** The end of the transition period, once no threshold is met any more. */
  readonly endsAt?: Millis
}

export interface ImageRecord {
  readonly detectedAt: Millis
  /** Absent while a container uses the image. */
  readonly unusedSince?: Millis
}

export interface EvictionState {
  /** The start time of the kubelet that this state belongs to. A restart forgets it. */
  readonly startedAt: Millis
  /** When each threshold that is met was first observed, by its key. */
  readonly observed: Readonly<Record<string, Millis>>
  readonly conditions: readonly Pressure[]
  /** By digest. */
  readonly images: Readonly<Record<string, ImageRecord>>
  /** The number of consecutive image garbage collections that freed too little. */
  readonly imageGcFailures: number
  /** When the next `resources/measured` is scheduled. */
  readonly dueAt?: Millis
}

const NO_PRESSURE: readonly Pressure[] = []

export const pressureOn = ({ eviction, kubelet }: Machine): readonly Pressure[] =>
  eviction?.startedAt === kubelet.startedAt ? eviction.conditions : NO_PRESSURE

/** Asks for the machine's usage to be compared with its thresholds when the current fact has been handled. */
export function requestUsageCheck(ctx: NodeContext): void {
  ctx.hasUsageGrown = true
}

/** Ordinary Pods are too small to fill a node, so starting one costs no measurement. */
export function checkUsageAfterStart(ctx: NodeContext, program: string): void {
  if (usageProfileOf(program).mebibytes >= 100) requestUsageCheck(ctx)
}

/** An image takes its compressed size plus its unpacked snapshot. */
export const UNPACKED_RATIO = 2.5

/** On a stand-in node, the sizes of images are guesses and do not count. */
export const imageBytes = ({ images, isStandIn }: Machine): number =>
  isStandIn ? 0 : sortedValues(images).reduce((sum, { sizeBytes }) => sum + sizeBytes, 0) * UNPACKED_RATIO

export function checkUsageAfterPull(ctx: NodeContext): void {
  if (imageBytes(ctx.machine) > ctx.machine.capacity.ephemeralBytes / 4) requestUsageCheck(ctx)
}
