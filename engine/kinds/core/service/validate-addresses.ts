/**
 * Validation of a Service's ClusterIPs and IP families, as far as it does not depend on the cluster's configuration.
 *
 * Upstream: pkg/apis/core/validation/validation.go (ValidateServiceClusterIPsRelatedFields)
 */
import type { Problem } from '../../../api/problem.ts'
import type { ServiceSpec } from '../../../api/types.generated.ts'
import { FINE, oneOf } from '../../../api/validate/check.ts'
import { familyOf, ip, isDualStack } from '../../../api/validate/families.ts'
import { duplicate, invalid, notSupported, required } from '../../../api/validate/problems.ts'
import { isExternalName, isHeadless } from './types.ts'

const ADDRESSES = 'spec.clusterIPs'
const FAMILIES: readonly string[] = ['IPv4', 'IPv6']

/** `clusterIP` must equal the first of `clusterIPs`. */
function inStep({ clusterIP, clusterIPs = [] }: ServiceSpec): readonly Problem[] {
  if (!clusterIP) {
    return clusterIPs.length === 0
      ? FINE
      : [invalid(ADDRESSES, clusterIPs, 'must be empty when `clusterIP` is not specified')]
  }
  if (clusterIPs.length === 0) return [required(ADDRESSES)]
  return clusterIPs[0] === clusterIP ? FINE : [invalid(ADDRESSES, clusterIPs, 'first value must match `clusterIP`')]
}

function families({ ipFamilies = [] }: ServiceSpec): readonly Problem[] {
  return ipFamilies.flatMap((family, index) => {
    const field = `spec.ipFamilies[${index}]`
    return [
      ...(FAMILIES.includes(family) ? FINE : [notSupported(field, family, FAMILIES)]),
      ...(ipFamilies.indexOf(family) < index ? [duplicate(field, family)] : FINE),
    ]
  })
}

const policy = ({ ipFamilyPolicy: value }: ServiceSpec): readonly Problem[] =>
  value === undefined ? FINE : oneOf('PreferDualStack', 'RequireDualStack', 'SingleStack')(value, 'spec.ipFamilyPolicy')

/** Either `None` alone, or IP addresses. */
function addresses({ clusterIPs = [] }: ServiceSpec): readonly Problem[] {
  if (clusterIPs[0] !== 'None') return clusterIPs.flatMap((address, index) => ip(address, `${ADDRESSES}[${index}]`))
  return clusterIPs.length > 1 ? [invalid(ADDRESSES, clusterIPs, "'None' must be the first and only value")] : FINE
}

function addressesFitFamilies(spec: ServiceSpec): readonly Problem[] {
  const { clusterIPs = [], ipFamilies = [] } = spec
  if (isHeadless(spec)) return FINE
  return clusterIPs.slice(0, ipFamilies.length).flatMap((address, index) => {
    const wanted = ipFamilies[index]
    if (!FAMILIES.includes(wanted ?? '')) return FINE
    const said = `expected an ${wanted} value as indicated by \`ipFamilies[${index}]\``
    return familyOf(address) === wanted ? FINE : [invalid(`${ADDRESSES}[${index}]`, address, said)]
  })
}

function notTooMany({ clusterIPs = [] }: ServiceSpec): readonly Problem[] {
  return clusterIPs.length > 2 ? [invalid(ADDRESSES, clusterIPs, 'may only hold up to 2 values')] : FINE
}

function onePerFamily({ clusterIPs = [] }: ServiceSpec): readonly Problem[] {
  return clusterIPs.length > 1 && !isDualStack(clusterIPs, familyOf)
    ? [invalid(ADDRESSES, clusterIPs, 'may specify no more than one IP for each IP family')]
    : FINE
}

export function addressProblems(spec: ServiceSpec): readonly Problem[] {
  if (isExternalName(spec)) return FINE
  const malformed = addresses(spec)
  const first = [...inStep(spec), ...families(spec), ...policy(spec), ...malformed, ...notTooMany(spec)]
  return malformed.length > 0 ? first : [...first, ...onePerFamily(spec), ...addressesFitFamilies(spec)]
}
