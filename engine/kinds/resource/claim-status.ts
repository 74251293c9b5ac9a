/**
 * Validation of a ResourceClaim's status: allocation, consumers and device statuses.
 *
 * Upstream: pkg/apis/resource/validation/validation.go (validateResourceClaimStatusUpdate)
 */
import { equalJson } from '../../api/equal.ts'
import type { Problem } from '../../api/problem.ts'
import type {
  AllocatedDeviceStatus,
  AllocationResult,
  DeviceAllocationConfiguration,
  DeviceRequestAllocationResult,
  NetworkDeviceData,
  ResourceClaim,
  ResourceClaimConsumerReference,
} from '../../api/types.generated.ts'
import { interfaceAddress } from '../../api/validate/addresses.ts'
import {
  all,
  at,
  type Check,
  each,
  FINE,
  fewBytes,
  fewItems,
  itemsOf,
  like,
  need,
  oneOf,
} from '../../api/validate/check.ts'
import { conditions } from '../../api/validate/conditions.ts'
import { dnsLabel } from '../../api/validate/formats.ts'
import { internalForm } from '../../api/validate/internal-form.ts'
import { forbidden, invalid } from '../../api/validate/problems.ts'
import { nodeSelector } from '../core/pod/validate-affinity.ts'
import { bindingConditions, configuration, distinct, driverName, namesIn, requestOf } from './requests.ts'
import { poolName } from './slice.ts'

/** Uses the messages of upstream's UUID library. */
const uniqueId: Check<string> = (text, path) => {
  const mistake = text.length === 36 ? 'invalid UUID format' : `invalid UUID length: ${text.length}`
  return /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i.test(text)
    ? FINE
    : [invalid(path, text, `error validating uid: ${mistake}`)]
}

/** The fields that identify a device. */
const named = all<Pick<AllocatedDeviceStatus, 'driver' | 'pool' | 'device' | 'shareID'>>(
  ({ driver }, path) => driverName(driver, `${path}.driver`),
  ({ pool }, path) => poolName(pool, `${path}.pool`),
  need('device', like(dnsLabel)),
  at('shareID', uniqueId),
)

type Mentioned = Check<string>

const result = (mentioned: Mentioned): Check<DeviceRequestAllocationResult> =>
  all<DeviceRequestAllocationResult>(
    ({ request = '' }, path) => mentioned(request, `${path}.request`),
    named,
    bindingConditions,
  )

const given = (mentioned: Mentioned): Check<DeviceAllocationConfiguration> =>
  all<DeviceAllocationConfiguration>(
    need('source', oneOf('FromClaim', 'FromClass')),
    at(
      'requests',
      distinct((name) => name, mentioned),
    ),
    configuration,
  )

const allocated = (mentioned: Mentioned): Check<AllocationResult> =>
  all<AllocationResult>(
    at('devices', all(at('results', each(result(mentioned))), at('config', each(given(mentioned))))),
    at('nodeSelector', nodeSelector),
  )

/** An allocation is validated when it is set, and is immutable afterward. */
function allocationProblems({ spec, status }: ResourceClaim, before: AllocationResult | undefined): readonly Problem[] {
  const { allocation } = status ?? {}
  const path = 'status.allocation'
  if (!allocation) return FINE
  if (!before) return allocated(requestOf(namesIn(itemsOf(spec.devices?.requests))))(allocation, path)
  if (equalJson(allocation, before)) return FINE
  return [invalid(path, internalForm('AllocationResult', allocation, 'resource.v1'), 'field is immutable')]
}

const consumer = all<ResourceClaimConsumerReference>(need('resource'), need('name'), need('uid'))

const UNALLOCATED = 'may not be specified when `allocated` is not set'
const GOING = 'new entries may not be added while `deallocationRequested` or `deletionTimestamp` are set'

function consumerProblems({ metadata, status }: ResourceClaim, { status: before }: ResourceClaim): readonly Problem[] {
  const path = 'status.reservedFor'
  const list = itemsOf(status?.reservedFor)
  const isNew = (one: ResourceClaimConsumerReference) =>
    !itemsOf(before?.reservedFor).some((other) => equalJson(other, one))
  return [
    ...distinct<ResourceClaimConsumerReference>(({ uid }) => uid, consumer)(list, path),
    ...(list.length > 0 && !status?.allocation ? [forbidden(path, UNALLOCATED)] : FINE),
    ...(status?.allocation && metadata.deletionTimestamp && list.some(isNew) ? [forbidden(path, GOING)] : FINE),
  ]
}

const network = all<NetworkDeviceData>(
  at('interfaceName', fewBytes(256)),
  at('hardwareAddress', fewBytes(128)),
  at(
    'ips',
    distinct((address) => address, interfaceAddress),
  ),
)

const MOST_CONDITIONS = 8

const device = (results: readonly DeviceRequestAllocationResult[]): Check<AllocatedDeviceStatus> =>
  all<AllocatedDeviceStatus>(
    named,
    ({ driver, pool, device, shareID }, path) => {
      const isThis = (other: DeviceRequestAllocationResult) =>
        other.driver === driver && other.pool === pool && other.device === device && other.shareID === shareID
      const shown = { Driver: driver, Pool: pool, Device: device, ShareID: shareID ?? '' }
      return results.some(isThis) ? FINE : [invalid(path, shown, 'must be an allocated device in the claim')]
    },
    at('conditions', all(fewItems(MOST_CONDITIONS), conditions)),
    at('networkData', network),
  )

export const claimStatus = (claim: ResourceClaim, old: ResourceClaim): readonly Problem[] => [
  ...allocationProblems(claim, old.status?.allocation),
  ...consumerProblems(claim, old),
  ...each(device(itemsOf(claim.status?.allocation?.devices?.results)))(
    itemsOf(claim.status?.devices),
    'status.devices',
  ),
]
