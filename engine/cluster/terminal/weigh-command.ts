/**
 * `weigh POD` prints the scheduler's filter results and plugin scores for each node, as if the Pod were scheduled now.
 * A real scheduler logs these at high verbosity.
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

function unplaced({ spec: { nodeName: _node, ...spec }, ...pod }: Pod): Pod {
  return { ...pod, spec }
}

const nameAt = ({ places }: Cluster, slot: number): string => places[slot]!.facts.name

/** Formats one row per plugin and one column per node. Omits plugins that score every node 0. */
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
