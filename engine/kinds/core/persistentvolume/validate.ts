/**
 * Validation of PersistentVolumes: volume source, capacity, access modes and node affinity.
 *
 * Upstream: pkg/apis/core/validation/validation.go (ValidatePersistentVolumeSpec)
 */

import type { FieldError } from '../../../api/field-error.ts'
import { isPositiveAmount } from '../../../api/quantity-strings.ts'
import type {
  AzureFilePersistentVolumeSource,
  CinderPersistentVolumeSource,
  CSIPersistentVolumeSource,
  GlusterfsPersistentVolumeSource,
  ISCSIPersistentVolumeSource,
  ISCSIVolumeSource,
  LocalVolumeSource,
  NodeSelectorTerm,
  PersistentVolume,
  PersistentVolumeSpec,
  SecretReference,
  StorageOSPersistentVolumeSource,
  VolumeNodeAffinity,
} from '../../../api/types.generated.ts'
import {
  all,
  type Check,
  ifNotEmpty,
  ifSet,
  itemsOf,
  matchesFormat,
  must,
  NO_ERRORS,
  oneOf,
  requiredField,
} from '../../../api/validate/check.ts'
import { forbidden, invalid, notSupported, required } from '../../../api/validate/field-errors.ts'
import { dnsLabel, dnsSubdomain } from '../../../api/validate/formats.ts'
import { validateImmutableField } from '../../../api/validate/immutable.ts'
import { internalForm } from '../../../api/validate/internal-form.ts'
import { noBacksteps } from '../../../api/validate/paths.ts'
import { validateBasicQuantity } from '../../../api/validate/resource-names.ts'
import {
  ARCH_LABEL,
  BETA_ARCH_LABEL,
  BETA_INSTANCE_TYPE_LABEL,
  BETA_OS_LABEL,
  BETA_REGION_LABEL,
  BETA_ZONE_LABEL,
  INSTANCE_TYPE_LABEL,
  OS_LABEL,
  REGION_LABEL,
  ZONE_LABEL,
} from '../../../api/well-known-names.ts'
import { goJson } from '../../../std/go-text.ts'
import { jsonEquals } from '../../../std/json-value.ts'
import { getOwn } from '../../../std/own.ts'
import { unifiedDiff } from '../../../std/unified-diff.ts'
import { validateAccessModes } from '../persistentvolumeclaim/validate-spec.ts'
import { validateNodeSelector } from '../pod/validate-affinity.ts'
import * as podVolumeSources from '../pod/validate-volume-sources.ts'
import { MOUNT_OPTIONS_ANNOTATION } from './annotations.ts'

const validateSecretRef = all<SecretReference>(
  requiredField('name', matchesFormat(dnsSubdomain)),
  requiredField('namespace', matchesFormat(dnsLabel)),
)
const validateReference = all<SecretReference>(requiredField('name'), requiredField('namespace'))

const validateCsi = all<CSIPersistentVolumeSource>(
  (value, path) => podVolumeSources.validateDriverName(value.driver ?? '', `${path}.driver`),
  requiredField('volumeHandle'),
  ifSet('controllerPublishSecretRef', validateSecretRef),
  ifSet('controllerExpandSecretRef', validateSecretRef),
  ifSet('nodePublishSecretRef', validateSecretRef),
  ifSet('nodeExpandSecretRef', validateSecretRef),
)

const validateAzureFile = all<AzureFilePersistentVolumeSource>(
  requiredField('secretName'),
  requiredField('shareName'),
  ifSet('secretNamespace', (name, path) => (name === '' ? [required(path)] : NO_ERRORS)),
)

const validateCinder = all<CinderPersistentVolumeSource>(
  requiredField('volumeID'),
  ifSet('secretRef', validateReference),
)

const validateGlusterfs = all<GlusterfsPersistentVolumeSource>(
  podVolumeSources.validateGlusterfsVolumeSource,
  ifSet('endpointsNamespace', (name, path) =>
    name === ''
      ? [invalid(path, name, 'if the endpointnamespace is set, it must be a valid namespace name')]
      : matchesFormat(dnsLabel)(name, path),
  ),
)

const validateStorageos = all<StorageOSPersistentVolumeSource>(
  podVolumeSources.validateStorageOsVolumeSource as Check<StorageOSPersistentVolumeSource>,
  ifSet('secretRef', requiredField('namespace')),
)

