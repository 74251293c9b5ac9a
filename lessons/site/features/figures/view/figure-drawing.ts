/** Translates a figure's frame to the shared drawing. Its height depends only on the figure's file, so the page never shifts. */
import type { Area, Box, Drawing, Grid, Link } from '#shared/drawing/model.ts'
import { serviceNameOf } from '../file/figure.ts'
import type { FrameNode } from '../protocol.ts'
import { componentBox, detailLines, isClaim, memberBox, objectBox, objectId, podBox } from './boxes.ts'
import { clientName, type FrameProps, nodeStateText, noteOn, serviceExists, serviceStateText } from './wording.ts'

/** Pods, components and etcd members have their names as IDs. All other IDs have a space, which no name has. */
export const SERVICE_ID = 'the Service'
export const clientId = (index: number): string => `client ${index}`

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
      status: show && (show === 'address' ? `→ ${address}` : response),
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
  const box = { id: SERVICE_ID, kind: 'Service', name: `Service ${name}`, status: serviceStateText(props) }
  if (!serviceExists(props)) return [{ ...box, tone: 'gone' }]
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

function boxesOn(props: FrameProps, node: string): readonly Box[] {
  const { components, pods, members } = props.frame
  return [
    ...components.filter((one) => one.node === node).map((one) => componentBox(props, one)),
    ...pods.filter((one) => one.node === node).map((one) => podBox(props, one)),
    ...members.filter(({ name }) => name === node).map((one) => memberBox(props, one)),
  ]
}

const isLost = ({ fault, isReady }: FrameNode): boolean => fault !== undefined || !isReady

function nodeArea(props: FrameProps, node: FrameNode): Area {
  const { figure, strings } = props
  const notes = figure.show.nodeNotes ? [noteOn(props, node)] : []
  return {
    id: `node ${node.name}`,
    kind: 'Node',
    name: node.name,
    ...((isLost(node) || node.isCordoned) && {
      status: nodeStateText(strings, node),
      tone: isLost(node) ? 'bad' : 'changed',
    }),
    lines: [
      ...detailLines(strings, figure.show.nodes, node.details),
      ...notes.map(({ text, bad }) => ({ text, tone: bad ? ('bad' as const) : undefined })),
    ],
    boxes: boxesOn(props, node.name),
    grid: gridOf(props),
  }
}

/** The entries of `show.groups`, or else the nodes. */
function areaRow(props: FrameProps): readonly Area[] {
  const { figure, frame, translate } = props
  if (figure.show.groups.length === 0) return frame.nodes.map((node) => nodeArea(props, node))
  const pods = frame.pods.filter(({ node }) => node !== '' || !figure.show.pending)
  return figure.show.groups.map(({ label }, index) => ({
    id: `group ${index}`,
    kind: 'Area',
    name: translate(label),
    boxes: pods.filter(({ group }) => group === index).map((pod) => podBox(props, pod)),
    grid: gridOf(props),
  }))
}

const pendingArea = (props: FrameProps): Area => ({
  id: 'no node',
  kind: 'Area',
  name: props.strings.unscheduled,
  tone: 'idle',
  boxes: boxesOn(props, ''),
  grid: { ...gridOf(props), rows: 1, columns: BOXES_PER_ROW },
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

function clientLinks({ figure, frame }: FrameProps): readonly Link[] {
  const apiServers = frame.components
    .filter(({ component, state }) => component === 'kube-apiserver' && state === 'serving')
    .map(({ name }) => name)
  const drawn = [...frame.pods, ...frame.components, ...frame.members].map(({ name }) => name)
  return figure.clients.flatMap(({ service }, index) => {
    if (service) return wire(clientId(index), SERVICE_ID, false)
    const { target = '', isFailing } = frame.clients[index]!
    const targets = apiServers.includes(target) ? apiServers : [drawn.find((name) => name === target)]
    return targets.map((name) => wire(clientId(index), name, isFailing))
  })
}

function linksOf(props: FrameProps): readonly Link[] {
  const { pods, nodes, components, objects = [] } = props.frame
  const toEndpoints = pods
    .filter(({ isEndpoint }) => isEndpoint)
    .map(({ name, node, isFailing }) =>
      wire(SERVICE_ID, name, isFailing ?? nodes.some((one) => one.name === node && one.fault)),
    )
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
  return [...clientLinks(props), ...toEndpoints, ...betweenMembers, ...mounts]
}

export function figureDrawing(props: FrameProps): Drawing {
  const pending = props.figure.show.pending ? [pendingArea(props)] : []
  return {
    rows: [clientRow(props), serviceRow(props), areaRow(props), pending, objectRow(props)],
    links: linksOf(props),
  }
}
