/** Builds the frames of a run from what has been observed in it. Beyond a limit, it keeps what is nearest to the violation. */

import type { Timed } from '../../../../search/plan.ts'
import { unique } from '../../../../std/lists.ts'
import type { Millis } from '../../../../std/time.ts'
import { FRAME_LIMITS, type RunFrames, type Track } from '../../../model/runs/run-frames.ts'
import { intervalsOf } from '../metrics/intervals.ts'
import { periodOfRun } from '../metrics/traffic-measurements.ts'
import { type Histories, isSameState, type Observations, type ObservedChange } from './frame-watch.ts'
import { type FramedRun, type MeasuredSource, measuredSource, recoveryTimesOf, sourceStateAt } from './source-states.ts'

export interface Frame {
  readonly at: Millis
  /** The latest observation. */
  readonly observation: number
  readonly isViolation?: boolean
}

/** The `limit` items with the lowest rank, in their original order. */
export function lowestRanked<Item>(
  items: readonly Item[],
  limit: number,
  rankOf: (item: Item, index: number) => number,
): Item[] {
  return items
    .map((item, index) => ({ item, index, rank: rankOf(item, index) }))
    .sort((one, other) => one.rank - other.rank)
    .slice(0, limit)
    .sort((one, other) => one.index - other.index)
    .map(({ item }) => item)
}

/** The ends of the chart's intervals at which the requests differ from those of the interval before. */
function trafficChangeTimes(run: FramedRun, sources: readonly MeasuredSource[]): readonly Millis[] {
  const times = intervalsOf(periodOfRun(run)).map(({ until }) => until - run.initial.world.now)
  const states = times.map((at) => sources.map((source) => sourceStateAt(run, source, at)))
  return times.filter((_at, index) => !isSameState(states[index], states[index - 1] ?? []))
}

/** One frame for each observation, and one for each further time. */
function allFrames({ times, violation }: Observations, furtherTimes: readonly Millis[]): readonly Frame[] {
  const observed = times.map((at, observation) => ({ at, observation, isViolation: observation === violation }))
  const observedTimes = new Set(times)
  const further = unique(furtherTimes)
    .filter((at) => !observedTimes.has(at))
    .map((at) => ({ at, observation: times.findLastIndex((time) => time <= at) }))
  return [...observed, ...further].sort((one, other) => one.at - other.at)
}

/** The violation and both ends come first, then the entries of the timeline, and then the nearest to the violation. */
function keptFrames(frames: readonly Frame[], entryTimes: ReadonlySet<Millis>): readonly Frame[] {
  const violation = frames.findIndex(({ isViolation }) => isViolation)
  return lowestRanked(frames, FRAME_LIMITS.frames, ({ at }, index) => {
    if (index === 0 || index === frames.length - 1) return 0
    return Math.abs(index - violation) + (entryTimes.has(at) ? 0 : frames.length)
  })
}

export function trackOf<State>(label: string, states: readonly (State | undefined)[]): Track<State> {
  const changes = states.flatMap((state, frame) =>
    isSameState(state, states[frame - 1]) ? [] : [{ frame, ...(state !== undefined && { state }) }],
  )
  return { label, changes }
}

export function trackAt<State>(frames: readonly Frame[], histories: Histories<State>, label: string): Track<State> {
  const changes = histories.get(label)!
  return trackOf(
    label,
    frames.map((frame) => changes.findLast(({ observation }) => observation <= frame.observation)?.state),
  )
}

interface LimitedTracks<State> {
  readonly tracks: readonly Track<State>[]
  readonly omitted: number
}

/** Keeps the subjects that change nearest to the violation. One that never changes comes last. */
function limitedTracks<State>(
  histories: Histories<State>,
  limit: number,
  frames: readonly Frame[],
  { times, violation = 0 }: Observations,
): LimitedTracks<State> {
  const distanceOf = ({ observation }: ObservedChange<State>): number => {
    // The initial state is no change, so it ranks after every real one.
    if (observation === 0) return 2 * times.length
    // What follows the violation does not explain it.
    return observation <= violation ? violation - observation : observation
  }
  const kept = lowestRanked([...histories], limit, ([, changes]) =>
    changes.reduce((nearest, change) => Math.min(nearest, distanceOf(change)), Number.POSITIVE_INFINITY),
  )
  return { tracks: kept.map(([label]) => trackAt(frames, histories, label)), omitted: histories.size - kept.length }
}

export interface KeptFrames {
  readonly frames: readonly Frame[]
  readonly omitted: number
  readonly sources: readonly MeasuredSource[]
}

/** `run` has been continued for as long as the frames should go. Each of the `entries` gets a frame. */
export function framesToKeep(observations: Observations, run: FramedRun, entries: readonly Timed[]): KeptFrames {
  const sources = (run.check.traffic ?? []).slice(0, FRAME_LIMITS.sources).map(({ name }) => measuredSource(run, name))
  const entryTimes = entries.map(({ at }) => at)
  const end = run.world.now - run.initial.world.now
  const recoveries = sources.flatMap((source) => recoveryTimesOf(run, source))
  const candidates = allFrames(observations, [...entryTimes, ...recoveries, ...trafficChangeTimes(run, sources), end])
  const frames = keptFrames(candidates, new Set(entryTimes))
  return { frames, omitted: candidates.length - frames.length, sources }
}

export function runFramesAt(
  { frames, omitted, sources }: KeptFrames,
  observations: Observations,
  run: FramedRun,
): RunFrames {
  const violationFrame = frames.findIndex(({ isViolation }) => isViolation)
  const nodes = limitedTracks(observations.nodes, FRAME_LIMITS.nodes, frames, observations)
  const pods = limitedTracks(observations.pods, FRAME_LIMITS.pods, frames, observations)
  return {
    times: frames.map(({ at }) => at),
    ...(violationFrame >= 0 && { violationFrame }),
    nodes: nodes.tracks,
    pods: pods.tracks,
    parts: [],
    links: [],
    sources: sources.map((source) =>
      trackOf(
        source.name,
        frames.map(({ at }) => sourceStateAt(run, source, at)),
      ),
    ),
    omitted: {
      frames: omitted,
      nodes: nodes.omitted,
      pods: pods.omitted,
      sources: (run.check.traffic?.length ?? 0) - sources.length,
    },
  }
}
