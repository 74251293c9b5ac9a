/** The public types of `explore`. */

import type { Arbitrary } from 'fast-check'
import type { ClientFaultKind } from '../../search/faults/client-faults.ts'
import type { ControllerDefinition } from '../controller/types.ts'
import type { Fault, FaultKind } from '../properties/fault-types.ts'
import type { Property } from '../properties/types.ts'
import type { KubernetesObject } from '../resource-types.ts'
import type { Cluster, ClusterOptions, Duration } from '../types.ts'

/** Something that a user does to the cluster. It is called once in every run, and must do the same each time. */
export type Step = (cluster: Cluster) => unknown

/**
 * Checks that `explore` makes on the run without faults. `writesStop` applies to the runs with faults too. Each check is on unless you set
 * it to false.
 */
export interface HealthChecks {
  /**
   * The controllers must stop writing after each step. This finds a hot loop, in which each write of a controller makes it reconcile and
   * write again. It also finds endless creation of objects, and controllers that keep overwriting each other's value of a field. If you
   * turn this check off, `explore` tries faults at every write of a hot loop, which takes very many runs, so lower `maxRuns`.
   * @example writesStop: false
   */
  readonly writesStop?: boolean | undefined
  /**
   * No object may stay Terminating after the last step.
   * @example deletionsFinish: false
   */
  readonly deletionsFinish?: boolean | undefined
  /**
   * The Pods that the controllers create, directly or through a workload, must start. By default, a Pod is excused if it cannot start
   * because kubefold has no model of its image. Set this option to true to make such a Pod fail the check too.
   * @example podsStart: true
   */
  readonly podsStart?: boolean | undefined
}

/** The options of `explore`. To run them with the command `kubefold explore FILE`, make them the default export of that file. */
export interface ExploreOptions {
  /**
   * The controllers under test, from `defineController`.
   * @example controllers: [operator]
   */
  readonly controllers: readonly ControllerDefinition[]
  /**
   * The options of `cluster()`, for the cluster in which the runs start.
   * @example cluster: { nodes: 1 }
   */
  readonly cluster?: Omit<ClusterOptions, 'controllers'> | undefined
  /**
   * Prepares the cluster before the steps, without faults. Apply CRDs, RBAC and namespaces here. Your controllers start when `setup` first
   * lets time pass, for example with `waitFor`. If `setup` lets no time pass, the controllers start when `setup` ends.
   * @example setup: ({ apply }) => apply(readFileSync('crd.yaml', 'utf8'))
   */
  readonly setup?: Step | undefined
  /**
   * Starts the controllers only when `setup` ends, even if `setup` lets time pass.
   * @defaultValue false
   * @example startAfterSetup: true
   */
  readonly startAfterSetup?: boolean | undefined
  /**
   * What the user does, as named steps in order. After each step, time passes until the cluster has stopped changing.
   * @example steps: { create: ({ run }) => run('kubectl create secret generic token') }
   */
  readonly steps: Readonly<Record<string, Step>>
  /**
   * Properties that every run must satisfy.
   * @example invariants: [never('two Jobs exist', ({ list }) => list('jobs').length > 1)]
   */
  readonly invariants?: readonly Property[] | undefined
  /**
   * Hides harmless differences between a run with a fault and the run without faults. Your function receives a copy of each object before
   * the runs are compared. Delete fields from that copy, or return false to leave the whole object out of the comparison.
   * @example mask: (object) => { delete object.status?.lastBackup }
   */
  readonly mask?: ((object: KubernetesObject) => unknown) | undefined
  /**
   * Turns the checks in `HealthChecks` on or off, such as the check that the controllers stop writing. Even the run without faults must
   * pass these checks. If it fails a check, no fault is tried.
   * @example health: { podsStart: false }
   */
  readonly health?: HealthChecks | undefined
  /**
   * When runs are compared, storage that Kubernetes keeps by design is normally left out, such as the PersistentVolumeClaims of a deleted
   * StatefulSet. With `true`, that storage is compared too.
   * @defaultValue false
   * @example compareRetained: true
   */
  readonly compareRetained?: boolean | undefined
  /**
   * The faults to inject. By default, every type of `ControllerFault` is tried.
   * @example faultTypes: ['crash', 'staleCache']
   */
  readonly faultTypes?: readonly (FaultKind | ClientFaultKind | ControllerFault['type'])[] | undefined
  /**
   * The number of runs to add to those with a single fault. Each added run has two or three faults chosen at random.
   * @defaultValue 0
   * @example randomRuns: 50
   */
  readonly randomRuns?: number | undefined
  /**
   * A fast-check arbitrary that generates faults of the cluster. Each of the runs that `randomRuns` adds also gets one or two of these
   * faults.
   * @example faults: faults({ kinds: ['NodeCrash'] })
   */
  readonly faults?: Arbitrary<Fault> | undefined
  /**
   * Decides which faults are chosen for the runs that `randomRuns` adds.
   * @defaultValue 1
   * @example seed: 7
   */
  readonly seed?: number | undefined
  /**
   * The limit on runs with a single fault. `explore` normally makes one run for each fault at each moment at which it can occur. If that
   * would exceed the limit, each type of fault gets an equal share of the runs, at moments that are spread from the first to the last.
   * `isExhaustive` in the report is then false.
   * @defaultValue 2000
   * @example maxRuns: 200
   */
  readonly maxRuns?: number | undefined
  /**
   * Repeats one failed run instead of searching. Pass the `plan` of a failure in an earlier report. You can give it as an object or as JSON
   * text.
   * @example replay: readFileSync('plan.json', 'utf8')
   */
  readonly replay?: ExplorePlan | string | undefined
}

