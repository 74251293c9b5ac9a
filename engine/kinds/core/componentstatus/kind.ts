/**
 * The ComponentStatus kind reports the health of control plane components. It is not stored; the API server computes it
 * on each read.
 *
 * Upstream: pkg/registry/core/componentstatus
 */
import { defineKind } from '../../../api/kind.ts'
import type { ComponentStatus } from '../../../api/types.generated.ts'
import { NAME, text } from '../../columns.ts'

export const componentStatusKind = defineKind<ComponentStatus>({
  resource: 'componentstatuses',
  columns: [NAME, text('Status'), text('Message'), text('Error')],
  row: ({ metadata, conditions = [] }) => {
    const health = conditions.find(({ type }) => type === 'Healthy')
    const status = health?.status === 'True' ? 'Healthy' : 'Unhealthy'
    return [metadata.name, status, health?.message ?? '', health?.error ?? '']
  },
})
