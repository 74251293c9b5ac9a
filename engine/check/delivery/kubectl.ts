/** Delivery with `kubectl apply`: a three-way merge on the client, which deletes nothing. */
import { inApplyOrder } from '../manifests/apply.ts'
import { nameOf, objectIdOf } from '../manifests/identity.ts'
import type { Manifest } from '../manifests/manifest.ts'
import type { Application } from '../sources/application.ts'
import type { Delivery, Step, WriteMethod } from './delivery.ts'
import { KUBECTL_MANAGER } from './tools.ts'

/** The objects of the old revision that the new one lacks. */
export function removedFrom(previous: readonly Manifest[], next: readonly Manifest[]): readonly Manifest[] {
  const kept = new Set(next.map(objectIdOf))
  return previous.filter((manifest) => nameOf(manifest) !== undefined && !kept.has(objectIdOf(manifest)))
}

const METHOD: WriteMethod = { type: 'client-side', manager: KUBECTL_MANAGER }

const keep = (manifests: readonly Manifest[]): Step => ({
  type: 'keep',
  manifests,
  reason: 'kubectl apply does not delete objects',
})

export const KUBECTL: Delivery = {
  tool: 'kubectl',
  action: 'kubectl apply',
  steps: (_operation, previous, next) => [
    { type: 'apply', manifests: inApplyOrder(next), methodOf: () => METHOD, previous },
    keep(removedFrom(previous, next)),
  ],
  removal: (previous) => [keep(removedFrom(previous, []))],
}

export const deliveryOf = ({ delivery }: Pick<Application, 'delivery'>): Delivery => delivery ?? KUBECTL
