/**
 * The snapshot controller creates a VolumeSnapshotContent for each VolumeSnapshot, and copies its status back. A
 * finalizer protects the source claim until the snapshot is ready.
 *
 * Upstream: github.com/kubernetes-csi/external-snapshotter, pkg/common-controller
 * Left out: group snapshots and driver secrets. Snapshots for any driver other than the simulated disk driver never
 * become ready.
 */
import { equalJson } from '../../../api/equal.ts'
import { isDeleting, type Key, type KubeObject, keyFor, keyOf, type ResourceName } from '../../../api/object.ts'
import { byteQuantity } from '../../../api/quantity-units.ts'
import type { PersistentVolume, PersistentVolumeClaim } from '../../../api/types.generated.ts'
import { type Change, type Command, type Controller, CUSTOM, type View } from '../../../client/controller.ts'
import { timestamp, unixTimestamp } from '../../../std/time.ts'
import { create, patch, record, remove, update, updateStatus } from '../../ask.ts'
import { oneStep, withoutFinalizer } from '../../steps.ts'
import { CLAIMS, isRunning, LOOK_LATER, VOLUMES } from '../provisioning.ts'
import {
  CONTENTS,
  contentNameOf,
  contentOf,
  SNAPSHOT_CLASSES,
  SNAPSHOTS,
  type Snapshot,
  type SnapshotClass,
  type SnapshotContent,
} from './objects.ts'
import { BEING_DELETED, HELD_CONTENT, takeSnapshot } from './taking.ts'

const NAME = 'snapshot-controller'

const PROTECTION = 'snapshot.storage.kubernetes.io'
const AS_SOURCE = `${PROTECTION}/volumesnapshot-as-source-protection`
const BOUND = `${PROTECTION}/volumesnapshot-bound-protection`
const HELD_CLAIM = `${PROTECTION}/pvc-as-source-protection`
const DEFAULT = `${PROTECTION}/is-default-class`

const withFinalizer = <T extends KubeObject>(object: T, finalizer: string): T => ({
  ...object,
  metadata: { ...object.metadata, finalizers: [...(object.metadata.finalizers ?? []), finalizer] },
})

const has = ({ metadata }: KubeObject, finalizer: string): boolean => metadata.finalizers?.includes(finalizer) ?? false

const isReady = ({ status }: Snapshot): boolean => status?.readyToUse === true

/** Reports each error once, then retries silently. */
function fail(view: View, snapshot: Snapshot, reason: string, message: string, more: object = {}): readonly Command[] {
  if (snapshot.status?.error?.message === message) return [{ do: 'retry' }]
  const error = { message, time: timestamp(view.now) }
  const told: Snapshot = { ...snapshot, status: { ...snapshot.status, ...more, error } }
  return [updateStatus(SNAPSHOTS, told), record(snapshot, 'Warning', reason, message), { do: 'retry' }]
}

const NOT_READY = { readyToUse: false }

interface Source {
  readonly claim: PersistentVolumeClaim
  readonly volume: PersistentVolume
}

const claimOf = (view: View, { metadata, spec }: Snapshot): PersistentVolumeClaim | undefined =>
  view.get(CLAIMS, keyFor(metadata.namespace, spec.source.persistentVolumeClaimName ?? ''))

/** The source claim and its volume, or an error message. */
function sourceOf(view: View, snapshot: Snapshot): Source | string {
  const name = snapshot.spec.source.persistentVolumeClaimName ?? ''
  const claim = claimOf(view, snapshot)
  if (!claim)
    return `failed to retrieve PVC ${name} from the lister: ${JSON.stringify(`persistentvolumeclaim "${name}" not found`)}`
  if (claim.status?.phase !== 'Bound')
    return `the PVC ${name} is not yet bound to a PV, will not attempt to take a snapshot`
  const volume = view.get<PersistentVolume>(VOLUMES, claim.spec?.volumeName ?? '')
  return volume ? { claim, volume } : 'claim in dataSource not bound or invalid'
}

