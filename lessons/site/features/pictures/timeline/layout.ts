/**
 * Lays out the timeline diagram, which shows the steps that followed a command. Each actor (a client or a component)
 * has a horizontal lane.
 */
import type { Actor } from '#engine/cluster/acts/act.ts'
import type { Step } from './step.ts'

export type Group = 'client' | 'control' | 'nodes'

export interface Lane {
  /** Undefined for the API server. */
  readonly actor: Actor | undefined
  readonly group: Group
  readonly y: number
  readonly height: number
  /** Its component takes no step. */
  readonly isIdle: boolean
}

type Role = Actor['role']

const ROLES: readonly Role[] = ['user', 'client', 'controller', 'scheduler', 'kubelet', 'proxy']
const GROUPS: Readonly<Record<Role, Group>> = {
  user: 'client',
  client: 'client',
  controller: 'control',
  scheduler: 'control',
  kubelet: 'nodes',
  proxy: 'nodes',
}

export const LANE_HEIGHT = 27
const CHIP_MARGIN = 8
export const CHIP_HEIGHT = 18
const GROUP_GAP = 6

export const isSameActor = (one: Actor | undefined, other: Actor | undefined): boolean =>
  one?.role === other?.role && one?.name === other?.name

/** The EndpointSlice controller acts after the scheduler, so its lane follows that one. */
const rankOf = ({ role, name }: Actor): number =>
  name === 'endpointslice-controller' ? ROLES.indexOf('scheduler') + 0.5 : ROLES.indexOf(role)

/** Clients, the API server, controllers in order of appearance, the scheduler, and the components on the nodes. */
export function lanesOf(
  steps: readonly Step[],
  expected: readonly Actor[] = [],
  chipHeight = CHIP_HEIGHT,
): readonly Lane[] {
  const actors = [...expected, ...steps.map(({ actor }) => actor)]
    .filter((actor, index, all) => all.findIndex((one) => isSameActor(one, actor)) === index)
    .sort((one, other) => rankOf(one) - rankOf(other) || (one.role === 'kubelet' && one.name < other.name ? -1 : 0))
  const clients = actors.filter(({ role }) => GROUPS[role] === 'client').length
  const lanes: Lane[] = []
  let top = 0
  for (const actor of [...actors.slice(0, clients), undefined, ...actors.slice(clients)]) {
    const group = actor ? GROUPS[actor.role] : 'control'
    if (lanes.length > 0 && lanes.at(-1)!.group !== group) top += GROUP_GAP
    const isIdle = actor !== undefined && !steps.some((step) => isSameActor(step.actor, actor))
    const height = actor ? LANE_HEIGHT : chipHeight + 2 * CHIP_MARGIN
    lanes.push({ actor, group, isIdle, height, y: top + height / 2 })
    top += height
  }
  return lanes
}

/** The indexes of a step and of everything that led to it. */
export function chainOf(steps: readonly Step[], index: number): ReadonlySet<number> {
  const chain = new Set<number>()
  for (let at: number | undefined = index; at !== undefined; at = steps[at]?.cause) chain.add(at)
  return chain
}

/** Whether the step's component learned of its cause through a watch. */
export const isWatched = (steps: readonly Step[], { cause, actor }: Step): boolean =>
  cause !== undefined && steps[cause]!.revision !== undefined && !isSameActor(steps[cause]!.actor, actor)

const CHARACTER_WIDTH = 6.1
const MIN_CHIP_WIDTH = 40
const CHIP_SPACING = 6
const MAX_COLUMN_SLACK = 26

/** The width of the label that names the kind of a written object. */
export const chipWidth = ({ kind, revision }: Step): number =>
  Math.max(MIN_CHIP_WIDTH, revision === undefined ? 0 : Math.ceil(kind.length * CHARACTER_WIDTH) + 8)

/** The left edge of each step's column, and then the right edge of the last. The columns share any spare width. */
function columnEdges(steps: readonly Step[], available: number): readonly number[] {
  const widths = steps.map((step) => chipWidth(step) + CHIP_SPACING)
  const spare = Math.max(0, available - widths.reduce((sum, width) => sum + width, 0))
  const slack = Math.min(MAX_COLUMN_SLACK, Math.floor(spare / steps.length))
  const edges = [0]
  for (const width of widths) edges.push(edges.at(-1)! + width + slack)
  return edges
}

/** The width of a label that is turned on its side. */
export const UPRIGHT_CHIP_WIDTH = 14

export interface Columns {
  readonly edges: readonly number[]
  readonly isUpright: boolean
  readonly chipHeight: number
}

/** A figure keeps all steps in view, so its labels stand upright if they do not fit side by side. */
export function columnsOf(steps: readonly Step[], available: number, isInFigure: boolean): Columns {
  const edges = columnEdges(steps, available)
  if (!isInFigure || edges.at(-1)! <= available) return { edges, isUpright: false, chipHeight: CHIP_HEIGHT }
  const width = Math.max(UPRIGHT_CHIP_WIDTH + 1, Math.floor(available / steps.length))
  return { edges: edges.map((_edge, at) => at * width), isUpright: true, chipHeight: Math.max(...steps.map(chipWidth)) }
}
