/** The public types of a user's controller. They follow controller-runtime. */
import type { KubernetesObject, ObjectOf, ResourceName } from '../resource-types.ts'
import type { DeleteOptions, Duration, ListOptions } from '../types.ts'

/** Names the object to reconcile. */
export interface ReconcileRequest {
  /** Its namespace, which is undefined for a cluster-scoped object. */
  readonly namespace?: string | undefined
  /** Its name. */
  readonly name: string
}

/** What `reconcile` may return. If it returns nothing, the controller waits for the next watch event. */
export interface ReconcileResult {
  /**
   * Reconciles the object again after this time.
   * @example requeueAfter: '30s'
   */
  readonly requeueAfter?: Duration | undefined
  /**
   * Reports a failure. The object is reconciled again with exponential backoff, from 5 ms to 1,000 s.
   * @example error: 'the database is not ready'
   */
  readonly error?: string | Error | undefined
}

/**
 * What the client throws when the API server rejects a request. If `reconcile` does not catch it, the object is reconciled again
 * with backoff.
 */
export interface ApiError extends Error {
  /** The reason, such as `Conflict`, `AlreadyExists`, `NotFound`, `Forbidden`, `Invalid` or `Timeout`. */
  readonly reason: string
  /** The HTTP status code. */
  readonly code: number
}

/** Reads objects. The results are copies, which you may change. */
export interface Reader {
  /**
   * Returns an object, or `undefined` if it is not found. To name the object, pass either the request that `reconcile` received, or a
   * string of the form `'name'` or `'namespace/name'`.
   * @example client.get('deployments', request)
   */
  readonly get: {
    <Name extends ResourceName>(resource: Name, key: string | ReconcileRequest): ObjectOf<Name> | undefined
    <T = KubernetesObject>(resource: string, key: string | ReconcileRequest): T | undefined
  }
  /**
   * Returns the objects of a resource. It lists all namespaces unless you name one.
   * @example client.list('pods', { namespace: request.namespace, labelSelector: 'app=web' })
   */
  readonly list: {
    <Name extends ResourceName>(resource: Name, namespaceOrOptions?: string | ListOptions): ObjectOf<Name>[]
    <T = KubernetesObject>(resource: string, namespaceOrOptions?: string | ListOptions): T[]
  }
}

/** An object that the client can write. */
export interface WritableObject {
  /** The group and version of the object, such as `apps/v1`. */
  readonly apiVersion?: string | undefined
  /** The kind of the object. */
  readonly kind?: string | undefined
  /** Its name and namespace. Without a namespace, a namespaced object is written to `default`. */
  readonly metadata: {
    readonly name?: string | undefined
    readonly generateName?: string | undefined
    readonly namespace?: string | undefined
  }
}

/**
 * The kinds of patch. `merge` is a JSON merge patch, `strategic` is a strategic merge patch, and `json` is a JSON patch. `apply`
 * is server-side apply with forced ownership.
 */
export type PatchType = 'merge' | 'strategic' | 'json' | 'apply'

/**
 * The writes that `client` and `client.status` have in common. A write returns the stored object, and leaves its argument
 * unchanged. It throws an `ApiError` if it is rejected.
 */
export interface StatusWriter {
  /**
   * Replaces the object. It fails with `Conflict` if the object's `resourceVersion` is out of date.
   * @example client.update(deployment)
   */
  readonly update: <T extends WritableObject>(object: T) => T & KubernetesObject
  /**
   * Applies `patch` to the stored object that has the kind, namespace and name of `object`. Unless you give `type`, the patch is a JSON
   * merge patch.
   * @example client.patch(deployment, { spec: { replicas: 3 } })
   */
  readonly patch: <T extends WritableObject>(object: T, patch: object, type?: PatchType) => T & KubernetesObject
}

/** The options of the client's `delete`. */
export interface ClientDeleteOptions extends DeleteOptions {
  /**
   * Makes the deletion fail with `Conflict` unless the stored object has this UID or version. By default, only the name must match.
   * @example preconditions: { uid: deployment.metadata.uid! }
   */
  readonly preconditions?: { readonly uid?: string; readonly resourceVersion?: string } | undefined
}

/**
 * The client of a controller. It writes to the API server, but reads from the informer cache. That cache lags, so a read may not
 * show even the controller's own last write.
 */
