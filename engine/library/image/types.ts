/** The public types of `defineImage`. */
import type { Duration } from '../types.ts'

/** The signals that `onSignal` can receive. */
export type Signal = 'SIGTERM' | 'SIGINT' | 'SIGHUP' | 'SIGQUIT' | 'SIGUSR1' | 'SIGUSR2'

type Headers = Readonly<Record<string, string>>

/** An HTTP request, as `onRequest` receives it. */
export interface ImageRequest {
  /** The method, such as `GET`. */
  readonly method: string
  /** The path, without the query string. */
  readonly path: string
  /** The parameters of the query string. */
  readonly query: Readonly<Record<string, string>>
  /** The headers, whose names are in lower case. */
  readonly headers: Headers
  /** The body, as text. */
  readonly body: string
  /** The port that received the request. */
  readonly port: number
  /** Whether it is an `httpGet` probe of the kubelet. */
  readonly isProbe: boolean
}

/** The answer that `onRequest` returns in its field `response`. */
export interface ImageResponse {
  /**
   * The HTTP status.
   * @defaultValue 200
   * @example status: 503
   */
  readonly status?: number | undefined
  /**
   * The headers of the response.
   * @example headers: { 'content-type': 'text/plain' }
   */
  readonly headers?: Headers | undefined
  /**
   * The body, as text.
   * @example body: 'welcome'
   */
  readonly body?: string | undefined
  /**
   * The time that the client waits for the response.
   * @example latency: '200ms'
   */
  readonly latency?: Duration | undefined
}

/** The options of a container's `fetch`. */
export interface FetchOptions {
  /**
   * The HTTP method.
   * @defaultValue 'GET'
   * @example method: 'POST'
   */
  readonly method?: string | undefined
  /**
   * The headers of the request.
   * @example headers: { authorization: 'Bearer token' }
   */
  readonly headers?: Headers | undefined
  /**
   * The body, as text.
   * @example body: '{"tea":"sencha"}'
   */
  readonly body?: string | undefined
}

/** What a container's `fetch` returns. */
export interface FetchResult {
  /** Whether the status is from 200 to 299. */
  readonly ok: boolean
  /** The HTTP status, or 0 if there was no response. */
  readonly status: number
  /** The headers of the response. */
  readonly headers: Headers
  /** The body of the response, as text. */
  readonly body: string
  /**
   * Why there was no response: the connection was `refused`, the host name has no address (`no-such-host`), no answer came in time
   * (`timeout`), or there is no route to the host (`unreachable`).
   */
  readonly error?: 'refused' | 'no-such-host' | 'timeout' | 'unreachable'
  /** The milliseconds that the call would have taken. No simulated time passes during `fetch`. */
  readonly latency: number
}

/**
 * What a handler of `defineImage` can see and do in its container. Each handler receives this object as its last argument. Do not keep the
 * object for use after the handler has returned.
 */
export interface RunningContainer {
  /**
   * The `command` and `args` of the container. A handler of `commands` instead finds here the command that it was called for, with its
   * arguments.
   */
  readonly args: readonly string[]
  /** The environment variables. */
  readonly env: Readonly<Record<string, string>>
  /** The host name of the Pod. */
  readonly hostname: string
  /**
   * Returns the simulated time, in milliseconds.
   * @example container.now()
   */
  readonly now: () => number
  /**
   * Returns a number from 0 to below 1. It depends only on the seed of the cluster, the container and the time.
   * @example const fails = container.random() < 0.03
   */
  readonly random: () => number
  /**
   * Returns the text of a file, or `undefined` if it does not exist. It throws if the file cannot be read.
   * @example container.readFile('/etc/shop/settings.json')
   */
  readonly readFile: (path: string) => string | undefined
  /**
   * Writes a file. If that is not possible, it throws an error with a `code` such as `EROFS`.
   * @example container.writeFile('/tmp/ready', 'yes')
   */
  readonly writeFile: (path: string, text: string) => void
  /**
   * Sends an HTTP request through the cluster's DNS, Services and NetworkPolicies, and returns the result at once. If the request reaches
   * the Pod that sent it, `onRequest` answers it, but only the response is used. Anything else that `onRequest` returns, such as a new
   * state, is discarded.
   * @example container.fetch('http://catalog/teas').ok
   */
  readonly fetch: (url: string, options?: FetchOptions) => FetchResult
}

/**
 * What a handler of `defineImage`, such as `onStart`, returns to change its container. A field that you leave out keeps its current value.
 */
