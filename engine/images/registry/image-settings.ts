/**
 * How the user configures the behaviour of container images: the one thing that manifests do not specify.
 */
import type { Millis } from '../../std/time.ts'

/** Describes the images whose reference matches a pattern. Such an image runs as a stand-in. */
export interface ImageRule {
  /** An image reference in which `*` matches any characters: `ghcr.io/acme/web:*`. */
  readonly match: string
  /** Restricts the rule to containers of this name. */
  readonly container?: string
  readonly pull?: 'fails'
  /** Time until the container listens and its probes pass. */
  readonly startup?: Millis
  /** If set, the start-up time lies between this and `startup`, and a search varies it. */
  readonly minStartup?: Millis
  /** TCP ports. The default is the ports that the Pod, its probes and its Services name. */
  readonly listens?: readonly number[]
  readonly onSigterm?: 'ignore' | { readonly exitAfter: Millis }
  readonly memoryBytes?: number
  readonly milliCpu?: { readonly startup?: number; readonly idle?: number }
  /** `host:port` addresses. The container is not ready while it cannot reach one of them. */
  readonly needs?: readonly string[]
  /** The image runs a user's model, which also provides these executables. */
  readonly defined?: { readonly commands: readonly string[] }
}

/** How the simulation treats the images that Pods name. */
export interface ImageSettings {
  /** What happens to an image that kubefold has no model of and no rule matches. */
  readonly unknownImages: 'stand-in' | 'fail'
  /** A bare name that is no Docker Official Image, such as `controller`, is a stand-in too, and not a misspelling. */
  readonly allowsBareNames?: true
  /** The first rule that matches applies. */
  readonly rules: readonly ImageRule[]
}

/** Marks a container that runs as the generic stand-in. */
export interface StandIn {
  readonly rule?: ImageRule
}
