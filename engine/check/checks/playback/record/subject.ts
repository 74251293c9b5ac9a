/**
 * Fits the drawing of a recorded run to its subject, which is what the expectations of the Check are about.
 *
 * The frames of a run start out with its Pods and nodes. Suppose that the Check expects `answers('http://web')`, and
 * that the cluster also runs an unrelated `worker`. Those frames do not show the request that fails, and they do show
 * Pods that do not matter. So they are changed in two steps:
 *
 * 1. `shown-topics.ts` chooses what to add. Here, that is the customer, the Service `web`, and the links that lead to
 *    its Pods.
 * 2. `shown-pods.ts` takes out the Pods that have no part in the run. Here, those are the Pods of `worker`.
 */
import type { World } from '../../../../cluster/world.ts'
import type { RecordedRun } from '../../../model/runs/recorded-run.ts'
import { snapshotOf } from '../../run/monitors.ts'
import { topicTracks } from '../topics/topic-tracks.ts'
import { framesWithoutAddOns, framesWithoutUnrelatedPods } from './shown-pods.ts'
import { type JudgedRun, shownTopicsOf } from './shown-topics.ts'

interface SubjectSetting extends JudgedRun {
  /** The state of the cluster in each frame. */
  readonly worlds: readonly World[]
}

export function withSubject(recorded: RecordedRun, setting: SubjectSetting): RecordedRun {
  const { run, worlds, breach, isPromise } = setting
  const snapshots = worlds.map((world) => snapshotOf({ ...run, world }))
  const { parts, links } = topicTracks(shownTopicsOf(recorded, setting), snapshots)
  const withTopics = { ...recorded, frames: { ...recorded.frames, parts, links } }
  // In a promise of the course, the learner may attack any Pod of the application, so all of them must stay visible.
  const frames = isPromise ? framesWithoutAddOns(withTopics, run) : framesWithoutUnrelatedPods(withTopics, breach)
  return { ...recorded, frames }
}
