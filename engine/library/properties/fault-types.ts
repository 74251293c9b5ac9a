/** Faults and plans as plain data, which fast-check can generate, shrink and print. */
import type { FaultKind } from '../../search/faults/definitions.ts'
import type { TrafficStep } from '../traffic/types.ts'
import type { Duration } from '../types.ts'

export type { FaultKind }

export interface Fault {
  readonly fault: FaultKind
  /**
   * A node, a controller, a Pod as `namespace/name`, two nodes as `'node-1 node-2'`, or a label selector of Pods or nodes.
   * `DnsOutage` takes `'dns'`, and `RegistryOutage` a registry or `'all'`. A number is an index, which
   * wraps around, into the targets that exist when the fault is injected.
   */
  readonly target: string | number
  /**
   * The time until the fault ends. Faults that happen once, such as `PodDeletion`, ignore it.
   * @defaultValue '10s'
   */
  readonly duration?: Duration | undefined
  /** A label selector hits every Pod or node that matches, and not only the first. */
  readonly all?: boolean | undefined
  /** For `ContainerCrash` and `ContainerHang`: the only container that is hit. */
  readonly container?: string | undefined
  /**
   * For `NetworkDelay`: the time that is added to each request.
   * @defaultValue '500ms'
   */
  readonly delay?: Duration | undefined
  /**
   * For `SpotReclaim`: the time until the node is removed. Its replacement joins `duration` later.
   * @defaultValue '2m'
   */
  readonly notice?: Duration | undefined
}

/** A shell command line. The plan goes on while it runs. End it with `|| true` if it is allowed to fail. */
export interface Command {
  readonly run: string
}

/** A fault or a command, and its delay after the previous step. */
export type PlanStep = (Fault | Command) & { readonly after?: Duration | undefined }

/** A step of `verify`, which may also change a rate or an image rule. */
export type VerifyStep = PlanStep | (TrafficStep & Pick<PlanStep, 'after'>)

export interface FaultOptions {
  /** By default, all kinds that are not opt-in. */
  readonly kinds?: readonly FaultKind[] | undefined
  /** The targets of faults on nodes. By default, all nodes. */
  readonly nodes?: readonly string[] | undefined
  /** The targets of faults on controllers. By default, all controllers and the scheduler. */
  readonly controllers?: readonly string[] | undefined
  /** @defaultValue '2m' */
  readonly maxDuration?: Duration | undefined
}

export interface PlanOptions extends FaultOptions {
  /**
   * The maximum number of steps.
   * @defaultValue 4
   */
  readonly maxSteps?: number | undefined
  /**
   * The maximum delay between two steps.
   * @defaultValue '30s'
   */
  readonly maxDelay?: Duration | undefined
  /** Command lines to mix in with the faults. */
  readonly commands?: readonly string[] | undefined
}
