/**
 * Notices when requests are served only by Pods that are about to stop. Suppose that the only Pod of `web` is evicted,
 * and sleeps for eight seconds in its preStop hook. kube-proxy still uses it, and no request fails if its replacement
 * is ready by then. But that depends on how long a node needs to pull and start the image, and a real one can need far
 * longer than the few seconds that kubefold assumes.
 *
 * Only the further runs that assume a start-up time (`checks/programs/`) look for this. So the verdict becomes "held
 * only if a new Pod of web is ready before the last one stops", and never `undecided`.
 */
import type { EndpointSlice, Pod } from '../../../api/types.generated.ts'
import { hopsOf } from '../../../cluster/traffic/graph/call-graph.ts'
import { allPods, type World } from '../../../cluster/world.ts'
import { toleratesOutage } from '../../../conditions/failure-bans.ts'
import { objectChangesSince } from '../../../etcd/store.ts'
import { assumedProgramOf } from '../../../images/stand-in/assumed-programs.ts'
import type { TrafficSource } from '../../../traffic/settings.ts'
import { isReadyReplica } from '../../deploy/monitor/workload.ts'
import { ruleOfImage } from '../../rules/images/application-containers.ts'
import { appliesThroughout, durationOf, type Expectation, trafficQueriesOf } from '../file/check-file.ts'
import type { CheckRun } from './check-run.ts'
import { workloadOfPod } from './pod-workload.ts'

/** The UIDs of the terminating Pods to which the slice sends requests, for lack of a ready one. */
function lastPodsIn({ endpoints }: EndpointSlice): readonly (string | undefined)[] {
  const all = endpoints ?? []
  if (all.some(({ conditions }) => conditions?.ready)) return []
  return all.filter(({ conditions }) => conditions?.serving).map(({ targetRef }) => targetRef?.uid)
}

/** Whether a container of the Pod has a start-up time that this run assumes, and that no image rule states. */
const hasUnstatedStart = ({ images }: CheckRun, workload: string, { spec }: Pod): boolean =>
  spec.containers.some(
    (container) =>
      assumedProgramOf(images, workload, container)?.startup !== undefined &&
      ruleOfImage(images.rules, container.image ?? '', container.name)?.startup === undefined,
  )

function lacksReplacement({ world }: CheckRun, workload: string): boolean {
  return !allPods(world).some((other) => isReadyReplica(other) && workloadOfPod(world, other) === workload)
}

const reachesPod = (world: World, source: TrafficSource, { metadata }: Pod): boolean =>
  hopsOf(world, source).some((hop) => hop.type === 'server' && hop.listener.record.pod.metadata.uid === metadata.uid)

/** Whether the expectation measures a source whose requests get to the Pod, and could be violated if all of them failed. */
function dependsOnPod({ world, check }: CheckRun, expectation: Expectation, pod: Pod): boolean {
  if (!appliesThroughout(expectation)) return false
  const { condition, is } = expectation
  const measuredNames = trafficQueriesOf(expectation).map(({ source }) => source)
  return world.traffic!.sources.some(
    ({ source }) =>
      measuredNames.includes(source.name) &&
      !toleratesOutage(condition, is === 'always', { name: source.name, peakRate: source.rate }, durationOf(check)) &&
      reachesPod(world, source, pod),
  )
}

/**
 * Marks an expectation as unconfirmed if its requests now reach a terminating Pod that has no ready replacement. It is
 * called after each fact, and looks only at the EndpointSlices that the fact has changed.
 */
export function observeLastPods(run: CheckRun, before: World): void {
  const { world, images, monitors } = run
  const { revision } = before.server.store
  if (!world.traffic || !images.assumed || world.server.store.revision === revision) return
  const uids = (objectChangesSince(world.server.store, revision) ?? []).flatMap(({ resource, after }) =>
    resource === 'endpointslices.discovery.k8s.io' && after ? lastPodsIn(after as EndpointSlice) : [],
  )
  if (uids.length === 0) return
  for (const pod of allPods(world).filter(({ metadata }) => uids.includes(metadata.uid))) {
    const workload = workloadOfPod(world, pod)
    if (!hasUnstatedStart(run, workload, pod) || !lacksReplacement(run, workload)) continue
    for (const monitor of monitors)
      if (dependsOnPod(run, monitor.expectation, pod)) monitor.unconfirmed ??= { type: 'served-by-last-pod', workload }
  }
}
