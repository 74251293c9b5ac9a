/** Translates a figure's frame to the shared drawing. Its height depends only on the figure's file, so the page never shifts. */
import { CAST } from '#shared/drawing/acts/cast.ts'
import { hasOutdatedEndpoints } from '#shared/drawing/acts/outdated-endpoints.ts'
import type { Area, Box, Drawing, Grid, Link, Rows } from '#shared/drawing/model.ts'
import { clientId, groupAreaId, nodeAreaId, PENDING_AREA, SERVICE_ID } from '../board-ids.ts'
import { isDivided, serviceNameOf, showsBoard, showsRecordsOf } from '../file/figure.ts'
import type { FrameNode } from '../protocol.ts'
import { componentBox, detailLines, isClaim, memberBox, objectBox, objectId, podBox, podsIn } from './boxes.ts'
import { type FigureActor, figureActors } from './figure-actors.ts'
import { ownerLinks, recordRow } from './record-cards.ts'
import {
  clientName,
  type FrameProps,
  nodeStateText,
  noteOn,
  responseText,
  serviceExists,
  serviceStateText,
} from './wording.ts'

const BOXES_PER_ROW = 4
const WIDTHS = { plain: 140, withDetails: 190, withSentence: 280 }

const rowOf = (id: string, boxes: readonly Box[], lines: number, width: number): Area => ({
  id,
  kind: 'Row',
  name: '',
  boxes,
  grid: { rows: 1, columns: boxes.length, lines, width },
})

function clientRow(props: FrameProps): readonly Area[] {
  const { clients } = props.figure
  const boxes = clients.map(({ show, service }, index): Box => {
    const { isFailing, address, response } = props.frame.clients[index]!
    return {
      id: clientId(index),
      kind: 'Client',
      name: clientName(props, index),
      status:
        show &&
        (show === 'address' ? `→ ${address || props.strings.noAddress}` : responseText(props.strings, response)),
      // Behind a Service, single requests fail, and the box would flicker.
      tone: isFailing && (show === 'response' || !service) ? 'bad' : 'normal',
    }
  })
  const hasStatus = clients.some(({ show }) => show)
  const width = clients.some(({ show }) => show === 'response') ? WIDTHS.withSentence : WIDTHS.withDetails
  return boxes.length > 0 ? [rowOf('the clients', boxes, hasStatus ? 2 : 1, width)] : []
}

function serviceRow(props: FrameProps): readonly Box[] {
  const name = serviceNameOf(props.figure)
  if (name === undefined) return []
  const caller = props.figure.clients.findIndex(({ service, show }) => service && show === 'address')
  const lines = caller < 0 ? [] : [{ text: props.frame.clients[caller]!.address }]
  const box = { id: SERVICE_ID, kind: 'Service', name: `Service ${name}`, status: serviceStateText(props), lines }
  if (!serviceExists(props)) return [{ ...box, tone: 'gone' }]
  if (hasOutdatedEndpoints(`default/${name}`, props.frame.activity?.upcoming)) return [{ ...box, tone: 'warning' }]
  return [{ ...box, tone: props.frame.measures.endpoints === 0 ? 'bad' : 'normal' }]
}

function gridOf({ figure: { show }, frame }: FrameProps): Grid {
  const areas = show.groups.length || frame.nodes.length
  return {
    rows: show.rows,
    columns: show.columns ?? Math.max(1, Math.floor(BOXES_PER_ROW / areas)),
    lines: show.members ? 3 : 2 + show.pods.length,
    containers: show.containers,
    keepsWidth: show.groups.length > 0,
    width: show.pods.length + show.components.length > 0 ? WIDTHS.withDetails : WIDTHS.plain,
  }
}

/** A Pod that is only a record is not drawn a second time. */
function podBoxesIn(props: FrameProps, area: string): Area['boxes'] {
  const boxes = podsIn(props.frame, area).map((pod) => pod && podBox(props, pod))
  return showsRecordsOf(props.figure, 'pods') ? boxes.map((box) => (box?.isRecord ? undefined : box)) : boxes
}

function boxesOn(props: FrameProps, node: string): Area['boxes'] {
  const { components, members } = props.frame
  return [
    ...components.filter((one) => one.node === node).map((one) => componentBox(props, one)),
    ...(props.figure.show.members ? [] : podBoxesIn(props, nodeAreaId(node))),
    ...members.filter(({ name }) => name === node).map((one) => memberBox(props, one)),
  ]
}

