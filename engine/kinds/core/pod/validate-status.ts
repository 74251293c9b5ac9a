/**
 * Validation of Pod status updates: container state transitions, IP addresses and allocated resources.
 *
 * Upstream: pkg/apis/core/validation/validation.go (ValidatePodStatusUpdate)
 */
import type { FieldError } from '../../../api/field-error.ts'
import type { Container, ContainerStatus, Pod, PodSpec, PodStatus } from '../../../api/types.generated.ts'
import { between, type Check, each, matchesFormat, NO_ERRORS, notNegative, oneOf } from '../../../api/validate/check.ts'
import { duplicate, forbidden, invalid, required } from '../../../api/validate/field-errors.ts'
import { dnsLabel, dnsSubdomain } from '../../../api/validate/formats.ts'
import { validateImmutableField } from '../../../api/validate/immutable.ts'
import { familyOf, ip, isDualStack } from '../../../api/validate/ip-families.ts'
import { labelKey } from '../../../api/validate/selectors.ts'

const SYSTEM_CONDITIONS = ['PodScheduled', 'Ready', 'Initialized']

const validateConditions = ({ conditions: list = [] }: PodStatus): readonly FieldError[] =>
  list.flatMap(({ type }, index) =>
    SYSTEM_CONDITIONS.includes(type) ? NO_ERRORS : labelKey(type, `status.conditions[${index}].Type`),
  )

function validateNominatedNode(
  { nominatedNodeName: after = '' }: PodStatus,
  { nominatedNodeName: before = '' }: PodStatus,
  { nodeName }: PodSpec,
): readonly FieldError[] {
  if (after === '' || after === before) return NO_ERRORS
  const path = 'status.nominatedNodeName'
  return [
    ...matchesFormat(dnsSubdomain)(after, path),
    ...(nodeName ? [forbidden(path, 'may not be set on pods that are already bound to a node')] : NO_ERRORS),
  ]
}

type MayRestart = (status: ContainerStatus) => boolean

const hasFailed = ({ state }: ContainerStatus): boolean => (state?.terminated?.exitCode ?? 0) !== 0

function mayRestart({ restartPolicy }: PodSpec): MayRestart {
  if (restartPolicy === 'Always') return () => true
  return (status) => restartPolicy === 'OnFailure' && hasFailed(status)
}

function validateTransitions(
  after: readonly ContainerStatus[] | undefined,
  before: readonly ContainerStatus[] | undefined,
  path: string,
  canRestart: MayRestart,
): readonly FieldError[] {
  return (before ?? []).flatMap((old, index) => {
    if (!old.state?.terminated || canRestart(old)) return NO_ERRORS
    const current = after?.find(({ name }) => name === old.name)
    return current && !current.state?.terminated
      ? [forbidden(`${path}[${index}].state`, 'may not be transitioned to non-terminated state')]
      : NO_ERRORS
  })
}

/** A container with its own `restartPolicy` may restart regardless of the Pod's. */
function mayContainerRestart(spec: PodSpec, list: 'containers' | 'initContainers'): MayRestart {
  const canRestart = mayRestart(spec)
  const own = new Set(
    (spec[list] ?? []).filter(({ restartPolicy }) => restartPolicy !== undefined).map(({ name }) => name),
  )
  return (status) => own.has(status.name) || canRestart(status)
}

function validateStateTransitions(after: PodStatus, before: PodStatus, spec: PodSpec): readonly FieldError[] {
  return [
    ...validateTransitions(
      after.containerStatuses,
      before.containerStatuses,
      'status.containerStatuses',
      mayContainerRestart(spec, 'containers'),
    ),
    ...validateTransitions(
      after.initContainerStatuses,
      before.initContainerStatuses,
      'status.initContainerStatuses',
      mayContainerRestart(spec, 'initContainers'),
    ),
    ...validateTransitions(
      after.ephemeralContainerStatuses,
      before.ephemeralContainerStatuses,
      'status.ephemeralContainerStatuses',
      () => false,
    ),
  ]
}

function validateClaims(
  { resourceClaimStatuses: list = [] }: PodStatus,
  { resourceClaims = [] }: PodSpec,
): readonly FieldError[] {
  const seen = new Set<string>()
  return list.flatMap(({ name, resourceClaimName }, index) => {
    const field = `status.resourceClaimStatuses[${index}].name`
    const isDuplicate = seen.has(name)
    seen.add(name)
    return [
      ...(resourceClaims.some((claim) => claim.name === name)
        ? NO_ERRORS
        : [invalid(field, name, 'must match the name of an entry in `spec.resourceClaims`')]),
      ...(isDuplicate ? [duplicate(field, name)] : NO_ERRORS),
      ...(resourceClaimName === undefined ? NO_ERRORS : matchesFormat(dnsSubdomain)(resourceClaimName, field)),
    ]
  })
}

