/**
 * Finds the objects in which a mistake could break an expectation. If it is about the Deployment `web`, those are that
 * Deployment and the workloads that it calls, their ConfigMaps and Secrets, and the NetworkPolicies that select their
 * Pods. If the expectation is about requests, their Services and Ingresses count too.
 */
import type { KubeObject } from '../../../api/object.ts'
import { matchesSelector } from '../../../api/selector.ts'
import type { Pod } from '../../../api/types.generated.ts'
import { objectTitle } from '../../../cluster/traffic/graph/entries.ts'
import { allPods, type World } from '../../../cluster/world.ts'
import { visibleObjects } from '../../../conditions/functions/objects.ts'
import { isByName, targetTitle } from '../../../links/edge.ts'
import { edgesFrom } from '../../../links/table.ts'
import type { Expectation } from '../file/check-file.ts'
import type { InitialState } from '../run/check-run.ts'
import { workloadOfPod } from '../run/pod-workload.ts'
import { workloadsConcerning } from '../run/program-gaps.ts'
import { observesRequests } from '../run/unknown-effects.ts'

const namedBy = (object: KubeObject): readonly string[] =>
  edgesFrom(object)
    .filter(isByName)
    .map(({ target }) => targetTitle(target))

const selectsAnyOf = (object: KubeObject, pods: readonly Pod[]): boolean =>
  edgesFrom(object).some(
    (edge) =>
      !isByName(edge) &&
      pods.some(
        ({ metadata }) =>
          metadata.namespace === object.metadata.namespace && matchesSelector(edge.selector, metadata.labels),
      ),
  )

/** Returns the titles of those objects, such as `Deployment shop/web`, which is how a finding names its object. */
export function objectsBehind(expectation: Expectation, initial: InitialState, afterSteps: World): ReadonlySet<string> {
  const final = { ...initial, world: afterSteps }
  const workloads = workloadsConcerning({ initial }, expectation, final)
  const pods = [initial, final].flatMap(({ world }) =>
    allPods(world).filter((pod) => workloads.has(workloadOfPod(world, pod))),
  )
  const selecting = (resource: string): readonly string[] =>
    visibleObjects(final, resource)
      .filter((object) => selectsAnyOf(object, pods))
      .map(objectTitle)
  const services = observesRequests(expectation) ? selecting('services') : []
  const ingresses = visibleObjects(final, 'ingresses.networking.k8s.io')
    .filter((ingress) => namedBy(ingress).some((title) => services.includes(title)))
    .map(objectTitle)
  const policies = selecting('networkpolicies.networking.k8s.io')
  return new Set([...workloads, ...pods.flatMap(namedBy), ...policies, ...services, ...ingresses])
}
