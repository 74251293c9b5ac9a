/**
 * Validation of Endpoints.
 *
 * Upstream: pkg/apis/core/validation/validation.go (ValidateEndpoints)
 */
import type { Problem } from '../../../api/problem.ts'
import type { EndpointAddress, EndpointPort, EndpointSubset, Endpoints } from '../../../api/types.generated.ts'
import { ordinaryIP } from '../../../api/validate/addresses.ts'
import { all, at, type Check, each, FINE, filled, like, need, oneOf } from '../../../api/validate/check.ts'
import { familyOf, ip } from '../../../api/validate/families.ts'
import { dnsLabel, dnsSubdomain, qualifiedName } from '../../../api/validate/formats.ts'
import { PROTOCOLS, portNumber } from '../../../api/validate/ports.ts'
import { invalid, required } from '../../../api/validate/problems.ts'

/** As upstream, checks both the syntax and that the IP is not a special address. */
const place: Check<string> = (text, path) => [
  ...ip(text, path),
  ...(familyOf(text) ? ordinaryIP(text, path) : [invalid(path, text, 'must be a valid IP address')]),
]

const address = all<EndpointAddress>(
  ({ ip: text = '' }, path) => place(text, `${path}.ip`),
  filled('hostname', like(dnsLabel)),
  at('nodeName', like(dnsSubdomain)),
)

const portRest = all<EndpointPort>(
  ({ port = 0 }, path) => portNumber(port, `${path}.port`),
  need('protocol', oneOf(...PROTOCOLS)),
  at('appProtocol', like(qualifiedName)),
)

/** A name is required if there are several ports. */
const portOf =
  (isOneOfMany: boolean): Check<EndpointPort> =>
  (port, path) => [
    ...(port.name ? like(dnsLabel)(port.name, `${path}.name`) : isOneOfMany ? [required(`${path}.name`)] : FINE),
    ...portRest(port, path),
  ]

const subset: Check<EndpointSubset> = ({ addresses = [], notReadyAddresses = [], ports = [] }, path) => [
  ...(addresses.length + notReadyAddresses.length > 0
    ? FINE
    : [required(path, 'must specify `addresses` or `notReadyAddresses`')]),
  ...each(address)(addresses, `${path}.addresses`),
  ...each(address)(notReadyAddresses, `${path}.notReadyAddresses`),
  ...each(portOf(ports.length > 1))(ports, `${path}.ports`),
]

export const validateEndpoints = ({ subsets = [] }: Endpoints): readonly Problem[] => each(subset)(subsets, 'subsets')
