/**
 * Tells the old Pods of a rollout from the new ones. In a recorded run, the revision of a Pod is the name of its workload and the hash of
 * its template, such as `web 7d876db474`. Once a Pod of `web 5c9f8b6d7` appears, that revision is new, and the first one is old.
 */
import type { RunFrames } from '#engine/check/model/runs/run-frames.ts'
import { memoize } from '#engine/std/cache.ts'
import { distinctBy } from '#engine/std/lists.ts'
import type { DrawnFrame } from './drawn-faults.ts'

interface FirstPod {
  /** Empty for the Pods that have no revision, such as those of a Job. */
  readonly revision: string
  readonly frame: number
}

/** When each revision of any workload gets its first Pod, the oldest first. */
const firstPodsOf = memoize(({ pods }: RunFrames): readonly FirstPod[] => {
  const all = pods.flatMap(({ changes }) =>
    changes.flatMap(({ frame, state }) => (state ? { frame, revision: state.revision ?? '' } : [])),
  )
  return distinctBy(
    all.sort((one, other) => one.frame - other.frame),
    ({ revision }) => revision,
  )
})

const workloadOf = (revision: string): string => revision.split(' ')[0]!

/** Undefined while the workload has only this one revision, because there is nothing to tell apart. */
export function versionOf({ run, frame }: DrawnFrame, revision: string): 'old' | 'new' | undefined {
  const revisionsSoFar = firstPodsOf(run.frames)
    .filter((first) => first.frame <= frame && workloadOf(first.revision) === workloadOf(revision))
    .map((first) => first.revision)
  if (revisionsSoFar.every((other) => other === revision)) return undefined
  // A controller speaks of a new ReplicaSet before that has its first Pod.
  const hasNoPodYet = !revisionsSoFar.includes(revision)
  return hasNoPodYet || revisionsSoFar.at(-1) === revision ? 'new' : 'old'
}

/** The Pods of one revision share a colour, which stays the same during the whole run. */
export const colourOf = (frames: RunFrames, revision: string): number =>
  firstPodsOf(frames).findIndex((first) => first.revision === revision)
