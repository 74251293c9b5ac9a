/**
 * The ClusterIP allocator. An IP is in use if an IPAddress object of that name exists, so finding a free one takes a
 * few lookups and no list.
 *
 * Upstream: pkg/registry/core/service/ipallocator
 */

import ipaddr from 'ipaddr.js'
import type { FieldError } from '../../../api/field-error.ts'
import type { KindContext } from '../../../api/kind.ts'
import type { KubeObject } from '../../../api/object.ts'
import type { IPFamily, Service, ServiceCIDR, ServiceSpec } from '../../../api/types.generated.ts'
import { internalFieldError, invalid } from '../../../api/validate/field-errors.ts'
import { familyOf, familyOfCidr } from '../../../api/validate/ip-families.ts'
import { IP_FAMILY_LABEL, IP_MANAGED_BY_LABEL } from '../../../api/well-known-names.ts'
import { contains, nth, parseCidr, parseIpv4 } from '../../../std/ipv4.ts'
import type { ClusterFamilies } from './ip-families.ts'
import { isHeadless, needsClusterIP } from './types.ts'

const ADDRESSES = 'ipaddresses.networking.k8s.io'
const SERVICE_CIDRS = 'servicecidrs.networking.k8s.io'

/** kubeadm's default, and the Service CIDR if no ServiceCIDR object exists. */
export const DEFAULT_SERVICE_SUBNET = '10.96.0.0/12'

/** The part of the default CIDR that is allocated first. Stored sessions and the lessons depend on these addresses. */
export const FIRST_BLOCK = '10.96.0.0/16'

const rangesOf = (context: KindContext): readonly string[] =>
  context.get<ServiceCIDR>(SERVICE_CIDRS, 'kubernetes')?.spec?.cidrs ?? [DEFAULT_SERVICE_SUBNET]

export const clusterFamilies = (context: KindContext): ClusterFamilies =>
  rangesOf(context).map((range) => familyOfCidr(range) as IPFamily)

/** A ServiceCIDR without a Ready condition counts as ready. */
const isReady = ({ metadata, status }: ServiceCIDR): boolean =>
  !metadata.deletionTimestamp && !status?.conditions?.some(({ type, status }) => type === 'Ready' && status !== 'True')

/** The CIDRs of a family that addresses can be allocated from, starting with the default one. */
function readyRanges(context: KindContext, family: IPFamily): readonly string[] {
  const primary = context.get<ServiceCIDR>(SERVICE_CIDRS, 'kubernetes')
  const others = context.list<ServiceCIDR>(SERVICE_CIDRS).filter(({ metadata }) => metadata.name !== 'kubernetes')
  return [
    ...(!primary || isReady(primary) ? rangesOf(context) : []),
    ...others.filter(isReady).flatMap(({ spec }) => spec?.cidrs ?? []),
  ]
    .filter((range) => familyOfCidr(range) === family)
    .map((range) =>
      context.isReplayingWith?.('small-service-range') && range === DEFAULT_SERVICE_SUBNET ? FIRST_BLOCK : range,
    )
}

export type Allocated<T> = { readonly value: T } | { readonly errors: readonly FieldError[] }

const isIPv6Range = (range: string): boolean => range.includes(':')

/** The address at an offset in a CIDR. */
function addressAt(range: string, offset: number): string {
  if (!isIPv6Range(range)) return nth(parseCidr(range), offset)
  const bytes = ipaddr.parseCIDR(range)[0].toByteArray()
  let rest = offset
  for (let i = bytes.length - 1; i >= 0 && rest > 0; i--) {
    rest += bytes[i]!
    bytes[i] = rest & 255
    rest = Math.floor(rest / 256)
  }
  return ipaddr.fromByteArray(bytes).toString()
}

const LARGEST_RANGE_BITS = 20

const sizeOf = (range: string): number =>
  2 ** Math.min((isIPv6Range(range) ? 128 : 32) - Number(range.split('/')[1]), LARGEST_RANGE_BITS)

/** The size of the lower band, which is reserved for static allocation. */
const reservedOf = (size: number): number => (size < 16 ? 0 : Math.min(Math.max(16, Math.floor(size / 16)), 256))

