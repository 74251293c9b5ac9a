/**
 * Validation of PersistentVolumes: volume source, capacity, access modes and node affinity.
 *
 * Upstream: pkg/apis/core/validation/validation.go (ValidatePersistentVolumeSpec)
 */
import { isPositiveAmount } from '../../../api/amounts.ts'
import { equalJson } from '../../../api/equal.ts'
import type { Problem } from '../../../api/problem.ts'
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
import { all, at, type Check, FINE, filled, itemsOf, like, must, need, oneOf } from '../../../api/validate/check.ts'
import { dnsLabel, dnsSubdomain } from '../../../api/validate/formats.ts'
import { unchanged } from '../../../api/validate/immutable.ts'
import { internalForm } from '../../../api/validate/internal-form.ts'
import { noBacksteps } from '../../../api/validate/paths.ts'
import { forbidden, invalid, notSupported, required } from '../../../api/validate/problems.ts'
import { basicAmount } from '../../../api/validate/resource-names.ts'
import { goJson } from '../../../std/go-text.ts'
import { unifiedDiff } from '../../../std/unified-diff.ts'
import { accessModes } from '../persistentvolumeclaim/validate-spec.ts'
import { nodeSelector } from '../pod/validate-affinity.ts'
import * as ofPods from '../pod/validate-volume-sources.ts'

const secretRef = all<SecretReference>(need('name', like(dnsSubdomain)), need('namespace', like(dnsLabel)))
const reference = all<SecretReference>(need('name'), need('namespace'))

const csi = all<CSIPersistentVolumeSource>(
  (value, path) => ofPods.driverName(value.driver ?? '', `${path}.driver`),
  need('volumeHandle'),
  at('controllerPublishSecretRef', secretRef),
  at('controllerExpandSecretRef', secretRef),
  at('nodePublishSecretRef', secretRef),
  at('nodeExpandSecretRef', secretRef),
)

const azureFile = all<AzureFilePersistentVolumeSource>(
  need('secretName'),
  need('shareName'),
  at('secretNamespace', (name, path) => (name === '' ? [required(path)] : FINE)),
)

const cinder = all<CinderPersistentVolumeSource>(need('volumeID'), at('secretRef', reference))

const glusterfs = all<GlusterfsPersistentVolumeSource>(
  ofPods.glusterfs,
  at('endpointsNamespace', (name, path) =>
    name === ''
      ? [invalid(path, name, 'if the endpointnamespace is set, it must be a valid namespace name')]
      : like(dnsLabel)(name, path),
  ),
)

const storageos = all<StorageOSPersistentVolumeSource>(
  ofPods.storageos as Check<StorageOSPersistentVolumeSource>,
  at('secretRef', need('namespace')),
)

/** The error messages are shorter than for an iSCSI volume in a Pod. */
const iscsi = all<ISCSIPersistentVolumeSource>(
  (value, path) =>
    ofPods
      .iscsi(value as ISCSIVolumeSource, path)
      .map((problem) => ({ ...problem, message: problem.message.replace(' starting with iqn, eui, or naa', '') })),
  at('secretRef', need('name')),
)

const local = need<LocalVolumeSource, 'path'>('path', noBacksteps)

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
const oneMore: Check<Source> = (name, path) =>
  name === 'flexVolume'
    ? FINE
    : [forbidden(path.replace(/cephfs$/, 'cephFS'), 'may not specify more than 1 volume type')]

const source: Check<PersistentVolumeSpec> = (spec, path) => {
  const [first, ...more] = sourcesIn(spec)
  if (!first) return [required(path, 'must specify a volume type')]
  return [
    ...SOURCES[first]!(spec[first] as never, `${path}.${shownSource(first)}`),
    ...more.flatMap((name) => oneMore(name, `${path}.${name}`)),
  ]
}

const amount = all(basicAmount, must(isPositiveAmount, 'must be greater than zero'))

