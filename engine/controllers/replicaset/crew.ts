/** Incrementally maintained counts of a ReplicaSet's Pods, so that most syncs need not list them. */
import { controllerOf } from '../../api/object.ts'
import { matchesSelector } from '../../api/selector.ts'
import type { View } from '../../client/controller.ts'
import { following } from '../../client/following.ts'
import { conditionOf, isPodActive, isPodReady, isPodTerminating, type Pod } from '../../kinds/core/pod/pod-state.ts'
import type { ReplicaSet } from './replicaset.ts'

type PodLabels = Pod['metadata']['labels']

export interface Crew {
  readonly replicaSet: ReplicaSet
  /** Active Pods that match the selector. The next two counts are subsets of these. */
  active: number
  fullyLabeled: number
  ready: number
  terminating: number
  /** Active Pods that no longer match the selector. */
  lost: number
  /** The most recently evaluated labels, with the results. Pods from one template share their labels. */
  labels: PodLabels
  isSelected: boolean
  isFullyLabeled: boolean
}

function hasAllLabels(found: PodLabels, { spec }: ReplicaSet): boolean {
  const labels = spec.template.metadata?.labels
  for (const name in labels) if (found?.[name] !== labels[name]) return false
  return true
}

function lookAtLabels(crew: Crew, labels: PodLabels): void {
  crew.labels = labels
  crew.isSelected = matchesSelector(crew.replicaSet.spec.selector, labels)
  crew.isFullyLabeled = hasAllLabels(labels, crew.replicaSet)
}

/** Adds a Pod to the counts, or removes it if `by` is -1. */
function count(crew: Crew, pod: Pod, by: number): void {
  if (pod.metadata.labels !== crew.labels) lookAtLabels(crew, pod.metadata.labels)
  if (isPodActive(pod)) {
    if (!crew.isSelected) {
      crew.lost += by
      return
    }
    crew.active += by
    if (crew.isFullyLabeled) crew.fullyLabeled += by
    if (isPodReady(pod)) crew.ready += by
  } else if (crew.isSelected && isPodTerminating(pod)) crew.terminating += by
}

const readyAt = (pod: Pod): string | null | undefined =>
  isPodReady(pod) ? conditionOf(pod, 'Ready')!.lastTransitionTime : undefined

/** Whether the Pod update can change the counts of any ReplicaSet. */
export const changesNumbers = (before: Pod, after: Pod): boolean =>
  before.metadata.labels !== after.metadata.labels ||
  before.metadata.ownerReferences !== after.metadata.ownerReferences ||
  isPodActive(before) !== isPodActive(after) ||
  isPodTerminating(before) !== isPodTerminating(after) ||
  isPodReady(before) !== isPodReady(after) ||
  readyAt(before) !== readyAt(after)

function begin(_: View, replicaSet: ReplicaSet, pods: readonly Pod[]): Crew {
  const counts = { active: 0, fullyLabeled: 0, ready: 0, terminating: 0, lost: 0 }
  const crew: Crew = { replicaSet, ...counts, labels: undefined, isSelected: false, isFullyLabeled: false }
  lookAtLabels(crew, undefined)
  for (const pod of pods) count(crew, pod, 1)
  return crew
}

function change(_: View, crew: Crew, before: Pod | undefined, after: Pod | undefined): void {
  if (before) count(crew, before, -1)
  if (after) count(crew, after, 1)
}

export const crewOf = following<ReplicaSet, Pod, Crew>({
  resource: 'pods',
  found: ({ metadata }) => ['owner', metadata.uid],
  isAbout: ({ metadata }, pod) => controllerOf(pod)?.uid === metadata.uid,
  begin,
  change,
})

/** Pods that the ReplicaSet would adopt. */
const orphansOf = following<ReplicaSet, Pod, { count: number }>({
  resource: 'pods',
  found: ({ metadata }) => ['orphan', metadata.namespace ?? ''],
  isAbout: ({ spec }, pod) => isPodActive(pod) && matchesSelector(spec.selector, pod.metadata.labels),
  begin: (_, __, pods) => ({ count: pods.length }),
  change: (_, orphans, before, after) => {
    orphans.count += Number(after !== undefined) - Number(before !== undefined)
  },
})

/** Fast path: most namespaces have no orphan Pods. */
const hasNoOrphan = (view: View, { metadata }: ReplicaSet): boolean =>
  view.parts?.('pods', 'orphan', metadata.namespace ?? '').length === 0

export const hasOrphans = (view: View, replicaSet: ReplicaSet): boolean =>
  !hasNoOrphan(view, replicaSet) && orphansOf(view, replicaSet).count > 0
