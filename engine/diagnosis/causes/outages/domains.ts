/** A failure domain is a set of nodes that can fail together: a single node, or a whole zone. */

import { HOSTNAME_LABEL, ZONE_LABEL } from '../../../api/well-known-names.ts'

export type DomainType = 'node' | 'zone'

export const TOPOLOGY_KEY_OF_DOMAIN: Readonly<Record<DomainType, string>> = {
  node: HOSTNAME_LABEL,
  zone: ZONE_LABEL,
}

export const IN_ONE_DOMAIN: Readonly<Record<DomainType, string>> = { node: 'on one node', zone: 'in one zone' }
