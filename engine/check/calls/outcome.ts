/**
 * Predicts for `kubefold check` whether a call succeeds: resolves its host, finds the port of the Service, and
 * evaluates the NetworkPolicies. A call is a connection that a workload is expected to open, because its configuration
 * names the address. An inventory is an index of a set of manifests.
 */
import type { Service, ServicePort } from '../../api/types.generated.ts'
import { kindOf } from '../manifests/identity.ts'
import type { Entry, Workload } from '../manifests/inventory.ts'
import type { Call } from './calls.ts'
import { allowsDns } from './dns-policy.ts'
import type { Inventories } from './inventories.ts'
import { type Denial, denialsOf, hasOtherPolicies, isolatingPolicies, type TargetPort } from './policies.ts'
import { type Resolution, type Resolved, resolve } from './resolve.ts'

export interface Blocked {
  readonly type: 'blocked'
  readonly service: Entry<Service>
  readonly backend: Workload
  readonly ports: readonly TargetPort[]
  readonly denials: readonly Denial[]
}

export type Outcome =
  | Exclude<Resolution, Resolved>
  | { readonly type: 'open'; readonly service: Entry<Service> }
  | { readonly type: 'unknown-port'; readonly service: Entry<Service> }
  /** The Service would translate the port, but the name resolves to its Pods. */
  | { readonly type: 'untranslated-port'; readonly service: Entry<Service>; readonly targetPort: number }
  | Blocked

const declaredPorts = ({ spec }: Workload) =>
  [...(spec.containers ?? []), ...(spec.initContainers ?? [])].flatMap((container) => container?.ports ?? [])

const declares = (workload: Workload, port: number | undefined): boolean =>
  declaredPorts(workload).some((one) => one?.containerPort === port)

function targetOf({ port, targetPort, protocol = 'TCP' }: ServicePort, backend: Workload): readonly TargetPort[] {
  const number =
    typeof targetPort === 'string'
      ? declaredPorts(backend).find((one) => one?.name === targetPort)?.containerPort
      : targetPort || port
  return number === undefined ? [] : [{ port: number, protocol }]
}

function portProblem(
  { port }: Call,
  { service, backends, isDirect }: Resolved,
  offered: readonly ServicePort[],
): Outcome | undefined {
  if (port === undefined) return undefined
  if (!isDirect) return offered.length === 0 ? { type: 'unknown-port', service } : undefined
  const [target] = backends.flatMap((backend) => offered.flatMap((one) => targetOf(one, backend)))
  const isTranslated = target && target.port !== port && !backends.some((one) => declares(one, port))
  return isTranslated ? { type: 'untranslated-port', service, targetPort: target.port } : undefined
}

/**
 * Whether the caller really connects to this backend. A workload that names its own Service is usually advertising that
 * address, unless the name resolves directly to its peer Pods.
 */
const isCallee = ({ from }: Call, { isDirect }: Resolved, backend: Workload): boolean =>
  backend.manifest === from.manifest ? isDirect && from.maxReplicas > 1 : !/Job$/.test(kindOf(backend.manifest))

/** Without a port, a call is blocked only if every port of the Service is. */
function blockedAt(
  call: Call,
  resolved: Resolved,
  offered: readonly ServicePort[],
  inventories: Inventories,
): Blocked | undefined {
  const { port, protocol = offered[0]?.protocol ?? 'TCP' } = call
  const targets = resolved.backends.map((backend) => ({
    backend,
    ports: resolved.isDirect && port ? [{ port, protocol }] : offered.flatMap((one) => targetOf(one, backend)),
  }))
  const listening = targets.filter(({ backend, ports }) => ports.some((one) => declares(backend, one.port)))
  for (const { backend, ports } of listening.length > 0 ? listening : targets) {
    const denied = isCallee(call, resolved, backend)
      ? ports.map((one) => denialsOf(call.from, backend, one, inventories))
      : []
    if (denied.length === 0 || denied.some(({ length }) => length === 0)) continue
    const denials = [...new Map(denied.flat().map((one) => [one.type, one])).values()]
    return { type: 'blocked', service: resolved.service, backend, ports, denials }
  }
  return undefined
}

export function outcomeOf(call: Call, inventories: Inventories): Outcome {
  const resolved = resolve(call.from, call.host, inventories)
  if (resolved.type !== 'service') return resolved
  const { service } = resolved
  const offered = (service.object.spec?.ports ?? []).filter(
    (one) =>
      one && (call.port ?? one.port) === one.port && (!call.protocol || call.protocol === (one.protocol ?? 'TCP')),
  )
  return (
    portProblem(call, resolved, offered) ?? blockedAt(call, resolved, offered, inventories) ?? { type: 'open', service }
  )
}

/** Returns the NetworkPolicies that block the workload's DNS lookups, if any. */
export function dnsDenialOf(workload: Workload, inventories: Inventories): Denial | undefined {
  const policies = isolatingPolicies(workload, 'Egress', inventories)
  if (policies.length === 0 || policies.some(allowsDns) || workload.spec.dnsPolicy === 'None') return undefined
  return hasOtherPolicies(inventories, workload.namespace) ? undefined : { type: 'Egress', policies }
}
