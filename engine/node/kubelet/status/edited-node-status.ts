/**
 * Corrects a Node's status after another client has edited it. The kubelet restores what it measures itself, and derives
 * the allocatable extended resources from the capacity.
 *
 * Upstream: pkg/kubelet/nodestatus/setters.go
 * Left out: the wait of up to ten seconds for the kubelet's next status update.
 */

import type { Node } from '../../../api/types.generated.ts'
import { UNINITIALIZED } from '../../../kinds/core/node/node.ts'
import { jsonEquals } from '../../../std/json-value.ts'
import { hasOwn } from '../../../std/own.ts'
import type { Machine } from '../../machine-state.ts'
import type { NodeContext } from '../../node-context.ts'
import { allocatableOf, type NodeStatus, nodeStatus } from '../../node-status.ts'

const isExtended = (name: string): boolean => name.includes('/') && !name.includes('kubernetes.io/')

const filterResources = (resources: NodeStatus['capacity'], isKept: (name: string) => boolean) =>
  Object.fromEntries(Object.entries(resources ?? {}).filter(([name]) => isKept(name)))

function reportedFields(machine: Machine, own: NodeStatus, stored: NodeStatus): NodeStatus {
  const capacity = { ...stored.capacity, ...filterResources(own.capacity, (name) => !isExtended(name)) }
  const kept = filterResources(stored.allocatable, (name) => !isExtended(name) || hasOwn(capacity, name))
  // The client that created the Node of a stand-in has chosen its size.
  if (machine.isStandIn)
    return { allocatable: { ...stored.capacity, ...kept, ...filterResources(capacity, isExtended) } }
  const hasCloudProvider = machine.taints.some(({ key }) => key === UNINITIALIZED)
  return {
    capacity,
    allocatable: { ...kept, ...capacity, ...allocatableOf(machine) },
    daemonEndpoints: own.daemonEndpoints!,
    nodeInfo: own.nodeInfo!,
    ...(!hasCloudProvider && { addresses: own.addresses! }),
  }
}

export function correctNodeStatus({ machine, env, effects }: NodeContext, { status = {} }: Node): void {
  const body = Object.entries(reportedFields(machine, nodeStatus(machine, env.now), status))
    .filter(([field, value]) => !jsonEquals(value, status[field as keyof NodeStatus]))
    .map(([field, value]) => ({ op: 'add', path: `/status/${field}`, value }))
  if (body.length === 0) return
  const { name } = machine
  effects.push({
    kind: 'request',
    request: { verb: 'patch', patchType: 'json', resource: 'nodes', subresource: 'status', name, body: body as never },
  })
}
