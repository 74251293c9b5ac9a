/**
 * Validation of Pod status updates: container state transitions, IP addresses and allocated resources.
 *
 * Upstream: pkg/apis/core/validation/validation.go (ValidatePodStatusUpdate)
 */
import type { Problem } from '../../../api/problem.ts'
import type { Container, ContainerStatus, Pod, PodSpec, PodStatus } from '../../../api/types.generated.ts'
import { between, type Check, each, FINE, like, notNegative, oneOf } from '../../../api/validate/check.ts'
import { familyOf, ip, isDualStack } from '../../../api/validate/families.ts'
import { dnsLabel, dnsSubdomain } from '../../../api/validate/formats.ts'
import { unchanged } from '../../../api/validate/immutable.ts'
import { duplicate, forbidden, invalid, required } from '../../../api/validate/problems.ts'
import { labelKey } from '../../../api/validate/selectors.ts'

const OWN_CONDITIONS = ['PodScheduled', 'Ready', 'Initialized']

const conditions = ({ conditions: list = [] }: PodStatus): readonly Problem[] =>
  list.flatMap(({ type }, index) =>
    OWN_CONDITIONS.includes(type) ? FINE : labelKey(type, `status.conditions[${index}].Type`),
  )

function nominated({ nominatedNodeName: now = '' }: PodStatus, { nominatedNodeName: before = '' }: PodStatus) {
  return now === '' || now === before ? FINE : like(dnsSubdomain)(now, 'status.nominatedNodeName')
}

type MayRestart = (status: ContainerStatus) => boolean

const hasFailed = ({ state }: ContainerStatus): boolean => (state?.terminated?.exitCode ?? 0) !== 0

function mayRestart({ restartPolicy }: PodSpec): MayRestart {
  if (restartPolicy === 'Always') return () => true
  return (status) => restartPolicy === 'OnFailure' && hasFailed(status)
}

function transitions(
  now: readonly ContainerStatus[] | undefined,
  before: readonly ContainerStatus[] | undefined,
  path: string,
  may: MayRestart,
): readonly Problem[] {
  return (before ?? []).flatMap((old, index) => {
    if (!old.state?.terminated || may(old)) return FINE
    const again = now?.find(({ name }) => name === old.name)
    return again && !again.state?.terminated
      ? [forbidden(`${path}[${index}].state`, 'may not be transitioned to non-terminated state')]
      : FINE
  })
}

/** A container with its own `restartPolicy` may restart regardless of the Pod's. */
function mayContainerRestart(spec: PodSpec, list: 'containers' | 'initContainers'): MayRestart {
  const may = mayRestart(spec)
  const own = new Set(
    (spec[list] ?? []).filter(({ restartPolicy }) => restartPolicy !== undefined).map(({ name }) => name),
  )
  return (status) => own.has(status.name) || may(status)
}

function endings(now: PodStatus, before: PodStatus, spec: PodSpec): readonly Problem[] {
  return [
    ...transitions(
      now.containerStatuses,
      before.containerStatuses,
      'status.containerStatuses',
      mayContainerRestart(spec, 'containers'),
    ),
    ...transitions(
      now.initContainerStatuses,
      before.initContainerStatuses,
      'status.initContainerStatuses',
      mayContainerRestart(spec, 'initContainers'),
    ),
    ...transitions(
      now.ephemeralContainerStatuses,
      before.ephemeralContainerStatuses,
      'status.ephemeralContainerStatuses',
      () => false,
    ),
  ]
}

function claims({ resourceClaimStatuses: list = [] }: PodStatus, { resourceClaims = [] }: PodSpec): readonly Problem[] {
  const taken = new Set<string>()
  return list.flatMap(({ name, resourceClaimName }, index) => {
    const field = `status.resourceClaimStatuses[${index}].name`
    const twice = taken.has(name)
    taken.add(name)
    return [
      ...(resourceClaims.some((claim) => claim.name === name)
        ? FINE
        : [invalid(field, name, 'must match the name of an entry in `spec.resourceClaims`')]),
      ...(twice ? [duplicate(field, name)] : FINE),
      ...(resourceClaimName === undefined ? FINE : like(dnsSubdomain)(resourceClaimName, field)),
    ]
  })
}

