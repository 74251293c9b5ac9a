/** Follows each chain from Pods through a PersistentVolumeClaim and a PersistentVolume to the storage, and lists the Pods' other volumes. */
import { amountOf } from '#engine/api/quantity-units.ts'
import type { Event, PersistentVolume, PersistentVolumeClaim, Pod, Volume } from '#engine/api/types.generated.ts'
import { storeOf } from '#engine/cluster/world.ts'
import { listObjects, type Store } from '#engine/etcd/store.ts'
import { accessModesText } from '#engine/kinds/core/persistentvolume/access-modes.ts'
import { claimNameOf } from '#engine/kinds/core/persistentvolumeclaim/claim-name.ts'
import { type PodDisplayState, podView } from '../../../ui/cluster/scene.ts'
import { lineOnVolume } from '../../../ui/cluster/stored-files.ts'
import type { PictureData, PictureInFigure } from '../picture.ts'
import { activePods, isSystem, keyOf, labelOf, shortNameOf, workloadOf } from '../pod-choice.ts'

export interface Consumer {
  readonly name: string
  readonly shortName: string
  readonly node: string
  readonly status: string
  readonly health: PodDisplayState
  readonly mounts: readonly string[]
}

export interface Claim {
  readonly name: string
  readonly size: string
  readonly bytes: number
  /** Abbreviated, as in `RWO,ROX`. */
  readonly accessModes?: string
  /** Undefined if a Pod refers to a claim that does not exist. */
  readonly phase: string | undefined
  readonly details: string
  readonly storageClass: string
  /** The message of its latest Event, while it is not bound. */
  readonly reason: string
}

export interface Backing {
  readonly name: string
  readonly size: string
  readonly accessModes: string
  readonly bytes: number
  /** What the claim that is bound to it has asked for. */
  readonly requestedBytes: number
  readonly phase: string
  readonly details: string
  readonly reclaimPolicy: string
  /** The volume source, such as `hostPath` or `csi`. */
  readonly type: string
  readonly location: string
  /** The nodes or zones of its node affinity. */
  readonly reachableFrom: readonly string[]
  readonly attachedTo: readonly string[]
}

export interface Chain {
  readonly pods: readonly Consumer[]
  readonly claim: Claim | undefined
  readonly volume: Backing | undefined
}

/** A volume that is defined in the Pod itself. */
export interface InlineVolume {
  readonly pods: readonly Consumer[]
  readonly name: string
  readonly type: string
  readonly location: string
}

export interface Volumes {
  readonly chains: readonly Chain[]
  readonly inline: readonly InlineVolume[]
  /** With the option `subject`, the last line of the file of that name on each PersistentVolume. */
  readonly contents?: Readonly<Record<string, string>>
}

const detailsOf = (size: unknown, modes: readonly string[] = []): string =>
  [size, modes.join(', ')].filter(Boolean).join(' · ')

function consumerOf(pod: Pod, volume: Volume): Consumer {
  const { node, status, health } = podView(pod)
  const mounts = [...(pod.spec.initContainers ?? []), ...pod.spec.containers]
    .flatMap(({ volumeMounts = [] }) => volumeMounts)
    .filter(({ name }) => name === volume.name)
  return {
    name: labelOf(pod),
    shortName: shortNameOf(pod),
    node,
    status,
    health,
    mounts: [...new Set(mounts.map(({ mountPath }) => mountPath))],
  }
}

const NOT_SOURCES = new Set(['capacity', 'claimRef', 'nodeAffinity', 'accessModes', 'mountOptions'])

/** The one field of a volume that says where its data is. */
function sourceOf(volume: object): Pick<Backing, 'type' | 'location'> {
  const [type = '', source = {}] =
    Object.entries(volume).find(([field, value]) => typeof value === 'object' && !NOT_SOURCES.has(field)) ?? []
  const { server, path, driver, name, secretName, medium } = source as Readonly<Record<string, string | undefined>>
  return { type, location: server ? `${server}:${path}` : (path ?? driver ?? name ?? secretName ?? medium ?? '') }
}

function latestMessage(store: Store, { metadata }: PersistentVolumeClaim): string {
  const events = listObjects(store, 'events', metadata.namespace) as readonly unknown[] as readonly Event[]
  const revisionOf = (event: Event): number => Number(event.metadata.resourceVersion)
  const claimEvents = events.filter(({ involvedObject }) => involvedObject.uid === metadata.uid)
  return claimEvents.sort((a, b) => revisionOf(a) - revisionOf(b)).at(-1)?.message ?? ''
}

const claimOf = (store: Store, claim: PersistentVolumeClaim): Claim => ({
  name: labelOf(claim),
  size: String(claim.spec?.resources?.requests?.storage ?? ''),
  bytes: amountOf(claim.spec?.resources?.requests?.storage),
  accessModes: accessModesText(claim.spec?.accessModes),
  phase: claim.metadata.deletionTimestamp ? 'Terminating' : (claim.status?.phase ?? 'Pending'),
  details: detailsOf(claim.spec?.resources?.requests?.storage, claim.spec?.accessModes),
  storageClass: claim.spec?.storageClassName ?? '',
  reason: claim.status?.phase === 'Bound' ? '' : latestMessage(store, claim),
})

