/** The cards of `show.records`. A card says what the API server holds, and is marked if that is no longer true. */
import { hasOutdatedEndpoints } from '#shared/drawing/acts/outdated-endpoints.ts'
import type { Area, Box, Link } from '#shared/drawing/model.ts'
import { POD_TONES } from '#shared/drawing/pod-states.ts'
import { cardId, RECORDS_AREA } from '../board-ids.ts'
import { type Figure, type RecordResource, showsRecordsOf } from '../file/figure.ts'
import type { Frame, FrameNode, FramePod, FrameRecord } from '../protocol.ts'
import { podsIn } from './boxes.ts'
import type { FrameProps } from './wording.ts'

function podCardStatus({ strings }: FrameProps, pod: FramePod, isOutdated: boolean): string {
  if (isOutdated) return strings.stillReady
  if (pod.recordedState === 'failing') return pod.status
  if (pod.recordedState !== 'ready' && pod.recordedState !== 'starting' && pod.recordedState !== 'waiting')
    return strings.pods[pod.recordedState]
  return pod.node === '' ? strings.noNode : strings.onNode(pod.node)
}

function podCard(props: FrameProps, pod: FramePod): Box {
  const isOutdated = pod.recordedState === 'ready' && (pod.state === 'stopped' || pod.state === 'failing')
  return {
    id: cardId('Pod', pod.name),
    kind: 'Pod',
    isRecord: true,
    isOutdated,
    name: pod.shortName,
    fullName: pod.name,
    status: podCardStatus(props, pod, isOutdated),
    tone: POD_TONES[pod.recordedState],
    colour: pod.tone,
  }
}

function nodeCard({ figure, strings }: FrameProps, { name, isReady, fault, details }: FrameNode): Box {
  const condition = details[figure.show.nodes.indexOf('condition')] as string | undefined
  const isOutdated = isReady && fault !== undefined
  const readyText = isOutdated ? strings.stillReady : strings.nodeReady
  return {
    id: cardId('Node', name),
    kind: 'Node',
    isRecord: true,
    isOutdated,
    name,
    status: condition ?? (isReady ? readyText : strings.nodeNotReady),
    tone: isReady ? 'normal' : 'bad',
  }
}

/** The name of a ReplicaSet or an EndpointSlice is generated, and tells the reader nothing. */
export const recordName = ({ kind, name }: FrameRecord): string =>
  kind === 'ReplicaSet' || kind === 'EndpointSlice' ? kind : `${kind} ${name}`

/** The third line of a card, if the figure is about what it says. */
function hasDetailLine(figure: Figure, resource: string): boolean {
  if (resource === 'pods' || resource === 'nodes') return false
  if (resource === 'endpointslices') return figure.show.pods.includes('ports')
  return showsRecordsOf(figure, 'replicasets') || figure.show.pods.includes('version')
}

function detailText({ strings, frame }: FrameProps, { kind, name, version, port }: FrameRecord): string {
  if (version === undefined) return port === undefined ? '' : strings.toPort(port)
  if (kind !== 'ReplicaSet') return strings.template(version)
  const age = frame.activity?.replicaSetAges[name]
  return age && age !== 'only' ? strings.ages[age](version) : version
}

/** `wants 3 · has 3`, and the number of ready Pods unless all are. ReplicaSets share a row, and have no room for that. */
function countText({ strings }: FrameProps, kind: string, count: NonNullable<FrameRecord['count']>): string {
  if (count.ready === count.found || kind === 'ReplicaSet') return strings.count(count)
  return `${strings.count(count)} · ${strings.ready(count.ready)}`
}

export const shortNamesOf = ({ pods }: Frame, names: readonly string[] = []): readonly string[] =>
  pods.filter(({ name }) => names.includes(name)).map(({ shortName }) => shortName)

function recordCard(props: FrameProps, record: FrameRecord): Box {
  const { figure, frame, strings } = props
  const { resource, kind, name, count, readyPods, owner, tone } = record
  const isBehind = count
    ? count.found < count.wanted
    : hasOutdatedEndpoints(`default/${owner}`, frame.activity?.upcoming)
  return {
    id: cardId(kind, name),
    kind,
    name: recordName(record),
    fullName: name,
    status: count ? countText(props, kind, count) : strings.lists(shortNamesOf(frame, readyPods)),
    tone: isBehind ? 'warning' : 'normal',
    lines: hasDetailLine(figure, resource) ? [{ text: detailText(props, record) }] : [],
    colour: tone,
  }
}

/** A rollout has an old ReplicaSet and a new one. Both places are kept from the start, so that the first card does not move. */
const REPLICA_SET_PLACES = 2

export function cardsOf(props: FrameProps, resource: RecordResource): readonly (Box | undefined)[] {
  const { frame } = props
  if (resource === 'pods') return podsIn(frame, RECORDS_AREA).map((pod) => pod && podCard(props, pod))
  if (resource === 'nodes') return frame.nodes.map((node) => nodeCard(props, node))
  const cards = frame.records
    .filter((record) => record.resource === resource)
    .map((record) => recordCard(props, record))
  return resource === 'replicasets' && cards.length < REPLICA_SET_PLACES ? [...cards, undefined] : cards
}

const CARD_WIDTH = 200

/** On a phone, two ReplicaSets or three nodes leave no room for an actor beside them. */
function needsWideRow({ cluster: { preset, nodes = 1 } }: Figure, resource: RecordResource): boolean {
  if (resource !== 'nodes') return resource === 'replicasets'
  return preset !== undefined || (typeof nodes === 'number' ? nodes : nodes.length) > 2
}

/** It never wraps, so that its height is fixed. */
export const recordRow = (props: FrameProps, resources: readonly RecordResource[]): Area => ({
  id: `records of ${resources.join(' and ')}`,
  kind: 'Row',
  name: '',
  boxes: resources.flatMap((resource) => cardsOf(props, resource)),
  grid: {
    rows: 1,
    columns: resources.some((resource) => needsWideRow(props.figure, resource)) ? 2 : 1,
    lines: resources.some((resource) => hasDetailLine(props.figure, resource)) ? 3 : 2,
    width: CARD_WIDTH,
  },
})

/** A figure with both Deployments and ReplicaSets is about who owns what, and has a line from each owner to its objects. */
export function ownerLinks({ figure, frame }: FrameProps): readonly Link[] {
  if (!showsRecordsOf(figure, 'deployments')) return []
  const link = (from: string, to: string): Link => ({ id: `${from} owns ${to}`, from, to, type: 'reference' })
  const podId = (pod: string): string => (showsRecordsOf(figure, 'pods') ? cardId('Pod', pod) : pod)
  return frame.records
    .filter(({ kind }) => kind === 'ReplicaSet')
    .flatMap(({ kind, name, owner, pods = [] }) => [
      ...(owner === undefined ? [] : [link(cardId('Deployment', owner), cardId(kind, name))]),
      ...pods.map((pod) => link(cardId(kind, name), podId(pod))),
    ])
}
