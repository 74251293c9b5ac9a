/** The kubelet's eviction thresholds and reservations, and the stored state of its eviction manager. */
import type { Millis } from '../../../std/time.ts'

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
