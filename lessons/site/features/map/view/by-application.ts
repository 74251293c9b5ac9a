/** The view by application: each workload with its Pods, below its Services and above what it uses. */
import type { Area, Box, Drawing, Item, Link } from '../../../../shared/drawing/model.ts'
import type { Card, Wire, WorkloadCard } from '../graph.ts'
import { drawnPods, namespaceIn, objectId, type PodGroup, podId, podsOf } from '../model.ts'
import { sharedTags, type Tag, type Topic } from '../topics.ts'
import { cardBox, groupBox } from './cards.ts'
import { clusterFaults, controlPlaneRow, nodeBox } from './cluster.ts'
import type { MapContext } from './context.ts'
import { moreLines, tagLines } from './lines.ts'
import { clientsOf, endpointLinks, linkOf } from './links.ts'
import { podBox, podWithContainers } from './pods.ts'
import { type Arrangement, arrangedRows } from './rows.ts'

const MAX_MISSING_PODS = 12
/** Under these topics, the ReplicaSets of a Deployment hold its Pods. */
const OWNER_TOPICS: readonly (Topic | undefined)[] = ['owners', 'images']

function podArea(context: MapContext, box: Box, groups: readonly PodGroup[], shared?: readonly Tag[]): Area {
  const pods = groups.flatMap((group) =>
    drawnPods(group.pods).map((pod) => podBox(context, pod, shared, group.age === 'old')),
  )
  const absent = { kind: 'Pod', name: 'Pod', status: context.strings.doesNotExist, tone: 'gone' } as const
  const missing = groups.flatMap((group) =>
    Array.from({ length: Math.min(group.missing, MAX_MISSING_PODS) }, (_, at) => ({
      ...absent,
      id: `missing ${box.id} ${group.id} ${at}`,
    })),
  )
  const lines = [...moreLines(podsOf({ groups }).length - pods.length), ...(box.lines ?? [])]
  return { ...box, lines, isRecord: true, boxes: [...pods, ...missing], isDense: context.detail === 'tiles' }
}

const ownedGroups = ({ topic }: MapContext, card: Card | undefined): readonly PodGroup[] =>
  card?.type === 'workload' && OWNER_TOPICS.includes(topic) ? card.workload.groups.filter(({ owner }) => owner) : []

function groupArea(context: MapContext, group: PodGroup): Area {
  const shared = sharedTags(group.pods.map(({ key }) => context.tags[podId(key)] ?? []))
  const lines = tagLines(
    context,
    shared.filter(({ field }) => field !== 'owner'),
  )
  return podArea(context, { ...groupBox(context, group), lines }, [{ ...group, age: undefined }], shared)
}

function workloadItems(context: MapContext, card: WorkloadCard): readonly Item[] {
  const { tags, topic, detail } = context
  if (card.kind === 'Pod') {
    const draw = topic === 'containers' && detail === 'full' ? podWithContainers : podBox
    const box = draw(context, podsOf(card.workload)[0]!)
    return [{ ...box, caption: 'Pod', lines: [...box.lines!, ...cardBox(context, card, []).lines!] }]
  }
  const groups = ownedGroups(context, card)
  if (groups.length === 0) return [podArea(context, cardBox(context, card), card.workload.groups, tags[card.id])]
  return [
    cardBox(context, card, topic === 'images' ? [] : undefined),
    ...groups.map((group) => groupArea(context, group)),
  ]
}

/** A wire between two items, with the links that draw it. */
interface DrawnWire extends Wire {
  readonly links: readonly Link[]
}

/** The claim of one Pod among several, as in a StatefulSet, is linked to that Pod. */
function fromOnlyUser({ workloads }: MapContext, wire: Wire): Wire {
  const pods = workloads.filter((workload) => objectId(workload) === wire.from).flatMap(podsOf)
  const users = pods.filter(({ namespace, claims }) =>
    claims.some(({ name }) => wire.to === `persistentvolumeclaims ${namespace}/${name}`),
  )
  return pods.length > 1 && users.length === 1 ? { ...wire, from: podId(users[0]!.key) } : wire
}

