/**
 * Validation of CSIDrivers, CSINodes, CSIStorageCapacities, VolumeAttachments and VolumeAttributesClasses.
 *
 * Upstream: pkg/apis/storage/validation/validation.go
 */

import { isNegativeAmount } from '../../api/amounts.ts'
import { equalJson } from '../../api/equal.ts'
import type { Problem } from '../../api/problem.ts'
import type {
  CSIDriver,
  CSIDriverSpec,
  CSINode,
  CSINodeDriver,
  CSIStorageCapacity,
  StorageV1TokenRequest,
  VolumeAttachment,
  VolumeAttachmentSource,
  VolumeAttachmentSpec,
  VolumeAttachmentStatus,
  VolumeAttributesClass,
  VolumeError,
} from '../../api/types.generated.ts'
import {
  all,
  at,
  between,
  type Check,
  each,
  FINE,
  fewBytes,
  itemsOf,
  like,
  must,
  need,
  notNegative,
  oneOf,
} from '../../api/validate/check.ts'
import { dnsSubdomain, qualifiedName } from '../../api/validate/formats.ts'
import { unchanged } from '../../api/validate/immutable.ts'
import { asWritten, internalForm } from '../../api/validate/internal-form.ts'
import { duplicate, forbidden, invalid, required } from '../../api/validate/problems.ts'
import { labelSelector } from '../../api/validate/selectors.ts'
import { byteLength } from '../../std/byte-length.ts'
import { inlineVolume } from '../core/persistentvolume/validate.ts'
import { driverName } from '../core/pod/validate-volume-sources.ts'
import { parameters, provisioner, sizeOfAll } from './storageclass/validate.ts'

const TEN_MINUTES = 600

const tokenRequest = at<StorageV1TokenRequest, 'expirationSeconds'>(
  'expirationSeconds',
  all(
    must((value) => value >= TEN_MINUTES, 'may not specify a duration less than 10 minutes'),
    must((value) => value <= 2 ** 32, 'may not specify a duration larger than 2^32 seconds'),
  ),
)

/** Reports the items whose key repeats an earlier one. */
const saidAgain = <T>(list: readonly T[], said: (item: T) => unknown, path: (index: number) => string) =>
  list.flatMap((item, index) =>
    list.findIndex((other) => said(other) === said(item)) < index ? [duplicate(path(index), said(item))] : [],
  )

const tokenRequests: Check<readonly StorageV1TokenRequest[]> = (list, path) =>
  list.flatMap((request, index) =>
    list.findIndex(({ audience }) => audience === request.audience) < index
      ? [duplicate(`${path}[${index}].audience`, request.audience)]
      : tokenRequest(request, `${path}[${index}]`),
  )

const secretly: Check<CSIDriverSpec> = ({ serviceAccountTokenInSecrets: inSecrets, tokenRequests: asked }, path) =>
  inSecrets !== undefined && itemsOf(asked).length === 0
    ? [
        invalid(
          `${path}.serviceAccountTokenInSecrets`,
          inSecrets,
          'serviceAccountTokenInSecrets is set but no tokenRequests are specified',
        ),
      ]
    : FINE

const driverSpec = all<CSIDriverSpec>(
  at('fsGroupPolicy', oneOf('File', 'None', 'ReadWriteOnceWithFSType')),
  at('tokenRequests', tokenRequests),
  at(
    'volumeLifecycleModes',
    each((mode, path) => oneOf('Persistent', 'Ephemeral')(mode, path.replace(/\[\d+\]$/, ''))),
  ),
  at(
    'nodeAllocatableUpdatePeriodSeconds',
    must((value) => value >= 10, 'must be greater than or equal to 10 seconds'),
  ),
  secretly,
)

export const validateDriver = ({ spec }: CSIDriver): readonly Problem[] => driverSpec(spec, 'spec')

export const validateDriverUpdate = (driver: CSIDriver, old: CSIDriver): readonly Problem[] => [
  ...validateDriver(driver),
  ...unchanged('spec.attachedRequired', driver.spec.attachRequired, old.spec.attachRequired),
  ...unchanged('spec.volumeLifecycleModes', driver.spec.volumeLifecycleModes, old.spec.volumeLifecycleModes),
]

/** Only `allocatable` is mutable. */
const withoutRoom = ({ allocatable: _, ...driver }: CSINodeDriver): CSINodeDriver => driver

/** Upstream reports these errors on the driver, not on the key. */
const topologyKeys: Check<CSINodeDriver> = ({ topologyKeys: keys }, path) => [
  ...itemsOf(keys).flatMap((key, index) => [
    ...(key === '' ? [required(path)] : FINE),
    ...(keys!.indexOf(key) < index ? [duplicate(path, key)] : FINE),
    ...like(qualifiedName)(key, path),
  ]),
]

