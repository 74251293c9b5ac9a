/** For a host name that does not resolve, decides whether it stands for a Service, and asks the diagnosis which one was meant. */

import type { Service } from '../../../api/types.generated.ts'
import { APP_INSTANCE_LABEL } from '../../../api/well-known-names.ts'
import {
  COMMON_PORTS,
  hostOfService,
  type KnownService,
  type KnownWorkload,
  meantService,
} from '../../../diagnosis/requests/meant-service.ts'
import { type ServiceName, serviceNameIn } from '../../../links/addresses/hosts.ts'
import { getOwn } from '../../../std/own.ts'
import { isMisspelling } from '../../../std/similar-name.ts'
import type { HostRemedy } from '../../findings/calls/failed-call.ts'
import { controllerSpecOf } from '../../model/objects/controller-spec.ts'
import type { Workload } from '../../model/objects/workload.ts'
import type { ExpectedConnection } from './calls.ts'
import { allIn, hasNamespace, type Inventories, selectedIn } from './inventories.ts'

/** `api.example` and `vault.internal` are hosts outside the cluster, not Services in the namespace of that name. */
const TOP_LEVEL_DOMAIN =
  /^(?:[a-z]{2}|com|org|net|edu|gov|info|biz|dev|app|cloud|tech|xyz|local|localdomain|internal|lan|home|corp|test|example|invalid|consul)$/

/** Values that the user is meant to replace, or that turn a feature off: `SMTP_HOST=changeme`. */
const PLACEHOLDER_HOST =
  /^(?:example|change-?me|replace-?me|placeholder|todo|tbd|none|null|nil|unused|dummy|host|hostname|true|false|auto|disabled|x+|your-.*|.*-placeholder)$/

/** Names that every cluster or cloud resolves. */
const PROVIDED_HOST = /^(?:kubernetes|kube-dns|metadata|instance-data)$/

/**
 * The DNS labels before `svc`, also if what follows is incomplete or misspelt, as in `db.shop.svc.cluster` or `db.shop.cluster.local`.
 * Undefined for another cluster domain.
 */
function labelsInClusterZone(host: string): readonly string[] | undefined {
  const [, before, domain] = /^(.+?)\.svc(?:\.(.+))?$/.exec(host) ?? /^(.+)(?<!\.pod)\.cluster\.local$/.exec(host) ?? []
  const isDefaultDomain =
    domain === undefined || /^(?:cluster|local|cluster\.local)$/.test(domain) || isMisspelling(domain, 'cluster.local')
  return isDefaultDomain ? before?.split('.') : undefined
}

/** Reads the DNS labels `[POD.]SERVICE[.NAMESPACE]`. Undefined if there are more, or if the name is not one of a Service to look for. */
function parseServiceName(labels: readonly string[], startsWithPod: boolean, from: Workload): ServiceName | undefined {
  const named = serviceNameIn(labels, from.namespace, startsWithPod)
  return named && !PLACEHOLDER_HOST.test(named.name) && !PROVIDED_HOST.test(named.name) ? named : undefined
}

/**
 * The Service that the host would name. Undefined for a placeholder, and for a host outside the cluster.
 *
 * | Host                             | Read as                                                                   |
 * |----------------------------------|---------------------------------------------------------------------------|
 * | `db`                             | Service `db` in the namespace of the caller                               |
 * | `db.shop.svc`                    | Service `db` in the namespace `shop`                                      |
 * | `db-0.db.shop.svc`               | Pod `db-0` of that Service                                                |
 * | `db.shop`                        | Service `db` in `shop`, if the manifests have that namespace or that name |
 * | `db-0.db`, `db-0.db.shop`        | Pod `db-0` of Service `db`, on the same condition                         |
 * | `api.example`, `www.shop.global` | a host outside the cluster                                                |
 */