interface Address {
  readonly ip?: string
}

/** At most one IP per family, without duplicates. */
function validateAddresses(list: readonly Address[], path: string): readonly FieldError[] {
  const texts = list.map((address) => address.ip ?? '')
  const errors = texts.flatMap((text, index) => ip(text, `${path}[${index}]`))
  if (texts.length < 2) return errors
  const badValue = list.map((address) => ({ IP: address.ip ?? '' }))
  const detail = 'may specify no more than one IP for each IP family'
  return [
    ...errors,
    ...(isDualStack(texts, familyOf) && texts.length === 2 ? NO_ERRORS : [invalid(path, badValue, detail)]),
    ...texts.flatMap((text, index) =>
      texts.indexOf(text) < index ? [duplicate(`${path}[${index}]`, badValue[index])] : NO_ERRORS,
    ),
  ]
}

const validateHostAddress = ({ hostIP = '', hostIPs = [] }: PodStatus): readonly FieldError[] =>
  hostIPs.length > 0 && hostIPs[0]!.ip !== hostIP
    ? [invalid('status.hostIPs[0].ip', hostIPs[0]!.ip, 'must be equal to `hostIP`')]
    : NO_ERRORS

type ContainerStatuses = readonly ContainerStatus[] | undefined

const validateUserId: Check<number> = between(0, 2 ** 32 - 1)

const validateGroupId: Check<number> = between(0, 2 ** 31 - 1)

/** Validates the Linux user and group IDs. */
function validateUsers(list: ContainerStatuses, path: string, { os }: PodSpec): readonly FieldError[] {
  return (list ?? []).flatMap(({ user }, index) => {
    const field = `${path}[${index}].user.linux`
    if (!user?.linux) return NO_ERRORS
    if (os?.name === 'windows') return [forbidden(field, 'cannot be set for a windows pod')]
    const { uid = 0, gid = 0, supplementalGroups = [] } = user.linux
    return [
      ...validateUserId(uid, `${field}.uid`),
      ...validateGroupId(gid, `${field}.gid`),
      ...each(validateGroupId)(supplementalGroups, `${field}.supplementalGroups`),
    ]
  })
}

type Allocated = NonNullable<ContainerStatus['allocatedResourcesStatus']>[number]

const UNKNOWN_CLAIM =
  "must match one of the container's resource claims as 'claim:<claimName>/<requestName>' when container.resources.claims[*].request is set or 'claim:<claimName>' when it is empty"

/** An allocated resource must be one that the container requests. */
function validateRequested({ name }: Allocated, { resources }: Container, path: string): readonly FieldError[] {
  const claims = (resources?.claims ?? []).map(
    (claim) => `claim:${claim.name}${claim.request ? `/${claim.request}` : ''}`,
  )
  const isClaim = name.startsWith('claim:')
  const requested = isClaim ? claims : Object.keys(resources?.requests ?? {})
  return requested.includes(name)
    ? NO_ERRORS
    : [invalid(`${path}.name`, name, isClaim ? UNKNOWN_CLAIM : "must match one of the container's resource requests")]
}

const validateResourceHealth = oneOf('Healthy', 'Unhealthy', 'Unknown')

function validateDevices({ resources = [] }: Allocated, path: string): readonly FieldError[] {
  const ids = resources.map(({ resourceID }) => resourceID)
  return resources.flatMap(({ health = '', resourceID }, index) => {
    const field = `${path}.resources[${index}]`
    const isDuplicate = ids.indexOf(resourceID) < index
    return [
      ...validateResourceHealth(health, `${field}.health`),
      ...(isDuplicate ? [duplicate(`${field}.resourceID`, resourceID)] : NO_ERRORS),
    ]
  })
}

const validateAllocatedResources = (
  list: ContainerStatuses,
  path: string,
  containers: readonly Container[] = [],
): readonly FieldError[] =>
  (list ?? []).flatMap(({ name, allocatedResourcesStatus = [] }, index) =>
    allocatedResourcesStatus.flatMap((resource, resourceIndex) => {
      const field = `${path}[${index}].allocatedResourcesStatus[${resourceIndex}]`
      const container = containers.find((item) => item.name === name)
      return [
        ...(container ? validateRequested(resource, container, field) : NO_ERRORS),
        ...validateDevices(resource, field),
      ]
    }),
  )

