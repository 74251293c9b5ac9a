/**
 * Arranges the objects of a namespace as trees of owners and dependents. The stages are the steps in which the trees
 * have changed since the latest command, read from the store's change log, because controllers act too fast to watch.
 */

import type { KubeObject } from '#engine/api/object.ts'
import type { Pod } from '#engine/api/types.generated.ts'
import { storeOf } from '#engine/cluster/world.ts'
import {
  compactedTo,
  getObject,
  type LoggedChange,
  listObjects,
  objectChangesSince,
  type Store,
} from '#engine/etcd/store.ts'
import { jsonAtPath } from '#engine/std/json-value.ts'
import { sortedKeys } from '#engine/std/sorted.ts'
import { type PodDisplayState, podView } from '../../../ui/cluster/scene.ts'
import { worldBeforeCommand } from '../before-command.ts'
import { storeWithBuiltIns } from '../built-ins.ts'
import { itemsOf } from '../option-values.ts'
import type { PictureData, PictureInFigure } from '../picture.ts'

export interface ObjectState {
  readonly phase: 'future' | 'present' | 'terminating' | 'deleted'
  /** Whether it refers to its parent in the tree, and whether that owner exists. It is `former` if it did until it was deleted. */
  readonly reference: 'none' | 'valid' | 'dangling' | 'former'
  /** The STATUS of a Pod, or the ready and desired replicas of a workload. */
  readonly status: string
  readonly health: PodDisplayState | undefined
  readonly finalizers: readonly string[]
}

export interface OwnerTree {
  readonly uid: string
  readonly kind: string
  readonly name: string
  /** The image of a Pod or a ReplicaSet, without its registry. */
  readonly image: string
  /** One for each stage. */
  readonly states: readonly ObjectState[]
  /** The objects that it owns in any stage. */
  readonly dependents: readonly OwnerTree[]
}

export type CollectorRule = 'keep' | 'collect' | 'foreground' | 'orphan'

export interface Owners {
  readonly stages: number
  /** For each stage, the rule that the garbage collector follows next, if an object has an owner. */
  readonly rules: readonly (CollectorRule | undefined)[]
  /** The stages in which objects disappear, in order. */
  readonly deletions: readonly number[]
  /** Undefined for `default`, which cannot be deleted. */
  readonly namespace: OwnerTree | undefined
  readonly trees: readonly OwnerTree[]
}

/** Objects by UID. */
type Snapshot = ReadonlyMap<string, KubeObject>

const MAX_STAGES = 12

const uidOf = ({ metadata }: KubeObject): string => metadata.uid ?? ''

/** The controller, or else the first owner. */
function ownerUidOf({ metadata: { ownerReferences = [] } }: KubeObject): string | undefined {
  return (ownerReferences.find(({ controller }) => controller) ?? ownerReferences[0])?.uid
}

/** Consecutive changes of one sort share a stage. Undefined if a change leaves the trees as they are. */
function sortOf({ resource, before, after }: LoggedChange): string | undefined {
  if (!before || !after) return `${resource} ${after ? 'created' : 'deleted'}`
  if (!before.metadata.deletionTimestamp && after.metadata.deletionTimestamp) return `${resource} terminating`
  if (ownerUidOf(before) !== ownerUidOf(after)) return `${resource} owner`
  return before.metadata.finalizers?.length === after.metadata.finalizers?.length ? undefined : `${resource} finalizers`
}

function setVersion(objects: Map<string, KubeObject>, change: LoggedChange, version: KubeObject | undefined): void {
  if (version) objects.set(uidOf(version), version)
  else objects.delete(uidOf((change.before ?? change.after)!))
}

/** The objects before the changes, followed by the objects after each stage. */
function snapshotsOf(current: readonly KubeObject[], changes: readonly LoggedChange[]): readonly Snapshot[] {
  const objects = new Map(current.map((object) => [uidOf(object), object]))
  for (const change of changes.toReversed()) setVersion(objects, change, change.before)
  const snapshots = [new Map(objects)]
  let lastSort: string | undefined
  for (const change of changes) {
    const sort = sortOf(change)
    if (sort && lastSort && sort !== lastSort && snapshots.length < MAX_STAGES) snapshots.push(new Map(objects))
    lastSort = sort ?? lastSort
    setVersion(objects, change, change.after)
  }
  return [...snapshots, objects]
}

