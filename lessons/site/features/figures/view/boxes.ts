/** The boxes of a figure's drawing: Pods, other objects, etcd members and components of the control plane. */
import type { Box, Line, Part, Tone } from '#shared/drawing/model.ts'
import { POD_TONES } from '#shared/drawing/pod-states.ts'
import type { MemberRole } from '../../../ui/cluster/etcd-members.ts'
import { unmetConditions } from '../file/conditions.ts'
import type {
  ComponentState,
  Detail,
  FileContent,
  Frame,
  FrameComponent,
  FrameMember,
  FrameObject,
  FramePod,
} from '../protocol.ts'
import type { FigureStrings } from './strings.ts'
import {
  componentStateText,
  containerStateText,
  contentText,
  detailText,
  type FrameProps,
  objectStateText,
  podStateText,
} from './wording.ts'

const contentLine = (strings: FigureStrings, file: FileContent): Line => ({
  text: contentText(strings, file),
  isData: file.content !== '',
})

/** A taint is too long for a node on a phone, so its effect has a line of its own. */
function taintLines(taints: string): readonly Line[] {
  const end = taints.lastIndexOf(':') + 1
  return [taints.slice(0, end), taints.slice(end)].map((text) => ({ text, tone: 'warning' }))
}

export const detailLines = (
  strings: FigureStrings,
  names: readonly string[],
  values: readonly Detail[],
): readonly Line[] =>
  values.flatMap((value, index): Line | readonly Line[] => {
    const name = names[index]!
    const text = detailText(strings, name, value)
    if (name === 'taints') return taintLines(text)
    if (typeof value === 'string') return { text, tone: name === 'disks' ? 'changed' : undefined }
    if ('content' in value) return contentLine(strings, value)
    if ('startup' in value) return { text, fill: value.elapsed / value.startup }
    const fill = value.limit > 0 ? value.amount / value.limit : 0
    return { text, fill, tone: value.kind === 'exceeded' ? 'bad' : undefined }
  })

function partsOf({ figure, strings }: FrameProps, { containers, volume }: FramePod): readonly Part[] {
  const parts = containers.slice(0, figure.show.containers).map(
    (container): Part => ({
      kind: 'Container',
      name: container.name,
      caption: strings.containerKinds[container.kind],
      status: containerStateText(strings, container),
      tone: container.state === 'ready' ? 'good' : POD_TONES[container.state],
      lines: [{ text: container.log }],
      mountsVolume: volume?.mountedBy.includes(container.name),
    }),
  )
  if (!volume) return parts
  return [
    ...parts,
    { kind: 'Volume', name: volume.name, caption: strings.volume, lines: [contentLine(strings, volume)] },
  ]
}

/** The Pods of an area in their places. An undefined entry is a free place. */
export const podsIn = ({ places, pods }: Frame, area: string): readonly (FramePod | undefined)[] =>
  (places[area] ?? []).map((name) => pods.find((pod) => pod.name === name))

/** A click on a Pod is a shortcut for the button with `onPods`. */
export function podBox(props: FrameProps, pod: FramePod): Box {
  const { figure, strings, translate } = props
  const button = pod.state === 'leaving' ? undefined : figure.buttons.find(({ onPods }) => onPods)
  const hasContainers = pod.containers.length > 0
  return {
    id: pod.name,
    kind: 'Pod',
    // Until a kubelet has learnt of it, a Pod is only a record.
    isRecord: pod.state === 'waiting',
    name: hasContainers ? `Pod ${pod.shortName}` : pod.shortName,
    fullName: pod.name,
    status: hasContainers ? pod.status : podStateText(strings, pod),
    tone: POD_TONES[pod.state],
    colour: pod.tone,
    emphasis: pod.isDimmed ? 'faint' : undefined,
    lines: detailLines(strings, figure.show.pods, pod.details),
    parts: partsOf(props, pod),
    actions: button && [{ id: button.name, label: translate(button.label), isImmediate: true }],
  }
}

export const isClaim = ({ resource }: { readonly resource: string }): boolean => resource === 'persistentvolumeclaims'

export const objectId = (entry: number, name = ''): string => `object ${entry} ${name}`

/** `entry` is the index in `show.objects`. */
export function objectBox(props: FrameProps, entry: number, object: FrameObject | undefined): Box {
  const { figure, frame, strings, translate } = props
  const shown = figure.show.objects[entry]!
  const isBad = shown.badIf.some((conditions) => unmetConditions(frame.measures, conditions).length === 0)
  const label = translate(shown.label)
  const box = { id: objectId(entry, object?.name), kind: isClaim(shown) ? 'Disk' : shown.resource }
  if (!object)
    return { ...box, name: label, status: translate(shown.missing ?? strings.none), tone: isBad ? 'bad' : 'gone' }
  const { name, content, state } = object
  return {
    ...box,
    caption: label,
    name,
    ...(state ? { kind: 'Pod', tone: POD_TONES[state] } : { tone: isBad ? 'bad' : 'normal' }),
    ...(content === undefined
      ? { status: objectStateText(strings, object) }
      : { lines: [contentLine(strings, { content })] }),
  }
}

const ROLE_TONES: Readonly<Record<MemberRole, Tone>> = {
  leads: 'good',
  follows: 'normal',
  asks: 'warning',
  learns: 'idle',
  off: 'gone',
}

/** In milliseconds, at which the meters are full. */
const LONGEST_ELECTION_TIMEOUT = 2000
const LEASE_DURATION = 15_000

export const memberBox = ({ strings }: FrameProps, { name, role, term, timeLeft }: FrameMember): Box => ({
  id: name,
  kind: 'Pod',
  name: strings.roles[role],
  status: strings.term(term),
  tone: ROLE_TONES[role],
  emphasis: role === 'leads' ? 'strong' : undefined,
  lines: [
    timeLeft === undefined
      ? { text: 'etcd' }
      : { text: strings.timeLeft(timeLeft), fill: timeLeft / LONGEST_ELECTION_TIMEOUT },
  ],
})

const COMPONENT_TONES: Readonly<Record<ComponentState, Tone>> = {
  serving: 'normal',
  noQuorum: 'warning',
  active: 'good',
  standby: 'idle',
  stopped: 'gone',
}

export function componentBox({ strings }: FrameProps, component: FrameComponent): Box {
  const { name, state, sinceRenewal } = component
  const text = componentStateText(strings, component)
  return {
    id: name,
    kind: 'Pod',
    name: strings.componentNames[component.component],
    tone: COMPONENT_TONES[state],
    colour: 1,
    emphasis: state === 'active' ? 'strong' : undefined,
    ...(sinceRenewal === undefined ? { status: text } : { lines: [{ text, fill: sinceRenewal / LEASE_DURATION }] }),
  }
}