interface Address {
  readonly ip?: string
}

/** At most one IP per family, without duplicates. */
function addresses(list: readonly Address[], path: string): readonly Problem[] {
  const texts = list.map((address) => address.ip ?? '')
  const wrong = texts.flatMap((text, index) => ip(text, `${path}[${index}]`))
  if (texts.length < 2) return wrong
  const shown = list.map((address) => ({ IP: address.ip ?? '' }))
  const said = 'may specify no more than one IP for each IP family'
  return [
    ...wrong,
    ...(isDualStack(texts, familyOf) && texts.length === 2 ? FINE : [invalid(path, shown, said)]),
    ...texts.flatMap((text, index) =>
      texts.indexOf(text) < index ? [duplicate(`${path}[${index}]`, shown[index])] : FINE,
    ),
  ]
}

const hostAddress = ({ hostIP = '', hostIPs = [] }: PodStatus): readonly Problem[] =>
  hostIPs.length > 0 && hostIPs[0]!.ip !== hostIP
    ? [invalid('status.hostIPs[0].ip', hostIPs[0]!.ip, 'must be equal to `hostIP`')]
    : FINE

type Seen = readonly ContainerStatus[] | undefined

const userId: Check<number> = between(0, 2147483647)

/** Validates the Linux user and group IDs. */
function users(list: Seen, path: string, { os }: PodSpec): readonly Problem[] {
  return (list ?? []).flatMap(({ user }, index) => {
    const field = `${path}[${index}].user.linux`
    if (!user?.linux) return FINE
    if (os?.name === 'windows') return [forbidden(field, 'cannot be set for a windows pod')]
    const { uid = 0, gid = 0, supplementalGroups = [] } = user.linux
    return [
      ...userId(uid, `${field}.uid`),
      ...userId(gid, `${field}.gid`),
      ...each(userId)(supplementalGroups, `${field}.supplementalGroups`),
    ]
  })
}

type Allocated = NonNullable<ContainerStatus['allocatedResourcesStatus']>[number]

const OF_CLAIMS =
  "must match one of the container's resource claims in a format 'claim:<claimName>/<request>' or 'claim:<claimName>' if request is empty"

/** An allocated resource must be one that the container requests. */
function askedFor({ name }: Allocated, { resources }: Container, path: string): readonly Problem[] {
  const claims = (resources?.claims ?? []).map(
    (claim) => `claim:${claim.name}${claim.request ? `/${claim.request}` : ''}`,
  )
  const isClaim = name.startsWith('claim:')
  const asked = isClaim ? claims : Object.keys(resources?.requests ?? {})
  return asked.includes(name)
    ? FINE
    : [invalid(`${path}.name`, name, isClaim ? OF_CLAIMS : "must match one of the container's resource requests")]
}

const healthOf = oneOf('Healthy', 'Unhealthy', 'Unknown')

function devices({ resources = [] }: Allocated, path: string): readonly Problem[] {
  const ids = resources.map(({ resourceID }) => resourceID)
  return resources.flatMap(({ health = '', resourceID }, index) => {
    const field = `${path}.resources[${index}]`
    const twice = ids.indexOf(resourceID) < index
    return [...healthOf(health, `${field}.health`), ...(twice ? [duplicate(`${field}.resourceID`, resourceID)] : FINE)]
  })
}

const allocated = (list: Seen, path: string, containers: readonly Container[] = []): readonly Problem[] =>
  (list ?? []).flatMap(({ name, allocatedResourcesStatus = [] }, index) =>
    allocatedResourcesStatus.flatMap((given, at) => {
      const field = `${path}[${index}].allocatedResourcesStatus[${at}]`
      const container = containers.find((one) => one.name === name)
      return [...(container ? askedFor(given, container, field) : FINE), ...devices(given, field)]
    }),
  )

