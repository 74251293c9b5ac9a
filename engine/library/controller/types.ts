/** The public types of a user's controller. They follow controller-runtime. */
import type { KubernetesObject, ObjectOf, ResourceName } from '../resource-types.ts'
import type { DeleteOptions, Duration, ListOptions } from '../types.ts'

/** The object to reconcile. `namespace` is undefined for a cluster-scoped object. */
export interface ReconcileRequest {
  readonly namespace?: string | undefined
  readonly name: string
}

/** What to do after a reconcile. Without a result, the controller waits for the next watch event. */
export interface ReconcileResult {
  /** Reconciles the object again after this time. */
  readonly requeueAfter?: Duration | undefined
  /** Reconciles the object again with exponential backoff, from 5 ms to 1,000 s. */
  readonly error?: string | Error | undefined
}

/** A request that the API server rejected. If `reconcile` does not catch it, it is retried with backoff. */
export interface ApiError extends Error {
  /** `Conflict`, `AlreadyExists`, `NotFound`, `Forbidden`, `Invalid`, `Timeout`, … */
  readonly reason: string
  /** The HTTP status code. */
  readonly code: number
}

/** Reads return copies, which you may change. A key is a request, `'name'` or `'namespace/name'`. */
export interface Reader {
  /** Returns undefined if the object is not found. */
  readonly get: {
    <Name extends ResourceName>(resource: Name, key: string | ReconcileRequest): ObjectOf<Name> | undefined
    <T = KubernetesObject>(resource: string, key: string | ReconcileRequest): T | undefined
  }
  /** Lists one namespace, or by default all namespaces. */
  readonly list: {
    <Name extends ResourceName>(resource: Name, namespaceOrOptions?: string | ListOptions): ObjectOf<Name>[]
    <T = KubernetesObject>(resource: string, namespaceOrOptions?: string | ListOptions): T[]
  }
}

/** An object to write. Without a namespace, a namespaced object is in `default`. */
export interface WritableObject {
  readonly apiVersion?: string | undefined
  readonly kind?: string | undefined
  readonly metadata: {
    readonly name?: string | undefined
    readonly generateName?: string | undefined
    readonly namespace?: string | undefined
  }
}

/** `merge` is a JSON merge patch. `apply` is server-side apply with forced ownership. */
export type PatchType = 'merge' | 'strategic' | 'json' | 'apply'

/** Writes return the stored object, leave their argument unchanged, and throw an `ApiError` if they are rejected. */
export interface StatusWriter {
  /** Replaces the object. Fails with `Conflict` if its `resourceVersion` is out of date. */
  readonly update: <T extends WritableObject>(object: T) => T & KubernetesObject
  /** Patches the object that `object` names, by default with a JSON merge patch. */
  readonly patch: <T extends WritableObject>(object: T, patch: object, type?: PatchType) => T & KubernetesObject
}

export interface ClientDeleteOptions extends DeleteOptions {
  /** The deletion fails with `Conflict` unless the stored object matches. If omitted, only the name must match. */
  readonly preconditions?: { readonly uid?: string; readonly resourceVersion?: string } | undefined
}

/** Reads from the informer cache, which lags even behind the controller's own writes, and writes to the API server. */
export interface Client extends Reader, StatusWriter {
  readonly create: <T extends WritableObject>(object: T) => T & KubernetesObject
  readonly delete: <T extends WritableObject>(object: T, options?: ClientDeleteOptions) => void
  /** Evicts a Pod. Fails with `TooManyRequests` if a PodDisruptionBudget forbids it. */
  readonly evict: <T extends WritableObject>(pod: T) => void
  /** Writes to the `status` subresource. */
  readonly status: StatusWriter
}

export interface ReconcileContext {
  readonly client: Client
  /** Reads from the API server, bypassing the cache. */
  readonly apiReader: Reader
  /** The simulated time since the cluster was created, in milliseconds. */
  readonly now: number
  /** The controller's in-memory state, as JSON data. A restart clears it. Use it instead of outer variables. */
  // biome-ignore lint/suspicious/noExplicitAny: the controller decides what it stores.
  readonly memory: Record<string, any>
}

/** A watch event. `before` is undefined for a creation, and `after` for a deletion. */
export interface WatchEvent {
  readonly before: KubernetesObject | undefined
  readonly after: KubernetesObject | undefined
}

export interface WatchSource {
  /** A built-in resource as kubectl names it, or a custom resource with its group: `databases.example.com`. */
  readonly resource: string
  /** Ignores the events for which it returns false. */
  readonly predicate?: ((event: WatchEvent) => boolean) | undefined
}

export interface MappedWatch extends WatchSource {
  /** Returns the objects to reconcile. For an update, it is called with both the old and the new object. */
  readonly map: (object: KubernetesObject, cache: Reader) => readonly ReconcileRequest[]
}

export interface ControllerDefinition {
  /** A DNS label. It is the field manager, and the name by which faults refer to the controller. */
  readonly name: string
  /** The resource to reconcile. */
  readonly for?: string | WatchSource | undefined
  /** A change to one of these objects reconciles its controller owner. */
  readonly owns?: readonly (string | WatchSource)[] | undefined
  /** Other resources, whose changes are mapped to the objects to reconcile. */
  readonly watches?: readonly MappedWatch[] | undefined
  /** Sends requests as this ServiceAccount, `namespace/name`, subject to RBAC. By default, everything is allowed. */
  readonly serviceAccount?: string | undefined
  /** Must be synchronous and deterministic. An exception other than an `ApiError` is reported as a bug. */
  // biome-ignore lint/suspicious/noConfusingVoidType: a function without a return statement must be accepted.
  readonly reconcile: (request: ReconcileRequest, context: ReconcileContext) => ReconcileResult | undefined | void
}