/**
 * A fault in one controller. Fields such as `afterWrite` and `fromEvent` give the number of a write or a watch event, counted from 1 within
 * the step. The faults `downtime` and `missedEvents` last for one or two steps, and for at most 3 minutes. To cause a `conflict`, kubefold
 * really changes an annotation of the object. That change may make the controller reconcile again, so a controller that ignores the
 * Conflict error can still pass.
 */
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

/**
 * A fault of a node, a Pod or a component in a run of `explore`. `after` is the delay between `step` and the fault. If a step has several
 * faults, each further delay counts from the previous fault.
 */
export type ClusterFault = Fault & { readonly step: string; readonly after?: Duration | undefined }

/** Everything that distinguishes one run of `explore` from another. It is plain JSON, which you can pass to `replay`. */
export interface ExplorePlan {
  /** The names of the steps that the run takes. */
  readonly steps: readonly string[]
  /** The faults in controllers. */
  readonly faults: readonly ControllerFault[]
  /** The faults of nodes, Pods and components. */
  readonly clusterFaults?: readonly ClusterFault[]
}

/** One failure that `explore` has found. */
export interface ExploreFailure {
  /**
   * `endState` means that the run differs from the run without faults, and `invariant` that a property was violated. `error` means
   * that a controller or a step threw, or that a reconcile keeps failing. `health` means that one of the `HealthChecks` failed.
   */
  readonly kind: 'endState' | 'invariant' | 'error' | 'health'
  /** What is wrong, one line for each difference. */
  readonly problems: readonly string[]
  /** The smallest plan that was found to fail in this way. It has no faults if the run without faults fails. */
  readonly plan: ExplorePlan
  /** The steps, the faults and the controllers' writes, one line each. */
  readonly timeline: readonly string[]
}

/** How often `explore` tried one type of fault. */
export interface FaultCount {
  /**
   * The type of a `ControllerFault`, such as `crash`, or the name of a fault of the cluster, such as `NodeCrash`. `explore` tries a fault
   * of the cluster after each step.
   */
  readonly type: ControllerFault['type'] | FaultKind
  /**
   * The number of moments at which this type of fault can be injected. For example, `crash` has one for each write that changed something
   * in the run without faults.
   */
  readonly points: number
  /** The number of runs in which it was injected. */
  readonly fired: number
  /** The number of those runs that failed. */
  readonly failed: number
}

/** What `explore` returns. */
export interface ExploreReport {
  /** True if no run failed. */
  readonly ok: boolean
  /** The number of runs. It includes the run without faults, but not the runs that look for a smaller plan with the same failure. */
  readonly runs: number
  /** False if the limit `maxRuns` kept `explore` from trying every fault at every moment at which it can occur. */
  readonly isExhaustive: boolean
  /** How many times the cluster's objects after a step were compared with those of the run without faults. */
  readonly comparisons: number
  /** How often each type of fault was tried. */
  readonly faults: readonly FaultCount[]
  /**
   * For each invariant, `exercised` is the number of runs that tested it. A run does not count if, for example, the invariant's `when` was
   * never true. If no run counts because the predicate cannot fail, `reason` says why.
   */
  readonly invariants: readonly { readonly description: string; readonly exercised: number; readonly reason?: string }[]
  /**
   * One failure for each distinct symptom, and at most ten in all. Each is shrunk, which means reduced to the smallest plan that was found
   * to cause it.
   */
  readonly failures: readonly ExploreFailure[]
  /** The report as the command prints it. */
  readonly text: string
}
