/**
 * Validation of PersistentVolumes: volume source, capacity, access modes and node affinity. A `Check` is a validator,
 * usually named after what it checks: it takes a value and its field path, and returns field errors.
 *
 * Upstream: pkg/apis/core/validation/validation.go (ValidatePersistentVolumeSpec)
 */

import { equalJson } from '../../../api/equal.ts'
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
import { basicAmount } from '../../../api/validate/resource-names.ts'
import { goJson } from '../../../std/go-text.ts'
import { own } from '../../../std/own.ts'
import { unifiedDiff } from '../../../std/unified-diff.ts'
import { accessModes } from '../persistentvolumeclaim/validate-spec.ts'
import { nodeSelector } from '../pod/validate-affinity.ts'
import * as ofPods from '../pod/validate-volume-sources.ts'

const secretRef = all<SecretReference>(
  requiredField('name', matchesFormat(dnsSubdomain)),
  requiredField('namespace', matchesFormat(dnsLabel)),
)
const reference = all<SecretReference>(requiredField('name'), requiredField('namespace'))

const csi = all<CSIPersistentVolumeSource>(
  (value, path) => ofPods.driverName(value.driver ?? '', `${path}.driver`),
  requiredField('volumeHandle'),
  ifSet('controllerPublishSecretRef', secretRef),
  ifSet('controllerExpandSecretRef', secretRef),
  ifSet('nodePublishSecretRef', secretRef),
  ifSet('nodeExpandSecretRef', secretRef),
)

const azureFile = all<AzureFilePersistentVolumeSource>(
  requiredField('secretName'),
  requiredField('shareName'),
  ifSet('secretNamespace', (name, path) => (name === '' ? [required(path)] : NO_ERRORS)),
)

const cinder = all<CinderPersistentVolumeSource>(requiredField('volumeID'), ifSet('secretRef', reference))

const glusterfs = all<GlusterfsPersistentVolumeSource>(
  ofPods.glusterfs,
  ifSet('endpointsNamespace', (name, path) =>
    name === ''
      ? [invalid(path, name, 'if the endpointnamespace is set, it must be a valid namespace name')]
      : matchesFormat(dnsLabel)(name, path),
  ),
)

const storageos = all<StorageOSPersistentVolumeSource>(
  ofPods.storageos as Check<StorageOSPersistentVolumeSource>,
  ifSet('secretRef', requiredField('namespace')),
)

/** The error messages are shorter than for an iSCSI volume in a Pod. */
const iscsi = all<ISCSIPersistentVolumeSource>(
  (value, path) =>
    ofPods
      .iscsi(value as ISCSIVolumeSource, path)
      .map((error) => ({ ...error, message: error.message.replace(' starting with iqn, eui, or naa', '') })),
  ifSet('secretRef', requiredField('name')),
)

const local = requiredField<LocalVolumeSource, 'path'>('path', noBacksteps)

type Source = Exclude<keyof PersistentVolumeSpec, 'capacity' | 'accessModes' | 'claimRef'>

/** In upstream's validation order. */
const SOURCES: Readonly<Partial<Record<Source, Check<never>>>> = {
  hostPath: ofPods.hostPath,
  gcePersistentDisk: ofPods.gcePersistentDisk,
  awsElasticBlockStore: ofPods.awsElasticBlockStore,
  glusterfs,
  flocker: ofPods.flocker,
  nfs: ofPods.nfs,
  rbd: ofPods.rbd,
  quobyte: ofPods.quobyte,
  cephfs: ofPods.cephfs,
  iscsi,
  cinder,
  fc: ofPods.fc,
  flexVolume: ofPods.flexVolume,
  azureFile,
  vsphereVolume: ofPods.vsphereVolume,
  photonPersistentDisk: ofPods.photonPersistentDisk,
  portworxVolume: ofPods.portworxVolume,
  azureDisk: ofPods.azureDisk,
  scaleIO: ofPods.scaleIO,
  local,
  storageos,
  csi,
}

const NAMES = Object.keys(SOURCES) as readonly Source[]

const sourcesIn = (spec: PersistentVolumeSpec): readonly Source[] => NAMES.filter((name) => spec[name] !== undefined)

/** Upstream reports errors in `gcePersistentDisk` under another field name. */
const shownSource = (name: Source): string => (name === 'gcePersistentDisk' ? 'persistentDisk' : name)

/** Upstream does not reject `flexVolume` as a second source. */
const extraSource: Check<Source> = (name, path) =>
  name === 'flexVolume'
    ? NO_ERRORS
    : [forbidden(path.replace(/cephfs$/, 'cephFS'), 'may not specify more than 1 volume type')]

const source: Check<PersistentVolumeSpec> = (spec, path) => {
  const [first, ...more] = sourcesIn(spec)
  if (!first) return [required(path, 'must specify a volume type')]
  return [
    ...SOURCES[first]!(spec[first] as never, `${path}.${shownSource(first)}`),
    ...more.flatMap((name) => extraSource(name, `${path}.${name}`)),
  ]
}

const amount = all(basicAmount, must(isPositiveAmount, 'must be greater than zero'))

const capacity: Check<PersistentVolumeSpec> = ({ capacity: amounts }, path) => {
  const field = `${path}.capacity`
  const names = Object.keys(amounts ?? {}).sort()
  const inOrder = amounts ? Object.fromEntries(names.map((name) => [name, own(amounts, name)])) : null
  const isStorage = names.length === 1 && names[0] === 'storage'
  return [
    ...(names.length === 0 ? [required(field)] : NO_ERRORS),
    ...(isStorage ? NO_ERRORS : [notSupported(field, inOrder, ['storage'])]),
    ...names.flatMap((name) => amount(amounts![name]!, `${field}[${name}]`)),
  ]
}

