/**
 * The data with which the definition of a cause says what may cure it, such as `{ remedy: 'replicas', count: 2 }`. The checker turns that
 * into changes of manifests (`engine/check/fixes/remedies/`), and repeats the failed run with each change to see whether it helps.
 */

import type { DomainType } from './domains.ts'

/**
 * A cause of which only the type is certain to be known. A detail that is left out restricts nothing. For example, a
 * cause without a container calls for a remedy in every container.
 */
export type WithOptionalDetails<Cause> = Cause extends { readonly type: string }
  ? Pick<Cause, 'type'> & Partial<Cause>
  : never

/** The details in which remedies of the same name differ, such as the number of replicas for the remedy `replicas`. */
export interface RemedyParameters {
  /** The number of replicas. */
  readonly count?: number
  /** The length of a sleep or of a grace period. */
  readonly seconds?: number
  /** It adds a budget or a hook, and does not change one that exists. */
  readonly isNew?: boolean
  /** The container has a preStop hook, which has to run within the grace period. */
  readonly coversHook?: boolean
  /** The widest domain over which the replicas are spread, and whether the scheduler must do so. */
  readonly domain?: DomainType | undefined
  readonly isRequired?: boolean
  /** How a rollout replaces the Pods. */
  readonly order?: 'rolling-update' | 'surge-first' | 'make-room-first'
  /** The handler of a readiness probe, and the port of one that only connects. */
  readonly handler?: 'of-liveness-probe' | 'tcp'
  readonly port?: number | undefined
}

/** Selects those of the checker's remedies that have all the given values. */
export interface WantedRemedy extends RemedyParameters {
  readonly remedy:
    | 'replicas'
    | 'autoscaled-replicas'
    | 'budget'
    | 'spreading'
    | 'strategy'
    | 'pre-stop-sleep'
    | 'grace-period'
    | 'readiness-probe'
  readonly container?: string | undefined
}

export const SECOND_REPLICA: WantedRemedy = { remedy: 'replicas', count: 2 }

/** Lets a rolling update stop an old Pod before it starts a new one. */
export const MAKE_ROOM: WantedRemedy = { remedy: 'strategy', order: 'make-room-first' }

/** A change whose size or container follows from a run. */
export type Adjustment =
  | { readonly type: 'cpu-limit' | 'cpu-request' | 'shallow-liveness-probe' }
  | { readonly type: 'memory-limit'; readonly container: string | undefined }
  /** `pods`: how many would have served the load. */
  | { readonly type: 'replicas' | 'max-replicas'; readonly pods: number }
  | { readonly type: 'pre-stop-sleep'; readonly seconds: number }

/** What a run with traffic has measured of the workload. */
export interface Demand {
  /** How many Pods would have served the load. It is 0 if that is not known. */
  readonly pods: number
  /** Its workers waited for another server. */
  readonly waits: boolean
}

/**
 * Proposes as many replicas as would have served the load. It proposes nothing if the workers wait for another server, because more Pods
 * would only send that server more calls.
 */
export const morePods = ({ pods, waits }: Demand): readonly Adjustment[] => (waits ? [] : [{ type: 'replicas', pods }])

/** The value to set in the field that the detector has named. */
export interface PolicyCure {
  readonly value: string
  /** The drawback that the owner has to accept. */
  readonly caveat: string
}
