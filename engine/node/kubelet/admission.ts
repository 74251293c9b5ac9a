/**
 * Kubelet admission: checks that a Pod fits the node before running it, because the scheduler may have had stale data
 * or been bypassed. A rejected Pod fails with the scheduler's reason.
 *
 * Upstream: pkg/kubelet/lifecycle/{predicate,handlers}.go, pkg/kubelet/sysctl
 * Left out: preemption for critical Pods, the topology manager, NoExecute taints, extended resources.
 */

import type { Pod } from '../../api/types.generated.ts'
import { allocatableEphemeral, allocatableMemory } from '../node-status.ts'
import type { Turn } from '../turn.ts'
import { hostPortsOf } from './container-ports.ts'
import { claimOf } from './pod-amounts.ts'
import type { Failure } from './pod-record.ts'
import { isAmong, outOf, portProblem, sysctlProblem, systemProblem } from './seldom-admission.ts'

export function admissionProblem(turn: Turn, pod: Pod): Failure | undefined {
  return (
    (pod.spec.os && systemProblem(turn, pod)) ??
    (pod.spec.securityContext?.sysctls && sysctlProblem(turn, pod)) ??
    roomProblem(turn, pod) ??
    selectorProblem(turn, pod) ??
    (hostPortsOf(pod).length > 0 ? portProblem(turn, pod) : undefined)
  )
}

const tooLittle = (resource: string, requested: number, used: number, capacity: number): Failure | undefined =>
  requested > 0 && requested > capacity - used ? outOf(resource, requested, used, capacity) : undefined

/** Checks the Pod count and then each resource, in upstream's order. */
export function roomProblem({ machine }: Turn, pod: Pod): Failure | undefined {
  const { held, capacity } = machine
  const wanted = claimOf(pod)
  return (
    tooLittle('pods', 1, held.pods, capacity.pods) ??
    tooLittle('cpu', wanted.milliCpu, held.milliCpu, capacity.milliCpu) ??
    tooLittle('memory', wanted.memoryBytes, held.memoryBytes, allocatableMemory(machine)) ??
    tooLittle('ephemeral-storage', wanted.ephemeralBytes, held.ephemeralBytes, allocatableEphemeral(machine))
  )
}

/** Adds the Pod's requests to the node's allocated resources (`sign` 1), or releases them (-1). */
export function hold(turn: Turn, pod: Pod, sign: 1 | -1): void {
  const { held } = turn.machine
  const claim = claimOf(pod)
  turn.machine = {
    ...turn.machine,
    held: {
      milliCpu: held.milliCpu + sign * claim.milliCpu,
      memoryBytes: held.memoryBytes + sign * claim.memoryBytes,
      ephemeralBytes: held.ephemeralBytes + sign * claim.ephemeralBytes,
      pods: held.pods + sign,
    },
  }
}

const NODE_AFFINITY: Failure = {
  reason: 'NodeAffinity',
  message: "Predicate NodeAffinity failed: node(s) didn't match Pod's node affinity/selector",
}

function selectorProblem(turn: Turn, { spec }: Pod): Failure | undefined {
  const terms = spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms
  if (!spec.nodeSelector && !terms) return undefined
  const node = turn.at.view.get('nodes', turn.machine.name)
  const labels = node?.metadata.labels ?? turn.machine.labels
  const selected = Object.entries(spec.nodeSelector ?? {}).every(([key, value]) => labels[key] === value)
  const affine = !terms || isAmong(terms, labels, turn.machine.name)
  return selected && affine ? undefined : NODE_AFFINITY
}
