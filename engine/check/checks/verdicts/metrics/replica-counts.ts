/** Records how many Pods each workload has during a run, and how many nodes there are. */
import { isDeleting } from '../../../../api/object.ts'
import { allPods, storeOf, type World } from '../../../../cluster/world.ts'
import { reportsReady } from '../../../../conditions/functions/objects.ts'
import { collectionOf, listObjects } from '../../../../etcd/store.ts'
import { isPodReady, isPodTerminal } from '../../../../kinds/core/pod/pod-state.ts'
import { groupBy } from '../../../../std/group-by.ts'
import type { Millis } from '../../../../std/time.ts'
import type { TrafficPeriod } from '../../../../traffic/statistics.ts'
import type { CountSeries } from '../../../model/runs/run-metrics.ts'
import { workloadOfPod } from '../../run/pod-workload.ts'

/** The counts from `at` until the next point. Before the first point, both counts are zero. */
export interface CountPoint {
  readonly at: Millis
  readonly ready: number
  readonly total: number
}

export interface ReplicaCounts {
  readonly workloads: Map<string, CountPoint[]>
  readonly nodes: CountPoint[]
}

function appendIfChanged(points: CountPoint[], point: CountPoint): void {
  const last = points.at(-1)
  if (last?.ready !== point.ready || last.total !== point.total) points.push(point)
}

function recordPodCounts({ workloads }: ReplicaCounts, world: World): void {
  const active = allPods(world).filter((pod) => !isPodTerminal(pod) && !isDeleting(pod))
  const current = groupBy(active, (pod) => workloadOfPod(world, pod))
  for (const workload of current.keys()) if (!workloads.has(workload)) workloads.set(workload, [])
  for (const [workload, points] of workloads) {
    const pods = current.get(workload) ?? []
    appendIfChanged(points, { at: world.now, ready: pods.filter(isPodReady).length, total: pods.length })
  }
}

function recordNodeCounts(counts: ReplicaCounts, world: World): void {
  const nodes = listObjects(storeOf(world), 'nodes')
  const ready = nodes.filter(reportsReady)
  appendIfChanged(counts.nodes, { at: world.now, ready: ready.length, total: nodes.length })
}

export function replicaCountsFrom(world: World): ReplicaCounts {
  const counts: ReplicaCounts = { workloads: new Map(), nodes: [] }
  recordPodCounts(counts, world)
  recordNodeCounts(counts, world)
  return counts
}

export function observeReplicaCounts(counts: ReplicaCounts, before: World, after: World): void {
  if (storeOf(before).collections === storeOf(after).collections) return
  const hasChanged = (resource: string): boolean =>
    collectionOf(storeOf(before), resource) !== collectionOf(storeOf(after), resource)
  if (hasChanged('pods')) recordPodCounts(counts, after)
  if (hasChanged('nodes')) recordNodeCounts(counts, after)
}

/** It takes the extremes of each interval, so that a short loss of replicas stays visible. */
export function countSeriesOf(points: readonly CountPoint[], intervals: readonly TrafficPeriod[]): CountSeries {
  const byInterval = intervals.map(({ from, until }) => [
    points.findLast(({ at }) => at <= from) ?? { ready: 0, total: 0 },
    ...points.filter(({ at }) => at > from && at < until),
  ])
  return {
    ready: byInterval.map((inside) => Math.min(...inside.map(({ ready }) => ready))),
    total: byInterval.map((inside) => Math.max(...inside.map(({ total }) => total))),
  }
}
