/**
 * Provides storage for the PersistentVolumeClaims of the checked manifests. One simulated CSI driver, the stand-in driver, replaces every
 * provisioner. The results are added to the `ClusterSetup`. The scope of a class says whether its volumes are tied to a zone or to a node.
 */

import type { PersistentVolume, StorageClass } from '../../../api/types.generated.ts'
import {
  BETA_STORAGE_CLASS_ANNOTATION,
  DEFAULT_STORAGE_CLASS_ANNOTATION,
  HOSTNAME_LABEL,
  NO_PROVISIONER,
  ZONE_LABEL,
} from '../../../api/well-known-names.ts'
import { STAND_IN } from '../../../controllers/csi/disk-driver-names.ts'
import { DISK_DRIVER } from '../../../controllers/csi/disks.ts'
import { TOPOLOGY_KEY } from '../../../controllers/csi/topology.ts'
import { storageClassNameOf } from '../../../kinds/core/persistentvolume/storage-class.ts'
import { isDefaultStorageClass } from '../../../kinds/storage/storageclass/default-class.ts'
import { targetTitle } from '../../../links/edge.ts'
import { isMap, type JsonObject, jsonAtPath, withJsonAtPath, withoutKey } from '../../../std/json-value.ts'
import { missingObjectRule } from '../../findings/cluster/missing-object.ts'
import { createFinding } from '../../findings/rule.ts'
import {
  hasCompleteList,
  isKnownToExist,
  isListedAsAbsent,
  pipelineCreatorOf,
  proofOfAbsence,
} from '../../load/absence/presence.ts'
import { referencesByNameOf } from '../../load/references/edges.ts'
import type { ClusterSetup } from '../../model/applications/cluster-setup.ts'
import { hasPathPrefix, kindOf, locationIn, nameOf, pathText, titleOf } from '../../model/objects/identity.ts'
import { indexManifests, type ManifestIndex } from '../../model/objects/inventory.ts'
import type { ObjectQueries } from '../../model/objects/object-queries.ts'
import { type Claim, claimsOf } from '../../model/objects/references.ts'
import { type AbsenceOptions, mayBeInUnreadInput, slipIn } from './absence.ts'
import { addAssumption, addLack, addPlaceholder, isMadeUp, overrideStoredObject } from './planning.ts'
import { findStorageClass, type VolumeScope, volumeScopeOf } from './storage-classes.ts'
import { moveToStandInDriver } from './volume-limits.ts'

const DEFAULT_CLASS = 'kubefold-default'

export const standInClass = (name: string, annotations: JsonObject = {}): JsonObject => ({
  apiVersion: 'storage.k8s.io/v1',
  kind: 'StorageClass',
  metadata: { name, annotations },
  provisioner: DISK_DRIVER,
  volumeBindingMode: 'WaitForFirstConsumer',
  allowVolumeExpansion: true,
})

const STAND_IN_DRIVER: readonly JsonObject[] = [
  {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'CSIDriver',
    metadata: { name: DISK_DRIVER, annotations: { [STAND_IN]: 'true' } },
    spec: { attachRequired: true, fsGroupPolicy: 'File' },
  },
  {
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind: 'ClusterRoleBinding',
    metadata: { name: 'kubefold:stand-in-csi-driver' },
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'cluster-admin' },
    subjects: [{ kind: 'ServiceAccount', namespace: 'kube-system', name: 'disk-csi-driver' }],
  },
]

export const hasVolumesOfClass = (inventory: ManifestIndex, className: string): boolean =>
  inventory
    .all<PersistentVolume>('PersistentVolume')
    .some(({ object }) => (storageClassNameOf(object) ?? '') === className)

const PROVISIONED =
  'Volumes are provisioned by a stand-in CSI driver. They attach to one node at a time if ReadWriteOnce, in any zone.'

const PROVISIONED_IN_SCOPE: Readonly<Record<VolumeScope, string>> = {
  zone: 'Volumes are provisioned by a stand-in CSI driver, in a zone that suits their first Pod.',
  node: 'Volumes are provisioned by a stand-in CSI driver, on the node of their first Pod.',
}

/** Makes the stand-in driver tie the volumes of a class to a zone or a node. */
function withScope(storageClass: JsonObject, scope: VolumeScope | undefined): JsonObject {
  const { metadata } = storageClass
  if (!scope || !isMap(metadata)) return storageClass
  const written = isMap(metadata.annotations) ? metadata.annotations : {}
  const annotations = { ...written, [TOPOLOGY_KEY]: scope === 'zone' ? ZONE_LABEL : HOSTNAME_LABEL }
  return { ...storageClass, metadata: { ...metadata, annotations } }
}