function drawnWires(context: MapContext, wire: Wire): readonly DrawnWire[] {
  const card = context.cards.find(({ id }) => id === wire.to)
  if (wire.type !== 'endpoints' || card?.type !== 'workload')
    return [{ ...wire, links: [linkOf(fromOnlyUser(context, wire))] }]
  const from = context.cards.find(({ id }) => id === wire.from)
  if (from?.type === 'service' && from.service?.hasUnreadEndpoints) return [{ ...wire, links: [linkOf(wire)] }]
  const owned = ownedGroups(context, card).map(({ owner, pods }) => ({ to: objectId(owner!), pods }))
  return (owned.length > 0 ? owned : [{ to: wire.to, pods: podsOf(card.workload) }]).map(({ to, pods }) => {
    const toPods = endpointLinks(context, wire, pods)
    return { ...wire, to, links: toPods.length > 0 ? toPods : [linkOf({ ...wire, to, state: 'unready' })] }
  })
}

/** A Service that selects nothing stands above the workload of its name, where the missing link can be seen. */
function missingWires({ cards, wires }: MapContext): readonly DrawnWire[] {
  return cards
    .filter(({ type, id }) => type === 'service' && wires.every(({ from }) => from !== id))
    .flatMap((service) => {
      const workload = cards.find(({ type, key }) => type === 'workload' && key === service.key)
      return workload ? { from: service.id, to: workload.id, type: 'endpoints', state: 'unready', links: [] } : []
    })
}

/** Only those about which the topic has something to say. */
function namespaceBoxes(context: MapContext): readonly Box[] {
  return context.namespaces.flatMap((name) => {
    const id = objectId({ resource: 'namespaces', key: name })
    const lines = tagLines(context, context.tags[id])
    return lines.length > 0 ? { id, kind: 'Namespace', caption: 'Namespace', name, lines, isSelectable: true } : []
  })
}

/** When room is short, a healthy workload that stands alone in another namespace is only named. */
function isBystander({ detail, topic, namespaces, wires }: MapContext, { type, id, key, problems }: Card): boolean {
  const isAlone = namespaceIn(key) !== namespaces[0] && wires.every(({ from, to }) => from !== id && to !== id)
  return detail !== 'full' && !topic && type === 'workload' && problems.length === 0 && isAlone
}

const bystanderBox = ({ id, kind, key }: Card): Box => ({
  id,
  kind,
  name: key,
  fullName: `${kind} ${key}`,
  emphasis: 'faint',
  isSelectable: true,
})

export function drawingByApplication(context: MapContext, arrangement: Arrangement): Drawing {
  const bystanders = context.cards.filter((card) => isBystander(context, card))
  const cards = context.cards.filter((card) => !bystanders.includes(card))
  const clients = clientsOf(context)
  const items = [
    ...clients.map(({ box }) => box),
    ...cards.flatMap((card) => (card.type === 'workload' ? workloadItems(context, card) : cardBox(context, card))),
    ...namespaceBoxes(context),
  ]
  const ownership = cards.flatMap((card) =>
    ownedGroups(context, card).map(
      ({ owner }): Wire => ({ from: card.id, to: objectId(owner!), type: 'reference', state: 'ready' }),
    ),
  )
  const wires = [...clients.flatMap((client) => client.wires), ...context.wires, ...ownership].flatMap((wire) =>
    drawnWires(context, wire),
  )
  const troubledNodes = context.objects.scene.nodes.map((node) => nodeBox(context, node)).filter(({ tone }) => tone)
  return {
    rows: [
      ...arrangedRows(items, [...wires, ...missingWires(context)], arrangement, context.order),
      [...troubledNodes, ...clusterFaults(context), ...bystanders.map(bystanderBox)],
      controlPlaneRow(context),
    ],
    links: wires.flatMap(({ links }) => links),
  }
}
