/**
 * Guesses which Service a host name that does not resolve was meant to name. It needs no world, so the checker asks it about
 * manifests and gets the same answer as `why`.
 */

import { type Labels, matchesLabels, selectorOfLabels } from '../../api/selector.ts'
import type { Service, ServicePort } from '../../api/types.generated.ts'
import { APP_INSTANCE_LABEL } from '../../api/well-known-names.ts'
import type { ServiceName } from '../../links/addresses/hosts.ts'
import { getOwn } from '../../std/own.ts'
import { isMisspelling } from '../../std/similar-name.ts'

export interface KnownService extends ServiceName {
  readonly object: Service
}

export interface KnownWorkload {
  readonly kind: string
  readonly name: string
  readonly namespace: string
  /** Those of its Pods. */
  readonly labels: Labels
  /** The headless Service that a StatefulSet names. */
  readonly serviceName?: string | undefined
}

export interface HostQuestion {
  readonly requested: ServiceName
  /** Undefined if any Pod of the namespace may ask. */
  readonly client?: KnownWorkload | undefined
  readonly services: readonly KnownService[]
  /** Those of the requested namespace. */
  readonly workloads: readonly KnownWorkload[]
  readonly port?: number | undefined
  /** The address has no port, and `port` is the default of its URL scheme. */
  readonly isDefaultPort?: boolean
  /** The text may not be an address at all, so a matching port is not enough evidence. */
  readonly isGuess?: boolean | undefined
  /** Whether a client already calls the Service by its right name, or routes to it. */
  readonly isUsed?: (service: KnownService) => boolean
  /** The answer may become a fix that redirects the client, and no trial would notice that it reaches the wrong database. */
  readonly isForFix?: boolean
  /** Whether a Service of the requested name in another namespace has nothing to do with the host. */
  readonly isUnrelated?: (service: KnownService) => boolean
}

export type MeantService =
  /** `isCertain` is false for a Service whose name only resembles the host. */
  | { readonly type: 'other-host'; readonly service: ServiceName; readonly isCertain: boolean }
  | { readonly type: 'add-headless-service'; readonly service: string; readonly statefulSet: string }
  | { readonly type: 'add-service'; readonly kind: string; readonly workload: string }

/** The ordinal of the StatefulSet's Pod that would have this name. */
export function ordinalIn({ kind, name }: Pick<KnownWorkload, 'kind' | 'name'>, hostname: string): number | undefined {
  const suffix = hostname.startsWith(`${name}-`) ? hostname.slice(name.length + 1) : ''
  return kind === 'StatefulSet' && /^\d+$/.test(suffix) ? Number(suffix) : undefined
}

/** The shortest host by which the client finds the Service. It is fully qualified if the host that was written is. */
export function hostOfService(
  { hostname, name, namespace }: ServiceName,
  clientNamespace: string,
  written: string,
): string {
  const isQualified = /\.(?:svc|cluster)\b/.test(written)
  const needsNamespace = isQualified || namespace !== clientNamespace
  return [hostname, name, needsNamespace && namespace, isQualified && 'svc.cluster.local'].filter(Boolean).join('.')
}

/** The port of the Service that a client should have dialed, if it has dialed the targetPort. */
export const forwardingPortOf = (ports: readonly ServicePort[], dialed: number | undefined): number | undefined =>
  ports.find(({ port, targetPort }) => targetPort === dialed && port !== dialed)?.port

function selectsWorkload({ namespace, object }: KnownService, workload: KnownWorkload): boolean {
  const selector = selectorOfLabels(object.spec?.selector ?? {})
  return namespace === workload.namespace && selector.length > 0 && matchesLabels(selector, workload.labels)
}

/** The host has the name of a StatefulSet's Pod, such as `db-0`, but not the Service that gives the Pod a DNS record. */
function serviceOfStatefulPod(
  { requested, workloads }: HostQuestion,
  local: readonly KnownService[],
): MeantService | undefined {
  const { namespace, hostname = requested.name } = requested
  const owner = workloads.find((workload) => ordinalIn(workload, hostname) !== undefined)
  const name = owner?.serviceName
  if (!name) return undefined
  if (local.some((service) => service.name === name))
    return { type: 'other-host', service: { name, namespace, hostname }, isCertain: true }
  return { type: 'add-headless-service', service: name, statefulSet: owner.name }
}

