/** The view by node: each node with its Pods, and above them the Services, the routes, and the cards of workloads and of the topic. */
import { distinctBy } from '#engine/std/lists.ts'
import type { Area, Box, Drawing, Item, Link } from '../../../../shared/drawing/model.ts'
import { POD_TONES } from '../../../../shared/drawing/pod-states.ts'
import { shortPodName } from '../../../../shared/drawing/short-pod-name.ts'
import { MAX_PITCH } from '../../../../shared/drawing/sizes.ts'
import type { NodeView } from '../../../ui/cluster/scene.ts'
import type { Card, Wire } from '../graph.ts'
import { drawnPods, type MapPod, objectId, type PodGroup, podId, podsOf, type UnjoinedMachine } from '../model.ts'
import { fill, symptomText } from '../strings.ts'
import type { Tag, Topic } from '../topics.ts'
import { cardBox, groupBox } from './cards.ts'
import { clusterFaults, controlPlaneRow, nodeBox } from './cluster.ts'
import type { MapContext } from './context.ts'
import { moreLines, problemLines, tagLines } from './lines.ts'
import { clientsOf, endpointLinks, linkOf } from './links.ts'
import { podBox, showsOwnSymptom } from './pods.ts'
import type { Arrangement } from './rows.ts'

const MAX_SYMPTOMS = 3
/** More links from Services would hide the Pods. */
const MAX_LINKS = 8
/** More would push the nodes out of view. */
const MAX_WORKLOADS = 6
/** This many Pods on their way to a node wait above the nodes. More, or one that is stuck, get an area beside them. */
const MAX_PASSING_PODS = 2

/** Under these topics, the ReplicaSets of a Deployment have cards. During a rollout they always do. */
const OWNER_TOPICS: readonly (Topic | undefined)[] = ['labels', 'owners', 'images']

/** A Pod without a controller has no card, so the failures of its calls are written on its node too. */
function problemsOf(context: MapContext, pod: MapPod): readonly string[] {
  const { symptom } = pod
  if (!symptom) return context.cards.find(({ id }) => id === podId(pod.key))?.problems ?? []
  return symptom.type === 'nodeLost' || showsOwnSymptom(context, pod) ? [] : [symptomText(symptom, context.strings)]
}

/** Adds the Pods to an area, and each of their symptoms once. A lost node says so itself. */
function withPods(context: MapContext, area: Area, isInside: (pod: MapPod) => boolean): Area {
  const { workloads, tags, strings } = context
  const boxes = new Map<MapPod, Box>()
  for (const workload of workloads) {
    const shared = workload.kind === 'Pod' ? [] : tags[objectId(workload)]
    for (const { pods, age } of workload.groups)
      for (const pod of pods.filter(isInside)) {
        const box = podBox(context, pod, shared, age === 'old')
        boxes.set(pod, !pod.symptom && problemsOf(context, pod).length > 0 ? { ...box, tone: 'bad' } : box)
      }
  }
  const drawn = drawnPods([...boxes.keys()])
  const symptoms = drawn.flatMap((pod) =>
    problemsOf(context, pod).map((symptom) => ({ pods: shortPodName(pod.name), symptom })),
  )
  const problems = distinctBy(symptoms, ({ symptom }) => symptom).map((values) => fill(strings.podSymptom, values))
  return {
    ...area,
    boxes: [...area.boxes, ...drawn.map((pod) => boxes.get(pod))],
    isDense: context.detail === 'tiles',
    lines: [
      ...moreLines(boxes.size - drawn.length),
      ...(area.lines ?? []),
      ...problemLines(context, problems.slice(0, MAX_SYMPTOMS)),
    ],
  }
}

const componentBox = ({ strings }: MapContext, node: string, { field, value, health = 'ready', isLink }: Tag): Box => ({
  id: `component ${node}/${field}`,
  kind: 'Component',
  name: field.replace(/^kube-(?!proxy)/, ''),
  fullName: field,
  status: health === 'ready' ? value || undefined : strings.notReady,
  tone: isLink ? 'good' : POD_TONES[health],
})

