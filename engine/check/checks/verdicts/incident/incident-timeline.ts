/** Selects the main events of a run with traffic. They are about workloads and nodes, because single Pods would drown them. */

import { keyOf } from '../../../../api/object.ts'
import type { WorkloadEvent } from '../../../../diagnosis/outages/traffic/stages.ts'
import { groupBy } from '../../../../std/group-by.ts'
import { distinctBy } from '../../../../std/lists.ts'
import { counted } from '../../../../std/plural.ts'
import { type Millis, seconds } from '../../../../std/time.ts'
import type { TimelineEntry } from '../../../model/results/check-result.ts'
import type { CheckRun } from '../../run/check-run.ts'
import type { CountPoint } from '../metrics/replica-counts.ts'
import type { RunWatch } from '../metrics/run-watch.ts'
import { trafficResultsOf } from '../metrics/traffic-measurements.ts'
import { isStepOrFault, type RecordedEntry } from '../timeline/timeline.ts'
import { eventKindOf } from './spread.ts'

/** Of each kind of entry, on either side of the violation. */
const MAX_ENTRIES_OF_KIND = 4

/** A number of ready Pods that lasts less than this is only a step towards the next. */
const SETTLING_TIME: Millis = seconds(10)

/** When the first failures of each source begin, and when the last ones end. */
function failureEntries(run: CheckRun): readonly TimelineEntry[] {
  return trafficResultsOf(run)!.flatMap(({ name, failures }) => {
    if (!failures) return []
    const beginning = { at: failures.from, actor: 'traffic', message: `requests of ${name} begin to fail` }
    const end = { at: failures.until, actor: 'traffic', message: `requests of ${name} no longer fail` }
    return failures.hasEnded ? [beginning, end] : [beginning]
  })
}

function probeEntries(events: readonly WorkloadEvent[], start: Millis): readonly TimelineEntry[] {
  return [...groupBy(events, eventKindOf).values()].flatMap(([first, ...later]) => {
    const { at, pod, change } = first!
    if (change.type !== 'probe-failed') return []
    const restart = change.probe === 'readiness' ? '' : ' and is restarted'
    const repeats = later.length > 0 ? ` (${counted(later.length, 'more time')} in this workload)` : ''
    return {
      at: at - start,
      actor: 'kubelet',
      message: `Pod ${pod} fails its ${change.probe} probe${restart}${repeats}`,
    }
  })
}

function readinessEntries(workload: string, points: readonly CountPoint[], start: Millis): readonly TimelineEntry[] {
  const changesOf = (all: readonly CountPoint[]) => all.filter(({ ready }, index) => ready !== all[index - 1]?.ready)
  const settled = changesOf(points).filter(
    ({ at, ready }, index, all) => index === 0 || ready === 0 || (all[index + 1]?.at ?? Infinity) - at >= SETTLING_TIME,
  )
  return changesOf(settled)
    .slice(1)
    .map(({ at, ready }) => ({
      at: at - start,
      actor: 'status',
      message: `${workload.replace(' default/', ' ')} has ${counted(ready, 'ready Pod')}`,
    }))
}

const inOrderOfTime = (entries: readonly TimelineEntry[]): readonly TimelineEntry[] =>
  distinctBy(entries, ({ at, message }) => `${at} ${message}`)
    .map(({ at, actor, message }) => ({ at, actor, message }))
    .sort((one, other) => one.at - other.at)

export interface IncidentRecords {
  readonly run: CheckRun
  readonly watch: RunWatch
  readonly entries: readonly RecordedEntry[]
  readonly events: readonly WorkloadEvent[]
}

/** Adds to a timeline that ends with the violation, and continues it to the end of the incident. */
export function incidentTimelines(
  timeline: readonly TimelineEntry[],
  { run, watch: { servingWorkloads, counts }, entries, events }: IncidentRecords,
): Readonly<Record<'timeline' | 'laterTimeline', readonly TimelineEntry[]>> {
  const start = run.initial.world.now
  const violation = timeline.at(-1)!
  const failures = failureEntries(run)
  const kinds = [
    probeEntries(
      events.filter(({ workload }) => servingWorkloads.has(workload)),
      start,
    ),
    entries.filter(({ isDecision }) => isDecision),
    entries.filter(({ object }) => object?.kind === 'Node'),
    entries.filter(({ object }) => object && servingWorkloads.has(`${object.kind} ${keyOf(object)}`)),
    [...servingWorkloads].flatMap((workload) =>
      readinessEntries(workload, counts.workloads.get(workload) ?? [], start),
    ),
  ].map(inOrderOfTime)
  const isEarlier = ({ at }: TimelineEntry): boolean => at <= violation.at
  const isLater = (entry: TimelineEntry): boolean => !isEarlier(entry)
  const earlier = kinds.flatMap((kind) => kind.filter(isEarlier).slice(-MAX_ENTRIES_OF_KIND))
  const later = kinds.flatMap((kind) => kind.filter(isLater).slice(0, MAX_ENTRIES_OF_KIND))
  const laterSteps = entries.filter((entry) => isStepOrFault(entry) && isLater(entry))
  return {
    timeline: [...inOrderOfTime([...timeline.slice(0, -1), ...earlier, ...failures.filter(isEarlier)]), violation],
    laterTimeline: inOrderOfTime([...laterSteps, ...later, ...failures.filter(isLater)]),
  }
}