const nodeDriver = all<CSINodeDriver>(
  ({ name = '' }, path) => driverName(name, `${path}.name`),
  need(
    'nodeID',
    must((name) => byteLength(name) <= 256, 'must be 256 characters or less'),
  ),
  at('allocatable', at('count', notNegative)),
  topologyKeys,
)

export function validateNodeDrivers({ spec }: CSINode): readonly Problem[] {
  const drivers = itemsOf(spec.drivers)
  return [
    ...each(nodeDriver)(drivers, 'spec.drivers'),
    ...saidAgain(
      drivers,
      ({ name }) => name,
      (index) => `spec.drivers[${index}].name`,
    ),
  ]
}

export function validateNodeDriversUpdate(node: CSINode, old: CSINode): readonly Problem[] {
  const before = new Map(itemsOf(old.spec.drivers).map((driver) => [driver.name, driver]))
  const changed = itemsOf(node.spec.drivers).flatMap((driver) => {
    const known = before.get(driver.name)
    if (!known || equalJson(withoutRoom(driver), withoutRoom(known))) return []
    const printed = internalForm('CSINodeDriver', withoutRoom(driver), 'storage.v1')
    return [invalid('spec.drivers', printed, 'field is immutable')]
  })
  return [...validateNodeDrivers(node), ...changed]
}

const amount = must<string>((text) => !isNegativeAmount(text), 'must be greater than or equal to 0')

const capacity = all<CSIStorageCapacity>(
  at('nodeTopology', labelSelector),
  (object, path) => like(dnsSubdomain)(object.storageClassName ?? '', `${path}storageClassName`),
  at('capacity', amount),
)

export const validateCapacity = (object: CSIStorageCapacity): readonly Problem[] => capacity(object, '')

const topologyText = ({ nodeTopology }: CSIStorageCapacity): object | undefined =>
  nodeTopology && asWritten('meta.v1.LabelSelector', nodeTopology)

export const validateCapacityUpdate = (object: CSIStorageCapacity, old: CSIStorageCapacity): readonly Problem[] => [
  ...validateCapacity(object),
  ...unchanged('nodeTopology', topologyText(object), topologyText(old)),
  ...unchanged('storageClassName', object.storageClassName, old.storageClassName),
]

const ONE = 'must specify exactly one of inlineVolumeSpec and persistentVolumeName'

const source: Check<VolumeAttachmentSource> = ({ persistentVolumeName: name, inlineVolumeSpec: inline }, path) => {
  if (inline && name !== undefined) return [forbidden(path, ONE)]
  if (inline) return inlineVolume(inline, `${path}.inlineVolumeSpec`)
  if (name === undefined) return [required(path, ONE)]
  return name === '' ? [required(`${path}.persistentVolumeName`, 'must specify non empty persistentVolumeName')] : FINE
}

const attachment = all<VolumeAttachmentSpec>(
  ({ attacher = '' }, path) => driverName(attacher, `${path}.attacher`),
  (spec, path) => source(spec.source ?? {}, `${path}.source`),
  ({ nodeName = '' }, path) => like(dnsSubdomain)(nodeName, `${path}.nodeName`),
  at('source', at('persistentVolumeName', like(dnsSubdomain))),
)

export const validateAttachment = ({ spec }: VolumeAttachment): readonly Problem[] =>
  attachment(spec ?? ({} as VolumeAttachmentSpec), 'spec')

const MOST_OF_A_MESSAGE = 1024

const volumeError = all<VolumeError>(
  at('message', fewBytes(MOST_OF_A_MESSAGE)),
  at('errorCode', between(0, 2 ** 31 - 1)),
)

const attachmentStatus = all<VolumeAttachmentStatus>(
  at('attachmentMetadata', sizeOfAll),
  at('attachError', volumeError),
  at('detachError', volumeError),
)

export function validateAttachmentUpdate(object: VolumeAttachment, old: VolumeAttachment, door: string) {
  if (door === 'status') return attachmentStatus(object.status!, 'status')
  const wrong = validateAttachment(object)
  if (unchanged('spec', object.spec, old.spec).length === 0) return wrong
  const printed = internalForm('VolumeAttachmentSpec', object.spec ?? {}, 'storage.v1')
  return [...wrong, invalid('spec', printed, 'field is immutable')]
}

const attributes = all<VolumeAttributesClass>(need('driverName', provisioner), ({ parameters: map = {} }, _path) =>
  Object.keys(map).length === 0
    ? [required('parameters', 'must contain at least one key/value pair')]
    : parameters(map, 'parameters'),
)

export const validateAttributes = (object: VolumeAttributesClass): readonly Problem[] => attributes(object, '')

export const validateAttributesUpdate = (
  object: VolumeAttributesClass,
  old: VolumeAttributesClass,
): readonly Problem[] => [
  ...(['driverName', 'parameters'] as const).flatMap((field) =>
    equalJson(object[field], old[field]) ? FINE : [forbidden(field, `updates to ${field} are forbidden.`)],
  ),
  ...validateAttributes(object),
]
