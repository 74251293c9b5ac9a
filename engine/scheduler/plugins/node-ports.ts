/**
 * The NodePorts plugin rejects nodes on which a requested host port is in use.
 *
 * Upstream: pkg/scheduler/framework/plugins/nodeports
 */

import type { Pod } from '../../api/types.generated.ts'
import { type HostPort, podUsageOf } from '../cache/pod-usage.ts'
import type { NodeOrPodEvent } from '../cluster-event.ts'
import type { Plugin } from '../plugin.ts'
import { unschedulable } from '../status.ts'

const PORT_IN_USE = unschedulable("node(s) didn't have free ports for the requested pod ports")

const WILDCARD_IP = '0.0.0.0'

const conflicts = (a: HostPort, b: HostPort): boolean =>
  a.port === b.port && a.protocol === b.protocol && (a.ip === b.ip || a.ip === WILDCARD_IP || b.ip === WILDCARD_IP)

const hasConflict = (requested: readonly HostPort[], used: readonly HostPort[]): boolean =>
  requested.some((port) => used.some((other) => conflicts(port, other)))

function portsFreed({ change, before }: NodeOrPodEvent, pod: Pod): boolean {
  return (
    change === 'Delete' && before !== undefined && hasConflict(podUsageOf(pod).ports, podUsageOf(before as Pod).ports)
  )
}

export const nodePorts: Plugin = {
  name: 'NodePorts',
  dependsOn: 'nodeAndPods',
  preFilter: ({ usage: podUsage }) => (podUsage.ports.length > 0 ? true : undefined),
  filter: ({ usage: podUsage }, { usage }) => (hasConflict(podUsage.ports, usage.ports) ? PORT_IN_USE : undefined),
  queueingHint: (event, pod) =>
    event.of === 'Node' ? event.change === 'Add' : event.of === 'AssignedPod' && portsFreed(event, pod),
}
