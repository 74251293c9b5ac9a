/**
 * The expand controller records an ExternalExpanding Event for a claim that requests more storage than it has. The CSI
 * resizer performs the expansion.
 *
 * Upstream: pkg/controller/volume/expand/expand_controller.go
 */
import type { Key, KubeObject } from '../../api/object.ts'
import type { PersistentVolumeClaim } from '../../api/types.generated.ts'
import type { Command, Controller, View } from '../../client/controller.ts'
import { compareQuantities, quantityOf } from '../../std/quantity.ts'
import { record } from '../requests.ts'

export function needsExpansion({ spec, status }: PersistentVolumeClaim): boolean {
  const { storage: actual } = status?.capacity ?? {}
  const { storage: requested = '0' } = spec?.resources?.requests ?? {}
  return (
    status?.phase === 'Bound' &&
    actual !== undefined &&
    compareQuantities(quantityOf(requested), quantityOf(actual)) > 0
  )
}

function reconcile(view: View, key: Key): readonly Command[] {
  const claim = view.get<PersistentVolumeClaim>('persistentvolumeclaims', key)
  const message = 'waiting for an external controller to expand this PVC'
  return claim && needsExpansion(claim) ? [record(claim, 'Normal', 'ExternalExpanding', message)] : []
}

const sizeOf = (claim: KubeObject | undefined): unknown =>
  (claim as PersistentVolumeClaim | undefined)?.spec?.resources?.requests?.storage

export const expandController: Controller = {
  name: 'expand-controller',
  eventSource: 'volume_expand',
  workers: 10,
  watches: {
    persistentvolumeclaims: ({ key, before, after }) => (after && sizeOf(before) !== sizeOf(after) ? [key] : []),
  },
  reconcile,
}
