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
  readonly cursor: WatchCursor
  readonly until: Millis
}

function waitForPod(
  invocation: Invocation,
  run: NonNullable<Command['run']>,
  { cursor, until }: PodWait,
): CommandResult {
  const { session } = invocation
  const { now } = session.client
  const batch = pollWatch(session, cursor)
  if (isKubectlError(batch)) return batch
  if (batch.events.length > 0) return run(invocation)
  if (now >= until) return kubectlError(POD_WAIT_TIMEOUT_MESSAGE)
  return continueWith({ awaited: { cursor: batch.cursor, until } }, Math.min(200, until - now))
}

/** Wraps a command so that it waits up to --pod-running-timeout for a Pod. */
export function withPodWait(command: Command & Required<Pick<Command, 'run' | 'resume'>>): Command {
  const run = (invocation: Invocation): CommandResult => {
    const result = command.run(invocation)
    if (!isKubectlError(result) || result.origin !== 'kubectl' || !result.watchCursor) return result
    const until = invocation.session.client.now + invocation.flags.number('pod-running-timeout')
    return waitForPod(invocation, command.run, { cursor: result.watchCursor, until })
  }
  const resume: Command['resume'] = (invocation, progress, ended) =>
    'awaited' in progress
      ? waitForPod(invocation, command.run, progress.awaited as PodWait)
      : command.resume(invocation, progress, ended)
  return { ...command, run, resume }
}