const isLost = ({ fault, isReady }: FrameNode): boolean => fault !== undefined || !isReady

/** Where the node has a card, its area leaves out what only the record says. */
function nodeStatus({ figure, strings }: FrameProps, node: FrameNode): Pick<Area, 'status' | 'tone'> {
  const shown = showsRecordsOf(figure, 'nodes') ? { ...node, isReady: true } : node
  if (!isLost(shown) && !shown.isCordoned) return {}
  return { status: nodeStateText(strings, shown), tone: isLost(shown) ? 'bad' : 'changed' }
}

function nodeArea(props: FrameProps, node: FrameNode, actors: readonly FigureActor[]): Area {
  const { figure, strings, translate } = props
  const isOnCard = (index: number): boolean =>
    figure.show.nodes[index] === 'condition' && showsRecordsOf(figure, 'nodes')
  const withoutCardDetails = <Value>(values: readonly Value[]): readonly Value[] =>
    values.filter((_value, index) => !isOnCard(index))
  const notes = figure.show.nodeNotes ? [noteOn(props, node)] : []
  return {
    id: nodeAreaId(node.name),
    kind: 'Node',
    name: translate(figure.show.nodeLabel ?? node.name),
    ...nodeStatus(props, node),
    resident: actors.find((actor) => actor.node === node.name)?.box,
    lines: [
      ...detailLines(strings, withoutCardDetails(figure.show.nodes), withoutCardDetails(node.details)),
      ...notes.map(({ text, bad }) => ({ text, tone: bad ? ('bad' as const) : undefined })),
    ],
    boxes: boxesOn(props, node.name),
    grid: gridOf(props),
  }
}

/** The entries of `show.groups`, or else the nodes. */
function areaRow(props: FrameProps, actors: readonly FigureActor[]): readonly Area[] {
  const { figure, frame, translate } = props
  if (figure.show.groups.length === 0) return frame.nodes.map((node) => nodeArea(props, node, actors))
  return figure.show.groups.map(({ label }, index) => ({
    id: groupAreaId(index),
    kind: 'Area',
    name: translate(label),
    boxes: podBoxesIn(props, groupAreaId(index)),
    grid: gridOf(props),
  }))
}

const pendingArea = (props: FrameProps): Area => ({
  id: PENDING_AREA,
  kind: 'Area',
  name: props.strings.unscheduled,
  tone: 'idle',
  boxes: boxesOn(props, ''),
  grid: { ...gridOf(props), rows: 1, columns: props.figure.show.columns ?? BOXES_PER_ROW },
})

/** An entry of `show.objects` that matches nothing has a placeholder. */
const objectRow = (props: FrameProps): readonly Area[] =>
  props.figure.show.objects.map((shown, entry) => {
    const objects = props.frame.objects?.[entry] ?? []
    const boxes = (objects.length > 0 ? objects : [undefined]).map((object) => objectBox(props, entry, object))
    return isClaim(shown)
      ? rowOf(`objects ${entry}`, boxes, 4, WIDTHS.withDetails)
      : rowOf(`objects ${entry}`, boxes, 3, WIDTHS.withSentence)
  })

/** `RequestDots` draws the real requests, so no link has dots of its own. */
const wire = (from: string, to: string | undefined, isFailing: boolean): Link => ({
  id: `${from} → ${to}`,
  from,
  to,
  type: isFailing ? 'broken' : 'open',
})

function clientLinks({ figure, frame, strings }: FrameProps): readonly Link[] {
  const apiServers = frame.components
    .filter(({ component, state }) => component === 'kube-apiserver' && state === 'serving')
    .map(({ name }) => name)
  const drawn = [...frame.pods, ...frame.components, ...frame.members].map(({ name }) => name)
  return figure.clients.flatMap(({ service, command, show }, index) => {
    const { address, target = '', isFailing, response } = frame.clients[index]!
    if (service) return wire(clientId(index), SERVICE_ID, address === '')
    const targets = apiServers.includes(target) ? apiServers : [drawn.find((name) => name === target)]
    // What a command prints is too long for a label.
    const label = isFailing && !command && show !== 'response' ? responseText(strings, response) : undefined
    return targets.map((name) => ({ ...wire(clientId(index), name, isFailing), label }))
  })
}

