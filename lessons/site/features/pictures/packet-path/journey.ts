/** The way of a packet as a figure plays it: one stage for each place that it reaches, and one for each change there. */
import type { Change, Header, Step, Tunnel } from './steps.ts'

/** What a figure is about. It decides which device each node shows, and which changes of the packet are played. */
export const FOCUSES = ['bridge', 'host', 'rules', 'tunnel', 'annotations', 'backend'] as const

export type Focus = (typeof FOCUSES)[number]

export interface Place {
  /** `device` stands for everything in a node's kernel, and `host` for the node as a receiver. */
  readonly kind: 'pod' | 'device' | 'process' | 'host' | 'network' | 'outside'
  /** The name of the Pod or the node. */
  readonly name: string
}

export interface Moment {
  readonly place: Place
  readonly header: Header
  readonly tunnel: Tunnel | undefined
  /** What has just happened to the packet at this place. */
  readonly changes: readonly Change[]
  readonly isReply: boolean
  /** The packet has just been sent, has been delivered, or gets no further. */
  readonly event?: 'sent' | 'delivered' | 'stopped'
}

export const NETWORK: Place = { kind: 'network', name: '' }

export const OUTSIDE_CLIENT: Place = { kind: 'outside', name: '' }

export const idOf = ({ kind, name }: Place): string => `${kind}/${name}`

export const showsTunnel = (focus: Focus): boolean => ['tunnel', 'annotations', 'backend'].includes(focus)

export const hostOf = (endpoint: string): string => endpoint.split(':')[0]!

export interface Leg {
  readonly steps: readonly Step[]
  readonly isReply: boolean
  readonly isStopped: boolean
  /** The names of the Pods that use the network of their node. */
  readonly hostPods: readonly string[]
}

function placeOf({ kind, node, title }: Step, isEnd: boolean, focus: Focus): Place {
  if (node === '') return isEnd ? OUTSIDE_CLIENT : NETWORK
  if (kind === 'pod') return { kind, name: title }
  return { kind: kind === 'process' && focus === 'backend' ? kind : 'device', name: node }
}

/** Whether the last step hands the packet to the node network. */
function hasLeftNode(steps: readonly Step[]): boolean {
  const last = steps.at(-1)
  return last?.kind === 'interface' && last.title === 'eth0' && steps.at(-2)?.node === last.node
}

export function momentsOf({ steps, isReply, isStopped, hostPods }: Leg, focus: Focus): readonly Moment[] {
  const moments: Moment[] = []
  const isShown = (change: Change): boolean => change.endsWith('NAT') || showsTunnel(focus)
  const stateAfter = ({ header, tunnel }: Step) => ({
    header,
    tunnel: showsTunnel(focus) ? tunnel : undefined,
    isReply,
  })
  const moveTo = (place: Place, step: Step): void => {
    const last = moments.at(-1)
    if (!last || idOf(last.place) !== idOf(place)) moments.push({ ...stateAfter(step), place, changes: [] })
  }
  steps.forEach((step, index) => {
    const previous = steps[index - 1] ?? step
    const place = placeOf(step, index === 0 || (index === steps.length - 1 && !isStopped), focus)
    const changes = step.changes.filter(isShown)
    const isReceiver = place.kind === 'pod' && index > 0
    if (previous.node !== step.node) moveTo(NETWORK, previous)
    // A change that is first seen in the receiving Pod was made by its node.
    if (!isReceiver) moveTo(place, previous)
    if (changes.length > 0) moments.push({ ...stateAfter(step), place: moments.at(-1)!.place, changes })
    if (isReceiver && focus === 'host' && hostPods.includes(place.name)) moveTo({ kind: 'host', name: step.node }, step)
    moveTo(place, step)
  })
  if (hasLeftNode(steps)) moveTo(NETWORK, steps.at(-1)!)
  // The trace of a reply to an external client ends where it leaves the node.
  if (hasLeftNode(steps) && !isStopped) moveTo(OUTSIDE_CLIENT, steps.at(-1)!)
  const last = moments.at(-1)
  if (!last) return []
  const played = moments.with(0, { ...moments[0]!, event: 'sent' })
  return isStopped
    ? [...played, { ...last, changes: [], event: 'stopped' }]
    : played.with(-1, { ...last, event: 'delivered' })
}

/** The Pods that have received a request up to this stage, once for each request. */
export const receiversOf = (moments: readonly Moment[], stage: number): readonly string[] =>
  moments
    .slice(0, stage + 1)
    .flatMap(({ event, isReply, place }) => (event === 'delivered' && !isReply ? place.name : []))
