/** The public types of `explore`. */

import type { Arbitrary } from 'fast-check'
import type { ClientFaultKind } from '../../search/faults/client-faults.ts'
import type { ControllerDefinition } from '../controller/types.ts'
import type { Fault, FaultKind } from '../properties/fault-types.ts'
import type { Property } from '../properties/types.ts'
import type { KubernetesObject } from '../resource-types.ts'
import type { Cluster, ClusterOptions, Duration } from '../types.ts'

/** A user action. It is called once in every run, and must do the same each time. */
export type Step = (cluster: Cluster) => unknown

/** The judgements of a run by itself. Each is on unless it is false. */
export interface HealthChecks {
  /** No hot loop, no endless creation of objects, and no controllers that fight over a field. */
  readonly writesStop?: boolean | undefined
  /** Nothing stays Terminating after the last step. */
  readonly deletionsFinish?: boolean | undefined
  /**
   * The Pods that the controllers create, directly or through a workload, start. Unless it is set to true, a Pod may
   * wait for an image that kubefold has no model of.
   */
  readonly podsStart?: boolean | undefined
}

export interface ExploreOptions {
  /** The controllers under test, from `defineController`. */
  readonly controllers: readonly ControllerDefinition[]
  /** The options of `cluster()`. */
  readonly cluster?: Omit<ClusterOptions, 'controllers'> | undefined
  /**
   * Runs before the steps, without faults: apply CRDs, RBAC and namespaces here. The controllers start when it first
   * waits, or else when it ends.
   */
  readonly setup?: Step | undefined
  /**
   * Starts the controllers only when `setup` ends, even if it waits.
   * @defaultValue false
   */
  readonly startAfterSetup?: boolean | undefined
  /** The scenario: user actions by name, in order. The cluster settles after each. */
  readonly steps: Readonly<Record<string, Step>>
  /** Properties that every run must satisfy. */
  readonly invariants?: readonly Property[] | undefined
  /**
   * Hides legitimate differences between runs. Delete fields from the copy that it receives, or return false to leave
   * the object out of the comparison.
   */
  readonly mask?: ((object: KubernetesObject) => unknown) | undefined
  /** What even the fault-free run must satisfy. Set a check to false to turn it off. */
  readonly health?: HealthChecks | undefined
  /**
   * Also compares the storage that Kubernetes keeps by design, such as the claims of a deleted StatefulSet.
   * @defaultValue false
   */
  readonly compareRetained?: boolean | undefined
  /** The faults to inject. By default, every type of `ControllerFault`. */
  readonly faultTypes?: readonly (FaultKind | ClientFaultKind | ControllerFault['type'])[] | undefined
  /**
   * The number of further runs, each with two or three faults chosen at random.
   * @defaultValue 0
   */
  readonly randomRuns?: number | undefined
  /** A fast-check arbitrary such as `faults()`. Each random run also gets one or two of its faults. */
  readonly faults?: Arbitrary<Fault> | undefined
  /**
   * The seed of the random runs.
   * @defaultValue 1
   */
  readonly seed?: number | undefined
  /**
   * The limit on runs with a single fault. Beyond it, each type of fault is sampled evenly, and the report says so.
   * @defaultValue 2000
   */
  readonly maxRuns?: number | undefined
  /** Runs only this plan, from a failure of an earlier report. An object, or JSON text. */
  readonly replay?: ExplorePlan | string | undefined
}

/** A fault in one controller. Writes and watch events are counted from 1 within their step. */
export type ControllerFault = { readonly controller: string; readonly step: string } & (
  | /** It crashes right after a write, and restarts 5 seconds later. */
  { readonly type: 'crash'; readonly afterWrite: number }
  /** It is down from the start of `step` to the end of `untilStep`. */
  | { readonly type: 'downtime'; readonly untilStep: string }
  /** The events of one resource are delayed by 2 seconds, while the others arrive. */
  | { readonly type: 'staleCache'; readonly resource: string; readonly fromEvent: number }
  /** After `step`, it restarts and for 2 seconds sees the cluster as it was before an earlier event. */
  | { readonly type: 'restartOnOldCache'; readonly cacheStep: string; readonly beforeEvent: number }
  /** It receives no events until the end of `untilStep`. Then it relists, and sees only the latest state. */
  | { readonly type: 'missedEvents'; readonly fromEvent: number; readonly untilStep: string }
  /** Another client changes the object right before a write that names its resourceVersion. */
  | { readonly type: 'conflict'; readonly write: number }
  /** A write fails with status 500, and has no effect. */
  | { readonly type: 'serverError'; readonly write: number }
  /** A write takes effect, but the controller sees a timeout. */
  | { readonly type: 'lostResponse'; readonly write: number }
)

/** A fault of a node, a Pod or a component. It follows `step`, or the previous fault of that step, by `after`. */
export type ClusterFault = Fault & { readonly step: string; readonly after?: Duration | undefined }

/** Everything that distinguishes one run. It is plain JSON. */
export interface ExplorePlan {
  readonly steps: readonly string[]
  readonly faults: readonly ControllerFault[]
  readonly clusterFaults?: readonly ClusterFault[]
}

export interface ExploreFailure {
  /**
   * `endState`: the run differs from the fault-free one. `error`: a controller or a step threw, or a reconcile keeps
   * failing. `health`: writes never stop, an object stays Terminating, or Pods do not start.
   */
  readonly kind: 'endState' | 'invariant' | 'error' | 'health'
  /** What is wrong, one line for each difference. */
  readonly problems: readonly string[]
  /** The shrunk plan. It has no faults if the fault-free run fails. */
  readonly plan: ExplorePlan
  /** The steps, the faults and the controllers' writes, one line each. */
  readonly timeline: readonly string[]
}

export interface FaultCount {
  /** A type of fault point, or the name of a fault that is tried after each step. */
  readonly type: ControllerFault['type'] | FaultKind
  /** The number of points at which the fault-free run allows this fault. */
  readonly points: number
  /** The number of runs in which it was injected. */
  readonly fired: number
  readonly failed: number
}

export interface ExploreReport {
  /** No run failed. */
  readonly ok: boolean
  /** The number of runs, with the fault-free one and without those for shrinking. */
  readonly runs: number
  /** False if `maxRuns` left fault points out. */
  readonly isExhaustive: boolean
  /** The number of times that a settled cluster was compared with the fault-free run. */
  readonly comparisons: number
  readonly faults: readonly FaultCount[]
  /** For each invariant, the number of runs in which it had something to judge. */
  readonly invariants: readonly { readonly description: string; readonly exercised: number }[]
  /** One shrunk failure for each distinct symptom, at most ten. */
  readonly failures: readonly ExploreFailure[]
  /** The report as the command prints it. */
  readonly text: string
}
