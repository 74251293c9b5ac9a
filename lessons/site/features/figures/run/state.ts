/** The state of a running figure. Every change to its cluster is in `history`, so a share link can replay it. */
import type { Act } from '#engine/cluster/acts/act.ts'
import type { History } from '#engine/cluster/history.ts'
import type { Reached } from '#engine/cluster/network.ts'
import type { World } from '#engine/cluster/world.ts'
import type { Millis } from '#engine/std/time.ts'
import type { ActStep } from '#shared/drawing/acts/steps.ts'
import type { Figure } from '../file/figure.ts'
import {
  type Choices,
  type FrameClient,
  type FramePicture,
  type FrameRequest,
  type PodPlaces,
  type RunResult,
  TICK_MILLIS,
  type Timeline,
} from '../protocol.ts'

/** A long request that a Pod has accepted. */
export interface OpenRequest {
  readonly client: number
  readonly target: string | undefined
  readonly server: Reached
  readonly endsAt: Millis
}

/** What has been counted since the reader's last input. */
export interface Totals {
  /** By the index of the client. */
  readonly served: readonly number[]
  readonly failed: readonly number[]
  readonly servedByPod: ReadonlyMap<string, number>
  readonly downtime: Millis
  /** The time from the input until a request last failed, or fewer Pods than `readyBefore` were last ready. */
  readonly recovery: Millis
  /** From the input until every Pod was ready. */
  readonly untilReady: Millis
  readonly readyBefore: number
  readonly mostPods: number
  readonly fewestReady: number
}

export interface RunPicture extends Omit<FramePicture, 'stage'> {
  readonly stages: number
  /** The cluster that it shows. */
  readonly world: World
}

export interface FigureRun {
  readonly figure: Figure
  readonly history: History
  /** The clock counts whole milliseconds. In very slow motion, ticks add up here until they make one. */
  readonly fraction: Millis
  readonly choices: Choices
  readonly manifest: string
  readonly pressed: readonly string[]
  /** The name of the control that was used last, with `.undo` if that applies. It is `start` before any input. */
  readonly lastInput: string
  readonly lastInputAt: Millis
  readonly ticksSinceInput: number
  readonly picture?: RunPicture
  /** Commands that have printed nothing since this time are no longer shown. */
  readonly commandsSince: Millis
  readonly clients: readonly FrameClient[]
  readonly requests: readonly FrameRequest[]
  readonly openRequests: readonly OpenRequest[]
  /** The response time of the last request that was served. */
  readonly latency: Millis
  readonly totals: Totals
  /** In the order of their first appearance. */
  readonly tones: readonly ToneKey[]
  /** The short names of all Pods so far, by their real ones. */
  readonly podNames: ReadonlyMap<string, string>
  readonly places: PodPlaces
  /** The latest steps of the actors since the last input, oldest first. */
  readonly steps: readonly ActStep[]
  /** Only in the moment just after an input: the acts of the first step that follows. */
  readonly upcoming?: readonly Act[] | undefined
  /** Zero in the tick of a step. */
  readonly ticksSinceStep: number
  /** The states between the previous run and this one that the reader is shown. */
  readonly moments: readonly FigureRun[]
  readonly timeline: Timeline
  readonly results: readonly RunResult[]
  /** Runs that the reader left before their end, and that have no result yet. */
  readonly abandoned: readonly FigureRun[]
  /** How often starting over has discarded what the reader had seen. */
  readonly replays: number
}

/** Zero if the picture always shows its last stage. */
export const ticksPerStage = ({ show }: Figure): number => Math.ceil((show.picture?.pace ?? 0) / TICK_MILLIS)

/** Whether the picture has reached its last stage since the last input. */
export const hasPlayedPicture = ({ figure, picture, ticksSinceInput }: FigureRun): boolean =>
  !picture || ticksSinceInput >= (picture.stages - 1) * ticksPerStage(figure)

/** A run ends `duration` after the last input, once its picture has played. Without a warm-up, its start is the event that the reader watches. */
export function isFinished(run: FigureRun): boolean {
  const { figure, history, lastInput, lastInputAt } = run
  const hasBegun = lastInput !== 'start' || figure.warmUp === 0
  const isOver = figure.duration !== undefined && history.world.now >= lastInputAt + figure.duration
  return hasBegun && isOver && hasPlayedPicture(run)
}

/** What a colour stands for. Pods with the same `id` have the same colour. */
export interface ToneKey {
  readonly id: string
  readonly workload: string
  /** The value of `show.colorBy`. */
  readonly value: string
}
