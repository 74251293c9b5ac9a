/**
 * Predicts whether a workload can connect to an address in its configuration: resolves the host, finds the port of the Service, and
 * evaluates the NetworkPolicies.
 */

import { appContainersFirst } from '../../../api/pod-template.ts'
import type { Service, ServicePort } from '../../../api/types.generated.ts'
import type { PodPort } from '../../../diagnosis/causes/requests/network-policies.ts'
import type { EndDecision } from '../../../diagnosis/requests/policies/denials.ts'
import { addressEdge } from '../../../links/addresses/hosts.ts'
import { missingPartsOf, servicePortsFor, targetPortAmong } from '../../../links/resolve.ts'
import { type DecodedManifest, isBatchWorkload, type Workload } from '../../model/objects/workload.ts'
import type { ExpectedConnection } from './calls.ts'
import type { Inventories } from './inventories.ts'
import { certainDenials } from './policies.ts'
import { type Resolution, type ResolvedService, resolve } from './resolve.ts'

interface BlockedConnection {
  readonly type: 'blocked'
  readonly service: DecodedManifest<Service>
  readonly backend: Workload
  readonly ports: readonly PodPort[]
  /** Only a Secret may have the port, so it must not be shown. */
  readonly isPortSecret?: true
  readonly denials: readonly EndDecision[]
}

export type ConnectionOutcome =
  | Exclude<Resolution, ResolvedService>
  | { readonly type: 'open'; readonly service: DecodedManifest<Service> }
  | { readonly type: 'unknown-port'; readonly service: DecodedManifest<Service> }
  /** The Service would translate the port, but the name resolves to its Pods. */
  | { readonly type: 'untranslated-port'; readonly service: DecodedManifest<Service>; readonly targetPort: number }
  | BlockedConnection

const workloadPorts = (workload: Workload) =>
  appContainersFirst(workload).flatMap(({ container }) => container?.ports ?? [])

const declaresPort = (workload: Workload, port: number | undefined): boolean =>
  workloadPorts(workload).some((declared) => declared?.containerPort === port)

/** The port of the backend's Pods to which a Service port leads. Empty for a port name that they do not declare. */
function targetPortsOn(servicePort: ServicePort, backend: Workload): readonly PodPort[] {
  const port = targetPortAmong(workloadPorts(backend), servicePort)
  return port === undefined ? [] : [{ port, protocol: servicePort.protocol ?? 'TCP' }]
}

function portProblem(
  { from, port, protocol }: ExpectedConnection,
  { service, backends, resolvesToPods }: ResolvedService,
  servicePorts: readonly ServicePort[],
): ConnectionOutcome | undefined {
  if (port === undefined) return undefined
  if (!resolvesToPods) {
    const edge = addressEdge(service, from.specPath, { port, protocol })
    return missingPartsOf(edge, [service.object]).length > 0 ? { type: 'unknown-port', service } : undefined
  }
  const [target] = backends.flatMap((backend) =>
    servicePorts.flatMap((servicePort) => targetPortsOn(servicePort, backend)),
  )
  const isTranslated = target && target.port !== port && !backends.some((backend) => declaresPort(backend, port))
  return isTranslated ? { type: 'untranslated-port', service, targetPort: target.port } : undefined
}

/**
 * Whether the caller really connects to this backend. A workload that names its own Service is usually advertising that
 * address, unless the name resolves directly to its peer Pods.
 */
const isCallee = ({ from }: ExpectedConnection, { resolvesToPods }: ResolvedService, backend: Workload): boolean =>
  backend.manifest === from.manifest ? resolvesToPods && from.maxReplicas > 1 : !isBatchWorkload(backend)

/** Without a port, a call is blocked only if every port of the Service is. */
function blockedAt(
  call: ExpectedConnection,
  resolved: ResolvedService,
  servicePorts: readonly ServicePort[],
  inventories: Inventories,
): BlockedConnection | undefined {
  const { port, protocol = servicePorts[0]?.protocol ?? 'TCP' } = call
  const isPortSecret =
    call.isSecret && servicePorts.length === 0 && !resolved.backends.some((backend) => declaresPort(backend, port))
  const targets = resolved.backends.map((backend) => ({
    backend,
    ports:
      resolved.resolvesToPods && port
        ? [{ port, protocol }]
        : servicePorts.flatMap((servicePort) => targetPortsOn(servicePort, backend)),
  }))
  // If some backends declare the port, only those are considered.
  const listening = targets.filter(({ backend, ports }) => ports.some((target) => declaresPort(backend, target.port)))
  for (const { backend, ports } of listening.length > 0 ? listening : targets) {
    const denialsByPort = isCallee(call, resolved, backend)
      ? ports.map((target) => certainDenials(call.from, backend, target, inventories, port))
      : []
    // The backend is not called, or one of its ports is open.
    if (denialsByPort.length === 0 || denialsByPort.some(({ length }) => length === 0)) continue
    const denials = [
      ...new Map(
        denialsByPort
          .toReversed()
          .flat()
          .map((denial) => [denial.direction, denial]),
      ).values(),
    ]
    return {
      type: 'blocked',
      service: resolved.service,
      backend,
      ports,
      denials,
      ...(isPortSecret && { isPortSecret }),
    }
  }
  return undefined
}

/** `inventories` index the manifests in which Services, workloads and policies are looked up, the application's own first. */
export function predictOutcome(call: ExpectedConnection, inventories: Inventories): ConnectionOutcome {
  const resolved = resolve(call.from, call.host, inventories)
  if (resolved.type !== 'service') return resolved
  const { service } = resolved
  const servicePorts = servicePortsFor(service.object, call.port, call.protocol)
  return (
    portProblem(call, resolved, servicePorts) ??
    blockedAt(call, resolved, servicePorts, inventories) ?? { type: 'open', service }
  )
}
