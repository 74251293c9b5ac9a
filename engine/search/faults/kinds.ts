/**
 * Names the faults that can be injected into a simulated cluster. `definitions.ts` says what each of them does. This file imports nothing,
 * so that a page of the course can read an exercise without downloading the code that injects faults.
 */

/** An instant fault happens once. A lasting one has a duration, after which it ends. */
type Lifetime = 'instant' | 'lasting'

/** The order is part of the search: it decides which fault a seed chooses. Add new faults at the end. */
const LIFETIMES = {
  NodeCrash: 'lasting',
  NodeDrain: 'lasting',
  PodDeletion: 'instant',
  ContainerCrash: 'instant',
  NetworkPartition: 'lasting',
  ControllerCrash: 'lasting',
  KubeletCrash: 'lasting',
  WatchDelay: 'lasting',
  StaleKubeletRestart: 'lasting',
  WatchDrop: 'lasting',
  RequestLoss: 'instant',
  ResponseLoss: 'instant',
  StaleControllerRestart: 'lasting',
  LeaderCrash: 'instant',
  LeaderPartition: 'lasting',
  CloudApiOutage: 'lasting',
  LoadBalancerDelay: 'lasting',
  InstanceDeletion: 'instant',
  ContainerHang: 'lasting',
  NetworkDelay: 'lasting',
  DnsOutage: 'lasting',
  RegistryOutage: 'lasting',
  NodeUpgrade: 'instant',
  SpotReclaim: 'lasting',
  NodeIsolation: 'lasting',
} satisfies Record<string, Lifetime>

/** The name of a fault, which is the same in Checks, exercises, the library and `kubefold ctl`. See docs/faults.md. */
export type FaultKind = keyof typeof LIFETIMES

export const FAULT_KINDS = Object.keys(LIFETIMES) as readonly FaultKind[]

export const isFaultKind = (name: unknown): name is FaultKind => FAULT_KINDS.includes(name as FaultKind)

export const hasDuration = (kind: FaultKind): boolean => LIFETIMES[kind] === 'lasting'
