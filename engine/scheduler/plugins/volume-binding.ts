/**
 * The VolumeBinding plugin. A node must satisfy the node affinity of the Pod's bound volumes. For WaitForFirstConsumer
 * claims, it needs a matching available volume or must allow dynamic provisioning.
 *
 * Upstream: pkg/scheduler/framework/plugins/volumebinding
 * Left out: CSI migration of in-tree cloud volumes.
 */
import { isDeleting, type KubeObject, keyOf } from '../../api/object.ts'
import { matchesSelector } from '../../api/selector.ts'
import type {
  CSIDriver,
  CSIStorageCapacity,
  PersistentVolume,
  PersistentVolumeClaim,
  StorageClass,
} from '../../api/types.generated.ts'
import type { View } from '../../client/controller.ts'
import { bySize, freeFor, reservedFor } from '../../kinds/core/persistentvolume/match.ts'
import { compareQuantities, quantityOf, valueOfQuantity } from '../../std/quantity.ts'
import type { NodeFacts } from '../cache/node-facts.ts'
import type { News } from '../event.ts'
import { selectsNode } from '../node-selecting.ts'
import type { NodeSelector } from '../objects.ts'
import { type Refusal, unresolvable } from '../refusal.ts'
import { claimsOf, classOf, isOfClaim, type NamedClaim, nodeMayHelp, VOLUMES, volumeOf } from './claims.ts'
import type { VolumeRule } from './volume-rules.ts'

export const SELECTED_NODE = 'volume.kubernetes.io/selected-node'
const COMPLETED = 'pv.kubernetes.io/bind-completed'

const UNBOUND = unresolvable('pod has unbound immediate PersistentVolumeClaims')

const ELSEWHERE = "node(s) didn't match PersistentVolume's node affinity"
const NONE_FREE = "node(s) didn't find available persistent volumes to bind"
const TOO_LITTLE = 'node(s) did not have enough free storage'
const GONE = 'node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s)'

const ownedBy = (claim: PersistentVolumeClaim, pod: KubeObject): boolean =>
  (claim.metadata.ownerReferences ?? []).some(({ uid, controller }) => controller && uid === pod.metadata.uid)

function trouble({ name, claim, isEphemeral }: NamedClaim, pod: KubeObject): string | undefined {
  const quoted = JSON.stringify(name)
  if (!claim) return `waiting for ephemeral volume controller to create the persistentvolumeclaim ${quoted}`
  if (claim.status?.phase === 'Lost')
    return `persistentvolumeclaim ${quoted} bound to non-existent persistentvolume ${JSON.stringify(claim.spec?.volumeName ?? '')}`
  if (isDeleting(claim)) return `persistentvolumeclaim ${quoted} is being deleted`
  if (!isEphemeral || ownedBy(claim, pod)) return undefined
  return `PVC ${keyOf(claim)} was not created for pod ${keyOf(pod)} (pod is not owner)`
}

/** Whether the PersistentVolume controller has completed the binding. */
export const isBound = ({ metadata, spec }: PersistentVolumeClaim): boolean =>
  Boolean(spec?.volumeName) && metadata.annotations?.[COMPLETED] !== undefined

const waitsForPod = (view: View, claim: PersistentVolumeClaim): boolean =>
  !claim.spec?.volumeName && classOf(view, claim)?.volumeBindingMode === 'WaitForFirstConsumer'

const isReachable = ({ spec }: PersistentVolume, node: NodeFacts): boolean => {
  const required = spec?.nodeAffinity?.required as NodeSelector | undefined
  return required === undefined || selectsNode(required, node)
}

const askedBy = ({ spec }: PersistentVolumeClaim) =>
  quantityOf((spec?.resources?.requests?.['storage'] as string) ?? '0')

const byWish = (a: PersistentVolumeClaim, b: PersistentVolumeClaim): number => compareQuantities(askedBy(a), askedBy(b))

/** Returns the volume pre-bound to the claim, or else the smallest available one that the node can access. */
function freeVolume(
  claim: PersistentVolumeClaim,
  node: NodeFacts,
  volumes: readonly PersistentVolume[],
): PersistentVolume | undefined {
  const kept = reservedFor(volumes, claim)
  if (kept) return isReachable(kept, node) ? kept : undefined
  return freeFor(volumes, claim)
    .filter((volume) => isReachable(volume, node))
    .sort(bySize)[0]
}

const isAllowed = ({ allowedTopologies = [] }: StorageClass, { labels }: NodeFacts): boolean =>
  allowedTopologies.length === 0 ||
  allowedTopologies.some(({ matchLabelExpressions = [] }) =>
    matchLabelExpressions.every(({ key, values }) => values.includes(labels[key] ?? '')),
  )

