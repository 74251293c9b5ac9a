/**
 * The types of the faults that can be injected into a simulated cluster, such as a node crash or a network partition.
 */
import type { Millis } from '../../std/time.ts'

/** The name of a fault, which is the same in Checks, exercises, the library and `kubefold ctl`. */
export type FaultKind =
  | 'NodeCrash'
  | 'NodeDrain'
  | 'PodDeletion'
  | 'ContainerCrash'
  | 'NetworkPartition'
  | 'ControllerCrash'
  | 'KubeletCrash'
  | 'WatchDelay'
  | 'StaleKubeletRestart'
  | 'WatchDrop'
  | 'RequestLoss'
  | 'ResponseLoss'
  | 'StaleControllerRestart'
  | 'LeaderCrash'
  | 'LeaderPartition'
  | 'CloudApiOutage'
  | 'LoadBalancerDelay'
  | 'InstanceDeletion'

export type TargetType =
  | 'node'
  | 'pair of nodes'
  | 'Pod'
  | 'controller'
  | 'control plane component'
  | 'cloud provider'
  | 'cloud instance'

export interface Fault {
  readonly fault: FaultKind
  /** A name, a Pod as `namespace/name`, or two nodes as `node-1 node-2`. */
  readonly target: string
  /** The time until the fault ends. It is 0 for a fault that has no duration. */
  readonly duration: Millis
}
