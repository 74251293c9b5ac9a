/**
 * Validation of each volume source type. PersistentVolumes share many of these checks.
 *
 * Upstream: pkg/apis/core/validation/validation.go (validate…VolumeSource)
 */

import { isNegativeAmount } from '../../../api/quantity-strings.ts'
import type {
  AWSElasticBlockStoreVolumeSource,
  AzureDiskVolumeSource,
  AzureFileVolumeSource,
  CephFSVolumeSource,
  CinderVolumeSource,
  ConfigMapVolumeSource,
  CSIVolumeSource,
  DownwardAPIVolumeFile,
  DownwardAPIVolumeSource,
  EmptyDirVolumeSource,
  EphemeralVolumeSource,
  FCVolumeSource,
  FlexVolumeSource,
  FlockerVolumeSource,
  GCEPersistentDiskVolumeSource,
  GitRepoVolumeSource,
  GlusterfsVolumeSource,
  HostPathVolumeSource,
  ImageVolumeSource,
  ISCSIVolumeSource,
  KeyToPath,
  NFSVolumeSource,
  PersistentVolumeClaimVolumeSource,
  PhotonPersistentDiskVolumeSource,
  PortworxVolumeSource,
  QuobyteVolumeSource,
  RBDVolumeSource,
  ScaleIOVolumeSource,
  SecretVolumeSource,
  StorageOSVolumeSource,
  VsphereVirtualDiskVolumeSource,
} from '../../../api/types.generated.ts'
import {
  all,
  between,
  type Check,
  each,
  first,
  ifNotEmpty,
  ifSet,
  matchesFormat,
  must,
  NO_ERRORS,
  oneOf,
  requiredField,
} from '../../../api/validate/check.ts'
import { forbidden, invalid, notSupported, required, tooLong } from '../../../api/validate/field-errors.ts'
import { dnsLabel, dnsSubdomain } from '../../../api/validate/formats.ts'
import { localPath, localUnreservedPath, noBacksteps } from '../../../api/validate/paths.ts'
import { byteLength } from '../../../std/byte-length.ts'
import { getOwn } from '../../../std/own.ts'
import { validateClaimTemplate } from '../persistentvolumeclaim/validate-spec.ts'
import { validateFieldInFile, validateResourceInFile } from './validate-env.ts'

export const validateFileMode: Check<number> = must(
  (mode) => mode >= 0 && mode <= 0o777,
  'must be a number between 0 and 0777 (octal), both inclusive',
)

export const validateEmptyDir: Check<EmptyDirVolumeSource> = ({ sizeLimit }, path) =>
  sizeLimit !== undefined && isNegativeAmount(sizeLimit)
    ? [forbidden(`${path}.sizeLimit`, 'SizeLimit field must be a valid resource quantity')]
    : NO_ERRORS

const HOST_PATH_TYPES = [
  '',
  'BlockDevice',
  'CharDevice',
  'Directory',
  'DirectoryOrCreate',
  'File',
  'FileOrCreate',
  'Socket',
]

export const validateHostPath = first<HostPathVolumeSource>(
  requiredField('path'),
  all(ifSet('path', noBacksteps), ifSet('type', oneOf(...HOST_PATH_TYPES))),
)

export const validateGitRepo = all<GitRepoVolumeSource>(requiredField('repository'), ifSet('directory', localPath))

/** 0 means the whole disk and is allowed, despite the message. */
const validatePartition: Check<number> = must(
  (number) => number >= 0 && number <= 255,
  'must be between 1 and 255, inclusive',
)

export const validateGcePersistentDisk = all<GCEPersistentDiskVolumeSource>(
  requiredField('pdName'),
  ifSet('partition', validatePartition),
)

export const validateAwsElasticBlockStore = all<AWSElasticBlockStoreVolumeSource>(
  requiredField('volumeID'),
  ifSet('partition', validatePartition),
)

const validateKeyToPath = all<KeyToPath>(
  requiredField('key'),
  requiredField('path'),
  ifSet('path', localUnreservedPath),
  ifSet('mode', validateFileMode),
)

export const validateKeysToPaths = each(validateKeyToPath)

export const validateSecretVolumeSource = all<SecretVolumeSource>(
  requiredField('secretName'),
  ifSet('defaultMode', validateFileMode),
  ifSet('items', validateKeysToPaths),
)

export const validateConfigMapVolumeSource = all<ConfigMapVolumeSource>(
  requiredField('name'),
  ifSet('defaultMode', validateFileMode),
  ifSet('items', validateKeysToPaths),
)

const validateAbsolutePath: Check<string> = must((path) => path.startsWith('/'), 'must be an absolute path')

export const validateNfs = all<NFSVolumeSource>(requiredField('server'), requiredField('path'), (value, path) =>
  validateAbsolutePath(value.path ?? '', `${path}.path`),
)

