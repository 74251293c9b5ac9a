/**
 * The attach/detach controller creates and deletes VolumeAttachments for the volumes that scheduled Pods use. The CSI
 * driver performs the attachment. A single-node volume is attached to one node at a time.
 *
 * Upstream: pkg/controller/volume/attachdetach, pkg/volume/csi/csi_attacher.go
 * Left out: inline in-tree cloud volumes.
 */
import { isDeleting, type Key, type KubeObject, keyFor, keyOf } from '../../api/object.ts'
import type { CSIDriver, Node, PersistentVolume, Pod, VolumeAttachment } from '../../api/types.generated.ts'
import { EXISTENCE, PHASE, SPEC } from '../../client/aspects.ts'
import type { Command, Controller, View } from '../../client/controller.ts'
import { isNodeReady, OUT_OF_SERVICE } from '../../kinds/core/node/node.ts'
import { claimNameOf } from '../../kinds/core/persistentvolumeclaim/claim-name.ts'
import { isPodTerminal } from '../../kinds/core/pod/pod-state.ts'
import { instantOf, type Millis, minutes, seconds } from '../../std/time.ts'
import { create, patchStatus, record, remove } from '../ask.ts'
import { attachmentName, volumeNameOn } from '../csi/disks.ts'

const VOLUMES = 'persistentvolumes'
const CLAIMS = 'persistentvolumeclaims'
export const ATTACHMENTS = 'volumeattachments.storage.k8s.io'

/** A CSIDriver can opt out with `attachRequired: false`. */
export const isAttached = (view: View, driver: string): boolean =>
  view.get<CSIDriver>('csidrivers.storage.k8s.io', driver)?.spec?.attachRequired !== false

type Wishes = ReadonlyMap<string, readonly Pod[]>

/** The Pods that use a volume, by node. */
function wishesFor(view: View, volume: PersistentVolume | undefined): Wishes {
  const { namespace, name = '' } = volume?.spec?.claimRef ?? {}
  const claim = view.get<KubeObject & { spec?: { volumeName?: string } }>(CLAIMS, keyFor(namespace, name))
  if (!volume || claim?.spec?.volumeName !== volume.metadata.name) return new Map()
  const wishes = new Map<string, readonly Pod[]>()
  for (const pod of view.by<Pod>('pods', 'uses', `${CLAIMS}/${keyOf(claim)}`)) {
    const node = pod.spec.nodeName
    if (node && !isPodTerminal(pod)) wishes.set(node, [...(wishes.get(node) ?? []), pod])
  }
  return wishes
}

const SHARED: readonly string[] = ['ReadOnlyMany', 'ReadWriteMany']

const isShared = ({ spec }: PersistentVolume): boolean =>
  (spec?.accessModes ?? []).some((mode) => SHARED.includes(mode))

type NodeVolumes = NonNullable<NonNullable<Node['status']>['volumesAttached']>

const attachedTo = (node: Node | undefined): NodeVolumes => node?.status?.volumesAttached ?? []

/** Updates the node's `volumesAttached`, which allows the kubelet to mount. */
function tellNode(node: Node, volumes: NodeVolumes): Command {
  return patchStatus('nodes', node, 'strategic', {
    status: { volumesAttached: volumes.length > 0 ? volumes : null },
  })
}

interface Memory {
  /** When a detach was first requested, by node. */
  readonly unwanted?: Readonly<Record<string, Millis>>
  /** The uids of Pods that already have a Multi-Attach Event. */
  readonly told?: readonly string[]
  readonly tries?: number
}

const PATIENCE = minutes(6)

const isOutOfService = ({ spec }: Node): boolean => (spec?.taints ?? []).some(({ key }) => key === OUT_OF_SERVICE)

const isMounted = (node: Node, name: string): boolean => node.status?.volumesInUse?.includes(name) === true

/** The delay before detaching. Infinite while a Ready node has the volume mounted. */
function detachIn(node: Node | undefined, name: string, since: Millis, now: Millis): Millis {
  if (!node || !isMounted(node, name) || isOutOfService(node)) return 0
  return isNodeReady(node) ? Number.POSITIVE_INFINITY : Math.max(0, since + PATIENCE - now)
}

