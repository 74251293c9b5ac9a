/**
 * Shows the injected faults of a recorded run in its drawing. A fault has a target, and the kind of target decides how it is shown:
 *
 *     a Pod or a node    `faultOn` names the fault, and the box that exists anyway gets a status such as `drained`.
 *     two nodes          A network partition is a link between them, which is `cut` while the fault lasts.
 *     anything else      The target, such as the cluster's DNS, gets a box of its own, which says `works` or `down`.
 *
 * Those links and boxes exist in every frame, also before their fault, so that the drawing keeps its layout.
 */
import type { Marker, RecordedRun } from '#engine/check/model/runs/recorded-run.ts'
import type { Language } from '#engine/diagnosis/text/cause-text.ts'
import { distinctBy } from '#engine/std/lists.ts'
import type { Box, Link } from '../drawing/model.ts'
import { DRAWING_STRINGS } from './drawing-strings.ts'

/** The frame that is being drawn. The functions of the player call it `at`. */
export interface DrawnFrame {
  readonly run: RecordedRun
  readonly frame: number
  readonly language: Language
}

type MarkedFault = NonNullable<Marker['fault']>

/** The ID that a fault's target has in the drawing: `default/web-0` becomes `web-0`. `node-1 node-2` is the ID of the link between them. */
export const partIdOf = (target: string): string => target.replace(/^default\//, '')

/** The ID of a node is its name, unless a Pod has that name too, as the replica `node-1` of a StatefulSet `node` has. */
export const nodeIdOf = ({ frames }: RecordedRun, name: string): string =>
  frames.pods.some(({ label }) => label === name) ? `Node ${name}` : name

/** The faults that took place. A marker with an `effect` was switched off by the reader, or found no target. */
const injectedFaults = ({ markers }: RecordedRun): readonly (Marker & { readonly fault: MarkedFault })[] =>
  markers.flatMap(({ fault, ...marker }) => (fault && !marker.effect ? { ...marker, fault } : []))

/** The latest fault that is active on this target. One without a duration, such as a drain, stays active because its effect does. */
export function faultOn({ run, frame }: DrawnFrame, id: string): MarkedFault['type'] | undefined {
  // The first frame shows the cluster before anything has happened, even if a fault starts at time 0.
  if (frame === 0) return undefined
  const now = run.frames.times[frame]!
  const active = injectedFaults(run).filter(({ at, until = Infinity }) => at <= now && now < until)
  return active.findLast(({ fault }) => partIdOf(fault.target) === id)?.fault.type
}

const firstFaultOfEachTarget = (run: RecordedRun): readonly MarkedFault[] =>
  distinctBy(
    injectedFaults(run).map(({ fault }) => fault),
    ({ target }) => target,
  )

export const partitionLinks = (at: DrawnFrame): readonly Link[] =>
  firstFaultOfEachTarget(at.run)
    .filter(({ type }) => type === 'NetworkPartition')
    .map(({ target: id }) => {
      const [from = '', to] = id.split(' ').map((name) => nodeIdOf(at.run, name))
      const label = DRAWING_STRINGS[at.language].faults.NetworkPartition
      return faultOn(at, id) ? { id, from, to, type: 'blocked', tone: 'bad', label } : { id, from, to, type: 'open' }
    })

/** The boxes of the targets that are neither Pods nor nodes, such as a controller. An upgrade of nodes shows on the nodes themselves. */
export function targetBoxes(at: DrawnFrame): readonly Box[] {
  const strings = DRAWING_STRINGS[at.language]
  const { nodes, pods } = at.run.frames
  return firstFaultOfEachTarget(at.run)
    .filter(({ type }) => type !== 'NetworkPartition' && type !== 'NodeUpgrade')
    .filter(({ target }) => ![...nodes, ...pods].some(({ label }) => label === partIdOf(target)))
    .map(({ type, target }) => {
      const id = partIdOf(target)
      const fault = faultOn(at, id)
      const status = fault ? (strings.faults[fault] ?? strings.nodes.down) : strings.works
      return { id, kind: 'Component', name: strings.targets[type] ?? id, status, tone: fault && 'changed' }
    })
}
