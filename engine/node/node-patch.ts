/** Sends a strategic merge patch for the kubelet's own Node. */
import type { Draft } from '../api/object.ts'
import type { PrecomputedStatus } from '../apiserver/request.ts'
import type { ApiRequest } from '../client/controller.ts'
import type { NodeContext } from './node-context.ts'

export function patchNode(turn: NodeContext, subresource: string, body: Draft, foreseen?: PrecomputedStatus): void {
  const { name } = turn.machine
  const ask: ApiRequest = {
    verb: 'patch',
    patchType: 'strategic',
    resource: 'nodes',
    name,
    body,
    ...(foreseen && { foreseen }),
  }
  turn.orders.push({ do: 'ask', ask: subresource ? { ...ask, subresource } : ask })
}
