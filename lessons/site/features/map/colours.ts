/** The number of each card's colour. */
import { unique } from '#engine/std/lists.ts'
import { tonesOf } from '../../ui/cluster/workload-tones.ts'
import type { Graph } from './graph.ts'

/** A Service has the colour of the first workload that it selects. Pods without a controller take no colour away from a workload. */
export function coloursOf({ cards, wires }: Graph): ReadonlyMap<string, number> {
  const workloads = cards.filter(({ type }) => type === 'workload')
  const names = unique([...workloads.filter(({ kind }) => kind !== 'Pod'), ...workloads].map(({ name }) => name))
  const tones = tonesOf(names)
  const colours = new Map(workloads.map(({ id, name }) => [id, tones[names.indexOf(name)]!]))
  for (const { type, from, to } of wires)
    if (type === 'endpoints' && !colours.has(from)) colours.set(from, colours.get(to)!)
  return colours
}
