/**
 * The NodeName plugin: a Pod with `spec.nodeName` fits only that node.
 *
 * Upstream: pkg/scheduler/framework/plugins/nodename
 */
import type { Plugin } from '../plugin.ts'
import { unresolvable } from '../status.ts'

const ANOTHER_NODE = unresolvable("node(s) didn't match the requested node name")

export const nodeName: Plugin = {
  name: 'NodeName',
  dependsOn: 'node',
  filter: ({ pod }, { nodeInfo }) =>
    pod.spec.nodeName && pod.spec.nodeName !== nodeInfo.name ? ANOTHER_NODE : undefined,
  queueingHint: ({ of, change }) => of === 'Node' && change === 'Add',
}
