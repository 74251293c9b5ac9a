/** Records the recent past of a figure: failed requests, the state of each Pod, and the charted measures. */

import type { Pod } from '#engine/api/types.generated.ts'
import type { Millis } from '#engine/std/time.ts'
import { podView } from '../../../ui/cluster/scene.ts'
import { type Figure, leadOf } from '../file/figure.ts'
import type { PodPeriod, Span, Timeline } from '../protocol.ts'
import { frameContainers } from './containers.ts'
import { toneOf } from './details.ts'
import { extendRuns } from './job-runs.ts'
import { measuresOf } from './measures.ts'
import { podStateOf, shownPods } from './objects.ts'
import { podNameIn } from './pod-names.ts'
import { isFailure } from './requests.ts'
import type { FigureRun } from './state.ts'

const widthOf = (figure: Figure): Millis => leadOf(figure) + (figure.duration ?? 0)

export const newTimeline = (figure: Figure, now: Millis): Timeline => ({
  from: now,
  to: now + widthOf(figure),
  inputs: [],
  origin: figure.warmUp === 0 ? now : undefined,
  failures: figure.clients.map(() => []),
  lanes: [],
  series: figure.show.chart.map(() => []),
})

type Lane = readonly Span<PodPeriod>[]

/** With `show.containers`, each container has a lane, and is named `POD/CONTAINER`. */
function periodsOf(run: FigureRun, pod: Pod): readonly PodPeriod[] {
  const { world } = run.history
  const { name, restarts } = podView(pod)
  if (run.figure.show.containers === 0)
    return [{ name, shortName: podNameIn(run, pod), state: podStateOf(world, pod), tone: toneOf(run, pod), restarts }]
  return frameContainers(world, pod).map(({ name: container, state, restarts }) => ({
    name: `${name}/${container}`,
    state,
    tone: 0,
    restarts,
  }))
}

/** A Pod keeps its lane. A new Pod takes an unused lane, or else the first one whose Pod has gone. */
function podsByLane(
  pods: readonly PodPeriod[],
  lanes: readonly Lane[],
  capacity: number,
): readonly (PodPeriod | undefined)[] {
  const staying = lanes.map((lane) => pods.find(({ name }) => name === lane.at(-1)?.value.name))
  const arriving = pods.filter((pod) => !staying.includes(pod))
  const inUnusedLanes = arriving.splice(0, Math.max(0, capacity - lanes.length))
  return [...staying.map((pod) => pod ?? arriving.shift()), ...inUnusedLanes, ...arriving]
}

/** Adds a span, or lengthens the last one if it has the same value and ends where the new one begins. */
function withSpan<Value>(spans: readonly Span<Value>[], span: Span<Value>): readonly Span<Value>[] {
  const last = spans.at(-1)
  const continues = last?.to === span.from && JSON.stringify(last.value) === JSON.stringify(span.value)
  return continues ? spans.with(-1, { ...last, to: span.to }) : [...spans, span]
}

/** The axis shrinks, to half its scale at most, before a Job's run that still has a lane leaves the view. */
function scrolledStart({ figure, timeline }: FigureRun, to: Millis): Millis {
  const usual = to - widthOf(figure)
  const oldest = timeline.runs?.slice(-figure.show.lanes)[0]?.from ?? usual
  return Math.max(timeline.from, usual - widthOf(figure), Math.min(usual, oldest))
}

/** Adds the time from `since` until now, and drops what has left the view. */
export function extendTimeline(run: FigureRun, since: Millis): Timeline {
  const { figure, timeline, requests } = run
  const { world } = run.history
  const { now } = world
  const to = Math.max(timeline.to, now)
  // The last tick of a run may pass the end, and must not push the run's beginning out of view.
  const from = since < timeline.to ? timeline.from : scrolledStart(run, to)
  const extend = <Value>(spans: readonly Span<Value>[], value: Value | undefined): readonly Span<Value>[] => {
    const kept = spans.filter((span) => span.to > from)
    return value === undefined ? kept : withSpan(kept, { from: since, to: now, value })
  }
  const hasFailed = (index: number): boolean =>
    requests.some((request) => request.client === index && isFailure(request))
  const charted = (index: number): number | undefined => {
    const value = Number(measuresOf(run)[figure.show.chart[index]!.measure])
    return Number.isNaN(value) ? undefined : value
  }
  const periods = () => shownPods(figure, run.history.world).flatMap((pod) => periodsOf(run, pod))
  const pods = figure.show.lanes > 0 ? podsByLane(periods(), timeline.lanes, figure.show.lanes) : []
  const runs = () => extendRuns(world, timeline.runs ?? [], shownPods(figure, world), figure.show.lanes)
  return {
    from,
    to,
    origin: timeline.origin,
    inputs: timeline.inputs.filter((at) => at >= from),
    namedInputs: (timeline.namedInputs ?? []).filter(({ at }) => at >= from),
    runs: figure.show.runs === undefined ? [] : runs(),
    failures: timeline.failures.map((spans, index) => extend(spans, hasFailed(index))),
    lanes: pods.map((pod, index) => extend(timeline.lanes[index] ?? [], pod)),
    series: timeline.series.map((spans, index) => extend(spans, charted(index))),
  }
}
