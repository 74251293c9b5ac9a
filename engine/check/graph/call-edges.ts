/** The edges from a workload to the Services that its configuration names. Unlike other edges, they depend on the objects around it. */
import { attemptsOf, serviceOf } from '../calls/attempts.ts'
import type { Surroundings } from '../calls/surroundings.ts'
import type { Workload } from '../manifests/inventory.ts'
import type { NamedEdge } from './edge.ts'

/** The `path` of an address in a ConfigMap or a Secret is that of the Pod's spec. */
export const callEdgesOf = (workload: Workload, surroundings: Surroundings): readonly NamedEdge[] =>
  attemptsOf(workload, surroundings).flatMap((attempt): readonly NamedEdge[] => {
    const [service, { setting }] = [serviceOf(attempt), attempt.call]
    if (!service) return []
    const path = setting.manifest === workload.manifest ? setting.path : workload.specPath
    const target = { kind: 'Service', group: '', namespace: service.namespace, name: service.name }
    return [{ from: workload.manifest, purpose: 'call', path, target }]
  })