type Mapping = NonNullable<PodStatus['extendedResourceClaimStatus']>['requestMappings'][number]

const MAPPED = ['containerName', 'resourceName', 'requestName'] as const

const UNKNOWN_CONTAINER = 'must match the name of an entry in spec.initContainers.name or spec.containers.name'

const UNKNOWN_RESOURCE =
  'must match the extended resource name of an entry in spec.initContainers.resources.requests or spec.containers.resources.requests'

/** A mapping must refer to an extended resource that the container requests. */
function validateMappedResource(
  { containerName, resourceName }: Mapping,
  containers: readonly Container[],
  path: string,
) {
  const container = containers.find(({ name }) => name === containerName)
  if (!container) return [invalid(`${path}.containerName`, containerName ?? '', UNKNOWN_CONTAINER)]
  const isRequested = resourceName.includes('/') && container.resources?.requests?.[resourceName] !== undefined
  return isRequested ? NO_ERRORS : [invalid(`${path}.resourceName`, resourceName, UNKNOWN_RESOURCE)]
}

/** Mappings must be unique. */
function validateRequestMapping(
  list: readonly Mapping[],
  index: number,
  containers: readonly Container[],
  path: string,
) {
  const item = list[index]!
  const field = `${path}.requestMappings[${index}]`
  const isDuplicate = list.slice(0, index).some((other) => MAPPED.every((key) => other[key] === item[key]))
  return [
    ...validateMappedResource(item, containers, field),
    ...matchesFormat(dnsLabel)(item.requestName ?? '', `${path}.requestName`),
    ...(isDuplicate ? MAPPED.map((key) => duplicate(`${field}.${key}`, item[key])) : NO_ERRORS),
  ]
}

/** Validates the status of extended resources that are backed by DRA. */
function validateExtendedResourceClaimStatus(
  { extendedResourceClaimStatus: claim }: PodStatus,
  spec: PodSpec,
): readonly FieldError[] {
  if (!claim) return NO_ERRORS
  const path = 'status.extendedResourceClaimStatus'
  const { requestMappings: list = [], resourceClaimName: name } = claim
  const containers = [...(spec.initContainers ?? []), ...spec.containers]
  return [
    ...(list?.length ? NO_ERRORS : [required(`${path}.requestMappings`, 'at least one request mapping is required')]),
    ...(list ?? []).flatMap((_one, index) => validateRequestMapping(list, index, containers, path)),
    ...(name
      ? matchesFormat(dnsSubdomain)(name, `${path}.resourceClaimName`)
      : [required(`${path}.resourceClaimName`)]),
  ]
}

const validateNoAllocatedResources = ({ ephemeralContainerStatuses: list = [] }: PodStatus): readonly FieldError[] =>
  list.flatMap(({ allocatedResourcesStatus }, index) =>
    allocatedResourcesStatus?.length
      ? [
          forbidden(
            `status.ephemeralContainerStatuses[${index}].allocatedResourcesStatus`,
            'must not be specified in container status',
          ),
        ]
      : NO_ERRORS,
  )

export function validatePodStatus(pod: Pod, old: Pod): readonly FieldError[] {
  const after = pod.status ?? {}
  const before = old.status ?? {}
  if (after === before) return NO_ERRORS
  const spec = old.spec ?? { containers: [] }
  return [
    ...validateConditions(after),
    ...validateNominatedNode(after, before, spec),
    ...notNegative(after.observedGeneration ?? 0, 'status.observedGeneration'),
    ...validateImmutableField('status.qosClass', after.qosClass, before.qosClass),
    ...validateStateTransitions(after, before, spec),
    ...validateClaims(after, spec),
    ...validateExtendedResourceClaimStatus(after, spec),
    ...validateAddresses(after.podIPs ?? [], 'status.podIPs'),
    ...validateHostAddress(after),
    ...validateAddresses(after.hostIPs ?? [], 'status.hostIPs'),
    ...validateUsers(after.containerStatuses, 'status.containerStatuses', spec),
    ...validateUsers(after.initContainerStatuses, 'status.initContainerStatuses', spec),
    ...validateUsers(after.ephemeralContainerStatuses, 'status.ephemeralContainerStatuses', spec),
    ...validateAllocatedResources(after.containerStatuses, 'status.containerStatuses', spec.containers),
    ...validateAllocatedResources(after.initContainerStatuses, 'status.initContainerStatuses', spec.initContainers),
    ...validateNoAllocatedResources(after),
  ]
}
