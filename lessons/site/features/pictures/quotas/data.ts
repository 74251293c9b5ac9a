/**
 * Lists the CPU requests of each namespace against its ResourceQuota, with the Pods that wait for a node and those
 * that admission has rejected. The option `resource` adds `Node`, `ReplicaSet` or both, which is the default.
 */

import { milliOf } from '#engine/api/quantity-units.ts'
import type { Node, Pod, ReplicaSet } from '#engine/api/types.generated.ts'
import { storeOf } from '#engine/cluster/world.ts'
import { listObjects, type Store } from '#engine/etcd/store.ts'
import { sum } from '#engine/std/lists.ts'
import { type PodDisplayState, podView } from '../../../ui/cluster/scene.ts'
import { itemsOf } from '../option-values.ts'
import type { PictureData, PictureInFigure } from '../picture.ts'
import { activePods, isSystem } from '../pod-choice.ts'
import { type CpuQuota, cpuQuotaOf, cpuRequestOf } from './cpu-quota.ts'

const PLACEMENTS = ['scheduled', 'pending', 'rejected'] as const

export type Placement = (typeof PLACEMENTS)[number]

/** A Pod, or a replica that could not be created. */
export interface Block {
  readonly namespace: string
  readonly node: string
  /** The request in millicores. */
  readonly cpu: number
  readonly placement: Placement
  readonly health: PodDisplayState
}

export interface Replicas {
  readonly name: string
  readonly deployment: string | undefined
  readonly desired: number
  readonly created: number
  /** The reason and the message of the condition ReplicaFailure. */
  readonly failure: { readonly reason: string; readonly message: string } | undefined
}

export interface NamespaceUse {
  readonly name: string
  readonly quota: CpuQuota | undefined
  readonly blocks: readonly Block[]
  readonly replicaSets: readonly Replicas[]
}

export interface NodeUse {
  readonly name: string
  readonly allocatable: number
  /** The requests of system Pods. */
  readonly system: number
}

export interface Quotas {
  readonly namespaces: readonly NamespaceUse[]
  readonly nodes: readonly NodeUse[]
}

const MAX_REJECTED = 50

const blockOf = (pod: Pod): Block => ({
  namespace: pod.metadata.namespace ?? '',
  node: pod.spec.nodeName ?? '',
  cpu: cpuRequestOf(pod),
  placement: pod.spec.nodeName ? 'scheduled' : 'pending',
  health: podView(pod).health,
})

function replicasOf({ metadata, spec, status }: ReplicaSet): Replicas {
  const failure = status?.conditions?.find(({ type }) => type === 'ReplicaFailure')
  return {
    name: metadata.name,
    deployment: metadata.ownerReferences?.find(({ kind }) => kind === 'Deployment')?.name,
    desired: spec?.replicas ?? 1,
    created: status?.replicas ?? 0,
    failure: failure && { reason: failure.reason ?? '', message: failure.message ?? '' },
  }
}

/** An existing replica has the defaults of a LimitRange, which the template lacks. */
function rejectedBlocks(set: ReplicaSet, pods: readonly Pod[]): readonly Block[] {
  const { desired, created, failure } = replicasOf(set)
  if (!failure) return []
  const sibling = pods.find(({ metadata }) => metadata.ownerReferences?.some(({ uid }) => uid === set.metadata.uid))
  const block: Block = {
    namespace: set.metadata.namespace ?? '',
    node: '',
    cpu: cpuRequestOf(sibling ?? (set.spec?.template as Pod)),
    placement: 'rejected',
    health: 'failing',
  }
  return Array.from({ length: Math.min(MAX_REJECTED, desired - created) }, () => block)
}

const isLeaving = ({ health }: Block): number => Number(health === 'leaving')

function namespaceUse(store: Store, name: string, all: readonly Pod[], withReplicaSets: boolean): NamespaceUse {
  const pods = all.filter(({ metadata }) => metadata.namespace === name)
  const sets = (listObjects(store, 'replicasets.apps', name) as readonly ReplicaSet[]).filter(
    ({ spec }) => spec?.replicas !== 0,
  )
  const blocks = [...pods.map(blockOf), ...sets.flatMap((set) => rejectedBlocks(set, pods))]
  blocks.sort(
    (a, b) => PLACEMENTS.indexOf(a.placement) - PLACEMENTS.indexOf(b.placement) || isLeaving(a) - isLeaving(b),
  )
  return { name, quota: cpuQuotaOf(store, name), blocks, replicaSets: withReplicaSets ? sets.map(replicasOf) : [] }
}

const nodeUse = ({ metadata: { name }, status }: Node, pods: readonly Pod[]): NodeUse => ({
  name,
  allocatable: milliOf(status?.allocatable?.cpu),
  system: sum(pods.filter((pod) => isSystem(pod) && pod.spec.nodeName === name).map(cpuRequestOf)),
})

export const pictureData: PictureData<Quotas> = (world, _history, { resource = 'Node,ReplicaSet' }) => {
  const store = storeOf(world)
  const kinds = itemsOf(resource)
  const pods = activePods(world, true)
  const namespaces = listObjects(store, 'namespaces')
    .map(({ metadata }) => metadata.name)
    .filter((namespace) => !isSystem({ metadata: { name: '', namespace } }))
    .map((name) => namespaceUse(store, name, pods, kinds.includes('ReplicaSet')))
    .filter(({ quota, blocks }) => quota || blocks.length > 0)
  const nodes = kinds.includes('Node') ? (listObjects(store, 'nodes') as readonly Node[]) : []
  return { data: namespaces.length > 0 ? { namespaces, nodes: nodes.map((node) => nodeUse(node, pods)) } : undefined }
}

export const inFigure: PictureInFigure<Quotas> = {
  measures({ namespaces }) {
    const blocks = namespaces.flatMap((namespace) => namespace.blocks)
    const count = (wanted: Placement): number => blocks.filter(({ placement }) => placement === wanted).length
    return {
      scheduled: count('scheduled'),
      pending: count('pending'),
      rejected: count('rejected'),
      exceeded: namespaces.filter(({ quota }) => quota && quota.used > quota.hard).length,
    }
  },
}
