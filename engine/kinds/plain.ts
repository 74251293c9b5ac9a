/**
 * Partial strategies for kinds without a folder of their own, such as CSIDriver, ResourceClaim, FlowSchema,
 * CertificateSigningRequest and APIService. They extend the generic strategy with defaults, validation and table
 * columns.
 *
 * Upstream: pkg/printers/internalversion/printers.go, pkg/apis/<group>/v1/defaults.go
 */

import { equalJson } from '../api/equal.ts'
import { every, type Fill, filling, withField } from '../api/filling.ts'
import type { AnyStrategy, Cell, Column, KindContext } from '../api/kind.ts'
import type { KubeObject, ResourceName } from '../api/object.ts'
import { pathSegment } from '../api/path-segment.ts'
import type { Problem } from '../api/problem.ts'
import type {
  APIService,
  CertificateSigningRequest,
  CSIDriver,
  CSIDriverSpec,
  CSINode,
  DeviceClaim,
  DeviceRequest,
  DeviceSubRequest,
  DeviceToleration,
  ExactDeviceRequest,
  FlowSchema,
  FlowSchemaSpec,
  LimitedPriorityLevelConfiguration,
  LimitResponse,
  PriorityLevelConfiguration,
  PriorityLevelConfigurationSpec,
  QueuingConfiguration,
  ResourceClaim,
  ResourceClaimSpec,
  ResourceClaimTemplate,
  ResourceClaimTemplateSpec,
  ResourceSlice,
  ServiceCIDR,
  VolumeAttachment,
  VolumeAttributesClass,
} from '../api/types.generated.ts'
import { longName } from '../api/validate/formats.ts'
import { humanDuration } from '../std/human-duration.ts'
import { timestamp } from '../std/time.ts'
import { validateAPIService, validateAPIServiceStatus } from './apiregistration/validate.ts'
import { validateSigningRequest, validateSigningRequestUpdate } from './certificates/validate.ts'
import { AGE, age, integer, NAME, NONE, text, truth, UNSET } from './columns.ts'
import { storage } from './core/persistentvolume/kind.ts'
import { counted, specChanged } from './doors.ts'
import { observed, validateFlowSchema, validatePriorityLevel } from './flowcontrol/validate.ts'
import { ipAddressRules } from './networking/ipaddress/kind.ts'
import { validateServiceRange, validateServiceRangeUpdate } from './networking/validate-addresses.ts'
import { preparedSlice, validateSlice, validateSliceUpdate } from './resource/slice.ts'
import {
  claimAccess,
  templateAccess,
  validateClaim,
  validateClaimUpdate,
  validateClass,
  validateTemplate,
  validateTemplateUpdate,
} from './resource/validate.ts'
import { STATUS_ALONE } from './status-alone.ts'
import {
  validateAttachment,
  validateAttachmentUpdate,
  validateAttributes,
  validateAttributesUpdate,
  validateCapacity,
  validateCapacityUpdate,
  validateDriver,
  validateDriverUpdate,
  validateNodeDrivers,
  validateNodeDriversUpdate,
} from './storage/validate.ts'

/** Builds a table with these columns between Name and Age. */
const shown = <T extends KubeObject>(columns: readonly Column[], cells: (object: T) => readonly Cell[]) => ({
  columns: [NAME, ...columns, AGE],
  row: (object: T, nowUnix: number): readonly Cell[] => [
    object.metadata.name,
    ...cells(object),
    age(object.metadata.creationTimestamp, nowUnix),
  ],
})

const BY_NAME = shown<KubeObject>([], () => [])

const conditionOf = (
  list: readonly { readonly type?: string; readonly status?: string }[] | undefined,
  type: string,
): string | undefined => list?.find((condition) => condition.type === type)?.status

/** A status update does not validate the spec. */
const throughSpec =
  <T>(check: (object: T) => readonly Problem[], ofStatus: (object: T) => readonly Problem[] = () => []) =>
  (object: T, _old: T, door: string): readonly Problem[] =>
    door === 'status' ? ofStatus(object) : check(object)