/** Only the first line with a failure names it, because equal labels would run into each other. */
function endpointLinks({ frame, strings }: FrameProps): readonly Link[] {
  const endpoints = frame.pods.filter(({ isEndpoint }) => isEndpoint)
  return endpoints.map(({ name, state, failure }, index) => {
    const link = wire(SERVICE_ID, name, failure !== undefined)
    // The line to a terminating Pod is about to go.
    if (failure === undefined) return state === 'leaving' ? { ...link, tone: 'warning' } : link
    const isFirst = endpoints.findIndex((other) => other.failure === failure) === index
    return isFirst ? { ...link, label: responseText(strings, failure) } : link
  })
}

function linksOf(props: FrameProps): readonly Link[] {
  const { components, objects = [] } = props.frame
  const members = components.filter(({ component }) => component === 'etcd')
  const betweenMembers = members.slice(1).flatMap((right, index) => {
    const left = members[index]!
    const isBroken = left.state === 'stopped' || right.state === 'stopped'
    return [wire(left.name, right.name, isBroken), wire(right.name, left.name, isBroken)]
  })
  const mounts = objects.flatMap((ofEntry, entry) =>
    ofEntry.flatMap(({ name, usedBy }) =>
      usedBy.map((pod): Link => ({ ...wire(pod, objectId(entry, name), false), type: 'mount' })),
    ),
  )
  return [...clientLinks(props), ...endpointLinks(props), ...betweenMembers, ...mounts]
}

const boxesOf = (actors: readonly FigureActor[]): readonly Box[] => actors.map(({ box }) => box)

/** kube-proxy stands at the Service, and so does the controller of its endpoints unless those have a card. */
const standsAtService = ({ figure }: FrameProps, { name }: FigureActor): boolean =>
  name === 'kube-proxy' || (name === 'endpointslice-controller' && !showsRecordsOf(figure, 'endpointslices'))

/** Actors need height, so the only client of a Service then stands beside it, and not above it. */
function entranceRows(props: FrameProps, actors: readonly FigureActor[]): Rows {
  const clients = clientRow(props)
  const [service] = serviceRow(props)
  const atService = boxesOf(actors.filter((actor) => standsAtService(props, actor)))
  const callers = props.figure.clients.filter((client) => client.service)
  if (!service || actors.length === 0 || callers.length > 1) return [clients, [...serviceRow(props), ...atService]]
  const boxes = clients[0]!.boxes.filter((box) => box !== undefined)
  const caller = boxes[props.figure.clients.indexOf(callers[0]!)]!
  const others = boxes.filter((box) => box !== caller)
  return [
    atService.map((box) => ({ ...box, at: 0.72 })),
    [{ ...caller, at: 0 }, { ...service, at: 0.5 }, ...others.map((box) => ({ ...box, at: 1 }))],
  ]
}

/** Each controller stands beside the records that it looks after, and the scheduler beside the Pods without a node. */
function controlPlaneRows(props: FrameProps, actors: readonly FigureActor[]): Rows {
  const { records, pending } = props.figure.show
  const rowOfActor = ({ name }: FigureActor): number => {
    if (name === 'scheduler' && pending) return records.length
    const resource = CAST[name].resources?.find((own) => showsRecordsOf(props.figure, own))
    return records.findIndex((row) => row.some((shown) => shown === resource))
  }
  const actorsIn = (row: number): readonly Box[] => boxesOf(actors.filter((actor) => rowOfActor(actor) === row))
  return [
    ...records.map((resources, row) => [recordRow(props, resources), ...actorsIn(row)]),
    actorsIn(-1),
    pending ? [pendingArea(props), ...actorsIn(records.length)] : [],
  ]
}

export function figureDrawing(props: FrameProps): Drawing {
  const actors = figureActors(props)
  // Above a timeline, the actors stand alone.
  if (!showsBoard(props.figure)) return { rows: [boxesOf(actors)], links: [] }
  const known = controlPlaneRows(
    props,
    actors.filter((actor) => actor.name !== 'kubelet' && !standsAtService(props, actor)),
  )
  const running = [...entranceRows(props, actors), areaRow(props, actors), objectRow(props)]
  const links = [...linksOf(props), ...ownerLinks(props), ...actors.flatMap((actor) => actor.links)]
  return isDivided(props.figure) ? { knowledge: known, rows: running, links } : { rows: [...known, ...running], links }
}
