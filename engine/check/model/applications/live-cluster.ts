/** A real cluster as one application finds it: a snapshot without the application's own objects and Pods. */
import type { HostPort } from '../../../scheduler/cache/pod-usage.ts'
import type { Manifest } from '../objects/manifest.ts'
import type { ClusterListing } from './cluster-listing.ts'
import type { Amounts, SnapshotNode } from './cluster-snapshot.ts'

export interface FreeNode extends Pick<SnapshotNode, 'name' | 'labels' | 'taints'> {
  /** What is allocatable, less what the Pods of others request. */
  readonly free: Amounts
  /** The ports that Pods of others have, as far as the application asks for the same numbers. */
  readonly heldPorts: readonly HostPort[]
}

/** A node port or a cluster IP that the application asks for, and that a live Service has. */
export interface HeldAddress {
  readonly type: 'node-port' | 'cluster-ip'
  readonly address: string
  /** A title. */
  readonly holder: string
}

export interface LiveCluster {
  /** The objects that the application refers to or is affected by. */
  readonly existing: readonly Manifest[]
  readonly listing: ClusterListing
  /** Empty if the nodes are not known, or the user has described others. */
  readonly nodes: readonly FreeNode[]
  /** The CRDs of the application's custom resources, and the admission policies with their bindings and parameters. */
  readonly admissionObjects: readonly Manifest[]
  /** By the title of a ResourceQuota, the usage of the objects that the simulated cluster does not have. */
  readonly quotaUsage: Readonly<Record<string, Readonly<Record<string, string>>>>
  /** By the title of a workload whose manifest leaves its replicas to others, such as an autoscaler, how many it has today. */
  readonly replicas: Readonly<Record<string, number>>
  readonly heldAddresses: readonly HeldAddress[]
  /** The namespaces that are being deleted. */
  readonly terminatingNamespaces: readonly string[]
  /** The types, such as `cert-manager.io/v1/Certificate`, that neither the cluster nor the input defines. */
  readonly unservedTypes: readonly string[]
}