const csiDriver = {
  withoutDisabled: filling<CSIDriver>(
    {},
    { spec: (spec) => withField(spec, 'preventPodSchedulingIfMissing', undefined) },
  ),
  prepareUpdate: (driver: CSIDriver, old: CSIDriver) => counted(driver, old, specChanged(driver, old)),
  validate: validateDriver,
  validateUpdate: validateDriverUpdate,
  defaults: filling<CSIDriver>(
    {},
    {
      spec: filling<CSIDriverSpec>({
        attachRequired: true,
        podInfoOnMount: false,
        storageCapacity: false,
        fsGroupPolicy: 'ReadWriteOnceWithFSType',
        volumeLifecycleModes: ['Persistent'],
        requiresRepublish: false,
        seLinuxMount: false,
      }),
    },
  ),
  warnings: ({ spec }: CSIDriver, old: CSIDriver | undefined) =>
    spec.tokenRequests?.length &&
    spec.serviceAccountTokenInSecrets === undefined &&
    !equalJson(spec.tokenRequests, old?.spec.tokenRequests)
      ? [
          'spec.serviceAccountTokenInSecrets is unset; if supported by this CSI driver, set to true to prevent possible logging of tokens in volume attributes',
        ]
      : [],
  ...shown<CSIDriver>(
    [
      truth('AttachRequired'),
      truth('PodInfoOnMount'),
      truth('StorageCapacity'),
      text('TokenRequests'),
      truth('RequiresRepublish'),
      text('Modes'),
    ],
    ({ spec }) => [
      spec.attachRequired ?? true,
      spec.podInfoOnMount ?? false,
      spec.storageCapacity ?? false,
      spec.tokenRequests?.map(({ audience }) => audience).join(',') || UNSET,
      spec.requiresRepublish ?? false,
      (spec.volumeLifecycleModes ?? []).join(',') || NONE,
    ],
  ),
}

const csiNode = {
  validate: validateNodeDrivers,
  validateUpdate: validateNodeDriversUpdate,
  ...shown<CSINode>([integer('Drivers')], ({ spec }) => [spec.drivers?.length ?? 0]),
}

const serviceRange = {
  ...STATUS_ALONE,
  validate: validateServiceRange,
  validateUpdate: validateServiceRangeUpdate,
  ...shown<ServiceCIDR>([text('CIDRs')], ({ spec }) => [(spec?.cidrs ?? []).join(',')]),
}

const volumeAttachment = {
  ...STATUS_ALONE,
  defaults: filling<VolumeAttachment>(
    {},
    { spec: filling({}, { source: filling({}, { inlineVolumeSpec: filling({}, storage) }) }) },
  ),
  validate: validateAttachment,
  validateUpdate: validateAttachmentUpdate,
  prepareCreate: (object: VolumeAttachment) => ({ ...object, status: { attached: false } }),
  ...shown<VolumeAttachment>(
    [{ ...text('Attacher'), format: 'name' }, text('PV'), text('Node'), truth('Attached')],
    ({ spec, status }) => [
      spec.attacher,
      spec.source.persistentVolumeName ?? '',
      spec.nodeName,
      status?.attached ?? false,
    ],
  ),
}

const KEPT_WHILE_USED = 'kubernetes.io/vac-protection'

const volumeAttributesClass = {
  prepareCreate: (object: VolumeAttributesClass) => {
    const { finalizers = [] } = object.metadata
    if (finalizers.includes(KEPT_WHILE_USED)) return object
    return { ...object, metadata: { ...object.metadata, finalizers: [...finalizers, KEPT_WHILE_USED] } }
  },
  validate: validateAttributes,
  validateUpdate: validateAttributesUpdate,
  ...shown<VolumeAttributesClass>([text('DriverName')], ({ driverName }) => [driverName]),
}

const toleration = filling<DeviceToleration>({ operator: 'Equal' })

const deviceRequest = filling<ExactDeviceRequest>(
  { allocationMode: 'ExactCount', count: ({ allocationMode }) => (allocationMode === 'ExactCount' ? 1 : undefined) },
  { tolerations: every(toleration) },
)

const claimSpec = filling<ResourceClaimSpec>(
  {},
  {
    devices: filling<DeviceClaim>(
      {},
      {
        requests: every(
          filling<DeviceRequest>(
            {},
            {
              exactly: deviceRequest,
              firstAvailable: every(deviceRequest as unknown as Fill<DeviceSubRequest>),
            },
          ),
        ),
      },
    ),
  },
)

const resourceClaim = {
  ...STATUS_ALONE,
  validateFirst: claimAccess,
  validate: validateClaim,
  validateUpdate: validateClaimUpdate,
  defaults: filling<ResourceClaim>({}, { spec: claimSpec }),
  ...shown<ResourceClaim>([text('State')], (claim) => [claimState(claim)]),
}

const resourceClaimTemplate = {
  validateFirst: templateAccess,
  validate: validateTemplate,
  validateUpdate: validateTemplateUpdate,
  defaults: filling<ResourceClaimTemplate>({}, { spec: filling<ResourceClaimTemplateSpec>({}, { spec: claimSpec }) }),
  ...BY_NAME,
}

