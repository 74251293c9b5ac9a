/**
 * Records what the chart of a run needs, and its last state no longer shows.
 * A report measures every run of a Check in this way.
 */
import { keyOf } from '../../../../api/object.ts'
import { objectAt } from '../../../../conditions/functions/objects.ts'
import { hasDuration } from '../../../../search/faults/kinds.ts'
import type { Millis } from '../../../../std/time.ts'
import { serverLoads } from '../../../../traffic/statistics.ts'
import type { RunMarker } from '../../../model/runs/run-metrics.ts'
import type { Step } from '../../file/check-file.ts'
import type { InitialState, RunListener } from '../../run/check-run.ts'
import { stepEntry } from '../timeline/timeline.ts'
import { observeReplicaCounts, type ReplicaCounts, replicaCountsFrom } from './replica-counts.ts'

export interface RunWatch extends RunListener {
  readonly counts: ReplicaCounts
  readonly markers: readonly RunMarker[]
  /** The titles of the workloads that have received requests. */
  readonly servingWorkloads: ReadonlySet<string>
  /** The titles of the objects in the Check's manifests. */
  readonly ownWorkloads: ReadonlySet<string>
}

type DescribeScript = (script: string) => string

function stepMarker(step: Step, at: Millis, describe: DescribeScript | undefined): RunMarker {
  const message = describe && 'run' in step ? describe(step.run) : stepEntry(step).message
  if (!('fault' in step)) return { type: 'step', at, message }
  return { type: 'fault', at, ...(hasDuration(step.fault) && { until: at + step.duration }), message }
}

export function watchRun({ world, applied }: InitialState, describe?: DescribeScript): RunWatch {
  const counts = replicaCountsFrom(world)
  const markers: RunMarker[] = []
  const servingWorkloads = new Set<string>()
  const objects = applied.flatMap((ref) => objectAt(world, ref) ?? [])
  return {
    counts,
    markers,
    servingWorkloads,
    ownWorkloads: new Set(objects.map((object) => `${object.kind} ${keyOf(object)}`)),
    onStep: (step, now) => markers.push(stepMarker(step, now - world.now, describe)),
    onFact(before, after) {
      observeReplicaCounts(counts, before, after)
      if (after.traffic && after.traffic.servers !== before.traffic?.servers)
        for (const { workload } of serverLoads(after.traffic)) servingWorkloads.add(workload)
    },
  }
}
