/** Sends a strategic merge patch for the kubelet's own Node. */
import type { Draft } from '../api/object.ts'
import type { Foreseen } from '../apiserver/request.ts'
import type { Ask } from '../client/controller.ts'
import type { Turn } from './turn.ts'

export function askOfNode(turn: Turn, subresource: string, body: Draft, foreseen?: Foreseen): void {
  const { name } = turn.machine
  const ask: Ask = {
    verb: 'patch',
    patchType: 'strategic',
    resource: 'nodes',
    name,
    body,
    ...(foreseen && { foreseen }),
  }
  turn.orders.push({ do: 'ask', ask: subresource ? { ...ask, subresource } : ask })
}