/** The STATE column of a ResourceClaim. */
function claimState({ metadata, status }: ResourceClaim): string {
  return [
    ...(metadata.deletionTimestamp ? ['deleted'] : []),
    ...(status?.allocation ? ['allocated'] : metadata.deletionTimestamp ? [] : ['pending']),
    ...(status?.reservedFor?.length ? ['reserved'] : []),
  ].join(',')
}

const resourceSlice = {
  prepareCreate: (slice: ResourceSlice, { now }: KindContext) => preparedSlice(slice, timestamp(now)),
  prepareUpdate: (slice: ResourceSlice, old: ResourceSlice, _door: string, { now }: KindContext) =>
    counted(preparedSlice(slice, timestamp(now)), old, specChanged(slice, old)),
  validate: validateSlice,
  validateUpdate: validateSliceUpdate,
  warnings: ({ spec: { driver } }: ResourceSlice) =>
    driver === driver.toLowerCase()
      ? []
      : [`spec.driver: driver names should be lowercase; ${JSON.stringify(driver)} contains uppercase characters`],
  fields: {
    'spec.nodeName': ({ spec }: ResourceSlice) => spec.nodeName ?? '',
    'spec.driver': ({ spec }: ResourceSlice) => spec.driver,
  },
  ...shown<ResourceSlice>([text('Node'), text('Driver'), text('Pool')], ({ spec }) => [
    spec.nodeName ?? '',
    spec.driver,
    spec.pool.name,
  ]),
}

const withPrecedence: Fill<FlowSchemaSpec> = (spec) =>
  spec.matchingPrecedence ? spec : { ...spec, matchingPrecedence: 1000 }

const flowSchema = {
  ...STATUS_ALONE,
  validate: validateFlowSchema,
  validateUpdate: throughSpec(validateFlowSchema, observed),
  defaults: filling<FlowSchema>({}, { spec: withPrecedence }),
  columns: [
    NAME,
    text('PriorityLevel'),
    text('MatchingPrecedence'),
    text('DistinguisherMethod'),
    AGE,
    text('MissingPL'),
  ],
  row: ({ metadata, spec, status }: FlowSchema, nowUnix: number): readonly Cell[] => [
    metadata.name,
    spec?.priorityLevelConfiguration.name ?? '',
    spec?.matchingPrecedence ?? 0,
    spec?.distinguisherMethod?.type ?? NONE,
    age(metadata.creationTimestamp, nowUnix),
    conditionOf(status?.conditions, 'Dangling') ?? '?',
  ],
  rowOrder: (one: FlowSchema, other: FlowSchema): number =>
    one.spec.matchingPrecedence! - other.spec.matchingPrecedence!,
}

/** Zero counts as unset. */
const queuing: Fill<QueuingConfiguration> = (given) => ({
  ...given,
  queues: given.queues || 64,
  handSize: given.handSize || 8,
  queueLengthLimit: given.queueLengthLimit || 50,
})

const priorityLevel = {
  ...STATUS_ALONE,
  validate: validatePriorityLevel,
  validateUpdate: throughSpec(validatePriorityLevel, observed),
  defaults: filling<PriorityLevelConfiguration>(
    {},
    {
      spec: filling<PriorityLevelConfigurationSpec>(
        {},
        {
          limited: filling<LimitedPriorityLevelConfiguration>(
            { nominalConcurrencyShares: 30, lendablePercent: 0 },
            { limitResponse: filling<LimitResponse>({}, { queuing }) },
          ),
        },
      ),
    },
  ),
  ...shown<PriorityLevelConfiguration>(
    ['Type', 'NominalConcurrencyShares', 'Queues', 'HandSize', 'QueueLengthLimit'].map(text),
    ({ spec }) => {
      const queues = spec?.limited?.limitResponse?.queuing
      return [
        spec?.type ?? '',
        spec?.limited?.nominalConcurrencyShares ?? NONE,
        queues?.queues ?? NONE,
        queues?.handSize ?? NONE,
        queues?.queueLengthLimit ?? NONE,
      ]
    },
  ),
}

/** The CONDITION column of a CertificateSigningRequest, such as `Approved,Issued`. */
export function requestState({ status }: CertificateSigningRequest): string {
  const said = (status?.conditions ?? []).map(({ type }) => type)
  const decision = said.includes('Denied') ? 'Denied' : said.includes('Approved') ? 'Approved' : 'Pending'
  return [decision, ...(said.includes('Failed') ? ['Failed'] : []), ...(status?.certificate ? ['Issued'] : [])].join(
    ',',
  )
}

