/**
 * Makes a command wait for the first Pod of a workload. For example, `kubectl logs job/report` can run before the Job
 * has created a Pod.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/polymorphichelpers/helpers.go
 */
import type { Millis } from '../std/time.ts'
import { type Command, type Ending, goOn, type Invocation } from './command.ts'
import { NO_POD_IN_TIME } from './pods.ts'
import { isRefusal, refuse } from './refusal.ts'
import { type WatchPlace, watchOn } from './watch.ts'

interface Awaited {
  readonly place: WatchPlace
  readonly until: Millis
}

function waitForPod(invocation: Invocation, run: NonNullable<Command['run']>, { place, until }: Awaited): Ending {
  const { session } = invocation
  const { now } = session.client
  const news = watchOn(session, place)
  if (isRefusal(news)) return news
  if (news.events.length > 0) return run(invocation)
  if (now >= until) return refuse(NO_POD_IN_TIME)
  return goOn({ awaited: { place: news.place, until } }, Math.min(200, until - now))
}

/** Wraps a command so that it waits up to --pod-running-timeout for a Pod. */
export function awaitingPods(command: Command & Required<Pick<Command, 'run' | 'follow'>>): Command {
  const run = (invocation: Invocation): Ending => {
    const ending = command.run(invocation)
    if (!isRefusal(ending) || ending.by !== 'kubectl' || !ending.awaits) return ending
    const until = invocation.session.client.now + invocation.flags.number('pod-running-timeout')
    return waitForPod(invocation, command.run, { place: ending.awaits, until })
  }
  const follow: Command['follow'] = (invocation, progress, ended) =>
    'awaited' in progress
      ? waitForPod(invocation, command.run, progress.awaited as Awaited)
      : command.follow(invocation, progress, ended)
  return { ...command, run, follow }
}