/** The three iSCSI name formats. */
const ISCSI_NAMES: Readonly<Record<string, RegExp>> = {
  iqn: /iqn\.\d{4}-\d{2}\.([\p{L}\p{N}\-.]+)(:[^,;*&$|\s]+)$/u,
  eui: /^eui.[0-9A-Za-z]{16}$/,
  naa: /^naa.[0-9A-Za-z]{32}$/,
}

const validateIscsiName: Check<string> = (name, path) => {
  const pattern = getOwn(ISCSI_NAMES, name.slice(0, 3))
  if (!pattern) return [invalid(path, name, 'must be valid format starting with iqn, eui, or naa')]
  return pattern.test(name) ? NO_ERRORS : [invalid(path, name, 'must be valid format')]
}

/** Validates a logical unit number (LUN). */
const validateLun = between(0, 255)

const validateChapSecret: Check<ISCSIVolumeSource> = ({ chapAuthDiscovery, chapAuthSession, secretRef }, path) =>
  (chapAuthDiscovery || chapAuthSession) && !secretRef ? [required(`${path}.secretRef`)] : NO_ERRORS

export const validateIscsiVolumeSource = all<ISCSIVolumeSource>(
  requiredField('targetPortal'),
  requiredField('iqn', validateIscsiName),
  ifSet('lun', validateLun),
  validateChapSecret,
  ifSet('initiatorName', validateIscsiName, 'initiatorname'),
)

export const validateGlusterfsVolumeSource = all<GlusterfsVolumeSource>(
  requiredField('endpoints'),
  requiredField('path'),
)

const validateOneDataset: Check<FlockerVolumeSource> = ({ datasetName, datasetUUID }, path) => {
  if (!datasetName && !datasetUUID) return [required(path, 'one of datasetName and datasetUUID is required')]
  return datasetName && datasetUUID
    ? [invalid(path, 'resource', 'datasetName and datasetUUID can not be specified simultaneously')]
    : NO_ERRORS
}

const validateNoSlash: Check<string> = must((name) => !name.includes('/'), "must not contain '/'")

export const validateFlocker = all<FlockerVolumeSource>(validateOneDataset, ifSet('datasetName', validateNoSlash))

export const validateClaimVolumeSource = all<PersistentVolumeClaimVolumeSource>(requiredField('claimName'))

export const validateRbd = all<RBDVolumeSource>(requiredField('monitors'), requiredField('image'))

const validateSecretRefName = requiredField<{ readonly name?: string }, 'name'>('name')

export const validateCinderVolumeSource = all<CinderVolumeSource>(
  requiredField('volumeID'),
  ifSet('secretRef', validateSecretRefName),
)

export const validateCephfs = all<CephFSVolumeSource>(requiredField('monitors'))

const PAIRS = 'must be a host:port pair or multiple pairs separated by commas'

const isHostAndPort = (text: string): boolean => /^([^:[\]]*|\[[^[\]]*\]):[^:[\]]*$/.test(text)

const validateQuobyteRegistry: Check<QuobyteVolumeSource> = ({ registry: pairs, tenant = '' }, path) => {
  if (!pairs) return [required(`${path}.registry`, PAIRS)]
  if (byteLength(tenant) >= 65) {
    return [required(`${path}.tenant`, 'must be a UUID and may not exceed a length of 64 characters')]
  }
  return pairs
    .split(',')
    .filter((pair) => !isHostAndPort(pair))
    .map(() => invalid(`${path}.registry`, pairs, PAIRS))
}

export const validateQuobyte = all<QuobyteVolumeSource>(validateQuobyteRegistry, requiredField('volume'))

const validateFieldOrResource: Check<DownwardAPIVolumeFile> = (file, path) => {
  if (file.fieldRef) {
    const both = 'fieldRef and resourceFieldRef can not be specified simultaneously'
    const errors = validateFieldInFile(file.fieldRef, `${path}.fieldRef`)
    return file.resourceFieldRef ? [...errors, invalid(path, 'resource', both)] : errors
  }
  if (file.resourceFieldRef) return validateResourceInFile(file.resourceFieldRef, `${path}.resourceFieldRef`)
  return [required(path, 'one of fieldRef and resourceFieldRef is required')]
}

export const validateDownwardFile = all<DownwardAPIVolumeFile>(
  requiredField('path'),
  ifSet('path', localUnreservedPath),
  validateFieldOrResource,
  ifSet('mode', validateFileMode),
)

/** Upstream reports errors on the volume, not on the item. */
const validateDownwardFiles: Check<DownwardAPIVolumeSource> = ({ items = [] }, path) =>
  items.flatMap((file) => validateDownwardFile(file, path))

export const validateDownwardAPI = all<DownwardAPIVolumeSource>(
  ifSet('defaultMode', validateFileMode),
  validateDownwardFiles,
)