type Mapping = NonNullable<PodStatus['extendedResourceClaimStatus']>['requestMappings'][number]

const MAPPED = ['containerName', 'resourceName', 'requestName'] as const

const SAID_OF_NAMES = 'must match the name of an entry in spec.initContainers.name or spec.containers.name'

const SAID_OF_REQUESTS =
  'must match the extended resource name of an entry in spec.initContainers.resources.requests or spec.containers.resources.requests'

/** A mapping must refer to an extended resource that the container requests. */
function asked({ containerName, resourceName }: Mapping, containers: readonly Container[], path: string) {
  const container = containers.find(({ name }) => name === containerName)
  if (!container) return [invalid(`${path}.containerName`, containerName ?? '', SAID_OF_NAMES)]
  const isAsked = resourceName.includes('/') && container.resources?.requests?.[resourceName] !== undefined
  return isAsked ? FINE : [invalid(`${path}.resourceName`, resourceName, SAID_OF_REQUESTS)]
}

/** Mappings must be unique. */
function mapping(list: readonly Mapping[], index: number, containers: readonly Container[], path: string) {
  const one = list[index]!
  const field = `${path}.requestMappings[${index}]`
  const twice = list.slice(0, index).some((other) => MAPPED.every((key) => other[key] === one[key]))
  return [
    ...asked(one, containers, field),
    ...like(dnsLabel)(one.requestName ?? '', `${path}.requestName`),
    ...(twice ? MAPPED.map((key) => duplicate(`${field}.${key}`, one[key])) : FINE),
  ]
}

/** Validates the status of extended resources that are backed by DRA. */
function extended({ extendedResourceClaimStatus: claim }: PodStatus, spec: PodSpec): readonly Problem[] {
  if (!claim) return FINE
  const path = 'status.extendedResourceClaimStatus'
  const { requestMappings: list = [], resourceClaimName: name } = claim
  const containers = [...(spec.initContainers ?? []), ...spec.containers]
  return [
    ...(list?.length ? FINE : [required(`${path}.requestMappings`, 'at least one request mapping is required')]),
    ...(list ?? []).flatMap((_one, index) => mapping(list, index, containers, path)),
    ...(name ? like(dnsSubdomain)(name, `${path}.resourceClaimName`) : [required(`${path}.resourceClaimName`)]),
  ]
}

const noAllocated = ({ ephemeralContainerStatuses: list = [] }: PodStatus): readonly Problem[] =>
  list.flatMap(({ allocatedResourcesStatus }, index) =>
    allocatedResourcesStatus?.length
      ? [
          forbidden(
            `status.ephemeralContainerStatuses[${index}].allocatedResourcesStatus`,
            'must not be specified in container status',
          ),
        ]
      : FINE,
  )

export function validatePodStatus(pod: Pod, old: Pod): readonly Problem[] {
  const [now, before] = [pod.status ?? {}, old.status ?? {}]
  if (now === before) return FINE
  const spec = old.spec ?? { containers: [] }
  return [
    ...conditions(now),
    ...nominated(now, before),
    ...notNegative(now.observedGeneration ?? 0, 'status.observedGeneration'),
    ...unchanged('status.qosClass', now.qosClass, before.qosClass),
    ...endings(now, before, spec),
    ...claims(now, spec),
    ...extended(now, spec),
    ...addresses(now.podIPs ?? [], 'status.podIPs'),
    ...hostAddress(now),
    ...addresses(now.hostIPs ?? [], 'status.hostIPs'),
    ...users(now.containerStatuses, 'status.containerStatuses', spec),
    ...users(now.initContainerStatuses, 'status.initContainerStatuses', spec),
    ...users(now.ephemeralContainerStatuses, 'status.ephemeralContainerStatuses', spec),
    ...allocated(now.containerStatuses, 'status.containerStatuses', spec.containers),
    ...allocated(now.initContainerStatuses, 'status.initContainerStatuses', spec.initContainers),
    ...noAllocated(now),
  ]
}