function statusOf(object: KubeObject): Pick<ObjectState, 'status' | 'health'> {
  if (object.kind === 'Pod') {
    const { status, health } = podView(object as Pod)
    return { status, health }
  }
  const desired = jsonAtPath(object, 'spec', 'replicas')
  const ready = jsonAtPath(object, 'status', 'readyReplicas') ?? 0
  return { status: desired === undefined ? '' : `${ready}/${desired}`, health: undefined }
}

const ABSENT = { reference: 'none', status: '', health: undefined, finalizers: [] } as const

function statesOf(uid: string, parent: string | undefined, snapshots: readonly Snapshot[]): readonly ObjectState[] {
  const firstSeen = snapshots.findIndex((objects) => objects.has(uid))
  const wasOwned =
    parent !== undefined && ownerUidOf(snapshots.findLast((objects) => objects.has(uid))!.get(uid)!) === parent
  const states = snapshots.map((objects, index): ObjectState => {
    const object = objects.get(uid)
    if (index < firstSeen) return { ...ABSENT, phase: 'future' }
    if (!object) return { ...ABSENT, phase: 'deleted', reference: wasOwned ? 'former' : 'none' }
    const refersToParent = parent !== undefined && ownerUidOf(object) === parent
    return {
      phase: object.metadata.deletionTimestamp ? 'terminating' : 'present',
      reference: refersToParent ? (objects.has(parent) ? 'valid' : 'dangling') : 'none',
      ...statusOf(object),
      finalizers: object.metadata.finalizers ?? [],
    }
  })
  return states.slice(1)
}