const validateWorldWideNames: Check<FCVolumeSource> = ({ targetWWNs = [], wwids = [] }, path) => {
  const field = `${path}.targetWWNs`
  if (targetWWNs.length === 0 && wwids.length === 0) {
    return [required(field, 'must specify either targetWWNs or wwids, but not both')]
  }
  return targetWWNs.length > 0 && wwids.length > 0
    ? [invalid(field, targetWWNs, 'targetWWNs and wwids can not be specified simultaneously')]
    : NO_ERRORS
}

const validateTargetLun: Check<FCVolumeSource> = ({ targetWWNs = [], lun }, path) => {
  if (targetWWNs.length === 0) return NO_ERRORS
  if (lun === undefined) return [required(`${path}.lun`, 'lun is required if targetWWNs is specified')]
  return validateLun(lun, `${path}.lun`)
}

export const validateFc = all<FCVolumeSource>(validateWorldWideNames, validateTargetLun)

const validateNoReservedOptions: Check<FlexVolumeSource> = ({ options = {} }, path) =>
  Object.keys(options)
    .filter((key) => /\.(kubernetes|k8s)\.io$/i.test(`.${key.split('/')[0]}`) && key !== '')
    .map((key) => invalid(`${path}.options[${key}]`, key, 'kubernetes.io and k8s.io namespaces are reserved'))

export const validateFlexVolume = all<FlexVolumeSource>(requiredField('driver'), validateNoReservedOptions)

export const validateAzureFileVolumeSource = all<AzureFileVolumeSource>(
  requiredField('secretName'),
  requiredField('shareName'),
)

export const validateVsphereVolume = all<VsphereVirtualDiskVolumeSource>(requiredField('volumePath'))

export const validatePhotonPersistentDisk = all<PhotonPersistentDiskVolumeSource>(requiredField('pdID'))

export const validatePortworxVolume = all<PortworxVolumeSource>(requiredField('volumeID'))

const MANAGED_DISK = '/subscriptions/{sub-id}/resourcegroups/{group-name}/providers/microsoft.compute/disks/{disk-id}'
const BLOB_DISK = 'https://{account-name}.blob.core.windows.net/{container-name}/{disk-name}.vhd'

const validateDiskUri: Check<AzureDiskVolumeSource> = ({ kind, diskURI = '' }, path) => {
  if (kind === undefined) return NO_ERRORS
  const [prefix, form] = kind === 'Managed' ? ['/subscriptions/', MANAGED_DISK] : ['https://', BLOB_DISK]
  return diskURI.startsWith(prefix) ? NO_ERRORS : [notSupported(`${path}.diskURI`, diskURI, [form])]
}

export const validateAzureDisk = all<AzureDiskVolumeSource>(
  requiredField('diskName'),
  requiredField('diskURI'),
  ifSet('cachingMode', oneOf('None', 'ReadOnly', 'ReadWrite')),
  ifSet('kind', oneOf('Dedicated', 'Managed', 'Shared')),
  validateDiskUri,
)

export const validateStorageOsVolumeSource = all<StorageOSVolumeSource>(
  requiredField('volumeName', matchesFormat(dnsLabel)),
  ifNotEmpty('volumeNamespace', matchesFormat(dnsLabel)),
  ifSet('secretRef', validateSecretRefName),
)

export const validateScaleIO = all<ScaleIOVolumeSource>(
  requiredField('gateway'),
  requiredField('system'),
  requiredField('volumeName'),
)

export const validateDriverName: Check<string> = (name, path) => {
  if (name === '') return [required(path)]
  return [
    ...(byteLength(name) > 63 ? [tooLong(path, 63)] : []),
    ...dnsSubdomain(name.toLowerCase()).map((detail) => invalid(path, name, detail)),
  ]
}

/** As upstream, an invalid Secret name is reported on `csi.name`. */
const validatePublishSecret: Check<CSIVolumeSource> = ({ nodePublishSecretRef: secretRef }, path) => {
  if (!secretRef) return NO_ERRORS
  return secretRef.name
    ? matchesFormat(dnsSubdomain)(secretRef.name, `${path}.name`)
    : [required(`${path}.nodePublishSecretRef.name`)]
}

export const validateCsiVolumeSource = all<CSIVolumeSource>(
  (value, path) => validateDriverName(value.driver ?? '', `${path}.driver`),
  validatePublishSecret,
)

export const validateEphemeralVolumeSource: Check<EphemeralVolumeSource> = ({ volumeClaimTemplate }, path) =>
  volumeClaimTemplate
    ? validateClaimTemplate(volumeClaimTemplate, `${path}.volumeClaimTemplate`)
    : [required(`${path}.volumeClaimTemplate`)]

export const PULL_POLICIES = ['Always', 'IfNotPresent', 'Never']

export const validateImageVolumeSource = all<ImageVolumeSource>(
  requiredField('reference'),
  requiredField('pullPolicy', oneOf(...PULL_POLICIES)),
)
