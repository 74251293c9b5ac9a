/** What Calico and Flannel have configured on a machine. */

export type Encapsulation = 'ipip' | 'vxlan'

/** The settings of an IPPool that affect traffic. */
export interface CalicoPool {
  readonly cidr: string
  readonly tunnel?: Encapsulation
  /** False for CrossSubnet, because all nodes share one subnet. */
  readonly encapsulates: boolean
  readonly natOutgoing: boolean
}

/** A route to an address block of another node. */
export interface CalicoRoute {
  readonly node: string
  readonly block: string
  readonly publicIp: string
  readonly tunnelAddress: string
}

export interface CalicoNetwork {
  /** The address blocks that this node has claimed. */
  readonly blocks: readonly string[]
  readonly lastReserved?: string
  /** The `namespace/name` that calico-node runs as. Set once it has started. */
  readonly serviceAccount?: string
  /** Without BIRD, only VXLAN pools get routes. */
  readonly usesBgp?: boolean
  /** The configured MTU of each tunnel device, or 0 to derive it. */
  readonly tunnelMtus?: Readonly<Record<Encapsulation, number>>
  // The rest is derived from the IPPools and the other nodes when the network is read, and never stored.
  readonly pools?: readonly CalicoPool[]
  readonly routes?: readonly CalicoRoute[]
  /** The blocks of all other nodes. */
  readonly claimed?: readonly string[]
  /** The addresses of the nodes with which no BGP session can be established. */
  readonly blockedPeers?: readonly string[]
}

/** A node's Pod CIDR and address, as flanneld reads them from the Node object. */
export interface FlannelLease {
  readonly node: string
  readonly podCidr: string
  /** The address at which other machines reach this one. */
  readonly publicIp: string
  /** The MAC address of its VXLAN device, or '' with another backend. */
  readonly mac: string
  readonly backend: string
}

/** The settings of a running flanneld that differ from the defaults. */
export interface FlannelOptions {
  readonly port?: number
  readonly vni?: number
  readonly directRouting?: true
  /** The MTU of the node network, from which the backend's overhead is subtracted. */
  readonly mtu?: number
  /** The interface index of flannel0, if it was created after the first Pod. */
  readonly index?: number
  /** Set without `--ip-masq`. */
  readonly withoutMasquerade?: true
  /** With the udp backend, derived from the machine's processes when the network is read. Never stored. */
  readonly isStopped?: true
}
