/**
 * Says what the program in an image may do if nothing describes it. Any program within these bounds is called ordinary.
 *
 * The plain stand-in, which runs in place of such an image, is a perfect program: it starts at once, calls nothing,
 * costs almost nothing and exits at once on SIGTERM. A release without a readiness probe loses no request with such a
 * program, and many with a real one. So whatever no image rule states is also tried with the values of
 * `ORDINARY_PROGRAM`. Checks, the library's `verify`, the course's promises and `kubefold risks` all use that table.
 */
import type { ImageRule } from '../../../images/registry/image-settings.ts'
import { type Millis, minutes, seconds } from '../../../std/time.ts'

/** Besides this, an ordinary program may make each call that its manifests name, such as that to the host in `DATABASE_URL`. */
export const ORDINARY_PROGRAM = {
  /** The time until a server listens, and the time for which an init container or a Job runs. */
  startup: seconds(5),
  /**
   * The time for which a Job runs if an expectation says that Pods wait for it. It outlasts the usual timeouts of such
   * a wait.
   */
  longJob: minutes(10),
  /** The milliseconds of CPU time that one request costs. */
  requestCpu: 2,
  /**
   * On SIGTERM, it may exit at once, finish its requests first, or go on until SIGKILL, as a program without a signal handler does as
   * PID 1. This is the longest of the three.
   */
  onSigterm: 'ignore',
} as const

export type Shutdown = NonNullable<ImageRule['onSigterm']>

/** The program in one container of a workload, whichever version of the image a step releases. */
export interface Program {
  /** `Deployment shop/web` */
  readonly workload: string
  readonly container: string
  /** What a report calls it: `web`, or `container "proxy" of web`. */
  readonly name: string
  /** The fields with which a new image rule selects it. */
  readonly scope: { readonly match: string; readonly container?: string }
  /**
   * The user's rule, if it matches every version of the image. Only the first matching rule applies, so a further fact
   * belongs in that one.
   */
  readonly rule: ImageRule | undefined
  /** That rule or its Dockerfile says what it does on SIGTERM. */
  readonly hasStatedShutdown: boolean
  /** It is an init container, or belongs to a Job. */
  readonly runsToCompletion: boolean
}

/**
 * One way in which a program may differ from the plain stand-in, such as "`web` takes 5s to start". It has nothing to
 * do with the facts that `reduce` takes.
 */
export type ProgramFact = { readonly program: Program } & (
  | { readonly type: 'startup'; readonly time: Millis }
  | { readonly type: 'request-cpu'; readonly cpu: Millis }
  | { readonly type: 'shutdown'; readonly onSigterm: Shutdown }
  | ({
      /** A server makes it for each request. A program that runs to completion makes it once, and its `url` is `host:port`. */
      readonly type: 'call'
      readonly url: string
      /** What a report calls the other side: `db`. */
      readonly callee: string
      /** The paths that only the probes request. They call nothing, unless `isOfProbes` is set. */
      readonly probePaths: readonly string[]
      readonly isOfProbes?: true
    } & CallCircumstances)
)

export type CallFact = Extract<ProgramFact, { readonly type: 'call' }>

export interface CallCircumstances {
  /**
   * For a call that the steps introduce, the versions of the container that name it. Each number is a hash of the
   * container's configuration (`engine/images/stand-in/configuration.ts`).
   */
  readonly onlyIn?: readonly number[]
  /** For any other call, the versions from which the steps have removed it. */
  readonly exceptIn?: readonly number[]
  /** The other container of the Pod that serves it, if nothing declares that port. */
  readonly sidecar?: { readonly container: string; readonly port: number }
  /** The host, if the command of an exec probe names it. */
  readonly probedHost?: string
  /** The host outside the cluster, which is tried as one with a public address. */
  readonly publicHost?: string
  /** The NetworkPolicies allow it only if that host has a private address. */
  readonly needsPrivateAddress?: boolean
  /** The manifests show that it fails, so a program that needs it to finish changes the installation. */
  readonly failsInstallation?: boolean
}

/** The limit up to which one fact does no harm. */
export interface FactLimit {
  /** The value of the table, with which the run fails. */
  readonly harmful: ProgramFact
  /** The largest value with which the same run passes. Undefined if only the plain stand-in's does. */
  readonly harmless: ProgramFact | undefined
}

/** Facts that break an expectation together, so that it holds if any one of them stays within its limit. Most have a single entry. */
export type ProgramCondition = readonly FactLimit[]

/**
 * The `paths` of an image rule for a program that makes these calls for every request but those of its probes.
 * @param calls Objects with a `url` for a parsed rule, or the URLs themselves for one that the user is to write.
 */
export const pathsWithCalls = <Call>(
  calls: readonly Call[],
  probePaths: readonly string[],
): Readonly<Record<string, { readonly calls?: readonly Call[] }>> => ({
  '/*': calls.length > 0 ? { calls } : {},
  ...Object.fromEntries(probePaths.map((path) => [path, {}])),
})
