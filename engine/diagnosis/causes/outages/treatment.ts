/**
 * The terms in which a definition asks for a cure. They are only data, such as `{ remedy: 'replicas', count: 2 }`. The
 * checker turns them into changes of manifests (`engine/check/fixes/remedies/`), and a trial decides whether they help.
 */

import type { DomainType } from './domains.ts'

/**
 * A cause of which only the type is certain to be known. A detail that is left out restricts nothing. For example, a
 * cause without a container calls for a remedy in every container.
 */
export type WithOptionalDetails<Cause> = Cause extends { readonly type: string }
  ? Pick<Cause, 'type'> & Partial<Cause>
  : never

/** What tells the remedies of one name apart. */
export interface RemedyParameters {
  /** The number of replicas. */
  readonly count?: number
  /** The length of a sleep or of a grace period. */
  readonly seconds?: number
  /** It adds a budget or a hook, and does not change one that exists. */
  readonly isNew?: boolean
  /** A preStop hook runs within the grace period. */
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

/** More Pods of a server whose workers wait for another server would only send that one more calls, so it gets none. */
export const morePods = ({ pods, waits }: Demand): readonly Adjustment[] => (waits ? [] : [{ type: 'replicas', pods }])

/** The value to set in the field that the detector has named. */
export interface PolicyCure {
  readonly value: string
  /** The drawback that the owner has to accept. */
  readonly caveat: string
}