/** Fills in missing condition timestamps. */
function withTimes(object: CertificateSigningRequest, now: string): CertificateSigningRequest {
  const { conditions } = object.status ?? {}
  if (!conditions?.some((one) => !one.lastUpdateTime || !one.lastTransitionTime)) return object
  const timed = conditions.map((one) => ({
    ...one,
    lastUpdateTime: one.lastUpdateTime || now,
    lastTransitionTime: one.lastTransitionTime || now,
  }))
  return { ...object, status: { ...object.status, conditions: timed } }
}

/** Overwrites the requester fields with the authenticated user. */
function withAuthor(object: CertificateSigningRequest, { user }: KindContext): CertificateSigningRequest {
  const { username: _name, uid: _uid, groups: _groups, extra: _extra, ...spec } = object.spec
  const { name, uid, groups, extra } = user
  return {
    ...object,
    spec: {
      ...spec,
      username: name,
      ...(uid && { uid }),
      ...(groups?.length && { groups }),
      ...(extra && Object.keys(extra).length > 0 && { extra }),
    },
  }
}

/** The spec of a CertificateSigningRequest is immutable. */
const signingRequest = {
  nameFormat: pathSegment,
  prepareUpdate: (
    object: CertificateSigningRequest,
    old: CertificateSigningRequest,
    _door: string,
    { now }: KindContext,
  ) => withTimes({ ...object, spec: old.spec }, timestamp(now)),
  validate: validateSigningRequest,
  validateUpdate: validateSigningRequestUpdate,
  prepareCreate: withAuthor,
  fields: { 'spec.signerName': ({ spec }: CertificateSigningRequest) => spec.signerName },
  columns: [NAME, AGE, ...['SignerName', 'Requestor', 'RequestedDuration', 'Condition'].map(text)],
  row: (object: CertificateSigningRequest, nowUnix: number): readonly Cell[] => [
    object.metadata.name,
    age(object.metadata.creationTimestamp, nowUnix),
    object.spec.signerName || NONE,
    object.spec.username ?? '',
    object.spec.expirationSeconds === undefined ? NONE : humanDuration(object.spec.expirationSeconds * 1000),
    requestState(object),
  ],
}

const availableText = (condition: { readonly status?: string; readonly reason?: string } | undefined): string => {
  const { status = 'Unknown', reason } = condition ?? {}
  return status !== 'True' && reason ? `${status} (${reason})` : status
}

/** A local APIService is always available. */
const apiService = {
  ...STATUS_ALONE,
  defaults: filling<APIService>({}, { spec: filling({}, { service: filling({ port: 443 }) }) }),
  nameFormat: pathSegment,
  plainFinalizers: true,
  validate: validateAPIService,
  validateUpdate: throughSpec(validateAPIService, validateAPIServiceStatus),
  prepareCreate: (object: APIService, { now }: KindContext) => ({
    ...object,
    status: object.spec?.service
      ? {}
      : {
          conditions: [
            {
              type: 'Available',
              status: 'True',
              lastTransitionTime: timestamp(now),
              reason: 'Local',
              message: 'Local APIServices are always available',
            },
          ],
        },
  }),
  ...shown<APIService>([text('Service'), text('Available')], ({ spec, status }) => [
    spec?.service ? `${spec.service.namespace}/${spec.service.name}` : 'Local',
    availableText(status?.conditions?.find(({ type }) => type === 'Available')),
  ]),
}

const PLAIN_KINDS: Readonly<Record<ResourceName, object>> = {
  'csidrivers.storage.k8s.io': csiDriver,
  'csinodes.storage.k8s.io': csiNode,
  'csistoragecapacities.storage.k8s.io': { validate: validateCapacity, validateUpdate: validateCapacityUpdate },
  'volumeattachments.storage.k8s.io': volumeAttachment,
  'volumeattributesclasses.storage.k8s.io': volumeAttributesClass,
  'ipaddresses.networking.k8s.io': ipAddressRules,
  'servicecidrs.networking.k8s.io': serviceRange,
  'deviceclasses.resource.k8s.io': {
    nameFormat: longName,
    validate: validateClass,
    validateUpdate: validateClass,
    ...BY_NAME,
  },
  'resourceclaimtemplates.resource.k8s.io': resourceClaimTemplate,
  'resourceclaims.resource.k8s.io': resourceClaim,
  'resourceslices.resource.k8s.io': resourceSlice,
  'flowschemas.flowcontrol.apiserver.k8s.io': flowSchema,
  'prioritylevelconfigurations.flowcontrol.apiserver.k8s.io': priorityLevel,
  'certificatesigningrequests.certificates.k8s.io': signingRequest,
  'apiservices.apiregistration.k8s.io': apiService,
}

/** The additions to a kind's generic strategy. */
export const plainKind = (resource: ResourceName): Partial<AnyStrategy> | undefined => PLAIN_KINDS[resource]
