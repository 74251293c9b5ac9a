/**
 * `explain-scheduling POD` prints the scheduler's filter results and plugin scores for each node, as if the Pod were
 * scheduled now. A real scheduler logs these at high verbosity.
 */

import { viewOf } from '../../client/view.ts'
import { collectionOf } from '../../etcd/store.ts'
import { uncachedAlgorithm } from '../../scheduler/algorithm.ts'
import { forgetPod } from '../../scheduler/cache/snapshot.ts'
import { type PluginScores, runScorePlugins, sumScores, uncachedEvaluator } from '../../scheduler/framework.ts'
import type { Pod } from '../../scheduler/objects.ts'
import type { Cluster } from '../../scheduler/plugin.ts'
import { podInfoOf } from '../../scheduler/pod-info.ts'
import { profileOf } from '../../scheduler/requeue.ts'
import { cycleStateOf } from '../../scheduler/schedule-one.ts'
import type { CommandResult } from '../../shell/command.ts'
import { getSorted } from '../../std/sorted.ts'
import { alignRows } from '../../std/tabwriter.ts'
import { atOf, storeOf, type World } from '../world.ts'

function withoutNodeName({ spec: { nodeName: _node, ...spec }, ...pod }: Pod): Pod {
  return { ...pod, spec }
}

const nameAt = ({ places }: Cluster, slot: number): string => places[slot]!.facts.name

/** Formats one row per plugin and one column per node. Omits plugins that score every node 0. */
function formatScores(names: readonly string[], scores: readonly PluginScores[]): string {
  const row = (title: string, points: ArrayLike<number>) => [title, ...names.map((_name, i) => String(points[i]))]
  const rows = scores
    .filter(({ weighted }) => names.some((_name, i) => weighted[i] !== 0))
    .map(({ plugin, weighted }) => row(plugin.name, weighted))
  return alignRows([['', ...names], ...rows, row('Total', sumScores(scores, names.length))])
}

const USAGE = `usage: explain-scheduling [NAMESPACE/]POD

Run the scheduler's filter and score plugins for a Pod, as if it were scheduled now. Prints the reason for each
node that is filtered out, then the weighted score of each plugin for the feasible nodes. The highest total wins.
`

export function explainScheduling(world: World, [, name = '']: readonly string[]): CommandResult {
  if (name === '--help' || name === '-h') return { out: USAGE }
  if (name === '') return { err: USAGE, code: 1 }
  const key = name.includes('/') ? name : `default/${name}`
  const pod = getSorted(collectionOf(storeOf(world), 'pods').objects, key) as Pod | undefined
  if (!pod) return { err: `explain-scheduling: Pod ${key} not found\n`, code: 1 }
  const slice = { ...world.scheduler, snapshot: forgetPod(world.scheduler.snapshot, key) }
  const profile = profileOf(slice, pod)
  if (!profile)
    return {
      err: `explain-scheduling: Pod ${key}: spec.schedulerName "${pod.spec.schedulerName}" matches no scheduler profile\n`,
      code: 1,
    }
  const cluster = uncachedAlgorithm.cluster(cycleStateOf(slice, profile, viewOf(storeOf(world), atOf(world))))
  const podInfo = podInfoOf(withoutNodeName(pod), key)
  const filter = uncachedEvaluator(profile, podInfo, cluster)
  if ('failure' in filter)
    return { out: `all nodes: ${filter.failure.reasons.join(', ')} (${filter.plugin})\n`, code: 1 }
  const slots = [...cluster.order].sort((a, b) => (nameAt(cluster, a) < nameAt(cluster, b) ? -1 : 1))
  const rejected = slots.flatMap((slot) => {
    const failure = filter.verdict(slot)
    return failure ? [`${nameAt(cluster, slot)}: ${failure.failure.reasons.join(', ')} (${failure.plugin})\n`] : []
  })
  const feasible = slots.filter((slot) => !filter.verdict(slot))
  if (feasible.length === 0) return { out: rejected.join(''), code: 1 }
  const names = feasible.map((slot) => nameAt(cluster, slot))
  return { out: rejected.join('') + formatScores(names, runScorePlugins(profile, podInfo, cluster, feasible)) }
}
