/**
 * What was read from a real cluster. `--context` holds it in memory, and `kubefold snapshot` writes it to a file. It is plain data, and
 * never holds the value of a Secret. Amounts are numbers: millicores for CPU, and whole units otherwise.
 */
import type { HostPort } from '../../../scheduler/cache/pod-usage.ts'
import type { JsonObject } from '../../../std/json-value.ts'
import type { ClusterListing, ObjectName } from './cluster-listing.ts'
import type { NodeTaint } from './config.ts'

export type Amounts = Readonly<Record<string, number>>

/** The requests of some Pods with the same priority. `pods` is among the resources. */
export interface RequestedAmounts {
  readonly priority: number
  readonly requests: Amounts
}

/** A port of a node that a Pod of this workload has. */
export interface HeldHostPort extends HostPort {
  readonly priority: number
  readonly workload: Required<ObjectName>
}

/** What the API server has allocated to a Service, and gives to no other. */
export interface ServiceAddresses {
  readonly namespace: string
  readonly name: string
  readonly nodePorts: readonly number[]
  readonly clusterIPs: readonly string[]
}

export interface SnapshotNode {
  readonly name: string
  readonly labels: Readonly<Record<string, string>>
  readonly taints: readonly NodeTaint[]
  readonly allocatable: Amounts
  /** It is ready, and not cordoned. */
  readonly acceptsPods: boolean
  readonly requested: readonly RequestedAmounts[]
  /** Absent in a snapshot of format 1. */
  readonly hostPorts?: readonly HeldHostPort[]
}

/** What the Pods of one workload take up. It is free again for an application that defines the workload. */
export interface WorkloadUsage extends Required<ObjectName> {
  readonly onNodes: readonly (RequestedAmounts & { readonly node: string })[]
  /** By the name of a ResourceQuota, the quantities that the Pods add to its usage. */
  readonly inQuotas: Readonly<Record<string, Readonly<Record<string, string>>>>
}

export interface ServedApi {
  readonly apiVersion: string
  /** Absent for a built-in API, and for one that did not answer. */
  readonly kinds?: readonly string[]
}

export interface InstalledRelease {
  readonly name: string
  readonly namespace: string
  /** The names of its chart and subcharts, as far as the labels of its objects show them. */
  readonly charts: readonly string[]
}

export type ReadFailure = 'denied' | 'failed' | 'too-large'

/** A list, or with `name` one object, that could not be read. It says nothing about what exists. */
export interface UnreadItem extends Omit<ObjectName, 'name'> {
  readonly name?: string
  readonly failure: ReadFailure
}

/** Why an object does not work in the cluster, in the sentences of the diagnosis. */
export interface LiveFailure {
  readonly object: ObjectName
  readonly rootCause: string
  /** What leads from the object to the root cause. */
  readonly symptoms: readonly string[]
  readonly fix: string | undefined
}

export interface LiveHealth {
  /** Each root cause is there once. */
  readonly failures: readonly LiveFailure[]
  /** The resources, such as `events`, without which a failure may have been missed. */
  readonly unread: readonly string[]
}

export interface ClusterSnapshot extends Omit<ClusterListing, 'source'> {
  /** The name of the context in the kubeconfig. */
  readonly context: string
  /** The default namespace of that context. */
  readonly namespace: string
  /** As the API server reports it: `v1.32.4-eks-abc`. */
  readonly version: string
  readonly apis: readonly ServedApi[]
  /** The product that adds nodes on demand, if there is a sign of one. */
  readonly nodeAutoscaler?: string
  readonly nodes: readonly SnapshotNode[]
  /** The namespaces whose Pods were counted. `workloads` has those of them that have Pods. */
  readonly countedNamespaces: readonly string[]
  readonly workloads: readonly WorkloadUsage[]
  /** Those of all Services of the cluster. They are read only if a manifest asks for a particular node port or cluster IP. */
  readonly serviceAddresses?: readonly ServiceAddresses[]
  readonly releases: readonly InstalledRelease[]
  /** The objects whose contents matter. Each value of a Secret, and each credential, is replaced by a mask. */
  readonly objects: readonly JsonObject[]
  readonly unread: readonly UnreadItem[]
  /** It was read from a file of format 1 or 2, whose objects have lost their finalizers. */
  readonly lacksFinalizers?: true
  /** The state of the objects that the manifests define. It is soon outdated, so no file has it. */
  readonly health?: LiveHealth
}

export const clusterNameOf = ({ context }: Pick<ClusterSnapshot, 'context'>): string =>
  `the cluster of context "${context}"`