/** Suffixes that often differ between the names of one Service: `redis` and `redis-master`. */
const ROLE_SUFFIX = /-(?:service|svc|server|master|primary|headless|hl)$/

export const withoutRole = (name: string): string => name.replace(ROLE_SUFFIX, '')

/** Ports that say nothing about what a Service is. */
export const COMMON_PORTS: readonly number[] = [80, 443]

/**
 * Finds a Service that is probably the same one under another name: it differs by a release prefix, it is unused and
 * shares a word with the name, or it is the only unused Service with the port.
 */
function renamedService(question: HostQuestion, local: readonly KnownService[]): KnownService | undefined {
  const { requested, client, port, isDefaultPort, isGuess, isUsed, isForFix } = question
  const hasPort = ({ object }: KnownService): boolean => object.spec?.ports?.some((one) => one?.port === port) === true
  const candidates = local.filter((service) => !client || !selectsWorkload(service, client))
  const stem = withoutRole(requested.name)

  const acceptsAnyPort = port === undefined || isDefaultPort
  const release = getOwn(client?.labels, APP_INSTANCE_LABEL) ?? getOwn(client?.labels, 'release')
  // `orders-db` may not be the missing `db` if it has clients of its own, unless `orders` is the release of this client.
  const isRenamed = (service: KnownService): boolean => {
    const name = withoutRole(service.name)
    if (name === stem || (release !== undefined && name === `${release}-${stem}`)) return true
    return name.endsWith(`-${stem}`) && !(isForFix && isUsed?.(service))
  }
  const prefixed = candidates.find((service) => isRenamed(service) && (acceptsAnyPort || hasPort(service)))
  if (prefixed || port === undefined) return prefixed

  const unused = candidates.filter((service) => hasPort(service) && !isUsed?.(service))
  const requestedWords = stem.split('-')
  const sharingWord = unused.find((service) =>
    withoutRole(service.name)
      .split('-')
      .some((word) => requestedWords.includes(word)),
  )
  const isIdentifiedByPort = !isGuess && unused.length === 1 && !COMMON_PORTS.includes(port)
  return sharingWord ?? (isIdentifiedByPort ? unused[0] : undefined)
}

/** The likeliest explanation. Undefined if nothing resembles the host. */
export function meantService(question: HostQuestion): MeantService | undefined {
  const { requested, client, services, workloads, isUnrelated } = question
  const local = services.filter(({ namespace }) => namespace === requested.namespace)
  const ofStatefulPod = serviceOfStatefulPod(question, local)
  if (ofStatefulPod) return ofStatefulPod
  const otherHost = ({ name, namespace }: KnownService, isCertain: boolean): MeantService => ({
    type: 'other-host',
    service: { name, namespace, hostname: requested.hostname },
    isCertain,
  })

  // The requested Service may exist although the host does not resolve, as with the incomplete suffix of `db.shop.svc.cluster`.
  // Otherwise the name may be misspelt, or the Service may be in another namespace.
  const named =
    local.find(({ name }) => name === requested.name) ??
    local.find(({ name }) => isMisspelling(name, requested.name)) ??
    services.find((service) => service.name === requested.name && !isUnrelated?.(service))
  if (named) return otherHost(named, true)

  // The host is the name of a workload, and not that of its Service.
  const workload = workloads.find(({ name }) => name === requested.name)
  const isClient = workload?.name === client?.name && workload?.namespace === client?.namespace
  if (workload && !isClient) {
    const selecting = local.find((service) => selectsWorkload(service, workload))
    return selecting
      ? otherHost(selecting, true)
      : { type: 'add-service', kind: workload.kind, workload: workload.name }
  }

  const renamed = renamedService(question, local)
  return renamed && otherHost(renamed, false)
}
