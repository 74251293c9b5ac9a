/**
 * Reduction: faults that cannot have an effect count once. A client is a controller or the scheduler.
 *
 * A controller that gets no event and has no work while the fault lasts misses nothing, and one that also holds no
 * state and no timer loses nothing by a restart. A fault of the network needs a connection. One such fault is still run
 * for all of them, because it can move the end of the run and the start point `lastFault`.
 */

import { allContainers } from '../../../../api/pod-template.ts'
import { stepWithFact } from '../../../../cluster/run.ts'
import type { World } from '../../../../cluster/world.ts'
import { type FaultKind, hasDuration } from '../../../../search/faults/kinds.ts'
import { nextDue, upcoming } from '../../../../std/agenda.ts'
import { lazy, memoize } from '../../../../std/cache.ts'
import { groupBy } from '../../../../std/group-by.ts'
import { getSorted } from '../../../../std/sorted.ts'
import type { Millis } from '../../../../std/time.ts'
import type { CheckRun } from '../../run/check-run.ts'
import { plannedEndOf } from '../../run/run.ts'
import type { CaseFault } from './case.ts'
import type { Independence } from './independence.ts'
import { clientOf, type Instant, MESSAGE_TIME, type PodState, type Trace } from './trace.ts'

const NETWORK_FAULTS: readonly FaultKind[] = ['NetworkPartition', 'NetworkDelay', 'DnsOutage']

const CLIENT_FAULTS: readonly FaultKind[] = [
  'ControllerCrash',
  'WatchDelay',
  'WatchDrop',
  'RequestLoss',
  'ResponseLoss',
]

const clientsWithTimers = memoize(
  (agenda: World['agenda']) => new Set(upcoming(agenda).flatMap(([, fact]) => ('client' in fact ? fact.client : []))),
)

function holdsState(world: World, client: string): boolean {
  const state = getSorted(world.controllers, client)
  const hasSavedState = state ? state.savedStates.size > 0 : false
  return hasSavedState || clientsWithTimers(world.agenda).has(client)
}

/**
 * Whether the Pod has probes or lifecycle hooks. A network delay on a Pod also applies to those requests of the
 * kubelet.
 */
const hasProbes = (state: PodState | undefined): boolean =>
  state !== undefined &&
  allContainers(state.pod).some((one) => one.readinessProbe ?? one.livenessProbe ?? one.startupProbe ?? one.lifecycle)

interface Activity {
  readonly at: Millis
  readonly client: string
}

/** What the clients would do after the end of the trace, because a long fault makes the run go on. */
function laterActivity(run: CheckRun): readonly Activity[] {
  const { check, initial } = run
  const end = plannedEndOf(run) + check.faults!.maxDuration + MESSAGE_TIME
  const activity: Activity[] = []
  let { world } = run
  while ((nextDue(world.agenda) ?? Number.POSITIVE_INFINITY) <= end) {
    const [next, fact] = stepWithFact(world)!
    const client = clientOf(fact)
    if (client !== undefined) activity.push({ at: next.now - initial.world.now, client })
    world = next
  }
  return activity
}

function activityByClient({ instants, run }: Trace): ReadonlyMap<string, readonly Activity[]> {
  const traced = instants.flatMap(({ at, changes }) =>
    changes.flatMap((change) => ('client' in change ? { at, client: change.client } : [])),
  )
  return groupBy([...traced, ...laterActivity(run)], ({ client }) => client)
}

export function noEffectTest(
  trace: Trace,
  { usesNetwork }: Independence,
): (fault: CaseFault, instant: Instant) => boolean {
  const activity = lazy(() => activityByClient(trace))
  return ({ fault, target, at, duration }, { world, pods }) => {
    if (NETWORK_FAULTS.includes(fault)) return !usesNetwork && !hasProbes(pods.get(target))
    if (!CLIENT_FAULTS.includes(fault) || world.userControllers?.names.includes(target)) return false
    // The scheduler's queue holds the Pods that wait for a node.
    if (target === 'kube-scheduler' && [...pods.values()].some(({ pod }) => !pod.spec.nodeName)) return false
    // A restarted controller lists before it is up to date.
    const until = at + duration + MESSAGE_TIME
    const next = activity()
      .get(target)
      ?.find((one) => one.at > at)
    if (next && (next.at <= until || !hasDuration(fault))) return false
    return !(fault === 'ControllerCrash' && holdsState(world, target))
  }
}
