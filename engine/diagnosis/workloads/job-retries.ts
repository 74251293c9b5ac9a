/**
 * Treats the first two failures of a Job on a real cluster as work in progress, and not as a problem, because a Job is built to try again.
 */

import type { Job, Pod } from '../../api/types.generated.ts'
import { isObserved, type World } from '../../cluster/world.ts'
import type { Chain } from '../model/chain.ts'
import { controllingWorkload, workloadReference } from '../model/pod-owner.ts'
import { hasExitedWithError, statusesOf } from '../readiness/pod-problems.ts'

/** From this many failures on, a Job has a problem. With the usual back-off, a fault that lasts gets there in half a minute. */
const FAILURES_OF_A_PROBLEM = 3

/** Says that the Job is trying again. Undefined in a simulated world, and if the Job has no failures or enough to count as a problem. */
export const retryChain = (world: World, job: Job, failures: number): Chain | undefined =>
  isObserved(world) && failures > 0 && failures < FAILURES_OF_A_PROBLEM
    ? [{ cause: { type: 'job-retries', failures }, object: workloadReference(job), evidence: [] }]
    : undefined

/**
 * Ends the chain of a crashing Pod with "the Job is trying again", if the Pod has failed only once or twice. This is for the restart policy
 * OnFailure, with which the kubelet restarts the container in the same Pod, so that the Job's own status counts no failure.
 */
export function withRetryInPlace(world: World, pod: Pod, chain: Chain): Chain {
  const job = controllingWorkload(world, pod)
  if (job?.kind !== 'Job' || pod.spec.restartPolicy !== 'OnFailure' || pod.status?.phase === 'Failed') return chain
  // A container that runs again and is stuck, or that waits for anything but its back-off, makes no further attempt.
  const isOfFailedRun = chain.some(({ cause }) => cause.type === 'container-keeps-stopping')
  const isHeld = statusesOf(pod).some(({ state }) => /Err|Image/.test(state?.waiting?.reason ?? ''))
  if (!isOfFailedRun || isHeld) return chain
  const failures = statusesOf(pod)
    .filter(hasExitedWithError)
    .map(({ restartCount, state }) => restartCount + (state?.running ? 0 : 1))
  return [...chain, ...(retryChain(world, job as Job, Math.max(0, ...failures)) ?? [])]
}
