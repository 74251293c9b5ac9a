/** The cards of `show.records`. A card says what the API server holds, and is marked if that is no longer true. */
import type { Area, Box } from '#shared/drawing/model.ts'
import { POD_TONES } from '#shared/drawing/pod-states.ts'
import { cardId, RECORDS_AREA } from '../board-ids.ts'
import type { RecordResource } from '../file/figure.ts'
import type { FrameNode, FramePod, FrameRecord } from '../protocol.ts'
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

function nodeCard({ strings }: FrameProps, { name, isReady, fault }: FrameNode): Box {
  const isOutdated = isReady && fault !== undefined
  const readyText = isOutdated ? strings.stillReady : strings.nodeReady
  return {
    id: cardId('Node', name),
    kind: 'Node',
    isRecord: true,
    isOutdated,
    name,
    status: isReady ? readyText : strings.nodeNotReady,
    tone: isReady ? 'normal' : 'bad',
  }
}

/** The name of a ReplicaSet or an EndpointSlice is generated, and tells the reader nothing. */
export function recordName({ kind, name, version, readyPods }: FrameRecord): string {
  return version !== undefined || readyPods ? kind : `${kind} ${name}`
}

/** `wants 3 · has 3`, and the number of ready Pods unless all are. */
function countText({ strings }: FrameProps, count: NonNullable<FrameRecord['count']>): string {
  return count.ready === count.found ? strings.count(count) : `${strings.count(count)} · ${strings.ready(count.ready)}`
}

function recordCard(props: FrameProps, record: FrameRecord): Box {
  const { frame, strings } = props
  const { kind, name, count, version, readyPods = [], tone } = record
  const listed = frame.pods.filter((pod) => readyPods.includes(pod.name)).map(({ shortName }) => shortName)
  return {
    id: cardId(kind, name),
    kind,
    name: recordName(record),
    fullName: name,
    status: count ? countText(props, count) : strings.lists(listed),
    tone: count && count.found !== count.wanted ? 'warning' : 'normal',
    lines: version === undefined ? [] : [{ text: version }],
    colour: tone,
  }
}

function cardsOf(props: FrameProps, resource: RecordResource): readonly (Box | undefined)[] {
  const { frame } = props
  if (resource === 'pods') return podsIn(frame, RECORDS_AREA).map((pod) => pod && podCard(props, pod))
  if (resource === 'nodes') return frame.nodes.map((node) => nodeCard(props, node))
  return frame.records.filter((record) => record.resource === resource).map((record) => recordCard(props, record))
}

const CARD_WIDTH = 200

/** It never wraps, so that its height is fixed. */
export const recordRow = (props: FrameProps, resources: readonly RecordResource[]): Area => ({
  id: `records of ${resources.join(' and ')}`,
  kind: 'Row',
  name: '',
  boxes: resources.flatMap((resource) => cardsOf(props, resource)),
  grid: { rows: 1, columns: 1, lines: resources.includes('replicasets') ? 3 : 2, width: CARD_WIDTH },
})
