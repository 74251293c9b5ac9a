/**
 * Whether a pod has the size that it was given last. What is to be done when it has another is in resize.ts, which few pods need.
 *
 * Upstream: pkg/kubelet/allocation
 */
import { equalJson } from '../../api/equal.ts'
import type { Container, Pod, ResourceRequirements } from '../../api/types.generated.ts'
import { after, type Turn } from '../turn.ts'
import { containersOf, initContainersOf } from './container-kind.ts'
import { seldom } from './late.ts'
import type { ConditionDraft } from './pod-conditions.ts'
import { isEmpty, type PodRecord } from './pod-record.ts'
import type { KeptPod } from './resting-pod.ts'

/** Whether a container still has another share than the one set aside for it. */
export const isResizing = ({ had }: PodRecord): boolean => !isEmpty(had)

const NO_RESOURCES: ResourceRequirements = {}

export const resourcesOf = ({ resources }: Container): ResourceRequirements => resources ?? NO_RESOURCES

const sameResources = (one: readonly Container[], other: readonly Container[]): boolean =>
  one === other ||
  one.every((container, at) => other[at] === undefined || equalJson(container.resources, other[at].resources))

const isSameSize = (one: Pod, other: Pod): boolean =>
  sameResources(containersOf(one), containersOf(other)) && sameResources(initContainersOf(one), initContainersOf(other))

/** The record with the pod as it was delivered now, whose containers may have been given other sizes. */
export const withDelivered = (turn: Turn, record: PodRecord, pod: Pod): PodRecord =>
  isSameSize(record.pod, pod) ? { ...record, pod, wanted: null } : seldom().resized(turn, record, pod)

/** The pod as the API server last told of it. */
export const deliveredPod = (kept: KeptPod): Pod => ('wanted' in kept && kept.wanted?.pod) || kept.pod

/** A pod has ended: whoever waits for room looks again. */
export function roomWasMade(turn: Turn): void {
  const { waitingForRoom } = turn.machine
  if (waitingForRoom.length === 0) return
  for (const pod of waitingForRoom) after(turn, 0, { type: 'resize/retried', pod })
  turn.machine = { ...turn.machine, waitingForRoom: [] }
}

export const onResizeRetried = (turn: Turn, record: PodRecord): PodRecord =>
  record.wanted ? withDelivered(turn, { ...record, wanted: null }, record.wanted.pod) : record

/** Whether a container must begin anew to get its new share. */
export const needsRestart = (record: PodRecord, container: Container): boolean =>
  isResizing(record) && seldom().needsRestart(record, container)

/** A container has its new share, if it was to have one. */
export const hasGrown = (turn: Turn, record: PodRecord, name: string): PodRecord =>
  record.had[name] ? seldom().hasGrown(turn, record, name) : record

/** Every container that need not be restarted for it gets its new share. */
export const growInPlace = (turn: Turn, record: PodRecord): PodRecord =>
  isResizing(record) ? seldom().growInPlace(turn, record) : record

/** Conditions that are there only while a resize is. */
export function resizeConditions(record: PodRecord): readonly ConditionDraft[] {
  const { wanted } = record
  if (wanted)
    return [{ type: 'PodResizePending', status: 'True', reason: 'Deferred', message: wanted.why.message, probed: true }]
  return isResizing(record) ? [{ type: 'PodResizeInProgress', status: 'True', probed: true }] : []
}
