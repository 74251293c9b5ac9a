/** A Config as it is written in code. The types are spelled out so that the declarations do not depend on zod. */
import type { ScenarioName } from '../check/model/runs/scenario-result.ts'

/** A Kubernetes quantity: `2`, `'500m'` or `'16Gi'`. */
type Quantity = number | string

/** A duration in an image rule, a node pool or `kubefold.yaml`. It must have a unit, as in `'500ms'` or `'20s'`. */
type DurationText = string

/** A group of identical nodes, for the option `nodes`. */
export interface NodePoolOptions {
  /**
   * The number of nodes.
   * @defaultValue 1
   * @example count: 3
   */
  readonly count?: number
  /**
   * The CPUs of each node.
   * @defaultValue 4
   * @example cpu: 8
   */
  readonly cpu?: Quantity
  /**
   * The memory of each node.
   * @defaultValue '16Gi'
   * @example memory: '32Gi'
   */
  readonly memory?: Quantity
  /**
   * The ephemeral storage of each node.
   * @example ephemeralStorage: '100Gi'
   */
  readonly ephemeralStorage?: Quantity
  /**
   * The maximum number of Pods on each node.
   * @example pods: 30
   */
  readonly pods?: number
  /**
   * The nodes are spread over these zones in turn.
   * @example zones: ['a', 'b', 'c']
   */
  readonly zones?: readonly string[]
  /**
   * The labels of each node.
   * @example labels: { disk: 'ssd' }
   */
  readonly labels?: Readonly<Record<string, string>>
  /**
   * The taints of each node, as objects or as `kubectl taint` takes them.
   * @example taints: ['dedicated=gpu:NoSchedule']
   */
  readonly taints?: readonly (string | { readonly key: string; readonly value?: string; readonly effect: string })[]
  /**
   * The extended resources of each node.
   * @example resources: { 'nvidia.com/gpu': 1 }
   */
  readonly resources?: Readonly<Record<string, Quantity>>
  /**
   * Adds and removes nodes as Cluster Autoscaler does, within the sizes `min` and `max`. `count` is then the number of nodes with which the
   * pool starts.
   * @example autoscale: { min: 1, max: 5 }
   */
  readonly autoscale?: {
    readonly min: number
    readonly max: number
    /**
     * The time until a new node joins the cluster.
     * @defaultValue '90s'
     */
    readonly startup?: DurationText
    /**
     * How long a node must stay unneeded before the autoscaler removes it. A node that is above `utilizationThreshold` is always needed.
     * @defaultValue '10m'
     */
    readonly unneededTime?: DurationText
    /**
     * The autoscaler keeps a node whose Pods request more than this fraction of its CPU or of its memory. On a node with GPUs, only the
     * GPUs count.
     * @defaultValue 0.5
     */
    readonly utilizationThreshold?: number
    /**
     * After the autoscaler has added a node to the pool, it removes no node for this long.
     * @defaultValue '10m'
     */
    readonly delayAfterAdd?: DurationText
  }
}

/** How a client sends its requests. The client is a source of traffic, or a server that calls another server. */
export interface ClientOptions<Time = DurationText> {
  /**
   * Where the requests go: an HTTP or HTTPS URL, or `host:port` for another protocol.
   * @example url: 'http://web/'
   */
  readonly url: string
  /**
   * The time limit of each attempt. By default, it is 30 seconds for a source of traffic, and 120 seconds for a call between
   * servers.
   * @example timeout: '2s'
   */
  readonly timeout?: Time | undefined
  /**
   * The number of further attempts after any failure.
   * @defaultValue 0
   * @example retries: 2
   */
  readonly retries?: number | undefined
  /**
   * The wait before each retry. By default, the client retries at once.
   * @example backoff: '100ms'
   */
  readonly backoff?: Time | undefined
  /**
   * Keeps connections open between requests, so that all requests on a connection go to the Pod that the connection first reached.
   * `connections` is the number of open connections, and `maxAge` is the time after which a connection is replaced. With `true`, there are
   * many connections, and none is replaced.
   * @example keepAlive: { connections: 10, maxAge: '1m' }
   */
  readonly keepAlive?: boolean | { readonly connections?: number; readonly maxAge?: Time } | undefined
}

/** A request that a server sends to another server while it handles its own request. */
interface CallOptions extends ClientOptions {
  /**
   * The average number of calls that the server makes for each request. For example, give 0.1 if a cache saves nine of ten calls, or 20 if
   * the server makes the call 20 times in a loop.
   * @defaultValue 1
   * @example perRequest: 0.1
   */
  readonly perRequest?: number
  /**
   * The server waits for the call, but answers its own request even if the call fails.
   * @example optional: true
   */
  readonly optional?: boolean
}