function imageOf(object: KubeObject): string {
  const spec = jsonAtPath(object, 'spec', ...(object.kind === 'ReplicaSet' ? ['template', 'spec'] : []))
  return String(jsonAtPath(spec, 'containers', 0, 'image') ?? '').replace(/.*\//, '')
}

const createdAt = ({ metadata }: KubeObject): string => `${metadata.creationTimestamp} ${metadata.name}`

function treesOf(snapshots: readonly Snapshot[]): readonly OwnerTree[] {
  const versions = snapshots.flatMap((objects) => [...objects.values()])
  const latest = new Map(versions.map((object) => [uidOf(object), object]))
  const parents = new Map<string, string>()
  for (const object of versions) {
    const owner = ownerUidOf(object)
    if (owner !== undefined && latest.has(owner)) parents.set(uidOf(object), owner)
  }
  const byAge = [...latest.values()].sort((a, b) => createdAt(a).localeCompare(createdAt(b)))
  const treesBelow = (parent: string | undefined): readonly OwnerTree[] =>
    byAge
      .filter((object) => parents.get(uidOf(object)) === parent)
      .map((object) => ({
        uid: uidOf(object),
        kind: object.kind,
        name: object.metadata.name,
        image: imageOf(object),
        states: statesOf(uidOf(object), parent, snapshots),
        dependents: treesBelow(uidOf(object)),
      }))
  return treesBelow(undefined)
}

/** Every namespace gets these objects. */
const isAutomatic = ({ kind, metadata: { name } }: KubeObject): boolean =>
  ['ServiceAccount default', 'ConfigMap kube-root-ca.crt', 'Service kubernetes', 'EndpointSlice kubernetes'].includes(
    `${kind} ${name}`,
  ) || kind === 'Endpoints'

function objectsIn(store: Store, namespace: string): readonly KubeObject[] {
  const namespaced = sortedKeys(store.collections).flatMap((resource) => listObjects(store, resource, namespace))
  const itself = getObject(store, 'namespaces', namespace)
  return (itself ? [...namespaced, itself] : namespaced) as readonly KubeObject[]
}

/** What a terminating namespace has already lost stays in the picture, as deleted objects. */
function withEarlierDeletions(first: Snapshot, store: Store, isShown: (object: KubeObject) => boolean): Snapshot {
  const isEmptying = [...first.values()].some(
    ({ kind, metadata }) => kind === 'Namespace' && metadata.deletionTimestamp,
  )
  if (!isEmptying) return first
  const changes = objectChangesSince(store, compactedTo(store)) ?? []
  const marked = changes.findLastIndex(
    (change) => sortOf(change) === 'namespaces terminating' && isShown(change.after!),
  )
  const deleted = changes
    .slice(marked + 1)
    .flatMap(({ before, after }) => (before && !after && isShown(before) ? before : []))
  return new Map([...deleted.map((object) => [uidOf(object), object] as const), ...first])
}

const flatten = (trees: readonly OwnerTree[]): readonly OwnerTree[] =>
  trees.flatMap((tree) => [tree, ...flatten(tree.dependents)])

function ruleFor(objects: readonly OwnerTree[], stage: number): CollectorRule | undefined {
  const stateOf = (object: OwnerTree): ObjectState => object.states[stage]!
  const states = objects.map(stateOf)
  const awaited = states.flatMap(({ phase, finalizers }) => (phase === 'terminating' ? finalizers : []))
  if (awaited.includes('orphan')) return 'orphan'
  if (awaited.includes('foregroundDeletion')) return 'foreground'
  if (states.some(({ reference }) => reference === 'dangling')) return 'collect'
  // Beside an orphan, the rule for an owner that exists would seem to be about the deleted one.
  const orphans = objects.flatMap((owner) => (stateOf(owner).phase === 'deleted' ? owner.dependents : []))
  if (orphans.map(stateOf).some(({ phase, reference }) => phase === 'present' && reference !== 'valid'))
    return undefined
  return states.some(({ reference }) => reference === 'valid') ? 'keep' : undefined
}

/** The option `resource` restricts the trees to a list of kinds, such as `Deployment,ReplicaSet,Pod`. */
export const pictureData: PictureData<Owners> = (world, history, { namespace = 'default', resource }) => {
  const store = namespace.startsWith('kube-') ? storeWithBuiltIns(world) : storeOf(world)
  const kinds = resource ? itemsOf(resource) : undefined
  const isShown = (object: KubeObject): boolean =>
    object.kind === 'Namespace'
      ? object.metadata.name === namespace && namespace !== 'default'
      : object.metadata.namespace === namespace && !isAutomatic(object) && (kinds?.includes(object.kind) ?? true)
  const changes = objectChangesSince(store, storeOf(worldBeforeCommand(world, history)).revision) ?? []
  const [first, ...stages] = snapshotsOf(
    objectsIn(store, namespace).filter(isShown),
    changes.filter(({ before, after }) => isShown((after ?? before)!)),
  )
  const all = treesOf([withEarlierDeletions(first!, store, isShown), ...stages])
  if (all.length === 0) return { data: undefined }
  const deletedAt = flatten(all).map(({ states }) => states.findIndex(({ phase }) => phase === 'deleted'))
  return {
    data: {
      deletions: [...stages.keys()].filter((stage) => deletedAt.includes(stage)),
      stages: stages.length,
      rules: stages.map((_objects, stage) => ruleFor(flatten(all), stage)),
      namespace: all.find(({ kind }) => kind === 'Namespace'),
      trees: all.filter(({ kind }) => kind !== 'Namespace'),
    },
  }
}

export const inFigure: PictureInFigure<Owners> = {
  stages: ({ stages }) => stages,
  measures: ({ trees, namespace, rules }, stage) => {
    const states = flatten(trees).map(({ states }) => states[stage]!)
    const count = (phase: ObjectState['phase']): number => states.filter((state) => state.phase === phase).length
    return {
      present: count('present'),
      terminating: count('terminating'),
      deleted: count('deleted'),
      references: states.filter(({ reference }) => reference === 'valid').length,
      dangling: states.filter(({ reference }) => reference === 'dangling').length,
      rule: rules[stage],
      root: trees[0]?.states[stage]?.phase,
      namespace: namespace?.states[stage]?.phase,
    }
  },
}