/** The error messages are shorter than for an iSCSI volume in a Pod. */
const validateIscsi = all<ISCSIPersistentVolumeSource>(
  (value, path) =>
    podVolumeSources
      .validateIscsiVolumeSource(value as ISCSIVolumeSource, path)
      .map((error) => ({ ...error, message: error.message.replace(' starting with iqn, eui, or naa', '') })),
  ifSet('secretRef', requiredField('name')),
)

const validateLocalVolumeSource = requiredField<LocalVolumeSource, 'path'>('path', noBacksteps)

type Source = Exclude<keyof PersistentVolumeSpec, 'capacity' | 'accessModes' | 'claimRef'>

/** In upstream's validation order. */
const SOURCES: Readonly<Partial<Record<Source, Check<never>>>> = {
  hostPath: podVolumeSources.validateHostPath,
  gcePersistentDisk: podVolumeSources.validateGcePersistentDisk,
  awsElasticBlockStore: podVolumeSources.validateAwsElasticBlockStore,
  glusterfs: validateGlusterfs,
  flocker: podVolumeSources.validateFlocker,
  nfs: podVolumeSources.validateNfs,
  rbd: podVolumeSources.validateRbd,
  quobyte: podVolumeSources.validateQuobyte,
  cephfs: podVolumeSources.validateCephfs,
  iscsi: validateIscsi,
  cinder: validateCinder,
  fc: podVolumeSources.validateFc,
  flexVolume: podVolumeSources.validateFlexVolume,
  azureFile: validateAzureFile,
  vsphereVolume: podVolumeSources.validateVsphereVolume,
  photonPersistentDisk: podVolumeSources.validatePhotonPersistentDisk,
  portworxVolume: podVolumeSources.validatePortworxVolume,
  azureDisk: podVolumeSources.validateAzureDisk,
  scaleIO: podVolumeSources.validateScaleIO,
  local: validateLocalVolumeSource,
  storageos: validateStorageos,
  csi: validateCsi,
}

const NAMES = Object.keys(SOURCES) as readonly Source[]

const sourcesIn = (spec: PersistentVolumeSpec): readonly Source[] => NAMES.filter((name) => spec[name] !== undefined)

/** Upstream reports errors in `gcePersistentDisk` under another field name. */
const shownSource = (name: Source): string => (name === 'gcePersistentDisk' ? 'persistentDisk' : name)

/** Upstream does not reject `flexVolume` as a second source. */
const validateExtraSource: Check<Source> = (name, path) =>
  name === 'flexVolume'
    ? NO_ERRORS
    : [forbidden(path.replace(/cephfs$/, 'cephFS'), 'may not specify more than 1 volume type')]

const validateSource: Check<PersistentVolumeSpec> = (spec, path) => {
  const [first, ...more] = sourcesIn(spec)
  if (!first) return [required(path, 'must specify a volume type')]
  return [
    ...SOURCES[first]!(spec[first] as never, `${path}.${shownSource(first)}`),
    ...more.flatMap((name) => validateExtraSource(name, `${path}.${name}`)),
  ]
}

const validatePositiveQuantity = all(validateBasicQuantity, must(isPositiveAmount, 'must be greater than zero'))

const validateCapacity: Check<PersistentVolumeSpec> = ({ capacity: amounts }, path) => {
  const field = `${path}.capacity`
  const names = Object.keys(amounts ?? {}).sort()
  const inOrder = amounts ? Object.fromEntries(names.map((name) => [name, getOwn(amounts, name)])) : null
  const isStorage = names.length === 1 && names[0] === 'storage'
  return [
    ...(names.length === 0 ? [required(field)] : NO_ERRORS),
    ...(isStorage ? NO_ERRORS : [notSupported(field, inOrder, ['storage'])]),
    ...names.flatMap((name) => validatePositiveQuantity(amounts![name]!, `${field}[${name}]`)),
  ]
}

const validateAffinity: Check<VolumeNodeAffinity> = ({ required: nodes }, path) =>
  nodes
    ? validateNodeSelector(nodes, `${path}.required`)
    : [required(`${path}.required`, 'must specify required node constraints')]