/** What it costs a server to handle one request. */
interface RequestCostOptions {
  /**
   * The CPU time that the request uses.
   * @defaultValue '0.2ms'
   * @example cpu: '4ms'
   */
  readonly cpu?: DurationText
  /**
   * The time for which the request waits without using CPU. The time of its calls to other servers is added to this.
   * @example latency: '20ms'
   */
  readonly latency?: DurationText
  /**
   * The memory that the request holds while it is queued or handled.
   * @example memory: '2Mi'
   */
  readonly memory?: Quantity
}

/** How a server handles the requests for one path. */
interface PathOptions extends RequestCostOptions {
  /**
   * The other servers that this server calls for each request, one after another. The first call that fails ends the request. A string such
   * as `'db:5432'` is short for `{ url: 'db:5432' }`.
   * @example calls: ['db:5432']
   */
  readonly calls?: readonly (string | CallOptions)[]
  /**
   * The HTTP status of the answer.
   * @defaultValue 200
   * @example status: 503
   */
  readonly status?: number
  /**
   * The request does not wait behind other requests, like a health check that has its own thread.
   * @example bypassesQueue: true
   */
  readonly bypassesQueue?: boolean
}

/**
 * An image rule, which describes how the containers of an image behave. It has the same fields as a rule in `kubefold.yaml`. See
 * docs/images.md.
 */
export interface ImageOptions {
  /**
   * The images to which the rule applies, where `*` matches any characters. If several rules match an image, the first applies.
   * @example match: 'ghcr.io/acme/web:*'
   */
  readonly match: string
  /**
   * Restricts the rule to containers with this name.
   * @example container: 'worker'
   */
  readonly container?: string
  /**
   * Makes every pull of the image fail.
   * @example pull: 'fails'
   */
  readonly pull?: 'fails'
  /**
   * The time until the container listens and its probes pass. If you give a range, a Check tries different times within it, and `cluster()`
   * uses the time in `to`.
   * @example startup: '20s'
   */
  readonly startup?: DurationText | { readonly from: DurationText; readonly to: DurationText }
  /**
   * The code with which the container exits in a Job or as an init container, whatever its `command` is. Any code but 0 makes it fail.
   * A server with the same image keeps running.
   * @example exitCode: 1
   */
  readonly exitCode?: number
  /**
   * The ports on which the container listens. By default, they are the ports that the Pod, its probes and its Services name.
   * @example listens: [8080]
   */
  readonly listens?: readonly number[]
  /**
   * What the container does when it receives SIGTERM. With `'drain'`, it stops listening, finishes the requests in flight and exits.
   * With `drainAfter`, it first goes on serving for that time. With `exitAfter`, it exits after that time. With `'ignore'`, it runs
   * until it is killed.
   * @example onSigterm: { drainAfter: '5s' }
   */
  readonly onSigterm?: 'ignore' | 'drain' | { readonly exitAfter: DurationText } | { readonly drainAfter: DurationText }
  /**
   * The memory that the container uses. If this is more than the container's memory limit, the container is OOM-killed.
   * @example memory: '300Mi'
   */
  readonly memory?: Quantity
  /**
   * The CPU that the container uses even when it serves no traffic. You can give separate values for its startup and for the time after it.
   * @example cpu: { startup: '1', idle: '50m' }
   */
  readonly cpu?: Quantity | { readonly startup?: Quantity; readonly idle?: Quantity }
  /**
   * The container is not ready while it cannot reach these `host:port` addresses.
   * @example needs: ['db:5432']
   */
  readonly needs?: readonly string[]
  /**
   * Says that the container has data that must outlive it. Give `true`, or the directory of that data. The fixes that kubefold proposes for
   * your manifests then never add a replica. See docs/images.md#data-and-replicas.
   * @example keepsData: '/var/lib/shop'
   */
  readonly keepsData?: boolean | string
  /**
   * Says that the replicas form a cluster that works only while more than half of the replicas are up. The fixes that kubefold proposes for
   * your manifests then never add a replica. The field does not change how the containers run.
   * @example needsQuorum: true
   */
  readonly needsQuorum?: boolean
  /**
   * Says that two copies of the container must not run at once. The fixes that kubefold proposes for your manifests then never add a
   * replica.
   * @example mustBeSingle: true
   */
  readonly mustBeSingle?: boolean
  /**
   * The user ID that the image runs as. kubefold's lints assume this user if the Pod sets no `runAsUser`.
   * @example user: 1000
   */
  readonly user?: number
  /**
   * The CPU time, the waiting time and the memory that one request costs. An entry in `paths` can override these for its path.
   * @example request: { cpu: '4ms', latency: '20ms' }
   */
  readonly request?: RequestCostOptions
  /**
   * For each path, what a request costs, which servers it calls, and what it answers. In a path, `*` matches any characters. For a protocol
   * other than HTTP, such as that of a database, use the path `/`.
   * @example paths: { '/orders/*': { calls: ['db:5432'] } }
   */
  readonly paths?: Readonly<Record<string, PathOptions>>
  /**
   * The number of requests that the container can handle at once, which is usually its number of threads or workers. By default, there is
   * no limit.
   * @example concurrency: 16
   */
  readonly concurrency?: number
  /**
   * Once its clients keep this many connections open, the container refuses further connections.
   * @example maxConnections: 100
   */
  readonly maxConnections?: number
  /**
   * The number of requests that may wait while the container is busy with others. Further requests are rejected.
   * @defaultValue 1000
   * @example queue: 50
   */
  readonly queue?: number
  /**
   * Makes a new container slow. When it starts to listen, requests use `factor` times their usual CPU. During `duration`, their cost then
   * falls linearly to the usual amount.
   * @example warmup: { duration: '1m', factor: 5 }
   */
  readonly warmup?: { readonly duration: DurationText; readonly factor: number }
  /**
   * All connections of the Pod's other containers pass through this container, as in a service mesh.
   * @example meshProxy: true
   */
  readonly meshProxy?: boolean
  /**
   * Says what a command prints, and with which code it exits, when `kubectl exec`, an exec probe or a hook runs it in the container. The
   * first entry whose `match` fits the command applies.
   * @example commands: [{ match: 'shop version', stdout: '1.4' }]
   */
  readonly commands?: readonly {
    /** The program and its arguments, separated by spaces. `*` matches any characters. */
    readonly match: string
    readonly stdout?: string
    readonly stderr?: string
    /**
     * The exit code of the command.
     * @defaultValue 0
     */
    readonly exitCode?: number
  }[]
}

