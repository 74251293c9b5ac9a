/** Faults and plans as plain data, which fast-check can generate, shrink and print. */
import type { FaultKind } from '../../search/faults/kinds.ts'
import type { WaitStep } from '../expectations/types.ts'
import type { TrafficStep } from '../traffic/types.ts'
import type { Duration } from '../types.ts'

export type { FaultKind }

/** A fault, which is something that goes wrong in the cluster. Pass it to `inject`, or list it in the `plan` of `verify`. */
export interface Fault {
  /**
   * The name of the fault, from docs/faults.md.
   * @example fault: 'NodeCrash'
   */
  readonly fault: FaultKind
  /**
   * What the fault hits. Depending on the fault, this is a node, a controller, a Pod as `namespace/name`, or two nodes as
   * `'node-1 node-2'`. A label selector picks a Pod or a node that has those labels. If the fault hits a node and no node has the labels,
   * it picks the node of a Pod that has them. `DnsOutage` takes `'dns'`, and `RegistryOutage` takes a registry or `'all'`. A number selects
   * one of the possible targets that exist when the fault starts, counted from 0. If the number is too large, counting starts again at the
   * first target, so with three nodes, 3 selects the same node as 0. If you give a number and no possible target exists, the fault is
   * skipped.
   * @example target: 'app=web'
   */
  readonly target: string | number
  /**
   * The time until the fault ends. Faults that happen once, such as `PodDeletion`, ignore it.
   * @defaultValue '10s'
   * @example duration: '2m'
   */
  readonly duration?: Duration | undefined
  /**
   * Makes a label selector hit every Pod or node that matches, and not only the first.
   * @example all: true
   */
  readonly all?: boolean | undefined
  /**
   * For `ContainerCrash` and `ContainerHang`, the only container that is hit.
   * @example container: 'proxy'
   */
  readonly container?: string | undefined
  /**
   * For `NetworkDelay`, the time that is added to each request.
   * @defaultValue '500ms'
   * @example delay: '2s'
   */
  readonly delay?: Duration | undefined
  /**
   * For `SpotReclaim`, the time between the start of the fault and the removal of the spot node. A new node joins when `duration` has
   * passed after that removal.
   * @defaultValue '2m'
   * @example notice: '30s'
   */
  readonly notice?: Duration | undefined
}

/** A step of a plan that runs a command. */
export interface Command {
  /**
   * A shell command line. The next steps of the plan do not wait for the command to finish. End it with `|| true` if it is allowed to fail,
   * or with `&` if it is meant to keep running.
   * @example run: 'kubectl rollout restart deployment web'
   */
  readonly run: string
}

/** A fault or a command. `after` is its delay after the previous step, which is 0 by default. */
export type PlanStep = (Fault | Command) & { readonly after?: Duration | undefined }

/**
 * A step of a plan for `verify`. Besides a fault or a command, it can be a wait, or a change of a traffic rate or of an image rule. An
 * expectation can give a step's `name` as its `after`. With `refused`, the API server must refuse the command with a message that contains
 * that text, as in docs/check-file.md#a-step-that-must-be-refused. With `mayFail`, the run goes on if the command fails, the target
 * of the fault does not exist, or the wait times out.
 */
export type VerifyStep = (Fault | (Command & { readonly refused?: string | undefined }) | WaitStep | TrafficStep) & {
  readonly after?: Duration | undefined
  readonly name?: string | undefined
  readonly mayFail?: boolean | undefined
}

/** The options of `faults`. */
export interface FaultOptions {
  /**
   * The faults to choose from. By default, they are all faults except those that docs/faults.md marks as opt-in, which are used only if you
   * name them.
   * @example kinds: ['NodeCrash', 'NodeDrain']
   */
  readonly kinds?: readonly FaultKind[] | undefined
  /**
   * The nodes that faults may hit. By default, they may hit any node.
   * @example nodes: ['node-1', 'node-2']
   */
  readonly nodes?: readonly string[] | undefined
  /**
   * The controllers that faults may hit. By default, they may hit any controller and the scheduler.
   * @example controllers: ['deployment-controller']
   */
  readonly controllers?: readonly string[] | undefined
  /**
   * The longest time that a fault lasts.
   * @defaultValue '2m'
   * @example maxDuration: '10m'
   */
  readonly maxDuration?: Duration | undefined
}

/** The options of `faultPlans`. */
export interface PlanOptions extends FaultOptions {
  /**
   * The maximum number of steps.
   * @defaultValue 4
   * @example maxSteps: 2
   */
  readonly maxSteps?: number | undefined
  /**
   * The maximum delay between two steps.
   * @defaultValue '30s'
   * @example maxDelay: '5s'
   */
  readonly maxDelay?: Duration | undefined
  /**
   * Command lines to mix in with the faults. A fault can make a command fail, so end each with `|| true` if that is acceptable.
   * @example commands: ['kubectl rollout restart deployment web || true']
   */
  readonly commands?: readonly string[] | undefined
}