const validateLocalNeedsAffinity: Check<PersistentVolumeSpec> = (value, path) =>
  sourcesIn(value)[0] === 'local' && !value.nodeAffinity
    ? [required(`${path}.nodeAffinity`, 'Local volume requires node affinity')]
    : NO_ERRORS

/** Recycling a hostPath of `/` would erase the node. */
const validateNotRoot: Check<PersistentVolumeSpec> = ({ hostPath, persistentVolumeReclaimPolicy: policy }, path) =>
  policy === 'Recycle' && /^\/[/.]*$/.test(hostPath?.path ?? '')
    ? [forbidden(`${path}.persistentVolumeReclaimPolicy`, "may not be 'recycle' for a hostPath mount of '/'")]
    : NO_ERRORS

const validateAttributes: Check<PersistentVolumeSpec> = ({ volumeAttributesClassName: name, csi: driver }, path) => {
  if (name === undefined) return NO_ERRORS
  const field = `${path}.volumeAttributesClassName`
  const errors =
    name === '' ? [required(field, 'an empty string is disallowed')] : matchesFormat(dnsSubdomain)(name, field)
  const value = 'has to be specified when using volumeAttributesClassName'
  return [...errors, ...(driver ? NO_ERRORS : [required(`${path}.csi`, value)])]
}

const validateSpec = all<PersistentVolumeSpec>(
  ({ accessModes: modes }, path) => (itemsOf(modes).length > 0 ? NO_ERRORS : [required(`${path}.accessModes`)]),
  ifSet('accessModes', validateAccessModes),
  validateCapacity,
  ifNotEmpty('persistentVolumeReclaimPolicy', oneOf('Delete', 'Recycle', 'Retain')),
  ifSet('nodeAffinity', validateAffinity),
  validateSource,
  validateLocalNeedsAffinity,
  validateNotRoot,
  ifNotEmpty('storageClassName', matchesFormat(dnsSubdomain)),
  ifSet('volumeMode', oneOf('Block', 'Filesystem')),
  validateAttributes,
)

const INLINE = 'in the context of inline volumes'

/** Validates the inline volume of a VolumeAttachment, which must be a CSI volume without a claim. */
export const validateInlineVolume: Check<PersistentVolumeSpec> = (value, path) => {
  const forbidField = (name: 'capacity' | 'claimRef' | 'nodeAffinity'): readonly FieldError[] =>
    value[name] === undefined ? NO_ERRORS : [forbidden(`${path}.${name}`, `may not be specified ${INLINE}`)]
  const { csi: driver, persistentVolumeReclaimPolicy: policy = 'Retain', volumeMode = 'Filesystem' } = value
  return [
    ...forbidField('capacity'),
    ...forbidField('claimRef'),
    ...(policy === 'Retain'
      ? NO_ERRORS
      : [forbidden(`${path}.persistentVolumeReclaimPolicy`, `may only be Retain ${INLINE}`)]),
    ...forbidField('nodeAffinity'),
    ...(driver ? NO_ERRORS : [required(`${path}.csi`, `has to be specified ${INLINE}`)]),
    ...(itemsOf(value.accessModes).length > 0 ? NO_ERRORS : [required(`${path}.accessModes`)]),
    ...ifSet<PersistentVolumeSpec, 'accessModes'>('accessModes', validateAccessModes)(value, path),
    ...validateSource(value, path),
    ...validateLocalNeedsAffinity(value, path),
    ...(volumeMode === 'Filesystem'
      ? NO_ERRORS
      : [forbidden(`${path}.volumeMode`, `may not specify volumeMode other than Filesystem ${INLINE}`)]),
  ]
}

const NO_SPEC: PersistentVolumeSpec = {}

export const validateVolume = (volume: PersistentVolume): readonly FieldError[] =>
  validateSpec(volume.spec ?? NO_SPEC, 'spec')

/** In the internal type, the sources directly follow `capacity`. */
function sourceText(value: PersistentVolumeSpec): string {
  const form = Object.entries(internalForm('PersistentVolumeSpec', value))
  return goJson(Object.fromEntries(form.slice(1, 1 + NAMES.length)), ' ')
}

