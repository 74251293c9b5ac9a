/**
 * Copies extended resources from a Node's capacity to its allocatable.
 *
 * Upstream: pkg/kubelet/nodestatus/setters.go
 */

import type { KubeObject } from '../../../api/object.ts'
import type { Node } from '../../../api/types.generated.ts'
import { hasOwn } from '../../../std/own.ts'
import type { NodeContext } from '../../node-context.ts'
import { patchNode } from '../../node-patch.ts'

export function syncExtendedResources(ctx: NodeContext, node: KubeObject): void {
  const { capacity = {}, allocatable = {} } = (node as Node).status ?? {}
  const extended = Object.entries(capacity).filter(([name]) => !hasOwn(allocatable, name))
  patchNode(ctx, 'status', { status: { allocatable: Object.fromEntries(extended) } })
}
