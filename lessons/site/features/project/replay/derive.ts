/** Turns the recording of a trial into a run for the player. It runs in the trials' worker. */
import type { PropertyState, Sentence } from '#engine/check/model/runs/recorded-run.ts'
import { TICK } from '#engine/check/model/runs/simulated-time.ts'
import { withProxyCache } from '#engine/cluster/traffic/observer/slowest-proxy.ts'
import type { World } from '#engine/cluster/world.ts'
import type { Millis } from '#engine/std/time.ts'
import { HARMFUL_STEPS } from '#exercises/project/messages.ts'
import type { Moment, Recorded } from '#exercises/project/replay/recording.ts'
import type { TrialFailure, TrialResult } from '#exercises/project/result.ts'
import type { TrialId } from '#exercises/project/stages.ts'
import { TRIAL_TEXTS } from '#exercises/project/trial-texts.ts'
import type { Language } from '../../../platform/language.ts'
import { framesOfSamples } from '../../failed-run/samples.ts'
import { customersIn, hasTraffic, podCounts, SHOP_URL } from './customers.ts'
import { withNotes } from './notes.ts'
import type { Replay, ReplayedResult } from './replay.ts'
import { causeOf, markersOf, momentsOf, toldSteps } from './story.ts'

/** Under traffic the numbers change all the time, so the replay takes this many samples of a long recording. */
const MAX_TRAFFIC_MOMENTS = 240

const SERVED: Sentence = { en: 'Customers are served', 'zh-cn': '顾客得到服务' }

function titleOf(trial: TrialId): Sentence {
  const name = (language: Language): string => TRIAL_TEXTS[trial][language].title.replace(/[.。]$/, '')
  return { en: `The shop must pass “${name('en')}”`, 'zh-cn': `网店必须通过“${name('zh-cn')}”考验` }
}

/** The world before the trial, and the last one of each slot of time. One is at the very instant of the failure. */
function sampledWorlds(moments: readonly Moment[], failedAt: Millis): readonly World[] {
  const start = moments[0]!.world.now
  const { world: last } = moments.at(-1)!
  const now = start + failedAt
  const before = moments.findLastIndex(({ world }) => world.now <= now)
  const all = moments.toSpliced(before + 1, 0, { ...moments[before], world: { ...moments[before]!.world, now } })
  const interval = hasTraffic(last) ? Math.max(TICK, (last.now - start) / MAX_TRAFFIC_MOMENTS) : 1
  const slotOf = (moment: Moment | undefined) => moment && Math.ceil((moment.world.now - now) / interval)
  return all
    .filter((moment, index) => index === 0 || slotOf(moment) !== slotOf(all[index + 1]))
    .map(({ world, proxyCache }) => (proxyCache ? withProxyCache(world, proxyCache) : world))
}

function replayOf(trial: TrialId, recording: Recorded, failure: TrialFailure | undefined): Replay {
  const timeline = failure?.timeline ?? []
  const harm = timeline.find(({ says }) => HARMFUL_STEPS.includes(says))
  const { moments, steps: recorded = [], failedAt: reported } = recording()
  const start = moments[0]!.world.now
  const failedAt = reported ?? harm?.at ?? moments.at(-1)!.world.now - start
  const recoveredAt =
    timeline.find(({ at, says }) => says === 'recovered' && at > failedAt)?.at ?? Number.POSITIVE_INFINITY
  const steps = toldSteps(recorded, timeline)
  const samples = sampledWorlds(moments, failedAt).map((world, index) => {
    const at = world.now - start
    const past = steps.filter((step) => step.at <= at)
    const { visit, state } = customersIn(world, past, at)
    const isBroken = failure !== undefined && index > 0 && at >= failedAt && at < recoveredAt
    // A trial without a harmful step judges only how the shop ends up.
    const otherwise = failure && !harm && reported === undefined ? 'waiting' : 'holds'
    const own: PropertyState = {
      type: isBroken ? 'broken' : otherwise,
      values: [...state.values.filter(({ threshold }) => threshold), ...podCounts(world)],
    }
    return { world, at, past, visit, isBroken, states: [own, state] }
  })
  const violation = samples.find(({ isBroken }) => isBroken)
  const { frames, properties } = framesOfSamples({
    titles: [titleOf(trial), SERVED],
    samples,
    violation,
    times: steps.map(({ at }) => at),
    destinations: [SHOP_URL],
  })
  const scenes = frames.times.map(
    (time, frame) => (frame > 0 && samples.findLast(({ at }) => at <= time)) || samples[0]!,
  )
  const run = {
    frames: withNotes(frames, scenes),
    properties,
    markers: markersOf(steps),
    moments: momentsOf(steps, frames, failure),
    ...(failure && { cause: causeOf(failure) }),
  }
  return { run, visits: scenes.map(({ visit }) => visit) }
}

/** Replaces the recording, which cannot leave the worker. */
export function withReplay({ trial, failure: recorded, recording: ofPass }: TrialResult): ReplayedResult {
  if (!recorded) return { trial, failure: undefined, replay: ofPass && replayOf(trial, ofPass, undefined) }
  const { recording, ...failure } = recorded
  return { trial, failure, replay: recording && replayOf(trial, recording, failure) }
}