/** `controllerExpandSecretRef` may be added after creation. */
const withoutNewSecret = (after: PersistentVolumeSpec, { csi: before }: PersistentVolumeSpec): PersistentVolumeSpec => {
  if (!before || before.controllerExpandSecretRef || !after.csi?.controllerExpandSecretRef) return after
  const { controllerExpandSecretRef: _, ...rest } = after.csi
  return { ...after, csi: rest }
}

const validateSourceImmutable = (
  updated: PersistentVolumeSpec,
  before: PersistentVolumeSpec,
): readonly FieldError[] => {
  const after = withoutNewSecret(updated, before)
  if (NAMES.every((name) => jsonEquals(after[name], before[name]))) return NO_ERRORS
  const difference = unifiedDiff(sourceText(before), sourceText(after))
  const field = 'spec.persistentvolumesource'
  return [forbidden(field, `${field} is immutable after creation\n${difference}`)]
}

const AFFINITY_IMMUTABLE = 'field is immutable, except for updating from beta label to GA'

const GA_LABELS: Readonly<Record<string, string>> = {
  [BETA_ARCH_LABEL]: ARCH_LABEL,
  [BETA_INSTANCE_TYPE_LABEL]: INSTANCE_TYPE_LABEL,
  [BETA_OS_LABEL]: OS_LABEL,
  [BETA_REGION_LABEL]: REGION_LABEL,
  [BETA_ZONE_LABEL]: ZONE_LABEL,
}

/** Applies allowed changes from beta to GA label keys. As upstream, a label without a GA name maps to the empty key. */
const withGaLabels = (before: NodeSelectorTerm, after: NodeSelectorTerm | undefined): NodeSelectorTerm => ({
  ...before,
  ...(before.matchExpressions && {
    matchExpressions: before.matchExpressions.map((requirement, index) => {
      const key = after?.matchExpressions?.[index]?.key
      return key === (getOwn(GA_LABELS, requirement.key) ?? '') ? { ...requirement, key } : requirement
    }),
  }),
})

const termsOf = (affinity: VolumeNodeAffinity | undefined) => affinity?.required?.nodeSelectorTerms ?? []

function validateAffinityImmutable(
  { nodeAffinity: after }: PersistentVolumeSpec,
  { nodeAffinity: before }: PersistentVolumeSpec,
) {
  if (!before || jsonEquals(after, before)) return NO_ERRORS
  const terms = termsOf(before).map((term, index) => withGaLabels(term, termsOf(after)[index]))
  if (after && jsonEquals(termsOf(after), terms)) return NO_ERRORS
  return [invalid('nodeAffinity', after && internalForm('VolumeNodeAffinity', after), AFFINITY_IMMUTABLE)]
}

export function validateVolumeUpdate(
  volume: PersistentVolume,
  old: PersistentVolume,
  subresource: string,
): readonly FieldError[] {
  if (subresource === 'status') return NO_ERRORS
  const after = volume.spec ?? NO_SPEC
  const before = old.spec ?? NO_SPEC
  const specErrors = validateVolume(volume)
  return [
    ...specErrors,
    ...specErrors,
    ...validateSourceImmutable(after, before),
    ...validateImmutableField('volumeMode', after.volumeMode, before.volumeMode),
    ...validateAffinityImmutable(after, before),
    ...(before.volumeAttributesClassName !== undefined && after.volumeAttributesClassName === undefined
      ? [forbidden('spec.volumeAttributesClassName', 'update from non-nil value to nil is forbidden')]
      : NO_ERRORS),
  ]
}

const SOURCES_WITH_MOUNT_OPTIONS = [
  'awsElasticBlockStore',
  'azureDisk',
  'azureFile',
  'cephfs',
  'cinder',
  'gcePersistentDisk',
  'glusterfs',
  'iscsi',
  'nfs',
  'photonPersistentDisk',
  'quobyte',
  'rbd',
  'vsphereVolume',
] as const

export function validateMountOptionsAnnotation({ metadata, spec }: PersistentVolume): readonly FieldError[] {
  const isAnnotated = metadata.annotations?.[MOUNT_OPTIONS_ANNOTATION] !== undefined
  if (!isAnnotated || SOURCES_WITH_MOUNT_OPTIONS.some((source) => spec?.[source])) return NO_ERRORS
  return [
    forbidden(`metadata.annotations.${MOUNT_OPTIONS_ANNOTATION}`, 'may not specify mount options for this volume type'),
  ]
}
