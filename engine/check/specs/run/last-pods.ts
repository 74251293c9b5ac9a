/**
 * Notices when requests are served only by Pods that are about to stop. Suppose that the only Pod of `web` is evicted, and sleeps for eight
 * seconds in its preStop hook. kube-proxy still uses it, and no request fails if its replacement is ready by then. But that depends on how
 * long a node needs to pull and start the image, and a real one can need far longer than the few seconds of an ordinary program.
 *
 * Only a run with assumed programs looks for this, so it makes a verdict conditional, and never undecided.
 */
import type { EndpointSlice, Pod } from '../../../api/types.generated.ts'
import { allPods, type World } from '../../../cluster/world.ts'
import { objectChangesSince } from '../../../etcd/store.ts'
import { assumedProgramOf } from '../../../images/stand-in/assumed-programs.ts'
import { serverLoads } from '../../../traffic/statistics.ts'
import { isReadyReplica } from '../../deploy/monitor/workload.ts'
import { ruleOfImage } from '../../rules/images/application-containers.ts'
import { trafficQueriesOf } from '../file/check-file.ts'
import type { CheckRun } from './check-run.ts'
import { workloadOfPod } from './pod-workload.ts'

/** The UIDs of the terminating Pods to which the slice sends requests, for lack of a ready one. */
function lastPodsIn({ endpoints }: EndpointSlice): readonly (string | undefined)[] {
  const all = endpoints ?? []
  if (all.some(({ conditions }) => conditions?.ready)) return []
  return all.filter(({ conditions }) => conditions?.serving).map(({ targetRef }) => targetRef?.uid)
}

const hasUnstatedStart = ({ images }: CheckRun, workload: string, { spec }: Pod): boolean =>
  spec.containers.some(
    (container) =>
      assumedProgramOf(images, workload, container)?.startup !== undefined &&
      ruleOfImage(images.rules, container.image ?? '', container.name)?.startup === undefined,
  )

function servesWithoutReplacement(run: CheckRun, pod: Pod): boolean {
  const { world } = run
  const workload = workloadOfPod(world, pod)
  const isReplacement = (other: Pod): boolean => isReadyReplica(other) && workloadOfPod(world, other) === workload
  return (
    hasUnstatedStart(run, workload, pod) &&
    serverLoads(world.traffic!).some((load) => load.workload === workload) &&
    !allPods(world).some(isReplacement)
  )
}

/** Called after each fact. It looks at the EndpointSlices that the fact has changed. */
export function observeLastPods(run: CheckRun, before: World): void {
  const { world, images, monitors } = run
  const { revision } = before.server.store
  if (!world.traffic || !images.assumed || world.server.store.revision === revision) return
  const uids = (objectChangesSince(world.server.store, revision) ?? []).flatMap(({ resource, after }) =>
    resource === 'endpointslices.discovery.k8s.io' && after ? lastPodsIn(after as EndpointSlice) : [],
  )
  if (uids.length === 0) return
  const pod = allPods(world).find((one) => uids.includes(one.metadata.uid) && servesWithoutReplacement(run, one))
  if (!pod) return
  for (const monitor of monitors) {
    const { expectation } = monitor
    const appliesThroughout = expectation.is === 'always' || expectation.is === 'never'
    if (appliesThroughout && trafficQueriesOf(expectation).length > 0)
      monitor.unconfirmed ??= { type: 'served-by-last-pod', workload: workloadOfPod(world, pod) }
  }
}
