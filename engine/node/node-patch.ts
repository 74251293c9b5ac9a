/** Sends a strategic merge patch for the kubelet's own Node. */
import type { Draft } from '../api/object.ts'
import type { PrecomputedStatus } from '../apiserver/request.ts'
import type { ApiRequest } from '../client/controller.ts'
import type { NodeContext } from './node-context.ts'

export function patchNode(
  ctx: NodeContext,
  subresource: string,
  body: Draft,
  precomputedStatus?: PrecomputedStatus,
): void {
  const { name } = ctx.machine
  const request: ApiRequest = {
    verb: 'patch',
    patchType: 'strategic',
    resource: 'nodes',
    name,
    body,
    ...(precomputedStatus && { precomputedStatus }),
  }
  ctx.effects.push({ kind: 'request', request: subresource ? { ...request, subresource } : request })
}