const capacity: Check<PersistentVolumeSpec> = ({ capacity: amounts }, path) => {
  const field = `${path}.capacity`
  const names = Object.keys(amounts ?? {}).sort()
  const inOrder = amounts ? Object.fromEntries(names.map((name) => [name, amounts[name]])) : null
  const isStorage = names.length === 1 && names[0] === 'storage'
  return [
    ...(names.length === 0 ? [required(field)] : FINE),
    ...(isStorage ? FINE : [notSupported(field, inOrder, ['storage'])]),
    ...names.flatMap((name) => amount(amounts![name]!, `${field}[${name}]`)),
  ]
}

const affinity: Check<VolumeNodeAffinity> = ({ required: nodes }, path) =>
  nodes
    ? nodeSelector(nodes, `${path}.required`)
    : [required(`${path}.required`, 'must specify required node constraints')]

const places: Check<PersistentVolumeSpec> = (value, path) =>
  sourcesIn(value)[0] === 'local' && !value.nodeAffinity
    ? [required(`${path}.nodeAffinity`, 'Local volume requires node affinity')]
    : FINE

/** Recycling a hostPath of `/` would erase the node. */
const notRoot: Check<PersistentVolumeSpec> = ({ hostPath, persistentVolumeReclaimPolicy: policy }, path) =>
  policy === 'Recycle' && /^\/[/.]*$/.test(hostPath?.path ?? '')
    ? [forbidden(`${path}.persistentVolumeReclaimPolicy`, "may not be 'recycle' for a hostPath mount of '/'")]
    : FINE

const attributes: Check<PersistentVolumeSpec> = ({ volumeAttributesClassName: name, csi: driver }, path) => {
  if (name === undefined) return FINE
  const field = `${path}.volumeAttributesClassName`
  const wrong = name === '' ? [required(field, 'an empty string is disallowed')] : like(dnsSubdomain)(name, field)
  const said = 'has to be specified when using volumeAttributesClassName'
  return [...wrong, ...(driver ? FINE : [required(`${path}.csi`, said)])]
}

const spec = all<PersistentVolumeSpec>(
  ({ accessModes: modes }, path) => (itemsOf(modes).length > 0 ? FINE : [required(`${path}.accessModes`)]),
  at('accessModes', accessModes),
  capacity,
  filled('persistentVolumeReclaimPolicy', oneOf('Delete', 'Recycle', 'Retain')),
  at('nodeAffinity', affinity),
  source,
  places,
  notRoot,
  filled('storageClassName', like(dnsSubdomain)),
  at('volumeMode', oneOf('Block', 'Filesystem')),
  attributes,
)

const INLINE = 'in the context of inline volumes'

/** Validates the inline volume of a VolumeAttachment, which must be a CSI volume without a claim. */
export const inlineVolume: Check<PersistentVolumeSpec> = (value, path) => {
  const not = (name: 'capacity' | 'claimRef' | 'nodeAffinity'): readonly Problem[] =>
    value[name] === undefined ? FINE : [forbidden(`${path}.${name}`, `may not be specified ${INLINE}`)]
  const { csi: driver, persistentVolumeReclaimPolicy: policy = 'Retain', volumeMode = 'Filesystem' } = value
  return [
    ...not('capacity'),
    ...not('claimRef'),
    ...(policy === 'Retain'
      ? FINE
      : [forbidden(`${path}.persistentVolumeReclaimPolicy`, `may only be Retain ${INLINE}`)]),
    ...not('nodeAffinity'),
    ...(driver ? FINE : [required(`${path}.csi`, `has to be specified ${INLINE}`)]),
    ...(itemsOf(value.accessModes).length > 0 ? FINE : [required(`${path}.accessModes`)]),
    ...at<PersistentVolumeSpec, 'accessModes'>('accessModes', accessModes)(value, path),
    ...source(value, path),
    ...places(value, path),
    ...(volumeMode === 'Filesystem'
      ? FINE
      : [forbidden(`${path}.volumeMode`, `may not specify volumeMode other than Filesystem ${INLINE}`)]),
  ]
}

