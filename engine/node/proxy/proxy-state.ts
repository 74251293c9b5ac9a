/** The configuration of a machine's kube-proxy, and the objects that it has seen. */
import type { ProxyMode } from './mode.ts'
import type { ProxyNode, ProxyView } from './objects.ts'

export interface ProxyConfig {
  readonly mode: ProxyMode
  /** The IPVS scheduler, such as `rr` for round-robin. */
  readonly scheduler: string
  readonly clusterCidr?: string
  readonly masqueradeAll?: boolean
}

/** A machine's kube-proxy: its configuration and the objects that it has seen. */
export interface ProxyState extends ProxyConfig {
  readonly view: ProxyView
  readonly node: ProxyNode
}