/** Returns an error message if the content cannot be created. */
function hindrance(view: View, snapshot: Snapshot, source: Source | string): string | undefined {
  const { name } = snapshot.metadata
  if (!claimOf(view, snapshot))
    return `snapshot controller failed to update ${name} on API server: cannot get claim from snapshot`
  if (typeof source === 'string')
    return `failed to get input parameters to create snapshot ${name}: ${JSON.stringify(source)}`
  const { metadata, spec } = source.volume
  return spec?.csi ? undefined : `cannot find CSI PersistentVolumeSource for volume ${metadata.name}`
}

function contentFor(snapshot: Snapshot, { volume }: Source, { metadata, driver, deletionPolicy }: SnapshotClass) {
  const { name, namespace, uid, resourceVersion } = snapshot.metadata
  const version = 'snapshot.storage.k8s.io/v1'
  return {
    apiVersion: version,
    kind: 'VolumeSnapshotContent',
    metadata: { name: contentNameOf(snapshot) },
    spec: {
      deletionPolicy,
      driver,
      source: { volumeHandle: volume.spec!.csi!.volumeHandle },
      sourceVolumeMode: volume.spec!.volumeMode ?? 'Filesystem',
      volumeSnapshotClassName: metadata.name,
      volumeSnapshotRef: { apiVersion: version, kind: 'VolumeSnapshot', name, namespace, resourceVersion, uid },
    },
  }
}

function begin(view: View, snapshot: Snapshot, found: SnapshotClass): readonly Command[] {
  const source = sourceOf(view, snapshot)
  const why = hindrance(view, snapshot, source)
  if (typeof source === 'string' || why) {
    const says = `Failed to create snapshot content with error ${why}`
    return fail(view, snapshot, 'SnapshotContentCreationFailed', says, NOT_READY)
  }
  if (!has(source.claim, HELD_CLAIM)) return oneStep(update(CLAIMS, withFinalizer(source.claim, HELD_CLAIM)))
  const says = `Waiting for a snapshot ${keyOf(snapshot)} to be created by the CSI driver.`
  return [
    create(CONTENTS, undefined, contentFor(snapshot, source, found)),
    record(snapshot, 'Normal', 'CreatingSnapshot', says),
    { do: 'lookAgain', after: 0 },
  ]
}

/** The default VolumeSnapshotClass for the volume's driver. */
function usualClass(view: View, snapshot: Snapshot): SnapshotClass | string {
  const source = sourceOf(view, snapshot)
  if (typeof source === 'string') return source
  const driver = source.volume.spec?.csi?.driver
  if (driver === undefined) return `snapshotting non-CSI volumes is not supported, snapshot:${keyOf(snapshot)}`
  const usual = view
    .list<SnapshotClass>(SNAPSHOT_CLASSES)
    .filter((one) => one.metadata.annotations?.[DEFAULT] === 'true' && one.driver === driver)
  if (usual.length > 1) return `${usual.length} default snapshot classes were found`
  return usual[0] ?? 'cannot find default snapshot class'
}

function withClass(view: View, snapshot: Snapshot): readonly Command[] {
  const name = snapshot.spec.volumeSnapshotClassName
  if (name !== undefined) {
    const found = view.get<SnapshotClass>(SNAPSHOT_CLASSES, name)
    const why = `volumesnapshotclass.snapshot.storage.k8s.io ${JSON.stringify(name)} not found`
    return found
      ? begin(view, snapshot, found)
      : fail(view, snapshot, 'GetSnapshotClassFailed', `Failed to get snapshot class with error ${why}`)
  }
  const usual = usualClass(view, snapshot)
  if (typeof usual !== 'string')
    return oneStep(patch(SNAPSHOTS, snapshot, 'merge', { spec: { volumeSnapshotClassName: usual.metadata.name } }))
  return fail(
    view,
    snapshot,
    'SetDefaultSnapshotClassFailed',
    `Failed to set default snapshot class with error ${usual}`,
  )
}

const NANOSECONDS_A_SECOND = 1e9

