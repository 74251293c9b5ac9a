/**
 * Makes a command wait for the first Pod of a workload. For example, `kubectl logs job/report` can run before the Job
 * has created a Pod.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/polymorphichelpers/helpers.go
 */
import type { Millis } from '../std/time.ts'
import { type Command, type CommandResult, continueWith, type Invocation } from './command.ts'
import { isKubectlError, kubectlError } from './errors.ts'
import { POD_WAIT_TIMEOUT_MESSAGE } from './pods.ts'
import { pollWatch, type WatchCursor } from './watch.ts'

interface PodWait {
  readonly place: WatchCursor
  readonly until: Millis
}

function waitForPod(
  invocation: Invocation,
  run: NonNullable<Command['run']>,
  { place, until }: PodWait,
): CommandResult {
  const { session } = invocation
  const { now } = session.client
  const batch = pollWatch(session, place)
  if (isKubectlError(batch)) return batch
  if (batch.events.length > 0) return run(invocation)
  if (now >= until) return kubectlError(POD_WAIT_TIMEOUT_MESSAGE)
  return continueWith({ awaited: { place: batch.place, until } }, Math.min(200, until - now))
}

/** Wraps a command so that it waits up to --pod-running-timeout for a Pod. */
export function withPodWait(command: Command & Required<Pick<Command, 'run' | 'follow'>>): Command {
  const run = (invocation: Invocation): CommandResult => {
    const result = command.run(invocation)
    if (!isKubectlError(result) || result.by !== 'kubectl' || !result.awaits) return result
    const until = invocation.session.client.now + invocation.flags.number('pod-running-timeout')
    return waitForPod(invocation, command.run, { place: result.awaits, until })
  }
  const follow: Command['follow'] = (invocation, progress, ended) =>
    'awaited' in progress
      ? waitForPod(invocation, command.run, progress.awaited as PodWait)
      : command.follow(invocation, progress, ended)
  return { ...command, run, follow }
}
