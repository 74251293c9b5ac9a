/**
 * The scheduler's part of the world: what it knows, who waits, and what it has promised. Plain data.
 */

import type { Key } from '../api/object.ts'
import { emptySorted, type Sorted } from '../std/sorted.ts'
import { seconds } from '../std/time.ts'
import { emptySnapshot, type Snapshot } from './cache/snapshot.ts'
import type { Configuration } from './configuration.ts'
import { backoffOf } from './configured/profiles.ts'
import type { Ranking } from './configured/ranking.ts'
import type { Clock } from './fact.ts'
import type { Nominations } from './nominations.ts'
import { type BackoffLimits, EMPTY_QUEUE, type Queue } from './queue.ts'
import type { Reservation } from './reserving.ts'
import type { Services } from './services.ts'

/** Others are being made to leave for a Pod: all but the last one have been asked, and are awaited. */
export interface Eviction {
  readonly awaited: number
  readonly last: { readonly key: Key; readonly uid: string }
  readonly node: string
}

export interface Scheduler {
  /** Absent where nobody has told it anything: all defaults. */
  readonly configuration?: Configuration
  readonly snapshot: Snapshot
  readonly services: Services
  readonly queue: Queue
  readonly nominations: Nominations
  /** Where in the order of nodes the next search begins. */
  readonly start: number
  /** By the key of the Pod that others leave for. */
  readonly evictions: Sorted<Eviction>
  /** By the key of the Pod that will be bound when it has its volumes. */
  readonly reservations: Sorted<Reservation>
  /** Some class of devices is known, which may serve what Pods want of nodes. */
  readonly classes?: true
  /** What the Pod before has left for one just like it. */
  readonly ranking?: Ranking
  /** Which of its own facts are on their way. */
  readonly coming: Readonly<Record<Clock, boolean>>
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
  coming: { 'cycle/due': false, 'backoff/flushed': false, 'unschedulable/flushed': false },
})

const BACKOFF: BackoffLimits = { first: seconds(1), longest: seconds(10) }

export const backoffLimits = ({ configuration }: Pick<Scheduler, 'configuration'>): BackoffLimits =>
  configuration ? backoffOf(configuration, BACKOFF) : BACKOFF
