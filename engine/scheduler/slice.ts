/**
 * The scheduler's serializable state: its cache, queue, nominations and reservations. It is immutable, and its handlers call it `slice`.
 * They read API objects from the informer cache through `view`.
 */

import type { Key } from '../api/object.ts'
import { emptySorted, type Sorted } from '../std/sorted.ts'
import { seconds } from '../std/time.ts'
import { emptySnapshot, type Snapshot } from './cache/snapshot.ts'
import type { Configuration } from './configuration.ts'
import type { Ranking } from './configured/batch.ts'
import { backoffOf } from './configured/profiles.ts'
import type { TimerType } from './fact.ts'
import type { Nominations } from './nominator.ts'
import type { Reservation } from './reservation.ts'
import { type BackoffLimits, EMPTY_QUEUE, type Queue } from './scheduling-queue.ts'
import type { Services } from './services.ts'

/** A preemption in progress. After the `pendingDeletions` have completed, the victim `last` is evicted. */
export interface Eviction {
  readonly pendingDeletions: number
  readonly last: { readonly key: Key; readonly uid: string }
  readonly node: string
}

/** Sends the Pods of some workloads to the first of `nodes` that may take them. See `cluster/steered-scheduler.ts`. */
export interface Steering {
  /** Their titles, such as `Deployment default/web`. */
  readonly workloads: readonly string[]
  readonly nodes: readonly string[]
  /** The preferences that a Pod states itself come first. */
  readonly followsPreferences: boolean
}

export interface Scheduler {
  /** Absent if the scheduler uses the defaults. */
  readonly configuration?: Configuration
  readonly steering?: Steering
  readonly snapshot: Snapshot
  readonly services: Services
  readonly queue: Queue
  readonly nominations: Nominations
  /** Index in the node order at which the next search starts. */
  readonly start: number
  /** By preemptor key. */
  readonly evictions: Sorted<Eviction>
  /** Pods in PreBind, by key. */
  readonly reservations: Sorted<Reservation>
  /** A DeviceClass has been observed, so extended resources may be backed by DRA. */
  readonly hasDeviceClasses?: true
  /** The previous Pod's node ranking, for opportunistic batching. */
  readonly ranking?: Ranking
  /** Which timers are pending. */
  readonly pendingTimers: Readonly<Record<TimerType, boolean>>
}

export const newScheduler = (configuration?: Configuration): Scheduler => ({
  ...(configuration && { configuration }),
  snapshot: emptySnapshot(),
  services: emptySorted(),
  queue: EMPTY_QUEUE,
  nominations: emptySorted(),
  start: 0,
  evictions: emptySorted(),
  reservations: emptySorted(),
  pendingTimers: { 'cycle/due': false, 'backoff/flushed': false, 'unschedulable/flushed': false },
})

const BACKOFF: BackoffLimits = { initial: seconds(1), max: seconds(10) }

export const backoffLimits = ({ configuration }: Pick<Scheduler, 'configuration'>): BackoffLimits =>
  configuration ? backoffOf(configuration, BACKOFF) : BACKOFF