const NO_SPEC: PersistentVolumeSpec = {}

export const validateVolume = (volume: PersistentVolume): readonly Problem[] => spec(volume.spec ?? NO_SPEC, 'spec')

/** In the internal type, the sources directly follow `capacity`. */
function sourceText(said: PersistentVolumeSpec): string {
  const form = Object.entries(internalForm('PersistentVolumeSpec', said))
  return goJson(Object.fromEntries(form.slice(1, 1 + NAMES.length)), ' ')
}

/** `controllerExpandSecretRef` may be added after creation. */
const withoutNewSecret = (now: PersistentVolumeSpec, { csi: before }: PersistentVolumeSpec): PersistentVolumeSpec => {
  if (!before || before.controllerExpandSecretRef || !now.csi?.controllerExpandSecretRef) return now
  const { controllerExpandSecretRef: _, ...kept } = now.csi
  return { ...now, csi: kept }
}

const sourceFixed = (given: PersistentVolumeSpec, before: PersistentVolumeSpec): readonly Problem[] => {
  const now = withoutNewSecret(given, before)
  if (NAMES.every((name) => equalJson(now[name], before[name]))) return FINE
  const difference = unifiedDiff(sourceText(before), sourceText(now))
  const field = 'spec.persistentvolumesource'
  return [forbidden(field, `${field} is immutable after creation\n${difference}`)]
}

const PLACED = 'field is immutable, except for updating from beta label to GA'

const NEWER_LABELS: Readonly<Record<string, string>> = {
  'beta.kubernetes.io/arch': 'kubernetes.io/arch',
  'beta.kubernetes.io/instance-type': 'node.kubernetes.io/instance-type',
  'beta.kubernetes.io/os': 'kubernetes.io/os',
  'failure-domain.beta.kubernetes.io/region': 'topology.kubernetes.io/region',
  'failure-domain.beta.kubernetes.io/zone': 'topology.kubernetes.io/zone',
}

/** Applies allowed changes from beta to GA label keys. As upstream, a label without a GA name maps to the empty key. */
const renamed = (before: NodeSelectorTerm, now: NodeSelectorTerm | undefined): NodeSelectorTerm => ({
  ...before,
  ...(before.matchExpressions && {
    matchExpressions: before.matchExpressions.map((one, index) => {
      const key = now?.matchExpressions?.[index]?.key
      return key === (NEWER_LABELS[one.key] ?? '') ? { ...one, key } : one
    }),
  }),
})

const termsOf = (affinity: VolumeNodeAffinity | undefined) => affinity?.required?.nodeSelectorTerms ?? []

function placeFixed({ nodeAffinity: now }: PersistentVolumeSpec, { nodeAffinity: before }: PersistentVolumeSpec) {
  if (!before || equalJson(now, before)) return FINE
  const terms = termsOf(before).map((term, index) => renamed(term, termsOf(now)[index]))
  if (now && equalJson(termsOf(now), terms)) return FINE
  return [invalid('nodeAffinity', now && internalForm('VolumeNodeAffinity', now), PLACED)]
}

export function validateVolumeUpdate(
  volume: PersistentVolume,
  old: PersistentVolume,
  door: string,
): readonly Problem[] {
  if (door === 'status') return FINE
  const [now, before] = [volume.spec ?? NO_SPEC, old.spec ?? NO_SPEC]
  const again = validateVolume(volume)
  return [
    ...again,
    ...again,
    ...sourceFixed(now, before),
    ...unchanged('volumeMode', now.volumeMode, before.volumeMode),
    ...placeFixed(now, before),
    ...(before.volumeAttributesClassName !== undefined && now.volumeAttributesClassName === undefined
      ? [forbidden('spec.volumeAttributesClassName', 'update from non-nil value to nil is forbidden')]
      : FINE),
  ]
}
