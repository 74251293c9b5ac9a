/** Shows what each fault of a run does to its target, where the state of a Pod or a node does not say so. */
import type { Marker, RecordedRun } from '#engine/check/model/runs/recorded-run.ts'
import type { Language } from '#engine/diagnosis/text/cause-text.ts'
import { distinctBy } from '#engine/std/lists.ts'
import type { Box, Link } from '../drawing/model.ts'
import { DRAWING_STRINGS } from './drawing-strings.ts'

export interface DrawnFrame {
  readonly run: RecordedRun
  readonly frame: number
  readonly language: Language
}

type MarkedFault = NonNullable<Marker['fault']>

/** The ID of a fault's target in the drawing. That of two nodes belongs to the link between them. */
export const partIdOf = (target: string): string => target.replace(/^default\//, '')

/** A node gives way to a Pod of the same name, such as a replica of a StatefulSet `node`. */
export const nodeIdOf = ({ frames }: RecordedRun, name: string): string =>
  frames.pods.some(({ label }) => label === name) ? `Node ${name}` : name

/** A fault without a duration stays, because its effect does. The first frame precedes every fault. */
export function faultOn({ run: { markers, frames }, frame }: DrawnFrame, id: string): MarkedFault['type'] | undefined {
  const now = frames.times[frame]!
  const active = markers.filter(({ at, until = Infinity, effect }) => !effect && frame > 0 && at <= now && now < until)
  return active.findLast(({ fault }) => fault && partIdOf(fault.target) === id)?.fault?.type
}

const faultsOfRun = ({ markers }: RecordedRun): readonly MarkedFault[] =>
  distinctBy(
    markers.flatMap(({ fault, effect }) => (!effect && fault) || []),
    ({ target }) => target,
  )

export const partitionLinks = (at: DrawnFrame): readonly Link[] =>
  faultsOfRun(at.run)
    .filter(({ type }) => type === 'NetworkPartition')
    .map(({ target: id }) => {
      const [from = '', to] = id.split(' ').map((name) => nodeIdOf(at.run, name))
      const label = DRAWING_STRINGS[at.language].faults.NetworkPartition
      return faultOn(at, id) ? { id, from, to, type: 'blocked', tone: 'bad', label } : { id, from, to, type: 'open' }
    })

/** The targets that are neither Pods nor nodes, such as a controller. */
export function targetBoxes(at: DrawnFrame): readonly Box[] {
  const strings = DRAWING_STRINGS[at.language]
  const { nodes, pods } = at.run.frames
  return faultsOfRun(at.run)
    .filter(({ type }) => type !== 'NetworkPartition' && type !== 'NodeUpgrade')
    .filter(({ target }) => ![...nodes, ...pods].some(({ label }) => label === partIdOf(target)))
    .map(({ type, target }) => {
      const id = partIdOf(target)
      const fault = faultOn(at, id)
      const status = fault ? (strings.faults[fault] ?? strings.nodes.down) : strings.works
      return { id, kind: 'Component', name: strings.targets[type] ?? id, status, tone: fault && 'changed' }
    })
}
