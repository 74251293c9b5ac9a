/**
 * The course's lessons build a WordPress shop, and show it in a window as a customer would see it. That window and the diagnosis of its errors
 * share these definitions, so that they agree on whether the shop works.
 */

import type { Pod } from '../../api/types.generated.ts'

/** NetworkPolicies see a customer as this Pod, which need not exist. */
export const CUSTOMER_POD = {
  kind: 'Pod',
  metadata: { name: 'customer', namespace: 'customers', labels: { role: 'customer' } },
  spec: { containers: [] },
} as unknown as Pod

export const wordpressImage = ({ spec }: Pod): string | undefined =>
  spec.containers.find(({ image }) => image?.includes('wordpress'))?.image
