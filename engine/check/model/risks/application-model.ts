/**
 * What an application is made of: where requests enter it, which workload calls which, what keeps data, and what needs a quorum.
 * It is inferred from the manifests, and corrected by the Config and by traces. A workload is referred to by its title, such as
 * `Deployment default/web`.
 */
import type { JsonObject } from '../../../std/json-value.ts'
import type { Place } from '../findings/finding.ts'

/** The fields of a Check's `spec` that describe the application and its cluster, as a user would write them. */
export interface CheckSetup {
  readonly cluster?: string
  readonly addOns?: readonly string[]
  readonly nodes?: readonly JsonObject[]
  readonly images: readonly JsonObject[]
  readonly traffic: readonly JsonObject[]
}

export interface ModelContainer {
  readonly name: string
  /** Its entry of `CheckSetup.images`. It includes what the user's own rule says. */
  readonly rule: JsonObject
  /** The fields of `rule` that the user or traces gave, such as `startup` or `paths./healthz`. They are not guessed or varied. */
  readonly knownFields: readonly string[]
  /** It does not run as a stand-in, so `rule` states only traits. Any other field would replace its program. */
  readonly isModelled?: true
}

export interface ModelWorkload {
  readonly workload: string
  /** The shortest name that tells it from the others: `web`, `shop/web`. */
  readonly name: string
  readonly replicas: number
  readonly containers: readonly ModelContainer[]
  readonly place: Place
}

export interface EntryPoint {
  /** `service`: nothing in the input exposes it and no other request reaches it, so its clients are taken to be elsewhere. */
  readonly type: 'ingress' | 'gateway' | 'load-balancer' | 'node-port' | 'service' | 'webhook'
  /** What a user calls it: `shop.example`. */
  readonly name: string
  /** The name of its source in `CheckSetup.traffic`. A webhook has none, because the API server calls it. */
  readonly source?: string
  /** The Pods of `workload` send the requests, because a NetworkPolicy admits no other simulated client. */
  readonly isOwnClient?: boolean
  readonly workload: string
  readonly place: Place
}

export interface ModelCall {
  readonly from: string
  readonly container: string
  /** As in the `calls` of an image rule: `db:5432`, `http://cart/`. */
  readonly url: string
  /** Absent for a host outside the input. It equals `from` for a call through `localhost`. */
  readonly to?: string
  readonly origin: 'manifests' | 'config' | 'traces'
  readonly place: Place
}

export interface DataStore {
  readonly workload: string
  readonly container: string
  readonly directory: string
  /** What holds the directory. */
  readonly medium: 'container' | 'emptyDir' | 'hostPath' | 'claim'
  /** The program may be only a cache, or the directory only scratch space. */
  readonly isGuess: boolean
  readonly place: Place
}

export interface Quorum {
  readonly workload: string
  readonly members: number
  readonly needed: number
  readonly isGuess: boolean
  readonly place: Place
}

/** A question that belongs to no risk, such as whether the rate of sampled traces is the real one. */
export interface ModelQuestion {
  readonly text: string
  /** The lines of `kubefold.yaml` that answer it, once the user has corrected their values. */
  readonly answer: string
}

export interface ApplicationModel {
  readonly workloads: readonly ModelWorkload[]
  readonly entryPoints: readonly EntryPoint[]
  readonly calls: readonly ModelCall[]
  readonly stores: readonly DataStore[]
  readonly quorums: readonly Quorum[]
  /** The same model as ordinary image rules and traffic. No request fails in a run of it that has no steps. */
  readonly setup: CheckSetup
  /** Sentences about what was left out of the model, and why. */
  readonly notes: readonly string[]
  readonly questions?: readonly ModelQuestion[]
}
