/**
 * Three remarks on selectors in a real cluster. None is a failure now, but each is likely to be a mistake:
 * - A StatefulSet's `serviceName` does not name the headless Service that selects its Pods, so the Pods get no DNS names of their own.
 * - A Service also selects the Pods of another workload, which lack its target port, so some of its requests may fail.
 * - Two PodDisruptionBudgets select the same Pod, which the Eviction API then refuses to evict.
 *
 * A parameter `seen` is a world from `lenientWorld`, in which what was not read seems not to exist.
 */

import { keyFor } from '../../api/object.ts'
import type { PodDisruptionBudget, Service, StatefulSet } from '../../api/types.generated.ts'
import { storeOf, type World } from '../../cluster/world.ts'
import { ifRead } from '../../etcd/coverage.ts'
import { getObject, listObjects } from '../../etcd/store.ts'
import { isPodActive } from '../../kinds/core/pod/pod-state.ts'
import { podsLackingPort } from '../../links/pod-ports.ts'
import { memoize } from '../../std/cache.ts'
import { lenientWorld } from '../lookup/observed.ts'
import { fieldShows } from '../lookup/recorded-events.ts'
import { allPodsMatching, selectedPods } from '../lookup/selected-pods.ts'
import type { Chain, Link } from '../model/chain.ts'
import { topWorkloadOf, workloadReference } from '../model/pod-owner.ts'
import { referenceTo } from '../model/subject.ts'
import { yamlShows } from '../requests/chains.ts'
import { serviceReference } from '../requests/endpoints.ts'
import { readyPodsOf } from '../requests/services.ts'

const isHeadless = ({ spec }: Service): boolean => spec.clusterIP === 'None'

/** By the UID of a workload, a headless Service that selects its Pods. */
const headlessServices = memoize(
  (seen: World): ReadonlyMap<string, Service> =>
    new Map(
      (listObjects(storeOf(seen), 'services') as readonly Service[])
        .filter(isHeadless)
        .flatMap((service) =>
          selectedPods(seen, service).map((pod) => [topWorkloadOf(seen, pod).metadata.uid, service] as const),
        ),
    ),
)

/**
 * Reports a `serviceName` that names no headless Service, although a headless Service selects the Pods. Without such a Service, nothing is
 * reported, because many StatefulSets need no DNS names for their Pods.
 */
export function serviceNameChains(world: World, set: StatefulSet): readonly Chain[] {
  const serviceName = set.spec?.serviceName
  const headless = headlessServices(lenientWorld(world)).get(set.metadata.uid)?.metadata.name
  if (!serviceName || !headless) return []
  const key = keyFor(set.metadata.namespace, serviceName)
  const named = ifRead(() => ({ service: getObject(storeOf(world), 'services', key) as Service | undefined }))
  if (!named || (named.service && isHeadless(named.service))) return []
  const cause = { type: 'observed-wrong-service-name', serviceName, exists: Boolean(named.service), headless } as const
  const object = workloadReference(set)
  const field = ['spec', 'serviceName']
  return [[{ cause, object, field, evidence: [fieldShows(object, field, serviceName)] }]]
}

/** Reports a workload that the Service selects although its Pods lack the target port, which the Pods of another workload declare. */
export function foreignWorkloadChains(seen: World, service: Service): readonly Chain[] {
  // A headless Service may exist only to give its Pods DNS names.
  const pods = isHeadless(service) ? [] : readyPodsOf(seen, service)
  const object = serviceReference(service)
  return (service.spec.ports ?? []).flatMap(({ targetPort: port }): readonly Chain[] => {
    if (typeof port !== 'number') return []
    const lacking = new Set(podsLackingPort(pods, port))
    // During a rollout, the Pods of one workload may differ.
    const serving = new Set(pods.filter((pod) => !lacking.has(pod)).map((pod) => topWorkloadOf(seen, pod).metadata.uid))
    const foreign = [...lacking]
      .map((pod) => topWorkloadOf(seen, pod))
      .find(({ metadata }) => !serving.has(metadata.uid))
    if (!foreign) return []
    const cause = { type: 'observed-pod-without-port', workload: workloadReference(foreign), port } as const
    return [[{ cause, object, field: ['spec', 'selector'], evidence: [yamlShows(object, `targetPort: ${port}`)] }]]
  })
}

const BUDGETS = 'poddisruptionbudgets.policy'

/**
 * Maps the UID of each budget that shares a Pod with another to the link that says so. Both have the same link, so that it is reported
 * once.
 */
const budgetOverlaps = memoize((seen: World): ReadonlyMap<string, Link> => {
  const firstOfPod = new Map<string, PodDisruptionBudget>()
  const overlaps = new Map<string, Link>()
  for (const budget of listObjects(storeOf(seen), BUDGETS) as readonly PodDisruptionBudget[]) {
    const { namespace, uid } = budget.metadata
    for (const { metadata: pod } of allPodsMatching(seen, namespace!, budget.spec?.selector).filter(isPodActive)) {
      const first = firstOfPod.get(pod.uid)
      if (!first) firstOfPod.set(pod.uid, budget)
      if (!first || overlaps.has(uid)) continue
      const object = referenceTo(BUDGETS, budget)
      const cause = { type: 'observed-budgets-overlap', pod: pod.name, other: first.metadata.name } as const
      const link = { cause, object, field: ['spec', 'selector'], evidence: [] }
      overlaps.set(uid, link).set(first.metadata.uid, overlaps.get(first.metadata.uid) ?? link)
    }
  }
  return overlaps
})

export function budgetOverlapChains(seen: World, budget: PodDisruptionBudget): readonly Chain[] {
  const link = budgetOverlaps(seen).get(budget.metadata.uid)
  return link ? [[link]] : []
}
