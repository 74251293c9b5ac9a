/** Draws the entries of `show.actors`, and decides at which box each of them points. */
import type { Subject } from '#engine/cluster/acts/act.ts'
import type { ActListProps } from '#shared/drawing/acts/act-list.ts'
import { type DrawnActor, drawnActor, type ShownActor } from '#shared/drawing/acts/drawn-actors.ts'
import { cardId, nodeAreaId, PENDING_AREA, SERVICE_ID } from '../board-ids.ts'
import { unmetConditions } from '../file/conditions.ts'
import { isDivided, showsRecordsOf } from '../file/figure.ts'
import type { FrameActivity, FrameSubject } from '../protocol.ts'
import { recordName } from './record-cards.ts'
import type { FrameProps } from './wording.ts'

export type FigureActor = ShownActor & DrawnActor

const nameIn = ({ key }: Subject): string => key.slice(key.indexOf('/') + 1)

function nameOf({ frame, strings }: FrameProps, activity: FrameActivity, subject: FrameSubject): string {
  const name = nameIn(subject)
  if (subject.kind === 'Pod') return activity.podNames[name] ?? name
  if (subject.kind === 'Node') return name
  if (subject.kind === 'PersistentVolumeClaim') return `PVC ${name}`
  // A provisioner names a volume after the UID of its claim.
  if (subject.kind === 'PersistentVolume' && name.startsWith('pvc-')) return strings.volumeName
  const age = subject.kind === 'ReplicaSet' ? (subject.age ?? activity.replicaSetAges[name]) : undefined
  if (age) return strings.replicaSets[age]
  const record = frame.records.find((one) => one.kind === subject.kind && one.name === name)
  return record ? recordName(record) : `${subject.kind} ${name}`
}

/** A kubelet acts on what runs, and kube-proxy on the Service's address. All others write records, and point at a Pod or a node only if that has no card. */
function targetOf({ figure, frame }: FrameProps, subject: Subject, actor: ShownActor): string | undefined {
  const name = nameIn(subject)
  if (actor.name === 'endpointslice-controller') {
    const slice = frame.records.find(({ kind }) => kind === 'EndpointSlice')
    return slice ? cardId(slice.kind, slice.name) : SERVICE_ID
  }
  if (actor.name === 'kube-proxy') return SERVICE_ID
  const isPending = frame.pods.some((pod) => pod.name === name && pod.node === '')
  if (actor.name === 'scheduler' && isPending && figure.show.pending) return PENDING_AREA
  if (subject.kind === 'Pod' && actor.name === 'kubelet') return name
  // A controller among the records does not reach across to what runs.
  if (subject.kind === 'Pod' && !showsRecordsOf(figure, 'pods'))
    return isDivided(figure) && actor.name !== 'scheduler' ? undefined : name
  if (subject.kind === 'Node' && !showsRecordsOf(figure, 'nodes')) return nodeAreaId(name)
  return cardId(subject.kind, name)
}

/** The actors with what they need to speak. Undefined for a figure without actors. */
export function castOf(props: FrameProps): ActListProps | undefined {
  const { figure, frame, language, translate } = props
  const { activity } = frame
  if (!activity) return undefined
  const actors = figure.show.actors.flatMap(({ name, label }): readonly ShownActor[] => {
    const shown = { name, label: label === undefined ? undefined : translate(label) }
    return name === 'kubelet' ? frame.nodes.map((node) => ({ ...shown, node: node.name })) : [shown]
  })
  return {
    actors,
    context: {
      language,
      activity,
      nameOf: (subject) => nameOf(props, activity, subject),
      targetOf: (subject, actor) => targetOf(props, subject, actor),
    },
  }
}

export function figureActors(props: FrameProps): readonly FigureActor[] {
  const cast = castOf(props)
  if (!cast) return []
  return cast.actors.map((shown) => {
    const { box, links } = drawnActor(cast.context, shown)
    const { when } = props.figure.show.actors.find(({ name }) => name === shown.name)!
    const isHidden = unmetConditions(props.frame.measures, when).length > 0
    return { ...shown, box: isHidden ? { ...box, emphasis: 'hidden' } : box, links }
  })
}