export function serviceNameOf(host: string, from: Workload, inventories: Inventories): ServiceName | undefined {
  const labelsBeforeSuffix = labelsInClusterZone(host.replace(/\.$/, ''))
  const hasClusterSuffix = labelsBeforeSuffix !== undefined
  const labels = labelsBeforeSuffix ?? host.split('.')
  // `db-0.db` is a Pod of a StatefulSet, unless there is a namespace "db". Before `.svc`, a Pod's name needs the namespace too.
  const hasOrdinal = /-\d+$/.test(labels[0]!)
  const minPodLabels = hasClusterSuffix ? 3 : 2
  const isPod = hasOrdinal && labels.length >= minPodLabels && !hasNamespace(inventories, labels[1]!)
  const requested = parseServiceName(labels, isPod || labels.length === 3, from)
  if (!requested || hasClusterSuffix || labels.length === 1) return requested
  // Without `svc`, a name with dots may be an external domain. It counts only if the manifests have its namespace or Service name.
  if (TOP_LEVEL_DOMAIN.test(labels.at(-1)!) || (labels.length === 3 && !isPod)) return undefined
  const isKnown =
    hasNamespace(inventories, requested.namespace) ||
    allIn(inventories, 'Service').some(({ name }) => name === requested.name)
  return isKnown ? requested : undefined
}

export interface HostDiagnosis {
  readonly remedy: HostRemedy | undefined
  /** The host is a mistake even in an environment, whose other applications may have a Service of that name. */
  readonly isCertainMistake: boolean
}

export interface HostLookup {
  readonly call: ExpectedConnection
  readonly requested: ServiceName
  readonly inventories: Inventories
  /** Whether the application calls a Service by its right name, or routes to it. */
  readonly isUsed: (service: KnownService) => boolean
  /** The namespaces are those of a real cluster. Otherwise `default` stands for whichever one is chosen. */
  readonly hasRealNamespaces: boolean
}

/** Whether a Service in `default` may really be installed in the requested namespace, as with `kubectl apply -n`. */
function mayBeInstalledInRequestedNamespace(lookup: HostLookup, { namespace }: KnownService): boolean {
  const { requested, inventories, hasRealNamespaces } = lookup
  return (
    namespace === 'default' &&
    !hasRealNamespaces &&
    !hasNamespace(inventories, requested.namespace) &&
    !isMisspelling(namespace, requested.namespace)
  )
}

/** Names such as `db` recur. In a namespace of which the input knows nothing, another port shows that another Service is meant. */
function isUnrelatedNamesake({ call, requested, inventories }: HostLookup, service: KnownService): boolean {
  if (hasNamespace(inventories, requested.namespace) || isMisspelling(service.namespace, requested.namespace))
    return false
  if (call.port === undefined || (call.defaultPortScheme !== undefined && COMMON_PORTS.includes(call.port)))
    return false
  const ports = service.object.spec?.ports ?? []
  return ports.length > 0 && !ports.some((one) => one?.port === call.port || one?.targetPort === call.port)
}

/** A name that starts with that of the Helm release belongs to the release: `shop-redis` in the release `shop`. */
function belongsToSameRelease({ call: { from, isGuess }, requested }: HostLookup): boolean {
  const release = getOwn(from.labels, APP_INSTANCE_LABEL) ?? getOwn(from.labels, 'release')
  if (!release || isGuess) return false
  return requested.namespace === from.namespace && requested.name.startsWith(`${release}-`)
}

const knownWorkload = (workload: Workload): KnownWorkload => ({
  ...workload,
  serviceName: controllerSpecOf(workload.object).serviceName,
})

/** Returns the likeliest explanation, or undefined if nothing suggests that the manifests are meant to provide the host. */
export function diagnoseHost(lookup: HostLookup): HostDiagnosis | undefined {
  const { call, requested, inventories, isUsed } = lookup
  const meant = meantService({
    requested,
    client: call.from,
    services: allIn<Service>(inventories, 'Service'),
    workloads: selectedIn(inventories, requested.namespace, {}).map(knownWorkload),
    port: call.port,
    isDefaultPort: call.defaultPortScheme !== undefined,
    isGuess: call.isGuess,
    isUsed,
    isUnrelated: (service) =>
      mayBeInstalledInRequestedNamespace(lookup, service) || isUnrelatedNamesake(lookup, service),
  })
  if (!meant) return belongsToSameRelease(lookup) ? { remedy: undefined, isCertainMistake: false } : undefined
  if (meant.type !== 'other-host') return { remedy: meant, isCertainMistake: meant.type === 'add-headless-service' }
  // The other labels are names from the manifests. This one is copied from the address, which may come from a Secret.
  const hostname = meant.service.hostname && call.isSecret ? 'POD' : meant.service.hostname
  const host = hostOfService({ ...meant.service, hostname }, call.from.namespace, call.host)
  return { remedy: { type: 'other-host', host }, isCertainMistake: meant.isCertain }
}
