/**
 * The container runtime's records, as the kubelet asks for them over the Container Runtime Interface: for each pod its
 * sandboxes (the pause container that holds the network namespace) and containers, with their states. The kubelet never
 * looks at these directly but at what it last listed, which is an older pointer to the same data.
 *
 * Upstream: staging/src/k8s.io/cri-api/pkg/apis/runtime/v1, containerd's CRI plugin.
 * Left out: attach, checkpoint, port-forward streams (the network room answers those).
 */

import type { SignalName } from '../../images/program.ts'
import type { StandIn } from '../../images/registry/image-settings.ts'
import { FIRST_CONTAINER } from '../../kinds/core/pod/own-names.ts'
import { replaced } from '../../std/sorted.ts'
import type { Millis } from '../../std/time.ts'
import type { Process } from './process.ts'

export interface Sandbox {
  /** How many came before it; no pod has two at once. */
  readonly attempt: number
  readonly ready: boolean
  readonly createdAt: Millis
  /** '' on the host's network. */
  readonly ip: string
}

export type ContainerKind = 'init' | 'regular' | 'ephemeral'

export interface ContainerRecord {
  readonly id: string
  readonly name: string
  readonly kind: ContainerKind
  /** How many containers of this name came before it: the restart count. */
  readonly attempt: number
  readonly state: 'created' | 'running' | 'exited'
  /** As the spec named it when this was created: another name now is a change of the container's definition. */
  readonly image: string
  readonly imageName: string
  readonly imageDigest: string
  readonly stopSignal: SignalName
  readonly createdAt: Millis
  readonly startedAt: Millis
  readonly finishedAt: Millis
  readonly exitCode: number
  readonly reason: string
  readonly message: string
  readonly uid: number
  readonly gid: number
  readonly groups: readonly number[]
  readonly standIn?: StandIn
}

export interface PodRuntime {
  /** Newest first. */
  readonly sandboxes: readonly Sandbox[]
  /** Newest first. */
  readonly containers: readonly ContainerRecord[]
}

export const NO_RUNTIME: PodRuntime = { sandboxes: [], containers: [] }

/**
 * What runs in the containers of a pod, in the order in which it began; a container's first process has the container's id. A list, for
 * there are few, and a record whose keys nobody else has is dear.
 */
export type Processes = readonly Process[]

export const NO_PROCESSES: Processes = []

export const processById = (processes: Processes, id: string): Process | undefined =>
  processes.find((instance) => instance.id === id)

/** With this process, in the place of the one with its id. */
export function withProcess(processes: Processes, instance: Process): Processes {
  if (processes.length === 0) return [instance]
  const index = processes.findIndex(({ id }) => id === instance.id)
  return index < 0 ? processes.concat(instance) : replaced(processes, index, instance)
}

export const withoutProcess = (processes: Processes, gone: string): Processes =>
  processes.filter(({ id }) => id !== gone)

export const containerById = (runtime: PodRuntime, id: string): ContainerRecord | undefined =>
  runtime.containers.find((container) => container.id === id)

/** How a status names it. */
export const toldId = ({ id, attempt }: ContainerRecord): string =>
  attempt === 0 ? FIRST_CONTAINER : `containerd://${id}`

/** The newest container of a name. */
export const latestContainer = (runtime: PodRuntime, name: string): ContainerRecord | undefined =>
  runtime.containers.find((container) => container.name === name)

export const readySandbox = (runtime: PodRuntime): Sandbox | undefined =>
  runtime.sandboxes.find((sandbox) => sandbox.ready)

export const withContainer = (runtime: PodRuntime, container: ContainerRecord): PodRuntime => {
  const { sandboxes, containers } = runtime
  const place = containers.findIndex(({ id }) => id === container.id)
  return { sandboxes, containers: place < 0 ? [container, ...containers] : replaced(containers, place, container) }
}

export const withSandbox = (runtime: PodRuntime, sandbox: Sandbox): PodRuntime => {
  const { sandboxes, containers } = runtime
  return { sandboxes: [sandbox, ...sandboxes], containers }
}

/** Whether a listing would show a difference: identities and states, nothing finer. */
export function looksTheSame(one: PodRuntime, other: PodRuntime): boolean {
  if (one === other) return true
  if (one.sandboxes.length !== other.sandboxes.length || one.containers.length !== other.containers.length) return false
  return (
    one.sandboxes.every((sandbox, i) => sandbox === other.sandboxes[i]) &&
    one.containers.every((container, i) => container === other.containers[i])
  )
}
