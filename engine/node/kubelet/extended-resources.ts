/**
 * Copies extended resources from a Node's capacity to its allocatable.
 *
 * Upstream: pkg/kubelet/nodestatus/setters.go
 */
import type { KubeObject } from '../../api/object.ts'
import type { Node } from '../../api/types.generated.ts'
import { askOfNode } from '../node-patch.ts'
import type { Turn } from '../turn.ts'

export function offerAll(turn: Turn, node: KubeObject): void {
  const { capacity = {}, allocatable = {} } = (node as Node).status ?? {}
  const more = Object.entries(capacity).filter(([name]) => !(name in allocatable))
  askOfNode(turn, 'status', { status: { allocatable: Object.fromEntries(more) } })
}
