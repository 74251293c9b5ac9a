/**
 * Validation of IPAddresses and ServiceCIDRs.
 *
 * Upstream: pkg/apis/networking/validation/validation.go
 */
import { pathSegment } from '../../api/path-segment.ts'
import type { Problem } from '../../api/problem.ts'
import type { IPAddress, ParentReference, ServiceCIDR } from '../../api/types.generated.ts'
import { canonicalRange } from '../../api/validate/addresses.ts'
import { all, each, FINE, filled, itemsOf, like, need } from '../../api/validate/check.ts'
import { familyOfRange, isDualStack } from '../../api/validate/families.ts'
import { dnsSubdomain } from '../../api/validate/formats.ts'
import { unchanged } from '../../api/validate/immutable.ts'
import { internalForm } from '../../api/validate/internal-form.ts'
import { invalid, required } from '../../api/validate/problems.ts'

const parent = all<ParentReference>(
  filled('group', like(dnsSubdomain)),
  need('resource', like(pathSegment)),
  need('name', like(pathSegment)),
  filled('namespace', like(pathSegment)),
)

const PARENT = 'spec.parentRef'

export const validateIPAddress = ({ spec }: IPAddress): readonly Problem[] =>
  spec?.parentRef ? parent(spec.parentRef, PARENT) : [required(PARENT)]

export function validateIPAddressUpdate(address: IPAddress, old: IPAddress): readonly Problem[] {
  const now = address.spec?.parentRef
  const isSame = unchanged(PARENT, now, old.spec?.parentRef).length === 0
  const printed = now ? internalForm('ParentReference', now, 'networking.v1') : null
  return [...validateIPAddress(address), ...(isSame ? FINE : [invalid(PARENT, printed, 'field is immutable')])]
}

const RANGES = 'spec.cidrs'
const ONE_OF_EACH = 'may specify no more than one IP for each IP family, i.e 192.168.0.0/24 and 2001:db8::/64'

export function validateServiceRange({ spec }: ServiceCIDR): readonly Problem[] {
  const ranges = itemsOf(spec?.cidrs)
  if (ranges.length === 0) return [required(RANGES, 'at least one CIDR required')]
  if (ranges.length > 2) return [invalid(RANGES, { CIDRs: ranges }, 'may only hold up to 2 values')]
  const wrong = each(canonicalRange)(ranges, RANGES)
  const isDoubled = ranges.length === 2 && ranges.every(familyOfRange) && !isDualStack(ranges, familyOfRange)
  return isDoubled ? [...wrong, invalid(RANGES, ranges, ONE_OF_EACH)] : wrong
}

/** CIDRs are immutable, but one of the other family can be added. */
export function validateServiceRangeUpdate(object: ServiceCIDR, old: ServiceCIDR, door: string): readonly Problem[] {
  if (door === 'status') return FINE
  const [now, before] = [itemsOf(object.spec?.cidrs), itemsOf(old.spec?.cidrs)]
  const isJoined = before.length === 1 && now.length === 2
  if (now.length !== before.length && !isJoined)
    return [invalid(RANGES, object.spec?.cidrs ?? null, 'field is immutable')]
  const changed = before.flatMap((range, index) => unchanged(`${RANGES}[${index}]`, now[index], range))
  return isJoined && changed.length === 0 ? validateServiceRange(object) : changed
}
