/** The rule `address-conflict`. */
import { unseen } from '../doubts.ts'
import type { FindingText, Rule } from '../rule.ts'

export interface AddressConflictCause {
  readonly type: 'route' | 'node-port' | 'load-balancer-address'
  /** `shop.example.com/api`, `30080` or `192.0.2.10` */
  readonly address: string
  /** A title. */
  readonly otherObject: string
  readonly otherApplication: string
  /** False if only their destination `in-cluster` suggests that the two applications share a cluster. */
  readonly isSameCluster: boolean
}

function describeAddressConflict(cause: AddressConflictCause): FindingText {
  const conflict = `${cause.address} is also claimed by ${cause.otherObject} of ${cause.otherApplication}`
  switch (cause.type) {
    case 'route':
      return {
        severity: 'warning',
        message: `route ${conflict}, so only one of them gets the requests`,
        fix: 'Give each its own host or path.',
      }
    case 'node-port':
      return {
        doubt: !cause.isSameCluster && unseen('"in-cluster" may mean another cluster for each of the two applications'),
        message: `node port ${conflict}, so the API server rejects the Service that is applied second`,
        fix: 'Choose another nodePort, or remove it to have one allocated.',
      }
    case 'load-balancer-address':
      return {
        severity: 'warning',
        message: `load balancer address ${conflict}, so one of them stays pending`,
        fix: "Choose another address. To share one, use different ports, and your load balancer's annotation for sharing.",
      }
  }
}

export const addressConflictRule: Rule<AddressConflictCause> = {
  name: 'address-conflict',
  severity: 'error',
  description:
    'Two applications that are deployed to the same cluster claim the same node port, load balancer address, or host and path.',
  why: 'The API server allocates a node port only once, so it rejects the second Service. A conflict over an address, or over a host and path, is only a warning, because its outcome depends on the load balancer or on the Ingress or Gateway controller.',
  fix: 'Give each application its own port, address, host or path.',
  describe: describeAddressConflict,
}
