/** The DNS settings of a node and of its kubelet, from which the resolv.conf of a Pod is built. */

/** The kubelet's clusterDNS and clusterDomain. */
export interface ClusterDns {
  readonly nameservers: readonly string[]
  readonly domain: string
}

export interface Resolver {
  /** Set on a node's resolver if the kubelet's settings are not the default. */
  readonly cluster?: ClusterDns
  readonly search: readonly string[]
  readonly nameservers: readonly string[]
  readonly options: readonly string[]
}
