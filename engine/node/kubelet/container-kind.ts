/**
 * The containers of a pod and how they are restarted: init containers run one after another to their end, those with
 * `restartPolicy: Always` (sidecars) stay, and the regular ones run together. A container may overrule its pod's restart
 * policy, also by exit code. Ephemeral containers join a pod that runs already, and are never restarted.
 *
 * Upstream: pkg/apis/core/v1/helper, pkg/kubelet/container/helpers.go
 * Left out: the process namespace of another container.
 */

import type { Container, Pod } from '../../api/types.generated.ts'
import { rememberedByText } from '../../std/remembered.ts'
import type { ContainerKind, ContainerRecord, PodRuntime } from '../runtime/runtime.ts'
import { latestContainer } from '../runtime/runtime.ts'
import { ruleFor } from './restart-rules.ts'

const NO_CONTAINERS: readonly Container[] = []

export const initContainersOf = (pod: Pod): readonly Container[] => pod.spec?.initContainers ?? NO_CONTAINERS

export const containersOf = (pod: Pod): readonly Container[] => pod.spec?.containers ?? NO_CONTAINERS

/** Their fields are those of other containers, but for ports, probes, hooks and resources, which they may not have. */
export const ephemeralContainersOf = (pod: Pod): readonly Container[] =>
  (pod.spec?.ephemeralContainers as readonly Container[] | undefined) ?? NO_CONTAINERS

export const isSidecar = (container: Container): boolean => container.restartPolicy === 'Always'

export const containerNamed = (pod: Pod, name: string): Container | undefined =>
  containersOf(pod).find((container) => container.name === name) ??
  initContainersOf(pod).find((container) => container.name === name) ??
  ephemeralContainersOf(pod).find((container) => container.name === name)

export function kindOf(pod: Pod, name: string): ContainerKind {
  if (!pod.spec.initContainers && !pod.spec.ephemeralContainers) return 'regular'
  if (initContainersOf(pod).some((container) => container.name === name)) return 'init'
  return ephemeralContainersOf(pod).some((container) => container.name === name) ? 'ephemeral' : 'regular'
}

const PATHS = { init: 'initContainers', ephemeral: 'ephemeralContainers' } as const

/** Most Events are about these. */
const regularPath = rememberedByText((name) => `spec.containers{${name}}`)

/** Where an Event about a container points. */
export function fieldPathOf(pod: Pod, name: string): string {
  if (name.includes(' ')) return ''
  const kind = kindOf(pod, name)
  return kind === 'regular' ? regularPath(name) : `spec.${PATHS[kind]}{${name}}`
}

const hasRules = ({ restartPolicyRules }: Container): boolean => restartPolicyRules !== undefined

/** Whether the end of one of its containers may mean something for the others. */
export const hasRestartRules = (pod: Pod): boolean =>
  containersOf(pod).some(hasRules) || initContainersOf(pod).some(hasRules)

/** Why a container is gone that one of its neighbours has made begin anew. */
export const RESTARTING_ALL = 'RestartingAllContainers'

/** Whether a container that ended with this code is to be started again, whatever becomes of its pod. */
export function restartsAfter(pod: Pod, container: Container, code: number): boolean {
  if (hasRules(container) && ruleFor(container, code)) return true
  const policy = container.restartPolicy ?? pod.spec?.restartPolicy ?? 'Always'
  return policy === 'Always' || (policy === 'OnFailure' && code !== 0)
}

/** Whether the next synchronisation should start this container. */
export function shouldRestart(pod: Pod, container: Container, runtime: PodRuntime): boolean {
  if (pod.metadata.deletionTimestamp !== undefined) return false
  const latest = latestContainer(runtime, container.name)
  if (!latest || latest.state === 'created') return true
  return latest.state === 'exited' && restartsAfter(pod, container, latest.exitCode)
}

export const succeeded = (container: ContainerRecord | undefined): boolean =>
  container?.state === 'exited' && container.exitCode === 0
