/** The parts of the cluster itself: its control plane, its nodes and its DNS. */
import type { Area, Box, Line } from '../../../../shared/drawing/model.ts'
import type { NodeView } from '../../../ui/cluster/scene.ts'
import { CLUSTER_DNS, failingComponentsOf, hasDnsFailed, KEYS, nodeProblems } from '../cluster-health.ts'
import { objectId } from '../model.ts'
import type { MapContext } from './context.ts'
import { problemLines } from './lines.ts'

function componentBoxes({ objects, strings }: MapContext): readonly Box[] {
  const failing = failingComponentsOf(objects)
  return KEYS.map((key) => ({
    id: `component ${key}`,
    kind: 'Component',
    name: strings[key],
    fullName: strings[`${key}Role`],
    ...(failing.has(key) && { status: strings.down, tone: 'bad' }),
  }))
}

/** The topic of components draws them on their nodes instead, if they run on nodes. A dump does not tell how they are. */
function drawsControlPlane({ objects, topic, showsControlPlane, showsSystem }: MapContext): boolean {
  const isOnNodes = topic === 'components' && objects.scene.members !== undefined
  return (showsControlPlane || showsSystem) && !isOnNodes && !objects.isUninitialized && !objects.unreadNodes
}

export function controlPlaneRow(context: MapContext): readonly Area[] {
  if (!drawsControlPlane(context)) return []
  return [{ id: 'control-plane', kind: 'Area', name: context.strings.controlPlane, boxes: componentBoxes(context) }]
}

export function nodeBox(context: MapContext, node: NodeView): Box {
  const { objects, strings } = context
  const problems = nodeProblems(node, objects, strings)
  const isOutdated = context.offersHelp && node.ready && !node.powered
  const outdated: Line = { text: strings.outdatedRecord, tone: 'warning', wraps: true }
  return {
    id: objectId({ resource: 'nodes', key: node.name }),
    kind: 'Node',
    name: node.name,
    fullName: `${strings.node} ${node.name}, ${node.address}`,
    status: node.zone && `${strings.zone} ${node.zone}`,
    ...(node.cordoned && { status: strings.cordoned, tone: 'changed' }),
    ...(problems.length > 0 && { tone: 'bad' }),
    lines: [...problemLines(context, problems), ...(isOutdated ? [outdated] : [])],
    isOutdated,
    isSelectable: true,
  }
}

function failedDns(context: MapContext): readonly Box[] {
  const { objects, cards, strings, offersHelp } = context
  const id = objectId(CLUSTER_DNS)
  if (!offersHelp || !hasDnsFailed(objects) || cards.some((card) => card.id === id)) return []
  const { kind, name } = CLUSTER_DNS
  return [{ id, kind, name, tone: 'bad', lines: problemLines(context, [strings.dnsDown]), isSelectable: true }]
}

/** What breaks every application is drawn although the system is hidden. */
export const clusterFaults = (context: MapContext): readonly Box[] => [
  ...(drawsControlPlane(context) ? [] : componentBoxes(context).filter(({ tone }) => tone === 'bad')),
  ...failedDns(context),
]