function detach(view: View, attachment: VolumeAttachment, name: string): readonly Command[] {
  const node = view.get<Node>('nodes', attachment.spec.nodeName)
  const left = attachedTo(node).filter((one) => one.name !== name)
  const told = node && left.length < attachedTo(node).length ? [tellNode(node, left)] : []
  return [...told, remove(ATTACHMENTS, attachment)]
}

const tell = (pods: readonly Pod[], type: 'Normal' | 'Warning', reason: string, says: string): readonly Command[] =>
  pods.map((pod) => record(pod, type, reason, says))

const LONGEST_PAUSE = seconds(122)

/** Reports the success or failure of an existing attachment. */
function watch(
  view: View,
  volume: PersistentVolume,
  attachment: VolumeAttachment,
  pods: readonly Pod[],
  tries: number,
) {
  const { attached, attachError } = attachment.status ?? {}
  const volumeName = JSON.stringify(volume.metadata.name)
  const name = volumeNameOn(volume.spec!.csi!)
  const node = view.get<Node>('nodes', attachment.spec.nodeName)
  if (attached && node && !attachedTo(node).some((one) => one.name === name)) {
    const says = `AttachVolume.Attach succeeded for volume ${volumeName} `
    const volumes = [...attachedTo(node), { name, devicePath: '' }]
    return [...tell(pods, 'Normal', 'SuccessfulAttachVolume', says), tellNode(node, volumes)]
  }
  if (attached || !attachError) return []
  const says = `AttachVolume.Attach failed for volume ${volumeName} : ${attachError.message}`
  const after = Math.min(LONGEST_PAUSE, seconds(0.5) * 2 ** tries)
  return [...tell(pods, 'Warning', 'FailedAttachVolume', says), { do: 'lookAgain', after } as const]
}

function whyNotShared(pod: Pod, users: readonly Pod[]): string {
  const near = users.filter(({ metadata }) => metadata.namespace === pod.metadata.namespace)
  const far = users.length - near.length
  if (users.length === 0) return "Volume is already exclusively attached to one node and can't be attached to another"
  if (near.length === 0) return `Volume is already used by ${far} pod(s) in different namespaces`
  const names = near.map(({ metadata }) => metadata.name).join(', ')
  return `Volume is already used by pod(s) ${names}${far > 0 ? ` and ${far} pod(s) in different namespaces` : ''}`
}

function refuse(volume: PersistentVolume, pods: readonly Pod[], users: readonly Pod[]): readonly Command[] {
  const error = `Multi-Attach error for volume ${JSON.stringify(volume.metadata.name)}`
  return pods.map((pod) => record(pod, 'Warning', 'FailedAttachVolume', `${error} ${whyNotShared(pod, users)}`))
}

function attachment(volume: PersistentVolume, node: string): Command {
  const { driver, volumeHandle } = volume.spec!.csi!
  const made = {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'VolumeAttachment',
    metadata: { name: attachmentName(volumeHandle, driver, node) },
    spec: { attacher: driver, source: { persistentVolumeName: volume.metadata.name }, nodeName: node },
    status: { attached: false },
  }
  return create(ATTACHMENTS, undefined, made, { batch: 0 })
}

const LONGEST_WAIT = minutes(2)

/** The remaining attach timeout. No other operation on the volume starts until then. */
function waitFor({ metadata, status }: VolumeAttachment, now: Millis): Millis {
  if (status?.attached || status?.attachError) return 0
  return Math.max(0, (instantOf(metadata.creationTimestamp) ?? now) + LONGEST_WAIT - now)
}

interface Situation {
  readonly view: View
  readonly volume: PersistentVolume
  readonly wishes: Wishes
  readonly there: readonly VolumeAttachment[]
  readonly memory: Memory
}

