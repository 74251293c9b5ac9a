/**
 * The scheduler's timer events. A fact is a simulation event that is delivered to a component. Besides these, the
 * scheduler receives watch events and API responses.
 */
import type { Key } from '../api/object.ts'

export type SchedulerFact =
  /** Run a scheduling cycle for the next Pod. */
  | { readonly type: 'cycle/due' }
  /** Every second: move Pods whose backoff has expired to the active queue. */
  | { readonly type: 'backoff/flushed' }
  /** Every 30 seconds: retry Pods that have been unschedulable for five minutes. */
  | { readonly type: 'unschedulable/flushed' }
  /** Every second while an assumed Pod waits for its volumes. */
  | { readonly type: 'reservation/checked'; readonly pod: Key }

/** The timers that run while their queue is not empty. */
export type TimerType = Exclude<SchedulerFact['type'], 'reservation/checked'>
