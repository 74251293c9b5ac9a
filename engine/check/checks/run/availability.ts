/**
 * Observes what the clients of a workload experience, which the API server learns late or never: the Pods of a node that
 * is down stay Ready until the node lifecycle controller notices.
 *
 * Left out: the delay with which kube-proxy follows EndpointSlices, and client retries.
 */
import { type KubeObject, keyOf } from '../../../api/object.ts'
import type { Pod } from '../../../api/types.generated.ts'
import { allPods, type World } from '../../../cluster/world.ts'
import type { CelCondition } from '../../../conditions/expression.ts'
import { objectAt, type Snapshot } from '../../../conditions/functions/objects.ts'
import { isPodReady } from '../../../kinds/core/pod/pod-state.ts'
import { hasRunningContainer } from '../../../search/faults/pod-faults.ts'
import { type Outage, observeOutage, ongoingOutage } from '../../../search/monitor.ts'
import { groupBy } from '../../../std/group-by.ts'
import { sum } from '../../../std/lists.ts'
import { isWorking, serviceRoutesOf, serviceTitle, workingRoutes } from '../../deploy/monitor/routes.ts'
import type { Unavailability } from '../../model/results/check-result.ts'
import { conditionsOf, type Expectation } from '../file/check-file.ts'
import { workloadOfPod } from './pod-workload.ts'

const readyPodsByWorkload = (world: World): ReadonlyMap<string, readonly Pod[]> =>
  groupBy(allPods(world).filter(isPodReady), (pod) => workloadOfPod(world, pod))

/** The workloads whose status the conditions read, each with the Pods that the API server reports as Ready. */
export function judgedWorkloads(
  conditions: readonly CelCondition[],
  snapshot: Snapshot,
): readonly (readonly [string, readonly Pod[]])[] {
  const { world, applied } = snapshot
  const objects = conditions
    .filter(({ readsStatus }) => readsStatus)
    .flatMap(({ readsReady, involvedObjects }) => [
      ...involvedObjects(snapshot),
      ...(readsReady ? applied.flatMap((ref) => objectAt(world, ref) ?? []) : []),
    ])
  const titleOf = (object: KubeObject): string =>
    object.kind === 'Pod' ? workloadOfPod(world, object as Pod) : `${object.kind} ${keyOf(object)}`
  const titles = new Set(objects.map(titleOf))
  // The Pods of a Job are meant to end.
  return [...readyPodsByWorkload(world)].filter(([title]) => titles.has(title) && !/^(Cron)?Job /.test(title))
}

interface WatchedSubject extends Pick<Unavailability, 'subject' | 'measured'> {
  readonly isAvailable: (world: World, readyPods: ReadonlyMap<string, readonly Pod[]>) => boolean
  readonly outages: Outage[]
}

/** The Services that lead to a workload, or without any the workload itself. */
function subjectsOf(start: World, workload: string, [pod]: readonly Pod[]): readonly WatchedSubject[] {
  const { namespace = 'default', labels = {} } = pod!.metadata
  const routes = workingRoutes(start, serviceRoutesOf(start, { namespace, labels }))
  const services = [...groupBy(routes, serviceTitle)].map(
    ([subject, ports]): WatchedSubject => ({
      subject,
      measured: 'requests',
      isAvailable: (world) => ports.every((route) => isWorking(world, route)),
      outages: [],
    }),
  )
  const isAvailable: WatchedSubject['isAvailable'] = (world, readyPods) =>
    (readyPods.get(workload) ?? []).some((ready) => hasRunningContainer(world, ready))
  return services.length > 0 ? services : [{ subject: workload, measured: 'pods', isAvailable, outages: [] }]
}

export interface AvailabilityWatch {
  readonly observe: (before: World, after: World) => void
  readonly hasOngoingOutage: () => boolean
  /** Of the subject that was unavailable for longest. Undefined if the expectation is about no workload. */
  readonly longest: (world: World) => Unavailability | undefined
}

/** Watches the workloads of an expectation that are ready when the run starts. */
export function watchAvailability(expectation: Expectation, initial: Snapshot): AvailabilityWatch {
  const subjects = judgedWorkloads(conditionsOf(expectation), initial).flatMap(([title, pods]) =>
    subjectsOf(initial.world, title, pods),
  )
  return {
    observe(before, after) {
      const isSame =
        before.machines === after.machines &&
        before.faults === after.faults &&
        before.server.store.collections === after.server.store.collections
      if (isSame || subjects.length === 0) return
      const readyPods = readyPodsByWorkload(after)
      for (const { outages, isAvailable } of subjects)
        observeOutage(outages, after.now, isAvailable(after, readyPods), () => ({ from: after.now }))
    },
    hasOngoingOutage: () => subjects.some(({ outages }) => ongoingOutage(outages)),
    longest: ({ now }) =>
      subjects
        .map(({ subject, measured, outages }) => ({
          subject,
          measured,
          duration: sum(outages.map(({ from, until = now }) => until - from)),
          hasEnded: !ongoingOutage(outages),
        }))
        .sort((one, other) => other.duration - one.duration)[0],
  }
}