/** Detaches the volume from nodes where no Pod uses it. */
function release(
  { view, volume, wishes, there, memory }: Situation,
  unwanted: Record<string, Millis>,
): readonly Command[] {
  const name = volumeNameOn(volume.spec!.csi!)
  return there.flatMap((one): readonly Command[] => {
    const { nodeName } = one.spec
    if (wishes.has(nodeName) || isDeleting(one)) return []
    const since = memory.unwanted?.[nodeName] ?? view.now
    unwanted[nodeName] = since
    const mounted = detachIn(view.get<Node>('nodes', nodeName), name, since, view.now)
    const after = Math.max(mounted, waitFor(one, view.now))
    if (after === 0) return detach(view, one, name)
    return after === Number.POSITIVE_INFINITY ? [] : [{ do: 'lookAgain', after }]
  })
}

/**
 * Attaches the volume where it is needed. If it is attached exclusively elsewhere, each waiting Pod gets one
 * Multi-Attach Event.
 */
function bring({ view, volume, wishes, there, memory }: Situation, told: string[]): readonly Command[] {
  const isFree = there.length === 0
  const isBusy = there.some((one) => isDeleting(one) || waitFor(one, view.now) > 0)
  const users = there.flatMap(({ spec }) => wishes.get(spec.nodeName) ?? [])
  return [...wishes].flatMap(([node, pods], index): readonly Command[] => {
    const own = there.find(({ spec }) => spec.nodeName === node)
    if (own) return watch(view, volume, own, pods, memory.tries ?? 0)
    if (isShared(volume) || (isFree && index === 0)) return [attachment(volume, node)]
    if (isFree || isBusy) return []
    told.push(...pods.map(({ metadata }) => metadata.uid))
    return refuse(
      volume,
      pods.filter(({ metadata }) => !memory.told?.includes(metadata.uid)),
      users,
    )
  })
}

function reconcile(view: View, name: Key, remembered: unknown): readonly Command[] {
  const volume = view.get<PersistentVolume>(VOLUMES, name)
  if (!volume?.spec?.csi || !isAttached(view, volume.spec.csi.driver)) return []
  const memory = (remembered ?? {}) as Memory
  const there = view.by<VolumeAttachment>(ATTACHMENTS, 'uses', `${VOLUMES}/${name}`)
  const situation = { view, volume, wishes: wishesFor(view, volume), there, memory }
  const [unwanted, told]: [Record<string, Millis>, string[]] = [{}, []]
  const released = release(situation, unwanted)
  const brought = bring(situation, told)
  const isFailing = brought.some((command) => command.do === 'lookAgain')
  const isCalm = Object.keys(unwanted).length === 0 && told.length === 0 && !isFailing
  const next: Memory = { unwanted, told, tries: isFailing ? (memory.tries ?? 0) + 1 : 0 }
  return [{ do: 'remember', value: isCalm ? undefined : next }, ...released, ...brought]
}

const volumeOfClaim = (claim: KubeObject | undefined): readonly Key[] => {
  const name = (claim as { spec?: { volumeName?: string } } | undefined)?.spec?.volumeName
  return name ? [name] : []
}

const volumesOfPod = (pod: KubeObject, view: View): readonly Key[] =>
  ((pod as Pod).spec.volumes ?? []).flatMap((volume) => {
    const claim = claimNameOf(pod.metadata.name, volume)
    return claim === undefined ? [] : volumeOfClaim(view.get(CLAIMS, keyFor(pod.metadata.namespace, claim)))
  })

export const attachmentController: Controller = {
  name: 'attachdetach-controller',
  workers: 10,
  goesBy: { pods: EXISTENCE | SPEC | PHASE },
  watches: {
    [VOLUMES]: ({ key, after }) => ((after as PersistentVolume | undefined)?.spec?.csi ? [key] : []),
    pods: ({ before, after }, view) => volumesOfPod((after ?? before)!, view),
    nodes: ({ key }, view) =>
      view.by<VolumeAttachment>(ATTACHMENTS, 'node', key).map(({ spec }) => spec.source.persistentVolumeName ?? ''),
    [CLAIMS]: ({ after }) => volumeOfClaim(after),
    [ATTACHMENTS]: ({ before, after }) => [
      ((after ?? before) as VolumeAttachment).spec.source.persistentVolumeName ?? '',
    ],
  },
  reconcile,
}
