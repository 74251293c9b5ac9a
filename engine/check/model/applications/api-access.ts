/** The user and the paths of the requests that the checker sends to a simulated API server. */
import type { ServedKind } from '../../../api/schema.ts'

export const ADMINISTRATOR = { name: 'kubernetes-admin', groups: ['system:masters', 'system:authenticated'] }

export function collectionPath({ group, version, plural, namespaced }: ServedKind, namespace: string): string {
  const root = group ? `/apis/${group}/${version}` : `/api/${version}`
  return namespaced ? `${root}/namespaces/${encodeURIComponent(namespace)}/${plural}` : `${root}/${plural}`
}