function statusFor({ status }: Snapshot, { metadata, status: made }: SnapshotContent): NonNullable<Snapshot['status']> {
  const { creationTime, restoreSize, readyToUse = false, error } = made ?? {}
  const { error: _told, ...known } = status ?? {}
  return {
    ...known,
    boundVolumeSnapshotContentName: metadata.name,
    ...(creationTime !== undefined && { creationTime: unixText(creationTime) }),
    readyToUse,
    ...(restoreSize !== undefined && { restoreSize: byteQuantity(restoreSize) }),
    ...(error && { error }),
  }
}

const unixText = (nanoseconds: number): string => unixTimestamp(Math.floor(nanoseconds / NANOSECONDS_A_SECOND) * 1000)

function tell(snapshot: Snapshot, content: SnapshotContent): readonly Command[] {
  const status = statusFor(snapshot, content)
  if (equalJson(status, snapshot.status)) return []
  const key = keyOf(snapshot)
  const news = (isNews: boolean, reason: string, message: string): readonly Command[] =>
    isNews ? [record(snapshot, 'Normal', reason, message)] : []
  const isCreated = status.creationTime !== undefined && snapshot.status?.creationTime === undefined
  return [
    ...news(isCreated, 'SnapshotCreated', `Snapshot ${key} was successfully created by the CSI driver.`),
    ...news(status.readyToUse === true && !isReady(snapshot), 'SnapshotReady', `Snapshot ${key} is ready to use.`),
    ...oneStep(updateStatus(SNAPSHOTS, { ...snapshot, status } as Snapshot)),
  ]
}

/** Binds a pre-provisioned content to the snapshot that it references. */
function bind(view: View, snapshot: Snapshot): readonly Command[] {
  const content = contentOf(view, snapshot)
  if (!content) {
    const missing = 'VolumeSnapshotContent is missing'
    return fail(view, snapshot, 'SnapshotContentMissing', missing, NOT_READY)
  }
  if (content.spec.volumeSnapshotRef.uid) return tell(snapshot, content)
  const volumeSnapshotRef = { ...content.spec.volumeSnapshotRef, uid: snapshot.metadata.uid }
  return oneStep(update(CONTENTS, { ...content, spec: { ...content.spec, volumeSnapshotRef } } as SnapshotContent))
}

/** Removes the claim's finalizer when no snapshot of it is in progress. */
function freeClaim(view: View, { metadata, spec }: Snapshot): readonly Command[] {
  const name = spec.source.persistentVolumeClaimName
  const claim = name && view.get<PersistentVolumeClaim>(CLAIMS, keyFor(metadata.namespace, name))
  if (!claim || !has(claim, HELD_CLAIM)) return []
  const isUsed = view
    .list<Snapshot>(SNAPSHOTS, metadata.namespace)
    .some((one) => one.spec.source.persistentVolumeClaimName === name && !isReady(one) && !isDeleting(one))
  return isUsed ? [] : [update(CLAIMS, withoutFinalizer(claim, HELD_CLAIM))]
}

const isFrom = ({ spec, status }: PersistentVolumeClaim, name: string): boolean =>
  status?.phase === 'Pending' && spec?.dataSource?.kind === 'VolumeSnapshot' && spec.dataSource.name === name

function letGo(view: View, snapshot: Snapshot): readonly Command[] {
  if (!has(snapshot, AS_SOURCE) && !has(snapshot, BOUND)) return []
  const { namespace, name } = snapshot.metadata
  const content = contentOf(view, snapshot)
  if (content && view.list<PersistentVolumeClaim>(CLAIMS, namespace).some((claim) => isFrom(claim, name)))
    return [
      record(snapshot, 'Warning', 'SnapshotDeletePending', 'Snapshot is being used to restore a PVC'),
      { do: 'retry' },
    ]
  if (content && content.metadata.annotations?.[BEING_DELETED] === undefined)
    return oneStep(patch(CONTENTS, content, 'merge', { metadata: { annotations: { [BEING_DELETED]: 'yes' } } }))
  const goesToo = content?.spec.deletionPolicy === 'Delete'
  if (content && goesToo && !isDeleting(content)) return oneStep(remove(CONTENTS, content))
  const freed = withoutFinalizer(snapshot, AS_SOURCE)
  const left = goesToo ? freed : withoutFinalizer(freed, BOUND)
  return left.metadata.finalizers?.length === snapshot.metadata.finalizers?.length ? [] : [update(SNAPSHOTS, left)]
}