export interface Client extends Reader, StatusWriter {
  /**
   * Creates an object. It fails with `AlreadyExists` if the name is taken.
   * @example client.create(configMap)
   */
  readonly create: <T extends WritableObject>(object: T) => T & KubernetesObject
  /**
   * Requests the deletion of an object.
   * @example client.delete(configMap, { ignoreNotFound: true })
   */
  readonly delete: <T extends WritableObject>(object: T, options?: ClientDeleteOptions) => void
  /**
   * Evicts a Pod. It fails with `TooManyRequests` if a PodDisruptionBudget forbids that.
   * @example client.evict(pod)
   */
  readonly evict: <T extends WritableObject>(pod: T) => void
  /**
   * Has `update` and `patch` for the `status` subresource.
   * @example client.status.patch(deployment, { status: { observedGeneration: 2 } })
   */
  readonly status: StatusWriter
}

/** The second argument of `reconcile`. */
export interface ReconcileContext {
  /** Reads from the controller's cache, and writes to the API server. */
  readonly client: Client
  /** Reads from the API server, bypassing the cache. */
  readonly apiReader: Reader
  /** The simulated time since the cluster was created, in milliseconds. */
  readonly now: number
  /**
   * The controller's in-memory state, as JSON data. A restart of the controller clears it. Keep state here, because a variable
   * outside `reconcile` would survive a simulated crash and leak into other runs.
   */
  // biome-ignore lint/suspicious/noExplicitAny: the controller decides what it stores.
  readonly memory: Record<string, any>
}

/** A watch event, as a `predicate` receives it. */
export interface WatchEvent {
  /** The object before the change. It is undefined for a creation. */
  readonly before: KubernetesObject | undefined
  /** The object after the change. It is undefined for a deletion. */
  readonly after: KubernetesObject | undefined
}

/** A resource that a controller watches, with a filter for its events. */
export interface WatchSource {
  /**
   * A built-in resource as kubectl names it, or a custom resource with its group.
   * @example resource: 'databases.example.com'
   */
  readonly resource: string
  /**
   * The controller ignores the events for which this function returns false.
   * @example predicate: ({ before, after }) => before?.metadata.generation !== after?.metadata.generation
   */
  readonly predicate?: ((event: WatchEvent) => boolean) | undefined
}

/** An entry of `watches`. */
export interface MappedWatch extends WatchSource {
  /**
   * Returns the objects to reconcile when `object` changes. For an update, it is called for both the old and the new object.
   * @example map: ({ metadata }) => [{ namespace: metadata.namespace, name: 'web' }]
   */
  readonly map: (object: KubernetesObject, cache: Reader) => readonly ReconcileRequest[]
}

/** The argument of `defineController`, and also its result. */
export interface ControllerDefinition {
  /**
   * The name of the controller, which must be a DNS label. The name is recorded as the field manager of the controller's writes. You also
   * use it as the target of a fault.
   * @example name: 'database-operator'
   */
  readonly name: string
  /**
   * The resource to reconcile. Name a custom resource with its group.
   * @example for: 'databases.example.com'
   */
  readonly for?: string | WatchSource | undefined
  /**
   * The resources that the controller creates. When one of these objects changes, the owner that controls it is reconciled.
   * @example owns: ['statefulsets', 'services']
   */
  readonly owns?: readonly (string | WatchSource)[] | undefined
  /**
   * Other resources to watch. Each has a function that maps a changed object to the objects to reconcile.
   * @example watches: [{ resource: 'nodes', map: () => [{ name: 'web' }] }]
   */
  readonly watches?: readonly MappedWatch[] | undefined
  /**
   * Sends the controller's requests as this ServiceAccount, so that RBAC applies to them. RBAC does not apply to its watches. By
   * default, everything is allowed.
   * @example serviceAccount: 'shop/operator'
   */
  readonly serviceAccount?: string | undefined
  /**
   * Brings one object to its desired state. It must be synchronous and deterministic. An exception other than an `ApiError` is
   * reported as a bug, and stops the simulation.
   * @example reconcile: (request, { client }) => void client.get('deployments', request)
   */
  // biome-ignore lint/suspicious/noConfusingVoidType: a function without a return statement must be accepted.
  readonly reconcile: (request: ReconcileRequest, context: ReconcileContext) => ReconcileResult | undefined | void
}
