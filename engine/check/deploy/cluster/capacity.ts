/** Tells without a simulation that an application is too large for a cluster, so that it need not be installed there in vain. */
import type { HorizontalPodAutoscaler, Node } from '../../../api/types.generated.ts'
import type { World } from '../../../cluster/world.ts'
import { listObjects } from '../../../etcd/store.ts'
import { sum } from '../../../std/lists.ts'
import { hookEvents } from '../../model/objects/hooks.ts'
import { objectIdOf } from '../../model/objects/identity.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { Workload } from '../../model/objects/workload.ts'
import { resourceAmount } from '../setup/placement.ts'

const requestOfPod = ({ spec }: Workload, resource: string): number =>
  resource === 'pods'
    ? 1
    : sum(
        (spec.containers ?? []).map(({ resources }) => resourceAmount(resource, resources?.requests?.[resource] ?? 0)),
      )

/** It counts only the Pods that must all run at once, so false does not mean that the application fits. */
export function exceedsCapacity(manifests: readonly Manifest[], { server }: World): boolean {
  const index = indexManifests([...new Map(manifests.map((one) => [objectIdOf(one), one])).values()])
  if (index.all('Node').length > 0) return false
  const autoscaled = index.all<HorizontalPodAutoscaler>('HorizontalPodAutoscaler')
  const lasting = index.workloads
    .filter(
      ({ kind, manifest }) => ['Deployment', 'StatefulSet'].includes(kind) && hookEvents(manifest.object).length === 0,
    )
    .filter(({ name }) => !autoscaled.some(({ object }) => object.spec?.scaleTargetRef?.name === name))
  const nodes = listObjects(server.store, 'nodes') as readonly Node[]
  return ['pods', 'cpu', 'memory'].some((resource) => {
    const requested = sum(lasting.map((workload) => workload.replicas * requestOfPod(workload, resource)))
    return requested > sum(nodes.map(({ status }) => resourceAmount(resource, status?.allocatable?.[resource] ?? 0)))
  })
}