function settleSnapshot(view: View, key: Key): readonly Command[] {
  const snapshot = view.get<Snapshot>(SNAPSHOTS, key)
  if (!snapshot) return []
  const freed = freeClaim(view, snapshot)
  if (freed.length > 0) return [...freed, { do: 'lookAgain', after: 0 }]
  if (isDeleting(snapshot)) return letGo(view, snapshot)
  if (!has(snapshot, AS_SOURCE)) return oneStep(update(SNAPSHOTS, withFinalizer(snapshot, AS_SOURCE)))
  const content = contentOf(view, snapshot)
  const isBound = snapshot.status?.boundVolumeSnapshotContentName !== undefined
  if (content?.spec.deletionPolicy === 'Delete' && isBound && !has(snapshot, BOUND))
    return oneStep(update(SNAPSHOTS, withFinalizer(snapshot, BOUND)))
  if (snapshot.spec.source.volumeSnapshotContentName !== undefined) return bind(view, snapshot)
  if (content) return tell(snapshot, content)
  return isReady(snapshot)
    ? fail(view, snapshot, 'SnapshotContentMissing', 'VolumeSnapshotContent is missing', NOT_READY)
    : withClass(view, snapshot)
}

function settleContent(view: View, name: Key, memory: unknown): readonly Command[] {
  const content = view.get<SnapshotContent>(CONTENTS, name)
  if (!content) return []
  if (content.spec.volumeSnapshotRef.uid && !isDeleting(content) && !has(content, HELD_CONTENT))
    return oneStep(update(CONTENTS, withFinalizer(content, HELD_CONTENT)))
  return takeSnapshot(view, content, memory)
}

function reconcile(view: View, key: Key, memory: unknown): readonly Command[] {
  if (!isRunning(view, `kube-system/app.kubernetes.io/name=${NAME}`)) return [LOOK_LATER]
  const space = key.indexOf(' ')
  const name = key.slice(space + 1)
  return key.slice(0, space) === CONTENTS ? settleContent(view, name, memory) : settleSnapshot(view, name)
}

/** A content enqueues its snapshot. A class enqueues all snapshots. */
function keysOf({ resource, key, before, after }: Change, view: View): readonly Key[] {
  if (resource === SNAPSHOTS) return [`${SNAPSHOTS} ${key}`]
  if (resource === SNAPSHOT_CLASSES) return view.list<Snapshot>(SNAPSHOTS).map((one) => `${SNAPSHOTS} ${keyOf(one)}`)
  if (resource !== CONTENTS) return []
  const { namespace, name } = ((after ?? before) as SnapshotContent).spec.volumeSnapshotRef
  return [`${CONTENTS} ${key}`, `${SNAPSHOTS} ${namespace}/${name}`]
}

/** A claim enqueues its snapshots that are not ready. */
const keysOfClaim = ({ after }: Change, view: View): readonly Key[] =>
  after
    ? view
        .list<Snapshot>(SNAPSHOTS, after.metadata.namespace)
        .filter((one) => !isReady(one) && one.spec.source.persistentVolumeClaimName === after.metadata.name)
        .map((one) => `${SNAPSHOTS} ${keyOf(one)}`)
    : []

const DEFINITIONS: ResourceName = 'customresourcedefinitions.apiextensions.k8s.io'

export const snapshotController: Controller = {
  name: NAME,
  workers: 10,
  watches: { [DEFINITIONS]: () => [], [CUSTOM]: keysOf, [CLAIMS]: keysOfClaim },
  reconcile,
}
