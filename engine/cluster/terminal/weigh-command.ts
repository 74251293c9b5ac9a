/**
 * `weigh POD`: what each plugin of the scheduler thinks of each node for this Pod, as if it had to be placed now. On a real cluster
 * one finds it in the scheduler's log, if that was told to be very talkative.
 */

import { viewOf } from '../../client/view.ts'
import { collectionOf } from '../../etcd/store.ts'
import { unassume } from '../../scheduler/cache/snapshot.ts'
import { situationOf } from '../../scheduler/cycle.ts'
import { incomingOf } from '../../scheduler/incoming.ts'
import { type Contribution, contributions, plainJudge, sumOf } from '../../scheduler/judging.ts'
import type { Pod } from '../../scheduler/objects.ts'
import { plainly } from '../../scheduler/plainly.ts'
import type { Cluster } from '../../scheduler/plugin.ts'
import { profileOf } from '../../scheduler/waking.ts'
import type { Finished } from '../../shell/command.ts'
import { getSorted } from '../../std/sorted.ts'
import { alignRows } from '../../std/table.ts'
import { atOf, storeOf, type World } from '../world.ts'

/** The Pod as it was before it had a node. */
function unplaced({ spec: { nodeName: _node, ...spec }, ...pod }: Pod): Pod {
  return { ...pod, spec }
}

const nameAt = ({ places }: Cluster, slot: number): string => places[slot]!.facts.name

/** Plugins below one another, nodes beside one another. Who gives nobody a point is left out. */
function pointsText(names: readonly string[], said: readonly Contribution[]): string {
  const row = (title: string, points: ArrayLike<number>) => [title, ...names.map((_name, i) => String(points[i]))]
  const rows = said
    .filter(({ weighted }) => names.some((_name, i) => weighted[i] !== 0))
    .map(({ plugin, weighted }) => row(plugin.name, weighted))
  return alignRows([['', ...names], ...rows, row('all together', sumOf(said, names.length))])
}

export function weigh(world: World, [, name = '']: readonly string[]): Finished {
  const key = name.includes('/') ? name : `default/${name}`
  const pod = getSorted(collectionOf(storeOf(world), 'pods').objects, key) as Pod | undefined
  if (!pod) return { err: `usage: weigh POD, with NAMESPACE/POD outside of default\n`, code: 1 }
  const slice = { ...world.scheduler, snapshot: unassume(world.scheduler.snapshot, key) }
  const profile = profileOf(slice, pod)
  if (!profile) return { err: `weigh: no scheduler here is called ${pod.spec.schedulerName}\n`, code: 1 }
  const cluster = plainly.cluster(situationOf(slice, profile, viewOf(storeOf(world), atOf(world))))
  const incoming = incomingOf(unplaced(pod), key)
  const judge = plainJudge(profile, incoming, cluster)
  if ('refusal' in judge) return { out: `every node: ${judge.refusal.reasons.join(', ')} (${judge.plugin})\n`, code: 1 }
  const slots = [...cluster.order].sort((a, b) => (nameAt(cluster, a) < nameAt(cluster, b) ? -1 : 1))
  const struckOut = slots.flatMap((slot) => {
    const verdict = judge.verdict(slot)
    return verdict ? [`${nameAt(cluster, slot)}: ${verdict.refusal.reasons.join(', ')} (${verdict.plugin})\n`] : []
  })
  const feasible = slots.filter((slot) => !judge.verdict(slot))
  if (feasible.length === 0) return { out: struckOut.join(''), code: 1 }
  const names = feasible.map((slot) => nameAt(cluster, slot))
  return { out: struckOut.join('') + pointsText(names, contributions(profile, incoming, cluster, feasible)) }
}
