/**
 * The create strategy for Services, which allocates ClusterIPs and node ports. Updates are in update-strategy.ts.
 *
 * Upstream: pkg/registry/core/service/{strategy.go,storage/storage.go,storage/alloc.go}
 */

import { invalidStatus } from '../../../api/invalid.ts'
import type { KindContext } from '../../../api/kind.ts'
import type { Problem } from '../../../api/problem.ts'
import type { Status } from '../../../api/status.ts'
import type { Service, ServiceSpec } from '../../../api/types.generated.ts'
import { type Allocated, allocateAddresses, clusterFamilies } from './allocate.ts'
import { settleFamilies } from './families.ts'
import { withPorts } from './ports.ts'
import { isExternalName, isLoadBalancer, specOf } from './types.ts'

/** Copies `clusterIP` to `clusterIPs`. */
const inStep = (spec: ServiceSpec): ServiceSpec =>
  spec.clusterIP && !spec.clusterIPs?.length ? { ...spec, clusterIPs: [spec.clusterIP] } : spec

/** Whether the type can have node ports, even if none are allocated automatically. */
export const takesPorts = (spec: ServiceSpec): boolean => spec.type === 'NodePort' || isLoadBalancer(spec)

/** Sets the IP families and allocates ClusterIPs and node ports. */
export function allocated(
  service: Service,
  spec: ServiceSpec,
  old: ServiceSpec | undefined,
  context: KindContext,
): Allocated<ServiceSpec> {
  const settled = settleFamilies(spec, old, clusterFamilies(context))
  if ('problems' in settled) return settled
  const needsAddresses =
    !old || isExternalName(old) || (settled.spec.clusterIPs ?? []).length < (settled.spec.ipFamilies ?? []).length
  const addressed = needsAddresses
    ? allocateAddresses(service, settled.spec, old?.clusterIPs ?? [], context)
    : { value: settled.spec }
  if ('problems' in addressed || !takesPorts(addressed.value)) return addressed
  return withPorts(service, addressed.value, old, context)
}

export const refusal = (service: Service, problems: readonly Problem[]): Status =>
  invalidStatus('Service', service.metadata.name ?? '', problems)

const FRESH = { loadBalancer: {} }

export function beginServiceCreate(service: Service, context: KindContext): Service | Status {
  const result = allocated(service, inStep(specOf(service)), undefined, context)
  if ('problems' in result) return refusal(service, result.problems)
  return { ...service, spec: result.value, status: FRESH }
}