function hasRoom(view: View, claim: PersistentVolumeClaim, { metadata, provisioner }: StorageClass, node: NodeFacts) {
  const driver = view.get<CSIDriver>('csidrivers.storage.k8s.io', provisioner)
  if (!driver?.spec?.storageCapacity) return true
  const size = valueOfQuantity(askedBy(claim))
  return view.list<CSIStorageCapacity>('csistoragecapacities.storage.k8s.io').some((place) => {
    const most = place.maximumVolumeSize ?? place.capacity
    const suffices = most !== undefined && valueOfQuantity(quantityOf(String(most))) >= size
    const isHere = place.nodeTopology !== undefined && matchesSelector(place.nodeTopology, node.labels)
    return place.storageClassName === metadata.name && suffices && isHere
  })
}

const NOBODY = 'kubernetes.io/no-provisioner'

/** Returns the reason if a volume cannot be provisioned on the node. */
function whyNotMade(view: View, claim: PersistentVolumeClaim, node: NodeFacts): string | undefined {
  const storageClass = classOf(view, claim)
  if (!storageClass || storageClass.provisioner === NOBODY || !isAllowed(storageClass, node)) return NONE_FREE
  return hasRoom(view, claim, storageClass, node) ? undefined : TOO_LITTLE
}

/** How the Pod's unbound claims are satisfied on a node. */
export interface Arrangement {
  /** Static bindings. */
  readonly bound: readonly (readonly [PersistentVolumeClaim, PersistentVolume])[]
  /** Claims that need dynamic provisioning. */
  readonly made: readonly PersistentVolumeClaim[]
}

function arrange(
  view: View,
  waiting: readonly PersistentVolumeClaim[],
  node: NodeFacts,
  volumes: readonly PersistentVolume[],
): Arrangement | string {
  const bound: [PersistentVolumeClaim, PersistentVolume][] = []
  const made: PersistentVolumeClaim[] = []
  for (const claim of [...waiting].sort(byWish)) {
    const selected = claim.metadata.annotations?.[SELECTED_NODE]
    if (selected !== undefined && selected !== node.name) return NONE_FREE
    const left = volumes.filter((volume) => !bound.some(([, taken]) => taken === volume))
    const volume = selected === undefined ? freeVolume(claim, node, left) : undefined
    const why = volume ? undefined : whyNotMade(view, claim, node)
    if (why) return why
    if (volume) bound.push([claim, volume])
    else made.push(claim)
  }
  return { bound, made }
}

function boundTrouble(view: View, claims: readonly PersistentVolumeClaim[], node: NodeFacts): string | undefined {
  for (const claim of claims) {
    const volume = volumeOf(view, claim)
    if (!volume) return GONE
    if (!isReachable(volume, node)) return ELSEWHERE
  }
  return undefined
}

const claimsIn = (pod: KubeObject, view: View): readonly PersistentVolumeClaim[] =>
  claimsOf(pod, view).flatMap(({ claim }) => claim ?? [])

export function arrangementFor(pod: KubeObject, node: NodeFacts, view: View): Arrangement {
  const waiting = claimsIn(pod, view).filter((claim) => !isBound(claim))
  const arranged = arrange(view, waiting, node, view.list<PersistentVolume>(VOLUMES))
  return typeof arranged === 'string' ? { bound: [], made: [] } : arranged
}

const refusalFor = (reasons: readonly (string | undefined)[]): Refusal | undefined => {
  const said = reasons.filter((reason) => reason !== undefined)
  return said.length > 0 ? unresolvable(...said) : undefined
}

const HELPFUL: ReadonlySet<string> = new Set(['PersistentVolume', 'StorageClass', 'CSIStorageCapacity'])

const mayHelp = ({ of, change }: News): boolean =>
  (HELPFUL.has(of) && change !== 'Delete') || (of === 'CSINode' && change === 'Add')

export const volumeBinding: VolumeRule = {
  prepare({ pod }, { view }) {
    const named = claimsOf(pod, view)
    if (named.length === 0) return undefined
    for (const claim of named) {
      const why = trouble(claim, pod)
      if (why) return unresolvable(why)
    }
    const claims = claimsIn(pod, view)
    const waiting = claims.filter((claim) => !isBound(claim))
    if (!waiting.every((claim) => waitsForPod(view, claim))) return UNBOUND
    const volumes = waiting.length > 0 ? view.list<PersistentVolume>(VOLUMES) : []
    const bound = claims.filter(isBound)
    return ({ facts }) => {
      const arranged = arrange(view, waiting, facts, volumes)
      return refusalFor([boundTrouble(view, bound, facts), typeof arranged === 'string' ? arranged : undefined])
    }
  },
  wakes: (event, pod) => nodeMayHelp(event) || isOfClaim(event, pod) || mayHelp(event),
}
