/**
 * The cloud node controller initializes new Nodes: it sets their provider ID, topology labels and addresses from the
 * provider, and removes the `uninitialized` taint.
 *
 * Upstream: staging/src/k8s.io/cloud-provider/controllers/node
 * Left out: address changes on running instances, and node IPs configured on the kubelet.
 */

import type { Key } from '../../api/object.ts'
import type { Node } from '../../api/types.generated.ts'
import {
  BETA_INSTANCE_TYPE_LABEL,
  BETA_REGION_LABEL,
  BETA_ZONE_LABEL,
  INSTANCE_TYPE_LABEL,
  REGION_LABEL,
  ZONE_LABEL,
} from '../../api/well-known-names.ts'
import type { Command, View } from '../../client/controller.ts'
import { UNINITIALIZED } from '../../kinds/core/node/node.ts'
import { patchStatus, record, update } from '../requests.ts'
import type { CloudController } from './cloud-controller.ts'
import { type CloudInstance, REGION } from './provider.ts'
import { getFromCloud, whenRunning } from './provider-client.ts'

/** Pairs of the deprecated beta label and its replacement. */
const LABELS = {
  type: [BETA_INSTANCE_TYPE_LABEL, INSTANCE_TYPE_LABEL],
  zone: [BETA_ZONE_LABEL, ZONE_LABEL],
  region: [BETA_REGION_LABEL, REGION_LABEL],
} as const

function labelsFor({ type, zone }: CloudInstance): Readonly<Record<string, string>> {
  const values = { type, zone, region: REGION }
  const labels = Object.entries(values).flatMap(([what, value]) =>
    LABELS[what as keyof typeof LABELS].map((label) => [label, value] as const),
  )
  return Object.fromEntries(labels)
}

export const providerIdOf = ({ zone, id }: CloudInstance): string => `example:///${zone}/${id}`

function initializedNode(node: Node, machine: CloudInstance): Node {
  const { taints = [], providerID = providerIdOf(machine), ...spec } = node.spec ?? {}
  const remaining = taints.filter(({ key }) => key !== UNINITIALIZED)
  const labels = { ...node.metadata.labels, ...labelsFor(machine) }
  return {
    ...node,
    metadata: { ...node.metadata, labels },
    spec: { ...spec, providerID, ...(remaining.length > 0 && { taints: remaining }) },
  }
}

function initialize(view: View, node: Node): readonly Command[] {
  const { code, body } = getFromCloud(view, `machines/${node.metadata.name}`)
  if (code !== 200) return [{ kind: 'requeue' }]
  const machine = body as CloudInstance
  const hostname = node.status?.addresses?.filter(({ type }) => type === 'Hostname') ?? []
  const addresses = [{ type: 'InternalIP', address: machine.address }, ...hostname]
  return [
    update('nodes', initializedNode(node, machine)),
    patchStatus('nodes', node, 'strategic', { status: { addresses } }),
    record(node, 'Normal', 'Synced', 'Node synced successfully'),
  ]
}

/** Copies a changed beta label to its replacement. */
function reconcileNodeLabels(node: Node): readonly Command[] {
  const { labels = {} } = node.metadata
  const mismatched = Object.values(LABELS).filter(
    ([old, label]) => labels[old] !== undefined && labels[old] !== labels[label],
  )
  if (mismatched.length === 0) return []
  const corrected = Object.fromEntries(mismatched.map(([old, label]) => [label, labels[old]!]))
  return [update('nodes', { ...node, metadata: { ...node.metadata, labels: { ...labels, ...corrected } } })]
}

function reconcile(view: View, name: Key): readonly Command[] {
  const node = view.get<Node>('nodes', name)
  if (!node) return []
  const isNew = node.spec?.taints?.some(({ key }) => key === UNINITIALIZED)
  return whenRunning(view, () => (isNew ? initialize(view, node) : reconcileNodeLabels(node)))
}

export const cloudNodeController: CloudController = {
  name: 'cloud-node-controller',
  watches: { nodes: ({ key, after }) => (after ? [key] : []) },
  reconcile,
}