function freeAddress(range: string, context: KindContext, owner: string): string | undefined {
  const preferred = range === DEFAULT_SERVICE_SUBNET && freeAddress(FIRST_BLOCK, context, owner)
  if (preferred) return preferred
  const size = sizeOf(range)
  const reserved = reservedOf(size)
  const upper = size - reserved - 1
  const start = Math.floor(context.draw('service-address', owner) * upper)
  for (let i = 0; i < size - 2; i++) {
    const offset = i < upper ? reserved + ((start + i) % upper) : 1 + (i - upper)
    const address = addressAt(range, offset)
    if (offset > 0 && !context.get(ADDRESSES, address)) return address
  }
  return undefined
}

function notIn(address: string, range: string): boolean {
  if (familyOf(address) !== familyOfCidr(range)) return true
  return isIPv6Range(range)
    ? !ipaddr.IPv6.parse(address).match(ipaddr.IPv6.parseCIDR(range))
    : !contains(parseCidr(range), parseIpv4(address)!)
}

/** The network and broadcast addresses cannot be allocated. */
const isNetworkOrBroadcast = (address: string, range: string): boolean =>
  address === addressAt(range, 0) || (!isIPv6Range(range) && address === addressAt(range, sizeOf(range) - 1))

function checkRequestedIp(address: string, ranges: readonly string[], context: KindContext): string | undefined {
  const containing = ranges.filter((range) => !notIn(address, range))
  if (context.dryRun)
    return containing.length > 0
      ? undefined
      : `the provided IP (${address}) is not in the valid range. The range of valid IPs is ${ranges[0]}`
  if (containing.every((range) => isNetworkOrBroadcast(address, range)))
    return 'the provided network does not match the current range'
  return context.get(ADDRESSES, address) ? 'provided IP is already allocated' : undefined
}

function nextAddress(ranges: readonly string[], context: KindContext, owner: string): string | undefined {
  for (const range of ranges) {
    const address = context.dryRun ? addressAt(range, 0) : freeAddress(range, context, owner)
    if (address) return address
  }
  return undefined
}

/** Returns the `namespace/name` of the Service for which an address is allocated. */
export const ownerOf = ({ metadata }: KubeObject): string => `${metadata.namespace}/${metadata.name}`

/** Allocates one IP per family. Requested and already owned IPs are kept. */
export function allocateClusterIps(
  service: Service,
  spec: ServiceSpec,
  owned: readonly string[],
  context: KindContext,
): Allocated<ServiceSpec> {
  if (!needsClusterIP(spec)) return { value: spec }
  if (isHeadless(spec)) return { value: spec }
  const { clusterIPs = [], ipFamilies = [] } = spec
  const owner = ownerOf(service)
  const addresses: string[] = []
  for (const [index, family] of ipFamilies.entries()) {
    const requested = clusterIPs[index]
    const ranges = readyRanges(context, family)
    const error = requested && !owned.includes(requested) && checkRequestedIp(requested, ranges, context)
    if (error)
      return { errors: [invalid('spec.clusterIPs', clusterIPs, `failed to allocate IP ${requested}: ${error}`)] }
    const address = requested || nextAddress(ranges, context, `${owner} ${family}`)
    if (!address)
      return {
        errors: [
          internalFieldError(
            'spec.clusterIPs',
            `failed to allocate a serviceIP for Service "${service.metadata.name}": range is full`,
          ),
        ],
      }
    addresses.push(address)
  }
  return { value: { ...spec, clusterIP: addresses[0]!, clusterIPs: addresses } }
}

/** The IPAddress objects for a Service's ClusterIPs, which are stored together with it. */
export function ipAddressObjectsOf(service: Service): readonly KubeObject[] {
  const { clusterIPs = [], ipFamilies = [] } = service.spec ?? {}
  const { namespace, name } = service.metadata
  return clusterIPs
    .filter((address) => address !== 'None')
    .map((address, index) => ({
      apiVersion: 'networking.k8s.io/v1',
      kind: 'IPAddress',
      metadata: {
        name: address,
        labels: {
          [IP_FAMILY_LABEL]: ipFamilies[index] ?? 'IPv4',
          [IP_MANAGED_BY_LABEL]: 'ipallocator.k8s.io',
        },
      },
      spec: { parentRef: { resource: 'services', namespace, name } },
    })) as unknown as readonly KubeObject[]
}