export interface ImageEffects<State> {
  /**
   * The next state, as JSON data.
   * @example state: { hits: 1 }
   */
  readonly state?: State | undefined
  /**
   * Lines for the container's log.
   * @example log: 'listening on port 8080'
   */
  readonly log?: string | readonly string[] | undefined
  /**
   * All TCP ports that the container listens on from now on.
   * @example listen: [8080]
   */
  readonly listen?: readonly number[] | undefined
  /**
   * Sets timers by name. When a timer's duration has passed, kubefold calls `onTimer` once with its name. The value `null` cancels a timer.
   * @example timers: { warmUp: '20s' }
   */
  readonly timers?: Readonly<Record<string, Duration | null>> | undefined
  /**
   * Makes the container exit with this code.
   * @example exit: 1
   */
  readonly exit?: number | undefined
  /**
   * The memory that the container uses from now on. If this is more than its memory limit, the container is OOM-killed.
   * @example memory: '200Mi'
   */
  readonly memory?: number | string | undefined
  /**
   * The CPU that the container uses from now on.
   * @example cpu: '250m'
   */
  readonly cpu?: number | string | undefined
}

/** What a handler of `commands` returns. */
export interface CommandResult {
  /**
   * The exit code of the command.
   * @defaultValue 0
   * @example exit: 1
   */
  readonly exit?: number | undefined
  /**
   * Its standard output.
   * @example stdout: 'ok'
   */
  readonly stdout?: string | undefined
  /**
   * Its standard error.
   * @example stderr: 'not ready'
   */
  readonly stderr?: string | undefined
}

// biome-ignore lint/suspicious/noConfusingVoidType: a handler may have no return statement.
type Optional<T> = T | undefined | void

type Handler<State, Input, Result> = (state: Readonly<State>, input: Input, container: RunningContainer) => Result

/** The argument of `defineImage`. */
export interface ImageModel<State> {
  /**
   * The images that this model stands for, where `*` matches any characters. Without a tag, it matches every tag.
   * @example match: 'ghcr.io/acme/shop'
   */
  readonly match: string
  /**
   * The state with which each container starts and restarts, as JSON data.
   * @example state: { hits: 0 }
   */
  readonly state?: State
  /**
   * Is called when a container starts or restarts.
   * @example onStart: () => ({ listen: [8080] })
   */
  readonly onStart: (state: Readonly<State>, container: RunningContainer) => Optional<ImageEffects<NoInfer<State>>>
  /**
   * Is called when a timer fires, and receives its name.
   * @example onTimer: (state, name) => ({ log: `${name} has fired` })
   */
  readonly onTimer?: Handler<State, string, Optional<ImageEffects<NoInfer<State>>>>
  /**
   * Answers requests and HTTP probes. Without this handler, every request gets an empty response with status 200. For traffic from
   * `startTraffic`, kubefold does not call the handler for each request. It calls it with one sample request, and applies the returned
   * `status` and `latency` to all the requests. If the handler calls another server with `fetch` for the sample, kubefold assumes that all
   * the requests call that server. A condition such as `random() < 0.03` in the handler is true for 3% of the requests. Everything else
   * that the handler returns for the sample, such as a new state, is discarded. kubefold takes a new sample when the container's state, its
   * files or the network routes of the cluster change, but not merely because time passes.
   * @example onRequest: ({ hits }) => ({ state: { hits: hits + 1 }, response: { body: 'welcome' } })
   */
  readonly onRequest?: Handler<State, ImageRequest, ImageEffects<NoInfer<State>> & { readonly response: ImageResponse }>
  /**
   * Is called when the container receives a signal. Without it, the container exits on SIGTERM, SIGINT and SIGQUIT.
   * @example onSignal: () => ({ timers: { shutDown: '5s' } })
   */
  readonly onSignal?: Handler<State, Signal, Optional<ImageEffects<NoInfer<State>>>>
  /**
   * The programs that exec probes, hooks and `kubectl exec` can run. Each key is the name of a program, which is the first word of the
   * command. These programs cannot change the container's state.
   * @example commands: { healthcheck: ({ hits }) => ({ exit: hits > 100 ? 1 : 0 }) }
   */
  readonly commands?: Readonly<
    Record<string, (state: Readonly<State>, container: RunningContainer) => Optional<CommandResult>>
  >
}

/** The result of `defineImage`, for the option `images`. */
export interface DefinedImage {
  /** The pattern of image names that you gave to `defineImage`, such as `ghcr.io/acme/shop`. */
  readonly match: string
  /** The handlers and the initial state that you gave to `defineImage`, in an internal form. */
  readonly model: object
}