/** Gives each placeholder class the scope of the class that another application of the environment defines. */
function copyScopesOfPeers({ placeholders }: ClusterSetup, peers: ObjectQueries): void {
  for (const [index, placeholder] of placeholders.entries()) {
    const { object } = placeholder
    if (object.provisioner !== DISK_DRIVER) continue
    const isDefault = isDefaultStorageClass(object)
    const scope = volumeScopeOf(findStorageClass(isDefault ? undefined : nameOf(placeholder), peers), peers)
    if (scope) placeholders[index] = { ...placeholder, object: withScope(object, scope) }
  }
}

/** Points each StorageClass at the simulated driver, except a no-provisioner class whose volumes are in the input. */
function replaceProvisioners(setup: ClusterSetup, peers: ObjectQueries | undefined): void {
  const replaced: string[] = []
  for (const { manifest, object, name } of setup.knownObjects.all<StorageClass>('StorageClass')) {
    const isStatic = object.provisioner === NO_PROVISIONER && hasVolumesOfClass(setup.knownObjects, name)
    if (isStatic || object.provisioner === DISK_DRIVER) continue
    replaced.push(object.provisioner)
    const scope = volumeScopeOf(object, setup.knownObjects, peers)
    overrideStoredObject(setup, manifest, (written) => ({ ...withScope(written, scope), provisioner: DISK_DRIVER }))
    addAssumption(setup, manifest, ['provisioner'], {
      topic: 'add-ons',
      subject: titleOf(manifest),
      message: scope ? PROVISIONED_IN_SCOPE[scope] : PROVISIONED,
    })
  }
  moveToStandInDriver(setup, replaced)
}

/** Whether a claim waits for an existing PersistentVolume of which the input has no candidate. */
function lacksVolume({ knownObjects }: ClusterSetup, { spec, className }: Claim): boolean {
  if (spec.volumeName) return !knownObjects.find('PersistentVolume', '', spec.volumeName)
  if (className === '') return !hasVolumesOfClass(knownObjects, '')
  return spec.selector !== undefined && knownObjects.all('PersistentVolume').length === 0
}

/** Turns a claim for an existing volume into one that the stand-in driver provisions. */
function provisionInstead(setup: ClusterSetup, { owner, path }: Claim): void {
  const specPath = [...path, 'spec']
  overrideStoredObject(setup, owner.manifest, (object) => {
    const spec = jsonAtPath(object, ...specPath)
    if (!isMap(spec)) return object
    const dynamic = { ...withoutKey(withoutKey(spec, 'volumeName'), 'selector'), storageClassName: DEFAULT_CLASS }
    const annotationPath = [...path, 'metadata', 'annotations', BETA_STORAGE_CLASS_ANNOTATION]
    const isAnnotated = jsonAtPath(object, ...annotationPath) !== undefined
    const reclassified = isAnnotated ? withJsonAtPath(object, annotationPath, DEFAULT_CLASS) : object
    return withJsonAtPath(reclassified, specPath, dynamic) as JsonObject
  })
}

const knowsAllClasses = (setup: ClusterSetup): boolean => hasCompleteList(setup, { kind: 'StorageClass' })

/** Whether the cluster may have the PersistentVolume that a claim waits for. */
function mayHaveVolume(setup: ClusterSetup, { spec }: Claim): boolean {
  const volume = { kind: 'PersistentVolume', name: spec.volumeName ?? '' }
  return isKnownToExist(setup, volume) || !isListedAsAbsent(setup, volume)
}

/** Returns whether the volume that the claim names was reported. */
function reportMissingVolume(setup: ClusterSetup, { owner, path }: Claim, options: AbsenceOptions): boolean {
  const edge = referencesByNameOf(owner.manifest, 'volume').find((one) => hasPathPrefix(one.path, path))
  if (!edge || isKnownToExist(setup, edge.target) || pipelineCreatorOf(setup, edge.target)) return false
  const intended = slipIn(setup, edge, options)
  if (!intended && (mayBeInUnreadInput(options, edge.target.name) || !isListedAsAbsent(setup, edge.target)))
    return false
  const target = targetTitle(edge.target)
  setup.findings.push(
    createFinding(missingObjectRule, locationIn(edge.from, edge.path), {
      type: 'not-in-input',
      user: titleOf(edge.from),
      field: pathText(edge.path),
      kind: edge.target.kind,
      target,
      isDescribed: false,
      isAssumedToExist: false,
      ...proofOfAbsence(setup, edge.target),
      otherUsers: [],
      intended,
    }),
  )
  addLack(setup, edge.from, target)
  return true
}

