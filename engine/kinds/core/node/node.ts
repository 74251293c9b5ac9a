/**
 * The Node type that controllers use, with accessors for readiness, zone and taints.
 *
 * Upstream: staging/src/k8s.io/api/core/v1/types.go, staging/src/k8s.io/component-helpers/node
 */

import type { KubeObject } from '../../../api/object.ts'
import { REGION_LABEL, ZONE_LABEL } from '../../../api/well-known-names.ts'

export interface Taint {
  readonly key: string
  readonly value?: string
  readonly effect: string
  readonly timeAdded?: string
}

export interface NodeCondition {
  readonly type: string
  readonly status: string
  readonly reason?: string
  readonly message?: string
  readonly lastHeartbeatTime?: string | null
  readonly lastTransitionTime?: string | null
}

export interface Node extends KubeObject {
  readonly spec?: {
    readonly taints?: readonly Taint[]
    readonly unschedulable?: boolean
    readonly podCIDR?: string
    readonly podCIDRs?: readonly string[]
  }
  readonly status?: { readonly conditions?: readonly NodeCondition[] }
}

/** The Lease that carries a kubelet's heartbeat. */
export interface NodeLease extends KubeObject {
  readonly spec?: { readonly renewTime?: string }
}

export const LEASES = 'leases.coordination.k8s.io'
export const LEASE_NAMESPACE = 'kube-node-lease'

export const OUT_OF_SERVICE = 'node.kubernetes.io/out-of-service'

/** The taint with which a cloud node registers. */
export const UNINITIALIZED = 'node.cloudprovider.kubernetes.io/uninitialized'

export const taintsOf = ({ spec }: Node): readonly Taint[] => spec?.taints ?? []

export const readyConditionOf = ({ status }: Node): NodeCondition | undefined =>
  status?.conditions?.find(({ type }) => type === 'Ready')

export const isNodeReady = (node: Node): boolean => readyConditionOf(node)?.status === 'True'

/** The region and zone as one key. Nodes without these labels share one zone. */
export function zoneOf({ metadata }: Node): string {
  const labels = metadata.labels ?? {}
  return `${labels[REGION_LABEL] ?? ''}:${labels[ZONE_LABEL] ?? ''}`
}
