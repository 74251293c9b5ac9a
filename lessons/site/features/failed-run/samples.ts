/** Makes the frames and the tracks of a run that has no Check, from states of its cluster that are already judged. */

import { answerTopic, trafficTopic } from '#engine/check/checks/playback/topics/customers.ts'
import { measureTopics } from '#engine/check/checks/playback/topics/measures.ts'
import { topicTracks } from '#engine/check/checks/playback/topics/topic-tracks.ts'
import { watchFrames } from '#engine/check/checks/verdicts/frames/frame-watch.ts'
import { framesToKeep, runFramesAt, trackAt } from '#engine/check/checks/verdicts/frames/run-frames.ts'
import type { PropertyState, PropertyTrack, RecordedRun, Sentence } from '#engine/check/model/runs/recorded-run.ts'
import type { World } from '#engine/cluster/world.ts'
import { createProbes } from '#engine/conditions/questions.ts'
import type { Millis } from '#engine/std/time.ts'
import { learnerSnapshot } from '../../session/worker/snapshot.ts'

export interface Sample {
  readonly world: World
  /** One for each property. */
  readonly states: readonly PropertyState[]
}

interface SampledRun {
  readonly titles: readonly Sentence[]
  /** In the order of time. */
  readonly samples: readonly Sample[]
  /** One of the samples. */
  readonly violation: Sample | undefined
  /** Each gets a frame. They count from the first sample. */
  readonly times: readonly Millis[]
  /** What the customers ask for, if the cluster has no traffic. */
  readonly destinations: readonly string[]
}

export function framesOfSamples({
  titles,
  samples,
  violation,
  times,
  destinations,
}: SampledRun): Pick<RecordedRun, 'frames' | 'properties'> {
  let current = samples[0]!
  const initial = learnerSnapshot(current.world)
  const { world } = samples.at(-1)!
  const traffic = (world.traffic?.sources ?? []).map(({ source }) => source)
  const watch = watchFrames(initial, () => new Map(current.states.map((state, index) => [String(index), state])))
  for (const sample of samples) {
    watch.onState(sample.world)
    current = sample
    if (sample === violation) watch.onViolation(sample.world)
  }
  const observations = watch.finish()
  const run = { check: { traffic }, initial, world }
  const kept = framesToKeep(
    observations,
    run,
    times.map((at) => ({ at })),
  )
  const properties = titles.map((title, index): PropertyTrack => {
    const changes = trackAt(kept.frames, observations.properties, String(index)).changes as PropertyTrack['changes']
    const isBroken = samples.some(({ states }) => states[index]!.type === 'broken')
    return { title, says: '', verdict: isBroken ? 'broken' : 'held', changes }
  })
  const frames = runFramesAt(kept, observations, run)
  const probes = createProbes()
  const customers =
    traffic.length > 0
      ? frames.sources.map((track, index) => trafficTopic(track, traffic[index]!))
      : destinations.map((destination) => answerTopic(probes(destination)))
  const topics = customers.length > 0 ? customers : measureTopics(properties[0]!)
  const snapshots = kept.frames.map(({ observation }) => ({ ...initial, world: observations.worlds[observation]! }))
  return { frames: { ...frames, ...topicTracks([{ property: properties[0]!, topics }], snapshots) }, properties }
}