const affinity: Check<VolumeNodeAffinity> = ({ required: nodes }, path) =>
  nodes
    ? nodeSelector(nodes, `${path}.required`)
    : [required(`${path}.required`, 'must specify required node constraints')]

const localNeedsAffinity: Check<PersistentVolumeSpec> = (value, path) =>
  sourcesIn(value)[0] === 'local' && !value.nodeAffinity
    ? [required(`${path}.nodeAffinity`, 'Local volume requires node affinity')]
    : NO_ERRORS

/** Recycling a hostPath of `/` would erase the node. */
const notRoot: Check<PersistentVolumeSpec> = ({ hostPath, persistentVolumeReclaimPolicy: policy }, path) =>
  policy === 'Recycle' && /^\/[/.]*$/.test(hostPath?.path ?? '')
    ? [forbidden(`${path}.persistentVolumeReclaimPolicy`, "may not be 'recycle' for a hostPath mount of '/'")]
    : NO_ERRORS

const attributes: Check<PersistentVolumeSpec> = ({ volumeAttributesClassName: name, csi: driver }, path) => {
  if (name === undefined) return NO_ERRORS
  const field = `${path}.volumeAttributesClassName`
  const errors =
    name === '' ? [required(field, 'an empty string is disallowed')] : matchesFormat(dnsSubdomain)(name, field)
  const value = 'has to be specified when using volumeAttributesClassName'
  return [...errors, ...(driver ? NO_ERRORS : [required(`${path}.csi`, value)])]
}

const spec = all<PersistentVolumeSpec>(
  ({ accessModes: modes }, path) => (itemsOf(modes).length > 0 ? NO_ERRORS : [required(`${path}.accessModes`)]),
  ifSet('accessModes', accessModes),
  capacity,
  ifNotEmpty('persistentVolumeReclaimPolicy', oneOf('Delete', 'Recycle', 'Retain')),
  ifSet('nodeAffinity', affinity),
  source,
  localNeedsAffinity,
  notRoot,
  ifNotEmpty('storageClassName', matchesFormat(dnsSubdomain)),
  ifSet('volumeMode', oneOf('Block', 'Filesystem')),
  attributes,
)

const INLINE = 'in the context of inline volumes'

/** Validates the inline volume of a VolumeAttachment, which must be a CSI volume without a claim. */
export const inlineVolume: Check<PersistentVolumeSpec> = (value, path) => {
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
    ...ifSet<PersistentVolumeSpec, 'accessModes'>('accessModes', accessModes)(value, path),
    ...source(value, path),
    ...localNeedsAffinity(value, path),
    ...(volumeMode === 'Filesystem'
      ? NO_ERRORS
      : [forbidden(`${path}.volumeMode`, `may not specify volumeMode other than Filesystem ${INLINE}`)]),
  ]
}

const NO_SPEC: PersistentVolumeSpec = {}

export const validateVolume = (volume: PersistentVolume): readonly FieldError[] => spec(volume.spec ?? NO_SPEC, 'spec')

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
  if (NAMES.every((name) => equalJson(after[name], before[name]))) return NO_ERRORS
  const difference = unifiedDiff(sourceText(before), sourceText(after))
  const field = 'spec.persistentvolumesource'
  return [forbidden(field, `${field} is immutable after creation\n${difference}`)]
}

const AFFINITY_IMMUTABLE = 'field is immutable, except for updating from beta label to GA'

const GA_LABELS: Readonly<Record<string, string>> = {
  'beta.kubernetes.io/arch': 'kubernetes.io/arch',
  'beta.kubernetes.io/instance-type': 'node.kubernetes.io/instance-type',
  'beta.kubernetes.io/os': 'kubernetes.io/os',
  'failure-domain.beta.kubernetes.io/region': 'topology.kubernetes.io/region',
  'failure-domain.beta.kubernetes.io/zone': 'topology.kubernetes.io/zone',
}

/** Applies allowed changes from beta to GA label keys. As upstream, a label without a GA name maps to the empty key. */
const withGaLabels = (before: NodeSelectorTerm, after: NodeSelectorTerm | undefined): NodeSelectorTerm => ({
  ...before,
  ...(before.matchExpressions && {
    matchExpressions: before.matchExpressions.map((requirement, index) => {
      const key = after?.matchExpressions?.[index]?.key
      return key === (own(GA_LABELS, requirement.key) ?? '') ? { ...requirement, key } : requirement
    }),
  }),
})

const termsOf = (affinity: VolumeNodeAffinity | undefined) => affinity?.required?.nodeSelectorTerms ?? []

function validateAffinityImmutable(
  { nodeAffinity: after }: PersistentVolumeSpec,
  { nodeAffinity: before }: PersistentVolumeSpec,
) {
  if (!before || equalJson(after, before)) return NO_ERRORS
  const terms = termsOf(before).map((term, index) => withGaLabels(term, termsOf(after)[index]))
  if (after && equalJson(termsOf(after), terms)) return NO_ERRORS
  return [invalid('nodeAffinity', after && internalForm('VolumeNodeAffinity', after), AFFINITY_IMMUTABLE)]
}

export function validateVolumeUpdate(
  volume: PersistentVolume,
  old: PersistentVolume,
  subresource: string,
): readonly FieldError[] {
  if (subresource === 'status') return NO_ERRORS
  const [after, before] = [volume.spec ?? NO_SPEC, old.spec ?? NO_SPEC]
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
