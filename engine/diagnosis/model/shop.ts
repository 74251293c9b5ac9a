/** The course's shop, as far as the diagnosis and the customer's window must agree on it. */

import type { Pod } from '../../api/types.generated.ts'

/** NetworkPolicies see a customer as this Pod, which need not exist. */
export const CUSTOMER_POD = {
  kind: 'Pod',
  metadata: { name: 'customer', namespace: 'customers', labels: { role: 'customer' } },
  spec: { containers: [] },
} as unknown as Pod

export const wordpressImage = ({ spec }: Pod): string | undefined =>
  spec.containers.find(({ image }) => image?.includes('wordpress'))?.image
