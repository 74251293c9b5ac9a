/**
 * The types of the faults that can be injected into a simulated cluster, such as a node crash or a network partition.
 */
import { type Millis, minutes } from '../../std/time.ts'

export type TargetType =
  | 'node'
  | 'set of managed nodes'
  | 'pair of nodes'
  | 'Pod'
  | 'controller'
  | 'control plane component'
  | 'cloud provider'
  | 'cloud instance'
  | 'Pod or node'
  | 'cluster DNS'
  | 'registry'
  | 'worker node'

export const CLUSTER_DNS = 'dns'

export const ALL_REGISTRIES = 'all'

/** The fields that only some kinds of fault have. */
export const FAULT_PARAMETERS = ['all', 'container', 'delay', 'notice'] as const

export type FaultParameter = (typeof FAULT_PARAMETERS)[number]

/** The notice is that of Amazon EC2. */
export const FAULT_DEFAULTS: Readonly<Record<'delay' | 'notice', Millis>> = { delay: 500, notice: minutes(2) }

/** Everything about a fault except its name. */
export interface FaultSettings {
  /** A name, a Pod as `namespace/name`, or two nodes as `node-1 node-2`. */
  readonly target: string
  /** The time until the fault ends. It is 0 for a fault that has no duration. */
  readonly duration: Millis
  /** A label selector hits every Pod or node that matches, and not only the first. */
  readonly all?: boolean | undefined
  /** The only container of the Pod that is hit. */
  readonly container?: string | undefined
  /** What `NetworkDelay` adds to each request. */
  readonly delay?: Millis | undefined
  /** For `SpotReclaim`, the time until the node is removed. `duration` counts from then. */
  readonly notice?: Millis | undefined
  /** Set if the target was the first of several that match a label selector. */
  readonly firstOf?: { readonly selector: string; readonly count: number }
}
