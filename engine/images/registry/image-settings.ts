/**
 * The user's settings for how container images behave, which manifests do not specify. kubefold does not run real
 * images: a container runs either a built-in model of its image, such as nginx, or a stand-in.
 */
import type { Millis } from '../../std/time.ts'
import type { ServerSettings } from '../../traffic/settings.ts'

/** The result of the commands that match a pattern, in exec sessions, exec probes and lifecycle hooks. */
export interface CommandRule {
  /** The program and its arguments, separated by spaces. `*` matches any characters. */
  readonly match: string
  readonly stdout?: string
  readonly stderr?: string
  /** @defaultValue 0 */
  readonly exitCode?: number
}

/** The facts of an image rule that take the place of those in the profile of a product. They do not change how a container runs. */
export interface StatedTraits {
  /** Whether it has data that is meant to outlive the container, or the directory of that data. */
  readonly keepsData?: boolean | string
  /** Its replicas form a cluster that works only while more than half of the replicas are up. */
  readonly needsQuorum?: boolean
  /** Two copies must not run at once. */
  readonly mustBeSingle?: boolean
  /** The user ID of the image. */
  readonly user?: number
}

/**
 * Configures the images whose reference matches a pattern. A matching image runs as a stand-in with these settings,
 * unless the rule only states traits.
 */
export interface ImageRule extends ServerSettings, StatedTraits {
  /** An image reference in which `*` matches any characters: `ghcr.io/acme/web:*`. */
  readonly match: string
  /** Restricts the rule to containers of this name. */
  readonly container?: string
  readonly pull?: 'fails'
  /** Time until the container listens and its probes pass. */
  readonly startup?: Millis
  /**
   * If set, the start-up time lies between this and `startup`. A search for failing runs tries values in that range.
   */
  readonly minStartup?: Millis
  /** The code with which a container that runs to completion exits, as in a Job. It has no effect on a server. */
  readonly exitCode?: number
  /** TCP ports. The default is the ports that the Pod, its probes and its Services name. */
  readonly listens?: readonly number[]
  /** With `drain`, it stops listening at once, and exits when the requests in flight have finished. With `drainAfter`, it does so later. */
  readonly onSigterm?: 'ignore' | 'drain' | { readonly exitAfter: Millis } | { readonly drainAfter: Millis }
  readonly memoryBytes?: number
  readonly milliCpu?: { readonly startup?: number; readonly idle?: number }
  /** `host:port` addresses. The container is not ready while it cannot reach one of them. */
  readonly needs?: readonly string[]
  /** The first one that matches a command line applies. */
  readonly commands?: readonly CommandRule[]
  /**
   * Set if the user has written a program that simulates the image. `commands` lists the executables that it provides.
   */
  readonly defined?: { readonly commands: readonly string[] }
}

/** What a run of a Check assumes about the program in one container of a workload, as far as no rule states it. */
export interface AssumedProgram extends Pick<ImageRule, 'startup' | 'onSigterm' | 'request' | 'paths' | 'needs'> {
  /** `Deployment shop/web` */
  readonly workload: string
  readonly container: string
  /** If set, it applies only to a container that starts with this configuration (`configurationOf`). */
  readonly configuration?: number
  /** Its HTTP probes pass although its calls fail, even on the path that users request. */
  readonly hasShallowProbes?: true
  /** The hosts of its calls that the command of an exec probe names. That probe fails while the calls do. */
  readonly probedHosts?: readonly string[]
  /** The further ports on which it listens, because another container of the Pod calls them. */
  readonly localPorts?: readonly number[]
  /** The hosts outside the cluster that it calls, and that are assumed to have no private address. */
  readonly publicHosts?: readonly string[]
}

/** An image for one platform. */
export interface PublishedPlatform {
  readonly os: string
  readonly architecture: string
  /** Absent if it was not read. `executable` is absent if the image has no ENTRYPOINT or CMD. */
  readonly config?: { readonly user: string; readonly executable?: string }
}

/** What a real registry says about an image reference. */
export type PublishedImage =
  | { readonly type: 'missing'; readonly nearestTag?: string; readonly lacksRepository?: boolean }
  | {
      readonly type: 'found'
      readonly digest: string
      readonly isSingleManifest: boolean
      readonly platforms: readonly PublishedPlatform[]
    }

/** How the simulation treats the images that Pods name. */
export interface ImageSettings {
  /**
   * What happens to an image that kubefold has no model of and no rule matches. `stand-in` is for manifests that
   * are checked: the stand-in ignores the container's command. `plausible` is for a person who follows a tutorial: every
   * image that may exist runs, its shell runs the command, and a stand-in takes the place of what kubefold cannot run.
   */
  readonly unknownImages: 'stand-in' | 'plausible' | 'fail'
  /**
   * If set, a name without a registry or an owner, such as `controller`, runs as a stand-in even if it is not a Docker
   * Official Image. Otherwise it is treated as a misspelling, and the pull fails.
   */
  readonly allowsBareNames?: true
  /** The first rule that matches applies. */
  readonly rules: readonly ImageRule[]
  /** Set only in the runs in which a Check tries other programs than the plain stand-in. No such world is ever stored. */
  readonly assumed?: readonly AssumedProgram[]
  /** The normalized references of further images that run the simulated kubectl, unless a rule matches them. */
  readonly kubectlImages?: readonly string[]
  /** Set by `kubefold check --fetch-images`. It takes precedence over what kubefold knows or assumes about these images. */
  readonly published?: {
    /** By normalized reference: `docker.io/library/nginx:1.27`. */
    readonly images: Readonly<Record<string, PublishedImage>>
    /** The labels of the machines come from the user. Otherwise they say nothing about the platforms of the real nodes. */
    readonly areNodesDescribed: boolean
  }
}

/** Whether a machine runs every plausible image. */
export const runsPlausibleImages = ({ imageSettings }: { readonly imageSettings?: ImageSettings }): boolean =>
  imageSettings?.unknownImages === 'plausible'

/** Marks a container that runs as the generic stand-in. */
export interface StandIn {
  readonly rule?: ImageRule
  /** `rule` includes these facts. */
  readonly assumed?: AssumedProgram
  /** The image is built for another platform, so the container fails to execute this file. */
  readonly foreignExecutable?: string
}

/** Such a rule, as `kubefold init` writes it, leaves it a guess that the program starts and succeeds. */
export function statesOnlyPorts({ match: _match, container: _container, listens, ...behavior }: ImageRule): boolean {
  return listens !== undefined && Object.values(behavior).every((value) => value === undefined)
}
