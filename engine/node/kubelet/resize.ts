/**
 * In-place Pod resize. The kubelet allocates the new resources, or defers the resize until they fit, and then applies
 * them to each container directly or by a restart, per its resizePolicy.
 *
 * `record.pod` has the allocated resources, `record.wanted` a deferred resize, and `record.had` the actual resources
 * not yet changed.
 *
 * Upstream: pkg/kubelet/allocation, pkg/kubelet/kuberuntime/kuberuntime_manager.go (doPodResizeAction)
 * Left out: resizing pod-level resources; priority among deferred resizes.
 */
import { equalJson } from '../../api/equal.ts'
import type { Container, Pod } from '../../api/types.generated.ts'
import { record as recordEvent, type Turn } from '../turn.ts'
import { hold, roomProblem } from './admission.ts'
import { containersOf, initContainersOf } from './container-kind.ts'
import { type Failure, type PodRecord, withEntry } from './pod-record.ts'
import { isResizing, resourcesOf } from './size.ts'

const sized = (containers: readonly Container[], like: readonly Container[]): readonly Container[] =>
  containers.map((container) => {
    const old = like.find(({ name }) => name === container.name)
    return old ? { ...container, resources: resourcesOf(old) } : container
  })

/** Returns `pod` with the container resources of `source`. */
function withSizesOf(pod: Pod, like: Pod): Pod {
  const { initContainers } = pod.spec
  const spec = { ...pod.spec, containers: sized(containersOf(pod), containersOf(like)) }
  return {
    ...pod,
    spec: initContainers ? { ...spec, initContainers: sized(initContainers, initContainersOf(like)) } : spec,
  }
}

/** Formats the resources for resize Events, in upstream's key order. */
const summary = (pod: Pod, error?: string): string => {
  const amounts = (list: object | undefined) => list && Object.fromEntries(Object.entries(list).sort())
  const one = ({ name, resources }: Container) => ({
    name,
    resources: { limits: amounts(resources?.limits), requests: amounts(resources?.requests) },
  })
  const inits = initContainersOf(pod).filter(({ resources }) => resources?.requests ?? resources?.limits)
  return JSON.stringify({
    ...(inits.length > 0 && { initContainers: inits.map(one) }),
    containers: containersOf(pod).map(one),
    generation: pod.metadata.generation,
    error,
  })
}

/** Checks whether the resized Pod fits once its old allocation is released. */
function lackOfRoom(turn: Turn, old: Pod, pod: Pod): Failure | undefined {
  hold(turn, old, -1)
  const problem = roomProblem(turn, pod)
  hold(turn, old, 1)
  return problem
}

function setAside(turn: Turn, record: PodRecord, pod: Pod): PodRecord {
  hold(turn, record.pod, -1)
  hold(turn, pod, 1)
  recordEvent(turn, pod, 'Normal', 'ResizeStarted', `Pod resize started: ${summary(pod)}`)
  const before = [...containersOf(record.pod), ...initContainersOf(record.pod)]
  const now = [...containersOf(pod), ...initContainersOf(pod)]
  const changed = before.filter(({ name, resources }) =>
    now.some((container) => container.name === name && !equalJson(container.resources, resources)),
  )
  const had = Object.fromEntries(changed.map((container) => [container.name, resourcesOf(container)]))
  return { ...record, pod, wanted: null, had: { ...had, ...record.had } }
}

function putOff(turn: Turn, record: PodRecord, pod: Pod, why: Failure): PodRecord {
  const allocated = withSizesOf(pod, record.pod)
  if (record.wanted?.why.message === why.message) return { ...record, pod: allocated, wanted: { pod, why } }
  if (!record.wanted) {
    const { reason } = why
    recordEvent(turn, pod, 'Warning', 'ResizeDeferred', `Pod resize ${reason}: ${summary(pod, why.message)}`)
    turn.machine = { ...turn.machine, waitingForRoom: [...turn.machine.waitingForRoom, pod.metadata.uid] }
  }
  return { ...record, pod: allocated, wanted: { pod, why } }
}

/** Handles a Pod update that changed container resources. */
export function resized(turn: Turn, record: PodRecord, pod: Pod): PodRecord {
  const why = lackOfRoom(turn, record.pod, pod)
  return why ? putOff(turn, record, pod, why) : setAside(turn, record, pod)
}

/** Whether the container's resizePolicy requires a restart for this resize. */
export function needsRestart({ had }: PodRecord, container: Container): boolean {
  const old = had[container.name]
  if (!old) return false
  const isOther = (name: string) =>
    old.limits?.[name] !== container.resources?.limits?.[name] ||
    old.requests?.[name] !== container.resources?.requests?.[name]
  return (container.resizePolicy ?? []).some(
    ({ resourceName, restartPolicy }) => restartPolicy === 'RestartContainer' && isOther(resourceName),
  )
}

/** Marks a container's resize as applied. */
export function hasGrown(turn: Turn, record: PodRecord, name: string): PodRecord {
  if (!record.had[name]) return record
  const grown = { ...record, had: withEntry(record.had, name, undefined) }
  if (!isResizing(grown))
    recordEvent(turn, record.pod, 'Normal', 'ResizeCompleted', `Pod resize completed: ${summary(record.pod)}`)
  return grown
}

/** Applies the resize to every container that needs no restart. */
export function growInPlace(turn: Turn, record: PodRecord): PodRecord {
  if (!isResizing(record)) return record
  return [...containersOf(record.pod), ...initContainersOf(record.pod)]
    .filter((container) => record.had[container.name] && !needsRestart(record, container))
    .reduce((next, { name }) => hasGrown(turn, next, name), record)
}

/** Returns the Pod with its containers' actual resources. */
export const actualPod = ({ pod, had }: PodRecord): Pod =>
  withSizesOf(pod, {
    ...pod,
    spec: { ...pod.spec, containers: Object.entries(had).map(([name, resources]) => ({ name, resources })) },
  } as Pod)

const sameResources = (one: readonly Container[], other: readonly Container[]): boolean =>
  one === other ||
  one.every((container, at) => other[at] === undefined || equalJson(container.resources, other[at].resources))

const isSameSize = (one: Pod, other: Pod): boolean =>
  sameResources(containersOf(one), containersOf(other)) && sameResources(initContainersOf(one), initContainersOf(other))

/** Stores an updated Pod in the record, starting a resize if its resources changed. */
export const withDelivered = (turn: Turn, record: PodRecord, pod: Pod): PodRecord =>
  isSameSize(record.pod, pod) ? { ...record, pod, wanted: null } : resized(turn, record, pod)

export const onResizeRetried = (turn: Turn, record: PodRecord): PodRecord =>
  record.wanted ? withDelivered(turn, { ...record, wanted: null }, record.wanted.pod) : record