function planAbsentVolume(setup: ClusterSetup, claim: Claim, options: AbsenceOptions): void {
  const peers = options.peers?.inventory
  const { owner, path, spec } = claim
  // In a described cluster the claim stays unbound, because baselines hold the finding about its Pods.
  if (!mayHaveVolume(setup, claim) && (setup.isDescribed || !setup.isSelfContained || !spec.volumeName)) return
  provisionInstead(setup, claim)
  const isDefinedElsewhere = [peers, options.neighbours].some((objects) =>
    objects?.has('PersistentVolume', '', spec.volumeName ?? ''),
  )
  if (!isDefinedElsewhere && reportMissingVolume(setup, claim, options)) return
  addAssumption(setup, owner.manifest, [...path, 'spec'], {
    type: 'target-assumed-to-exist',
    topic: 'objects',
    subject: titleOf(owner.manifest),
    message: 'These claims bind to a PersistentVolume that is not in the input. It was assumed to exist.',
  })
}

/** For a claim that needs a default StorageClass, which the input lacks. */
function planDefaultClass(setup: ClusterSetup, { owner, path }: Claim): void {
  const { manifest } = owner
  if (!knowsAllClasses(setup)) {
    const message = `The cluster was assumed to have a default StorageClass. ${PROVISIONED}`
    return addAssumption(setup, manifest, path, { topic: 'add-ons', subject: titleOf(manifest), message })
  }
  setup.findings.push(
    createFinding(missingObjectRule, locationIn(manifest, path), {
      type: 'no-default-storage-class',
      absentFrom: setup.isClosed ? undefined : setup.listing?.source,
    }),
  )
  addLack(setup, manifest, `StorageClass ${DEFAULT_CLASS}`)
}

/** For a cluster that keeps its own provisioners: adds only the driver, and only if a placeholder class needs it. */
export function planStandInDriver(setup: ClusterSetup): void {
  const placeholderClass = setup.placeholders.find(({ object }) => object.provisioner === DISK_DRIVER)
  if (placeholderClass) for (const object of STAND_IN_DRIVER) addPlaceholder(setup, object, placeholderClass, [])
}

export function planStorage(setup: ClusterSetup, options: AbsenceOptions): void {
  const peers = options.peers?.inventory
  const claims = [...claimsOf(setup.knownObjects), ...claimsOf(indexManifests(setup.placeholders))]
  const [first] = claims
  if (!first) return
  replaceProvisioners(setup, peers)
  const inputClaims = claimsOf(setup.input)
  for (const claim of inputClaims) if (lacksVolume(setup, claim)) planAbsentVolume(setup, claim, options)
  const hasDefault = setup.knownObjects
    .all<StorageClass>('StorageClass')
    .some(({ object }) => isDefaultStorageClass(object))
  const needsDefault = ({ className, spec }: Claim): boolean => className === undefined && !spec.volumeName
  // Without a default class, a claim that names none binds to a volume that has none.
  const bindsStatically = hasVolumesOfClass(setup.knownObjects, '')
  const bindsByName = inputClaims.some(
    ({ className, spec }) => className === undefined && (spec.volumeName || spec.selector),
  )
  // No default class is needed if such volumes exist, and either a claim asks for one or the cluster is known to have no default.
  const lacksDefaultClass = !hasDefault && !(bindsStatically && (bindsByName || knowsAllClasses(setup)))
  if (lacksDefaultClass) for (const claim of inputClaims.filter(needsDefault)) planDefaultClass(setup, claim)
  for (const object of STAND_IN_DRIVER) addPlaceholder(setup, object, first.owner.manifest, first.path)
  addPlaceholder(
    setup,
    standInClass(DEFAULT_CLASS, { [DEFAULT_STORAGE_CLASS_ANNOTATION]: String(lacksDefaultClass) }),
    first.owner.manifest,
    first.path,
  )
  if (peers) copyScopesOfPeers(setup, peers)
}

/** Makes the made-up classes bind without waiting for a Pod. A made-up claim gets one of them, whatever the default class of the input is. */
export function bindMadeUpStorageAtOnce({ placeholders }: ClusterSetup): void {
  const hasStandInClass = placeholders.some((one) => nameOf(one) === DEFAULT_CLASS)
  for (const [index, placeholder] of placeholders.entries()) {
    if (!isMadeUp(placeholder)) continue
    const set = (path: readonly string[], value: string): void => {
      placeholders[index] = { ...placeholder, object: withJsonAtPath(placeholder.object, path, value) as JsonObject }
    }
    if (kindOf(placeholder) === 'StorageClass') set(['volumeBindingMode'], 'Immediate')
    if (kindOf(placeholder) === 'PersistentVolumeClaim' && hasStandInClass)
      set(['spec', 'storageClassName'], DEFAULT_CLASS)
  }
}
