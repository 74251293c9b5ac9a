/** The view by node: each node with its Pods, and above them the Services and whatever else the topic needs. */
import { distinctBy, sum } from '#engine/std/lists.ts'
import type { Area, Box, Drawing, Item } from '../../../../shared/drawing/model.ts'
import type { NodeView } from '../../../ui/cluster/scene.ts'
import type { Card } from '../graph.ts'
import { drawnPods, type MapPod, objectId, podsOf, type UnjoinedMachine, type Workload } from '../model.ts'
import { fill, symptomText } from '../strings.ts'
import type { Tag } from '../topics.ts'
import { cardBox } from './cards.ts'
import { clusterFaults, controlPlaneRow, nodeBox } from './cluster.ts'
import type { MapContext } from './context.ts'
import { HEALTH_TONES, moreLines, problemLines, tagLines } from './lines.ts'
import { clientsOf, endpointLinks, ID_SEPARATOR, linkOf } from './links.ts'
import { podBox } from './pods.ts'

const MAX_SYMPTOMS = 3
/** More links from Services would hide the Pods. */
const MAX_LINKS = 8
/** More would push the nodes out of view. */
const MAX_WORKLOADS = 6

/** Adds the Pods to an area, and each of their symptoms once. A lost node says so itself. */
function withPods(context: MapContext, area: Area, isInside: (pod: MapPod) => boolean): Area {
  const { workloads, tags, strings } = context
  const boxes = new Map<MapPod, Box>()
  for (const workload of workloads) {
    const shared = workload.kind === 'Pod' ? [] : tags[objectId(workload)]
    for (const { pods, age } of workload.groups)
      for (const pod of pods.filter(isInside)) boxes.set(pod, podBox(context, pod, shared, age === 'old'))
  }
  const drawn = drawnPods([...boxes.keys()])
  const symptoms = drawn.flatMap(({ name, symptom }) =>
    symptom && symptom.type !== 'nodeLost' ? { pods: name, symptom: symptomText(symptom, strings) } : [],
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
  tone: isLink ? 'good' : HEALTH_TONES[health],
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

/** A workload is left out if it adds nothing to its Pods, and a Service leads to them or the topic is another. */
function boxesAbove(context: MapContext, card: Card, linked: ReadonlySet<string>): readonly Box[] {
  const hasTags = Boolean(context.tags[card.id]?.length)
  if (card.type !== 'workload') {
    const isNeeded = card.type === 'object' || linked.has(card.id) || hasTags || card.problems.length > 0
    return isNeeded ? [cardBox(context, card)] : []
  }
  // The symptoms of Pods are written on their nodes.
  const problems = podsOf(card.workload).some(({ symptom }) => symptom) ? [] : card.problems
  const box = cardBox(context, { ...card, problems })
  if (card.kind === 'Pod') return problems.length > 0 ? [{ ...box, id: `${card.id}${ID_SEPARATOR}calls` }] : []
  const isAboutPods = context.topic !== undefined || context.workloads.length > MAX_WORKLOADS
  const isImplied = linked.has(card.id) || (isAboutPods && podsOf(card.workload).length > 0)
  return problems.length > 0 || hasTags || !isImplied ? [box] : []
}

/** Sorts the workloads by where their Pods are, so that few links cross. */
function inOrderOfNodes({ workloads, objects }: MapContext): readonly Workload[] {
  const names = objects.scene.nodes.map(({ name }) => name)
  const placeOf = (workload: Workload): number => {
    const places = podsOf(workload)
      .map(({ node }) => names.indexOf(node))
      .filter((place) => place >= 0)
    return places.length > 0 ? sum(places) / places.length : names.length
  }
  return workloads.toSorted((a, b) => placeOf(a) - placeOf(b))
}

export function drawingByNode(unsorted: MapContext): Drawing {
  const context = { ...unsorted, workloads: inOrderOfNodes(unsorted) }
  const { cards, wires, workloads, objects, strings } = context
  const { nodes } = objects.scene
  const served = workloads.flatMap((workload) =>
    wires
      .filter(({ type, to }) => type === 'endpoints' && to === objectId(workload))
      .map((wire) => ({ wire, workload })),
  )
  const shown = sum(served.map(({ workload }) => workload.desired)) > MAX_LINKS ? [] : served
  const linked = new Set(shown.flatMap(({ wire }) => [wire.from, wire.to]))
  const clients = clientsOf(context)
  const tray: Area = { id: 'unscheduled', kind: 'Area', name: strings.unscheduled, tone: 'idle', boxes: [] }
  const { unreadNodes = [] } = objects
  const nodeNames = [...nodes.map(({ name }) => name), ...unreadNodes]
  const waiting = withPods(context, tray, (pod) => !nodeNames.includes(pod.node))
  const machines: readonly Item[] = [
    ...nodes.map((node) => nodeArea(context, node)),
    ...unreadNodes.map((name) =>
      withPods(context, { id: `machine ${name}`, kind: 'Area', name, boxes: [] }, (pod) => pod.node === name),
    ),
    ...(objects.unjoined ?? []).map((machine) => machineArea(context, machine)),
    ...(waiting.boxes.length > 0 ? [waiting] : []),
  ]
  const order = [...linked].reverse()
  const inOrderOfPods = cards.toSorted((a, b) => order.indexOf(b.id) - order.indexOf(a.id))
  const above = [
    ...clients.map(({ box }) => box),
    ...inOrderOfPods.flatMap((card) => boxesAbove(context, card, linked)),
  ]
  return {
    rows: [
      [...clusterFaults(context), ...above.filter(({ tone }) => !context.isStrip || tone === 'bad')],
      machines,
      controlPlaneRow(context),
    ],
    links: [
      ...clients.flatMap((client) => client.wires.map(linkOf)),
      ...shown.flatMap(({ wire, workload }) => endpointLinks(context, wire, podsOf(workload))),
    ],
  }
}