interface Attachment {
  readonly spec: { readonly nodeName: string; readonly source: { readonly persistentVolumeName?: string } }
  readonly status?: { readonly attached: boolean }
}

function backingOf(store: Store, { metadata, spec, status }: PersistentVolume, claim?: PersistentVolumeClaim): Backing {
  const attachments = listObjects(
    store,
    'volumeattachments.storage.k8s.io',
  ) as readonly unknown[] as readonly Attachment[]
  const terms = spec?.nodeAffinity?.required?.nodeSelectorTerms ?? []
  return {
    name: metadata.name,
    size: String(spec?.capacity?.storage ?? ''),
    accessModes: accessModesText(spec?.accessModes),
    bytes: amountOf(spec?.capacity?.storage),
    requestedBytes: amountOf(claim?.spec?.resources?.requests?.storage),
    phase: metadata.deletionTimestamp ? 'Terminating' : (status?.phase ?? 'Pending'),
    details: detailsOf(spec?.capacity?.storage, spec?.accessModes),
    reclaimPolicy: spec?.persistentVolumeReclaimPolicy ?? '',
    ...sourceOf(spec ?? {}),
    reachableFrom: terms
      .flatMap(({ matchExpressions = [], matchFields = [] }) => [...matchExpressions, ...matchFields])
      .flatMap(({ operator, values = [] }) => (operator === 'In' ? values : [])),
    attachedTo: attachments
      .filter((one) => one.status?.attached && one.spec.source.persistentVolumeName === metadata.name)
      .map((one) => one.spec.nodeName),
  }
}

function append<T>(groups: Map<string, T[]>, key: string, item: T): void {
  groups.set(key, [...(groups.get(key) ?? []), item])
}

/** Groups the volumes of Pods by claim. The other volumes are grouped by workload, without ServiceAccount tokens. */
function usesOf(pods: readonly Pod[]) {
  const byClaim = new Map<string, Consumer[]>()
  const byWorkload = new Map<string, (readonly [Pod, Volume])[]>()
  for (const pod of pods)
    for (const volume of pod.spec.volumes ?? []) {
      const claim = claimNameOf(pod.metadata.name, volume)
      const { namespace } = pod.metadata
      if (claim) append(byClaim, `${namespace}/${claim}`, consumerOf(pod, volume))
      else if (!volume.name.startsWith('kube-api-access-'))
        append(byWorkload, JSON.stringify([namespace, workloadOf(pod), volume]), [pod, volume] as const)
    }
  const inline = [...byWorkload.values()].map((uses) => ({
    pods: uses.map(([pod, volume]) => consumerOf(pod, volume)),
    name: uses[0]![1].name,
    ...sourceOf(uses[0]![1]),
  }))
  return { byClaim, inline }
}

export const pictureData: PictureData<Volumes> = (world, _history, { system, subject }) => {
  const store = storeOf(world)
  const { byClaim, inline } = usesOf(activePods(world, system))
  const claims = listObjects(store, 'persistentvolumeclaims') as readonly PersistentVolumeClaim[]
  const volumes = listObjects(store, 'persistentvolumes') as readonly PersistentVolume[]
  const volumeOf = ({ spec, metadata }: PersistentVolumeClaim) =>
    volumes.find((one) => one.metadata.name === spec?.volumeName && one.spec?.claimRef?.uid === metadata.uid)
  const claimed = new Set(claims.map(volumeOf))
  const chains: readonly Chain[] = [
    ...claims
      .filter((claim) => system || !isSystem(claim))
      .sort((a, b) => Number(byClaim.has(keyOf(b))) - Number(byClaim.has(keyOf(a))))
      .map((claim) => {
        const volume = volumeOf(claim)
        return {
          pods: byClaim.get(keyOf(claim)) ?? [],
          claim: claimOf(store, claim),
          volume: volume && backingOf(store, volume, claim),
        }
      }),
    ...[...byClaim]
      .filter(([key]) => !claims.some((claim) => keyOf(claim) === key))
      .map(([key, pods]) => ({
        pods,
        claim: {
          name: key.replace(/^default\//, ''),
          size: '',
          bytes: 0,
          phase: undefined,
          details: '',
          storageClass: '',
          reason: '',
        },
        volume: undefined,
      })),
    ...volumes
      .filter((volume) => !claimed.has(volume))
      .map((volume) => ({ pods: [], claim: undefined, volume: backingOf(store, volume) })),
  ]
  if (chains.length + inline.length === 0) return { data: undefined }
  if (subject === undefined) return { data: { chains, inline } }
  const contents = Object.fromEntries(volumes.map((one) => [one.metadata.name, lineOnVolume(world, one, subject)]))
  return { data: { chains, inline, contents } }
}

/** `claim` and `volume` describe the first chain, and `volumes` lists the phases of all volumes and `contents` their data. */
export const inFigure: PictureInFigure<Volumes> = {
  measures: ({ chains, contents = {} }) => ({
    contents: Object.values(contents).join(' '),
    claim: chains[0]?.claim?.phase ?? '',
    volume: chains[0]?.volume?.name ?? '',
    volumes: chains.flatMap(({ volume }) => volume?.phase ?? []).join(' '),
  }),
}