/**
 * Turns lints on or off. A lint is a check for good practice. A key is the name of a lint, the name of a group of lints such as `security`,
 * or `all`. See docs/lints.md.
 */
export type LintOptions = Readonly<Record<string, boolean | 'on' | 'off'>>

/**
 * The scenarios to run. A scenario is a built-in test, such as a drain of each node. Give one name, a list of names, or `'all'`. See
 * docs/reports.md#scenarios.
 */
export type ScenarioOptions = ScenarioName | 'all' | readonly (ScenarioName | 'all')[]

/**
 * The fields of `kubefold.yaml`, for the option `config`. `cluster()` uses `cluster.nodes` and `images`, and the other fields are
 * for `check` and `findRisks`. See docs/config.md.
 */
export interface ConfigInput {
  /**
   * The version of the format, which you may leave out in code.
   * @example apiVersion: 'kubefold/v1'
   */
  readonly apiVersion?: string
  /**
   * The kind of the document, which you may leave out in code.
   * @example kind: 'Config'
   */
  readonly kind?: string
  /**
   * The node pools of the cluster, and the paths of manifests whose objects already exist in it.
   * @example cluster: { nodes: [{ count: 3 }] }
   */
  readonly cluster?: { readonly nodes?: readonly NodePoolOptions[]; readonly existing?: readonly string[] }
  /**
   * The image rules, which describe how your containers behave.
   * @example images: [{ match: 'ghcr.io/acme/web:*', startup: '20s' }]
   */
  readonly images?: readonly ImageOptions[]
  /**
   * The requests that your users send. `findRisks` sends these requests instead of the traffic that it would infer from your manifests.
   * @example traffic: [{ name: 'shop', url: 'http://web/', rate: '200/s' }]
   */
  readonly traffic?: readonly (ClientOptions & {
    readonly name: string
    /** The number of requests, such as `200/s`. */
    readonly rate: string
    readonly from?: string
    readonly endpointDelay?: DurationText
  })[]
  /**
   * The manifests, charts and kustomizations to check.
   * @example sources: ['deploy/']
   */
  readonly sources?: readonly (string | Readonly<Record<string, unknown>>)[]
  /**
   * Files and folders to skip, in the syntax of `.gitignore`.
   * @example exclude: ['examples/']
   */
  readonly exclude?: readonly string[]
  /**
   * Values for the placeholders in your manifests, such as `${DOMAIN}`.
   * @example variables: { DOMAIN: 'shop.example' }
   */
  readonly variables?: Readonly<Record<string, string | number | boolean>>
  /**
   * Turns lints on or off.
   * @example lints: { all: 'off' }
   */
  readonly lints?: LintOptions
  /**
   * Findings that you accept, each with a reason.
   * @example ignore: [{ path: 'legacy/*', reason: 'It is being replaced.' }]
   */
  readonly ignore?: readonly {
    readonly rule?: string
    readonly object?: string
    readonly path?: string
    readonly reason: string
  }[]
  /**
   * Changes the severity of findings. Each key is the name of the rule that reports them.
   * @example severity: { 'unknown-field': 'warning' }
   */
  readonly severity?: Readonly<Record<string, 'error' | 'warning' | 'note' | 'off'>>
  /**
   * The scenarios that `check` runs, such as a drain of each node.
   * @example scenarios: ['drain']
   */
  readonly scenarios?: ScenarioOptions
}
