/** Gives a traced call a URL that works in the simulated cluster. */
import type { Service } from '../../../api/types.generated.ts'
import { isOutsideName, serviceNamed } from '../../../cluster/traffic/routes/host-names.ts'
import type { World } from '../../../cluster/world.ts'
import type { ManifestIndex } from '../../model/objects/inventory.ts'
import type { Workload } from '../../model/objects/workload.ts'
import type { TracedCall } from '../../model/risks/traces.ts'
import type { ServiceMatch } from './match-services.ts'

export interface TraceContext {
  readonly index: ManifestIndex
  /** The cluster in which the manifests are deployed. */
  readonly world: World
}

export interface CallTarget {
  readonly url: string
  /** Absent for a host outside the input. */
  readonly to?: Workload | undefined
}

/** A pattern matches itself, so the `*` of `/items/*` may stay in a URL. */
export const requestPathOf = (key: string): string => (key === '*' ? '/*' : key)

function urlOf({ scheme, callee }: TracedCall, host: string, port: number | undefined): string | undefined {
  if (!scheme) return port === undefined ? undefined : `${host}:${port}`
  const isDefault = port === undefined || port === (scheme === 'https' ? 443 : 80)
  return `${scheme}://${host}${isDefault ? '' : `:${port}`}${requestPathOf(callee?.path ?? '/')}`
}

const target = (url: string | undefined, to?: Workload): CallTarget | undefined => (url ? { url, to } : undefined)

/** The span may have no port, or that of the Pod. */
function portOf({ port, scheme }: TracedCall, { spec: { ports = [] } }: Service): number | undefined {
  const wanted = port ?? (scheme && (scheme === 'https' ? 443 : 80))
  return (ports.find((one) => one.port === wanted) ?? ports.find((one) => one.targetPort === wanted) ?? ports[0])?.port
}

function backendsOf({ metadata, spec }: Service, index: ManifestIndex): readonly Workload[] {
  return spec?.selector ? index.selected(metadata.namespace ?? 'default', { matchLabels: spec.selector }) : []
}

/** The traces may come from another namespace than that of the manifests, or may have only the address of a Pod. */
function candidateHosts(
  host: string,
  namespace: string,
  callee: Workload | undefined,
  index: ManifestIndex,
): readonly string[] {
  const nearCallee = index
    .allInNamespace('Service', callee?.namespace ?? '')
    .map((service) => (service.namespace === namespace ? service.name : `${service.name}.${service.namespace}`))
  return [host, ...(/\.svc(\.|$)/.test(host) ? host.split('.', 1) : []), ...nearCallee]
}

/** Undefined if the manifests have no way to the server. `callee` is the workload whose spans answered the call. */
export function targetOf(
  call: TracedCall,
  from: ServiceMatch,
  callee: Workload | undefined,
  { index, world }: TraceContext,
): CallTarget | undefined {
  const { host = '' } = call
  const { namespace } = from.workload
  const staysInPod = host === 'localhost' && (callee ?? from.workload) === from.workload
  if (staysInPod && from.workload.spec.containers.length > 1) return target(urlOf(call, host, call.port), from.workload)
  for (const name of candidateHosts(host, namespace, callee, index)) {
    const service = serviceNamed(world, namespace, name)?.service
    if (!service) continue
    const backends = backendsOf(service, index)
    if (!callee && service.spec.type === 'ExternalName') return target(urlOf(call, name, call.port))
    const to = backends.find((backend) => backend === (callee ?? backend))
    if (to) return target(urlOf(call, name, portOf(call, service)), to)
  }
  return isOutsideName(world, host) ? target(urlOf(call, host, call.port)) : undefined
}
