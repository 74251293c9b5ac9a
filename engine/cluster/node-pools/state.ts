/**
 * The state and the facts of the node autoscaler and of node upgrades. Both run outside the nodes, as in a managed cluster.
 * They write through the API server. Their state is absent from the world until the fact `autoscaler/configured` or
 * `nodeUpgrade/requested`.
 */
import type { MachineSpecification } from '../../node/machine-state.ts'
import { getSorted, type Sorted } from '../../std/sorted.ts'
import { type Millis, minutes, seconds } from '../../std/time.ts'

export type MachineTemplate = Omit<MachineSpecification, 'name' | 'address'>

export interface AutoscaleTuning {
  /** The time from the request for a node until its kubelet starts. */
  readonly startup: Millis
  readonly unneededTime: Millis
  readonly utilizationThreshold: number
  readonly delayAfterAdd: Millis
}

/** Those of Cluster Autoscaler, except for `startup`, which depends on the cloud provider. */
export const AUTOSCALE_DEFAULTS: AutoscaleTuning = {
  startup: seconds(90),
  unneededTime: minutes(10),
  utilizationThreshold: 0.5,
  delayAfterAdd: minutes(10),
}

export interface AutoscaledPool extends AutoscaleTuning {
  readonly name: string
  readonly min: number
  readonly max: number
  /** One for each zone. */
  readonly templates: readonly MachineTemplate[]
  /** The machines that it starts with. They use the templates in turn. */
  readonly initialMachines: readonly string[]
}

export interface PoolMember {
  /** Indexes into `Autoscaler.pools`, and into the templates of that pool. */
  readonly pool: number
  readonly template: number
  /** Set until its Node first accepts Pods. */
  readonly requestedAt?: Millis
}

/** A node that is being scaled down. */
export interface Removal {
  readonly startedAt: Millis
  readonly isEmpty: boolean
}

/** All collections but `refusals` are keyed by the name of the node. */
export interface Autoscaler {
  readonly pools: readonly AutoscaledPool[]
  readonly scalesDown: boolean
  readonly members: Sorted<PoolMember>
  readonly unneededSince: Sorted<Millis>
  readonly unremovableUntil: Sorted<Millis>
  readonly removals: Sorted<Removal>
  /** Why a Pod triggers no scale-up, by its uid. */
  readonly refusals: Sorted<string>
  /** No scale-down starts before this time. */
  readonly cooldownUntil: Millis
  /** While the store has this revision, a scan before `until` would change nothing. */
  readonly idle: { readonly revision: number; readonly until: Millis }
}

export interface NodeUpgrade {
  /** The node that is being replaced, and the one that replaces it. */
  readonly node: string
  readonly surge: string
  readonly remaining: readonly string[]
  readonly phase: 'surging' | 'draining' | 'deleting'
  /** The uids of the Pods that were on the node when it was cordoned. A Pod that names the node would return for ever. */
  readonly pods?: readonly string[]
  /** The upgrade fails if it makes no progress until then. */
  readonly deadline: Millis
  /** The API server's answer to each eviction that it refused in the latest attempt, by the key of the Pod. */
  readonly refusals: Sorted<string>
  /** Why the upgrade has stopped. */
  readonly failure?: string
}

export type NodePoolFact =
  /** Starts the autoscaler, or replaces its pools. */
  | { readonly type: 'autoscaler/configured'; readonly pools: readonly AutoscaledPool[]; readonly scalesDown: boolean }
  | { readonly type: 'autoscaler/scaleDownEnabled' }
  | { readonly type: 'autoscaler/scanDue' }
  | { readonly type: 'autoscaler/drainDue'; readonly node: string }
  /** Replaces these nodes, one after another. */
  | { readonly type: 'nodeUpgrade/requested'; readonly nodes: readonly string[] }
  | { readonly type: 'nodeUpgrade/due' }

/** The time that the pool of a node needs to start another. Undefined if the node is in no autoscaled pool. */
export function poolStartupOf(autoscaler: Autoscaler | undefined, node: string): Millis | undefined {
  const member = autoscaler && getSorted(autoscaler.members, node)
  return member && autoscaler.pools[member.pool]!.startup
}
