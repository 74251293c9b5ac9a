/** The public types of `defineImage`. */
import type { Duration } from '../types.ts'

export type Signal = 'SIGTERM' | 'SIGINT' | 'SIGHUP' | 'SIGQUIT' | 'SIGUSR1' | 'SIGUSR2'

type Headers = Readonly<Record<string, string>>

export interface ImageRequest {
  readonly method: string
  /** Without the query string. */
  readonly path: string
  readonly query: Readonly<Record<string, string>>
  /** The names are in lower case. */
  readonly headers: Headers
  readonly body: string
  /** The port that received the request. */
  readonly port: number
  /** Whether it is an `httpGet` probe of the kubelet. */
  readonly isProbe: boolean
}

export interface ImageResponse {
  /** @defaultValue 200 */
  readonly status?: number | undefined
  readonly headers?: Headers | undefined
  readonly body?: string | undefined
  /** The time that the client waits for the response. */
  readonly latency?: Duration | undefined
}

export interface FetchOptions {
  /** @defaultValue 'GET' */
  readonly method?: string | undefined
  readonly headers?: Headers | undefined
  readonly body?: string | undefined
}

export interface FetchResult {
  /** Whether the status is from 200 to 299. */
  readonly ok: boolean
  /** 0 if there was no response. */
  readonly status: number
  readonly headers: Headers
  readonly body: string
  /** Why there was no response. */
  readonly error?: 'refused' | 'no-such-host' | 'timeout' | 'unreachable'
  /** The milliseconds that the call would have taken. */
  readonly latency: number
}

/** What a handler can see and do. It is valid only until the handler returns. */
export interface RunningContainer {
  /** The `command` and `args` of the container. In a handler of `commands`, the command line. */
  readonly args: readonly string[]
  readonly env: Readonly<Record<string, string>>
  readonly hostname: string
  /** The simulated time, in milliseconds. */
  readonly now: () => number
  /** A number from 0 to below 1 that depends only on the seed of the cluster, the container and the time. */
  readonly random: () => number
  /** Returns undefined if the file does not exist. Throws if it cannot be read. */
  readonly readFile: (path: string) => string | undefined
  /** Throws if the file cannot be written, with a `code` such as `EROFS`. */
  readonly writeFile: (path: string, text: string) => void
  /** Sends an HTTP request through the cluster's DNS, Services and NetworkPolicies. It returns at once. */
  readonly fetch: (url: string, options?: FetchOptions) => FetchResult
}

/** What a handler returns. Whatever it omits stays as it is. */
export interface ImageEffects<State> {
  /** The next state, as JSON data. */
  readonly state?: State | undefined
  /** Lines for the container's log. */
  readonly log?: string | readonly string[] | undefined
  /** All TCP ports that the container listens on from now on. */
  readonly listen?: readonly number[] | undefined
  /** Sets timers by name. Each fires once. `null` cancels one. */
  readonly timers?: Readonly<Record<string, Duration | null>> | undefined
  /** Exits with this code. */
  readonly exit?: number | undefined
  /** Memory usage, such as `'200Mi'`. Above its limit, the container is OOM-killed. */
  readonly memory?: number | string | undefined
  /** CPU usage, such as `'250m'`. */
  readonly cpu?: number | string | undefined
}

export interface CommandResult {
  /** @defaultValue 0 */
  readonly exit?: number | undefined
  readonly stdout?: string | undefined
  readonly stderr?: string | undefined
}

// biome-ignore lint/suspicious/noConfusingVoidType: a handler may have no return statement.
type Optional<T> = T | undefined | void

type Handler<State, Input, Result> = (state: Readonly<State>, input: Input, container: RunningContainer) => Result

export interface ImageModel<State> {
  /** An image reference in which `*` matches any characters. Without a tag, it matches every tag. */
  readonly match: string
  /** The state with which each container starts and restarts, as JSON data. */
  readonly state?: State
  readonly onStart: (state: Readonly<State>, container: RunningContainer) => Optional<ImageEffects<NoInfer<State>>>
  /** Receives the name of the timer. */
  readonly onTimer?: Handler<State, string, Optional<ImageEffects<NoInfer<State>>>>
  /** Receives requests and HTTP probes. Without it, each gets an empty response with status 200. */
  readonly onRequest?: Handler<State, ImageRequest, ImageEffects<NoInfer<State>> & { readonly response: ImageResponse }>
  /** Without it, the container exits on SIGTERM, SIGINT and SIGQUIT. */
  readonly onSignal?: Handler<State, Signal, Optional<ImageEffects<NoInfer<State>>>>
  /** Executables for exec probes, hooks and `kubectl exec`, by the first word of the command. They cannot change the state. */
  readonly commands?: Readonly<
    Record<string, (state: Readonly<State>, container: RunningContainer) => Optional<CommandResult>>
  >
}

/** The result of `defineImage`, for the option `images`. */
export interface DefinedImage {
  readonly match: string
  /** Internal. */
  readonly model: object
}
