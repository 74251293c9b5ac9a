/** What a user does to each sort of object. */

import fc, { type Arbitrary } from 'fast-check'
import { DELETION_COST_ANNOTATION } from '../../../../engine/api/well-known-names.ts'
import type { PodCommand } from '../../../../tests/replay/fakelet.ts'
import { between, weighted } from '../../choices.ts'
import type { Kind } from '../../resources.ts'
import { type Action, HOLD_FINALIZER, type Manifest, NODES, RUN, type Target } from '../history.ts'
import type { Companion } from './companions.ts'
import { TAINT_KEY } from './pods.ts'
import type { WorkloadKind } from './workloads.ts'

export const create = (object: Manifest): Action => ({ type: 'create', object })

const anyOfKind = (...kinds: readonly Kind[]): Arbitrary<Target> =>
  fc.record({ kind: fc.constantFrom(...kinds), position: between(0, 5) })

const targetOf = ({ kind, metadata }: Manifest): Arbitrary<Target> => fc.constant({ kind, name: metadata.name })

const patching = (target: Arbitrary<Target>, patch: Arbitrary<object>): Arbitrary<Action> =>
  fc.record({ type: fc.constant('patch'), target, patch })

const propagation = fc.record({ propagationPolicy: fc.constantFrom('Background', 'Foreground', 'Orphan') })

const deleting = (target: Arbitrary<Target>, options: Arbitrary<object> = propagation): Arbitrary<Action> =>
  fc.record({ type: fc.constant('delete'), target, options })

const scaling = (target: Arbitrary<Target>): Arbitrary<Action> =>
  fc.record({ type: fc.constant('scale'), target, replicas: between(0, 4) })

const holdOrRelease = fc.constantFrom<object>(
  { metadata: { finalizers: [HOLD_FINALIZER] } },
  { metadata: { '$deleteFromPrimitiveList/finalizers': [HOLD_FINALIZER] } },
)

const relabel = fc
  .constantFrom<object>({ app: 'other' }, { app: 'web' }, { app: null }, { team: null })
  .map((labels) => ({ metadata: { labels } }))

const DISOWN = { metadata: { ownerReferences: null } }

export const makeDue = (name: string): Action => ({ type: 'make-due', target: { kind: 'CronJob', name } })

function dependentAction(...kinds: readonly Kind[]): Arbitrary<Action> {
  const target = anyOfKind(...kinds)
  return weighted([3, deleting(target)], [1, patching(target, fc.oneof(relabel, fc.constant(DISOWN)))])
}

/** A deletion is often followed by the same manifest, whose controller then meets what the first one left. */
function deleteOrRecreate(object: Manifest): Arbitrary<readonly Action[]> {
  return fc
    .tuple(deleting(targetOf(object)), fc.boolean())
    .map(([deletion, isRecreated]) => (isRecreated ? [deletion, create(object)] : [deletion]))
}

export function workloadActions(
  { kind, edit, hasScale, dependent }: WorkloadKind,
  object: Manifest,
): Arbitrary<readonly Action[]> {
  const target = targetOf(object)
  const single = weighted(
    [8, patching(target, fc.record({ spec: edit }))],
    [hasScale ? 5 : 0, scaling(target)],
    [kind === 'CronJob' ? 10 : 0, fc.constant(makeDue(object.metadata.name))],
    [kind === 'Deployment' ? 1 : 0, scaling(anyOfKind('ReplicaSet'))],
    [2, dependentAction(dependent ?? 'Pod')],
    [1, patching(target, holdOrRelease)],
  )
  return weighted([5, fc.tuple(single)], [1, deleteOrRecreate(object)])
}

export function companionActions({ edit, dependents }: Companion, object: Manifest): Arbitrary<readonly Action[]> {
  const own = weighted(
    [2, fc.tuple(patching(targetOf(object), fc.record({ spec: edit })))],
    [1, deleteOrRecreate(object)],
  )
  return dependents.length > 0 ? weighted([4, own], [1, fc.tuple(dependentAction(...dependents))]) : own
}

const pod = anyOfKind('Pod')

const podCommand: Arbitrary<PodCommand> = fc.oneof(
  fc.record({ op: fc.constant('ready'), ready: fc.boolean() }),
  fc.record({ op: fc.constant('exit'), code: between(0, 1) }),
)

const podAnnotations = fc
  .constantFrom<object>({ 'fakelet/stuck': 'true' }, { 'fakelet/stuck': null }, { [DELETION_COST_ANNOTATION]: '-5' })
  .map((annotations) => ({ metadata: { annotations } }))

export const podAction: Arbitrary<Action> = weighted<Action>(
  [4, fc.record({ type: fc.constant('kubelet'), target: pod, command: podCommand })],
  [3, deleting(pod, fc.oneof(fc.constant({}), fc.constant({ gracePeriodSeconds: 0 }), propagation))],
  [3, fc.record({ type: fc.constant('evict'), target: pod })],
  [2, patching(pod, relabel)],
  [2, patching(pod, fc.oneof(holdOrRelease, podAnnotations, fc.constant(DISOWN)))],
)

export const nodeAction: Arbitrary<Action> = patching(
  fc.record({ kind: fc.constant('Node'), name: fc.constantFrom(...NODES) }),
  fc.constantFrom<object>(
    ...['NoSchedule', 'NoExecute', 'NoExecute'].map((effect) => ({ spec: { taints: [{ key: TAINT_KEY, effect }] } })),
    { spec: { taints: null, unschedulable: false } },
    { spec: { unschedulable: true } },
    { metadata: { labels: { disk: 'ssd' } } },
  ),
)

export const storageAction: Arbitrary<Action> = weighted(
  [3, deleting(anyOfKind('PersistentVolumeClaim', 'PersistentVolume'), fc.constant({}))],
  [1, patching(anyOfKind('PersistentVolume'), fc.constant({ spec: { claimRef: null } }))],
)

/** Longer than the first back-off of a Job, and than the delay of the namespace controller. */
export const WAIT: Action = { type: 'wait', seconds: 12 }

export const DELETE_NAMESPACE: Action = { type: 'delete', target: { kind: 'Namespace', name: RUN }, options: {} }
