/** Grades a task of a course exercise: a Service must forward to all ready Pods that the task selects, and to nothing else. */

import type { EndpointSlice, Pod, Service } from '../api/types.generated.ts'
import { SERVICE_NAME_LABEL } from '../api/well-known-names.ts'
import type { World } from '../cluster/world.ts'
import type { Check } from './exercise.ts'
import type { CheckFailure } from './grade.ts'
import { objectsOf, subjectName, valueAt } from './selection.ts'

const isServing = (pod: Pod): boolean =>
  pod.metadata.deletionTimestamp === undefined && valueAt(pod, 'status.conditions[type=Ready].status') === 'True'

export function checkRoutes(
  world: World,
  service: Service,
  { to, port, targetPort }: Extract<Check, { routes: unknown }>,
): CheckFailure | undefined {
  const { name: object, namespace = 'default' } = service.metadata
  const ports = (service.spec.ports ?? []).filter((one) => port === undefined || one.port === port)
  if (port !== undefined && ports.length === 0) return { says: 'no-port', facts: { object, wanted: String(port) } }
  const subject = { namespace, ...to, resource: 'pods' }
  const pods = objectsOf(world, subject) as readonly Pod[]
  const labels = { [SERVICE_NAME_LABEL]: object }
  const slices = objectsOf(world, {
    resource: 'endpointslices.discovery.k8s.io',
    namespace,
    labels,
  }) as readonly EndpointSlice[]
  const endpoints = slices.flatMap((slice) =>
    (slice.endpoints ?? [])
      .filter(({ conditions }) => conditions?.ready !== false)
      .map((endpoint) => ({ ...endpoint, slice })),
  )
  const isEndpointOf = (pod: Pod, { addresses }: (typeof endpoints)[number]): boolean =>
    addresses.includes(pod.status?.podIP ?? '')
  const facts = { object, what: subjectName(subject) }
  const foreign = endpoints.find((endpoint) => !pods.some((pod) => isEndpointOf(pod, endpoint)))
  if (foreign)
    return { says: 'wrong-backend', facts: { ...facts, found: foreign.targetRef?.name ?? foreign.addresses.join() } }
  if (endpoints.length === 0) return { says: 'no-backend', facts }
  const omitted = pods.find((pod) => isServing(pod) && !endpoints.some((endpoint) => isEndpointOf(pod, endpoint)))
  if (omitted) return { says: 'backend-omitted', facts: { ...facts, found: omitted.metadata.name } }
  if (targetPort === undefined) return undefined
  const targets = endpoints.map(({ slice }) =>
    (slice.ports ?? [])
      .filter((one) => ports.some(({ name = '' }) => name === (one.name ?? '')))
      .map((one) => one.port),
  )
  const wrong = targets.find((numbers) => !numbers.includes(targetPort))
  return (
    wrong && {
      says: 'wrong-target-port',
      facts: { ...facts, found: wrong.join(', ') || '<none>', wanted: String(targetPort) },
    }
  )
}