function nodeArea(context: MapContext, node: NodeView): Area {
  const { topic, detail } = context
  const { lines = [], ...box } = nodeBox(context, node)
  const tags = context.tags[box.id] ?? []
  const components = topic === 'components' && detail !== 'tiles' ? tags.filter(({ health }) => health) : []
  const taints = node.taints
    .filter((taint) => topic !== 'scheduling' && !/^node(-role)?\.kubernetes\.io\//.test(taint))
    .map((value) => ({ field: 'taint', value }))
  const area = {
    ...box,
    status: box.status ?? (topic === 'addresses' ? node.address : undefined),
    boxes: components.map((tag) => componentBox(context, node.name, tag)),
    lines: [...tagLines(context, [...tags.filter((tag) => !components.includes(tag)), ...taints]), ...lines],
  }
  const filled = withPods(context, area, (pod) => pod.node === node.name)
  // An empty node keeps room for its first Pod.
  return filled.boxes.length > 0 ? filled : { ...filled, boxes: [undefined] }
}

function machineArea(
  context: MapContext,
  { name, address, isPowered, runsRuntime, runsKubelet }: UnjoinedMachine,
): Area {
  const { strings, offersHelp } = context
  const program = (field: string, runs: boolean): Tag => ({
    field,
    value: runs && isPowered ? strings.runs : strings.doesNotRun,
  })
  const programs = offersHelp ? [program(strings.runtime, runsRuntime), program('kubelet', runsKubelet)] : []
  return {
    id: `machine ${name}`,
    kind: 'Area',
    name,
    status: isPowered ? address : strings.powerOff,
    tone: 'idle',
    boxes: [],
    lines: [{ text: strings.unjoined, wraps: true }, ...tagLines(context, programs)],
  }
}

function replicaSetBox(context: MapContext, group: PodGroup): Box {
  const box = groupBox(context, group)
  const count = group.pods.filter(({ health }) => health !== 'leaving').length
  return { ...box, status: `${count} × ${group.image}`, lines: [{ text: box.status! }] }
}

/** A workload is left out if it adds nothing to its Pods, and the topic is another or room is short. */
function recordItems(context: MapContext, card: Card, isCramped: boolean): readonly Item[] {
  if (card.type === 'object') return [cardBox(context, card)]
  if (card.type !== 'workload' || card.kind === 'Pod') return []
  const { topic, tags, workloads } = context
  const { groups } = card.workload
  const pods = podsOf(card.workload)
  // The symptoms of Pods are written on their nodes.
  const problems = pods.some(({ symptom }) => symptom) ? [] : card.problems
  const isAboutPods = topic !== undefined || workloads.length > MAX_WORKLOADS || isCramped
  if (isAboutPods && pods.length > 0 && problems.length === 0 && !tags[card.id]?.length) return []
  const showsSets = card.kind === 'Deployment' && (groups.length > 1 || OWNER_TOPICS.includes(topic))
  const box = cardBox(context, { ...card, problems })
  return [showsSets ? { ...box, isRecord: true, boxes: groups.map((group) => replicaSetBox(context, group)) } : box]
}

const podsBehind = ({ workloads }: MapContext, { to }: Wire): readonly MapPod[] =>
  workloads.filter((workload) => objectId(workload) === to).flatMap(podsOf)

/** A Service leads to each of its Pods, or if they are many, to each of their nodes. */
function serviceLinks(context: MapContext): readonly Link[] {
  const wires = context.wires.filter(({ type }) => type === 'endpoints')
  const toPods = wires.flatMap((wire) => endpointLinks(context, wire, podsBehind(context, wire)))
  if (toPods.length <= MAX_LINKS) return toPods
  const nodeIds = new Map(
    context.workloads.flatMap(podsOf).map(({ key, node }) => [podId(key), objectId({ resource: 'nodes', key: node })]),
  )
  const toNodes = toPods
    .filter(({ type }) => type !== 'idle')
    .map((link) => ({ ...link, to: nodeIds.get(link.to!), id: `endpoints ${link.from} ${nodeIds.get(link.to!)}` }))
  const joined = distinctBy(toNodes, ({ id }) => id)
  return joined.length <= MAX_LINKS ? joined : []
}

/** As the layout would spread them, but a box that joins their row does not move them. */
const pinned = (boxes: readonly Box[], width: number): readonly Box[] =>
  boxes.map((box, index) => ({
    ...box,
    at: 0.5 + (index - (boxes.length - 1) / 2) * Math.min(MAX_PITCH / width, 1 / (boxes.length + 1)),
  }))

const byKey = (a: { readonly key: string }, b: { readonly key: string }): number =>
  a.key < b.key ? -1 : Number(a.key > b.key)

/** Everything stands in the order of its name, which no command changes. */
export function drawingByNode(unsorted: MapContext, { width, isFlat }: Arrangement): Drawing {
  const context = { ...unsorted, workloads: unsorted.workloads.toSorted(byKey) }
  const { wires, objects, strings } = context
  const cards = context.cards.toSorted(byKey)
  const { nodes } = objects.scene
  const clients = clientsOf(context)
  const tray: Area = { id: 'unscheduled', kind: 'Area', name: strings.unscheduled, tone: 'idle', boxes: [] }
  const { unreadNodes = [] } = objects
  const nodeNames = [...nodes.map(({ name }) => name), ...unreadNodes]
  const waiting = withPods(context, tray, (pod) => !nodeNames.includes(pod.node))
  const isPassing = waiting.boxes.length <= MAX_PASSING_PODS && !waiting.lines?.length
  const passing = isPassing ? waiting.boxes.map((box) => ({ ...box!, at: 1 })) : []
  const machines: readonly Item[] = [
    ...nodes.map((node) => nodeArea(context, node)),
    ...unreadNodes.map((name) =>
      withPods(context, { id: `machine ${name}`, kind: 'Area', name, boxes: [] }, (pod) => pod.node === name),
    ),
    ...(objects.unjoined ?? []).map((machine) => machineArea(context, machine)),
    ...(waiting.boxes.length > passing.length ? [waiting] : []),
  ]
  const boxesOf = (type: Card['type']): readonly Box[] =>
    cards.filter((card) => card.type === type).map((card) => cardBox(context, card))
  const isCramped = context.detail !== 'full' && isFlat
  const records = [...cards.flatMap((card) => recordItems(context, card, isCramped)), ...boxesOf('route')]
  const entrances = pinned([...clients.map(({ box }) => box), ...boxesOf('service')], width)
  const isNeeded = ({ tone }: Item): boolean => !context.isStrip || tone === 'bad'
  const above = [
    [...clusterFaults(context), ...records.filter(isNeeded)],
    [...entrances.filter(isNeeded), ...passing],
  ]
  const backends = [...clients.flatMap((client) => client.wires), ...wires.filter(({ type }) => type === 'backend')]
  return {
    rows: [...above, machines, controlPlaneRow(context)],
    links: [...backends.map(linkOf), ...serviceLinks(context)],
  }
}
