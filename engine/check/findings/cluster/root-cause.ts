/** The root causes for which the Pods of a workload do not become ready, and their wording. `not-ready` and failed hooks report them. */

import type { ContainerFault } from '../../../diagnosis/readiness/container-fault.ts'
import type { DelayedProbe, PodFault } from '../../../diagnosis/readiness/workload-fault.ts'
import type { FailedCall } from '../calls/failed-call.ts'
import { describeFailedCall } from '../calls/failed-call-text.ts'
import type { FindingText } from '../rule.ts'
import { describeUnavailability, type ImageUnavailability } from '../unavailable-image.ts'
import { describeLoopbackListener, LOOPBACK_FIX } from './loopback-listener.ts'
import { describeLowMemoryLimit, type LowMemoryLimit } from './low-memory-limit.ts'
import { describeRefusedMount } from './refused-mount.ts'
import { describeUnusableImage, type UnusableImage } from './unusable-image.ts'

interface ReasonAndFix {
  readonly reason: string
  readonly fix: string
}

const NODES_FIX = 'or change the nodes under cluster.nodes in kubefold.yaml.'

const POD_CAUSE_TEXTS = {
  'empty-dir-limit': {
    reason: 'the kubelet evicts its Pods because an emptyDir volume exceeds its sizeLimit',
    fix: 'Raise the sizeLimit, or write less to the volume.',
  },
  'ephemeral-storage-limit': {
    reason: 'the kubelet evicts its Pods because they exceed their ephemeral-storage limit',
    fix: 'Raise resources.limits.ephemeral-storage, or write to a PersistentVolume.',
  },
  'memory-pressure': {
    reason: 'the kubelet evicts its Pods because the node is low on memory',
    fix: `Set resources.requests.memory to what the containers use, ${NODES_FIX}`,
  },
  'disk-pressure': {
    reason: 'the kubelet evicts its Pods because the node is low on disk space',
    fix: `Set resources.requests.ephemeral-storage to what the containers write, ${NODES_FIX}`,
  },
  'resource-quota': {
    reason: 'a ResourceQuota rejects its Pods',
    fix: 'Set requests and limits that fit the quota, or raise the quota.',
  },
  'pod-security': {
    reason: 'Pod Security admission rejects its Pods',
    fix: 'Set the fields that the message names, or change the pod-security.kubernetes.io/enforce label of the namespace.',
  },
  'limit-range': {
    reason: 'a LimitRange rejects its Pods',
    fix: 'Set requests and limits within the LimitRange.',
  },
  'unbound-claim': {
    reason: 'no PersistentVolume matches its claim',
    fix: 'Make the storage class, size and access modes of the claim and the volume agree.',
  },
  'exclusive-volume': {
    reason: 'several Pods need a volume that only one node or Pod can use',
    fix: 'Use a StatefulSet with volumeClaimTemplates, a ReadWriteMany volume, or one replica.',
  },
  'unreachable-volume': {
    reason: 'no node that its Pods may use can reach all of their volumes',
    fix: 'Let the Pods run in the zone or on the node of their volumes, or use storage that more nodes can reach.',
  },
  'no-capacity': {
    reason: 'no node has room for its Pods',
    fix: `Lower the requests, ${NODES_FIX}`,
  },
  'pod-affinity': {
    reason: 'no node satisfies its pod affinity or anti-affinity',
    fix: `Make the rule preferred instead of required, ${NODES_FIX}`,
  },
  'topology-spread': {
    reason: 'no node satisfies its topology spread constraints',
    fix: `Use whenUnsatisfiable: ScheduleAnyway, ${NODES_FIX}`,
  },
  'host-port': {
    reason: 'its hostPort is in use on every node',
    fix: `Remove the hostPort, ${NODES_FIX}`,
  },
  'untolerated-taint': {
    reason: 'its Pods do not tolerate the taints of the nodes that they could run on',
    fix: `Add a toleration, ${NODES_FIX}`,
  },
  'node-affinity': {
    reason: 'no node matches its nodeSelector or node affinity',
    fix: `Correct the labels that it requires, ${NODES_FIX}`,
  },
} satisfies Record<string, ReasonAndFix>

/** Each reason follows `container "NAME"`. */
const CONTAINER_CAUSE_TEXTS = {
  'runs-as-root': {
    reason: 'must not run as root, and its image does',
    fix: 'Set runAsUser, or use an image with a numeric non-root user.',
  },
  'node-out-of-memory': {
    reason: 'is OOM-killed because its node runs out of memory',
    fix: `Set resources.requests.memory to what the container uses, ${NODES_FIX}`,
  },
  'memory-limit': { reason: 'exceeds its memory limit (OOMKilled)', fix: 'Raise the memory limit.' },
  'startup-probe': {
    reason: 'is restarted because its startup probe fails',
    fix: 'Check the port and the path of the probe, and that failureThreshold × periodSeconds covers the start-up time.',
  },
  'liveness-probe': {
    reason: 'is restarted because its liveness probe fails',
    fix: 'Check the port and the path of the probe. If the container starts slowly, add a startupProbe that covers the start-up time.',
  },
  'readiness-probe': {
    reason: 'never passes its readiness probe',
    fix: 'Check the port and the path of the probe, and that the container can reach what it needs.',
  },
  'keeps-exiting': {
    reason: 'exits and is restarted again and again',
    fix: 'Give it a long-running command, or run it as a Job.',
  },
} satisfies Record<string, ReasonAndFix>

export type PodRootCause = PodFault

export const podCauseFix = ({ type, missingVolume }: PodRootCause): string =>
  missingVolume
    ? `The claim names the PersistentVolume "${missingVolume}", which does not exist. Add that volume, or correct spec.volumeName.`
    : POD_CAUSE_TEXTS[type].fix

export interface UnpullableImage {
  readonly type: 'unpullable-image'
  readonly container: string
  readonly image: string | undefined
  readonly unavailability: ImageUnavailability
}

export type ContainerRootCause = UnpullableImage | UnusableImage | LowMemoryLimit | ContainerFault

export type RootCause =
  | PodRootCause
  | ContainerRootCause
  /** A NetworkPolicy or a wrong port keeps a container from an address in its command. */
  | { readonly type: 'blocked-call'; readonly failedCall: FailedCall }
  /** The evidence shows that something is wrong, but not which field is responsible. */
  | { readonly type: 'unexplained' }
  /** Nothing is known to be wrong. */
  | { readonly type: 'may-be-slow'; readonly delayedProbe?: DelayedProbe }

/** A root cause, with the conditions, container states, logs and Events that show it, one line each. */
export type RootCauseWithEvidence = RootCause & { readonly evidence: readonly string[] }

function containerReasonAndFix(cause: ContainerRootCause): ReasonAndFix {
  if (cause.type === 'refused-mount') return describeRefusedMount(cause)
  if (cause.type === 'memory-limit-below-runtime') return describeLowMemoryLimit(cause.limit)
  if (cause.type === 'loopback-listener')
    return { reason: `${describeLoopbackListener(cause)}, so it refuses the kubelet's probes`, fix: LOOPBACK_FIX }
  if (cause.type === 'crash')
    return {
      reason: `exits with code ${cause.exitCode}`,
      fix: 'Check its command, its environment and its configuration.',
    }
  if (cause.type === 'no-platform' || cause.type === 'image-user' || cause.type === 'no-command')
    return describeUnusableImage(cause)
  if (cause.type !== 'unpullable-image') return CONTAINER_CAUSE_TEXTS[cause.type]
  const { reason, fix } = describeUnavailability(cause.unavailability)
  return { reason: `cannot pull "${cause.image}": ${reason}`, fix }
}

export function describeContainerCause(cause: ContainerRootCause): ReasonAndFix {
  const { reason, fix } = containerReasonAndFix(cause)
  return { reason: `container "${cause.container}" ${reason}`, fix }
}

const describeDelayedProbe = (
  { container, probe, initialDelaySeconds }: DelayedProbe,
  outcome: string,
): FindingText => ({
  message: `container "${container}" is not probed before the timeout, because ${probe}.initialDelaySeconds is ${initialDelaySeconds}; ${outcome}`,
  fix: 'Lower initialDelaySeconds, and cover a slow start with the failureThreshold of a startupProbe. Otherwise raise the timeout.',
})

/** @param outcome What the cause leads to: `0 of 3 replicas became available`. */
export function describeRootCause(cause: RootCauseWithEvidence, outcome: string): FindingText {
  const because = cause.evidence
  switch (cause.type) {
    case 'unexplained':
      return { message: outcome, because }
    case 'may-be-slow':
      if (cause.delayedProbe) return { ...describeDelayedProbe(cause.delayedProbe, outcome), because }
      return { message: outcome, because, fix: 'Nothing is known to be wrong. Allow more time with --timeout.' }
    case 'blocked-call': {
      const { message, details, fix } = describeFailedCall(cause.failedCall)
      return { message: `${message}; ${outcome}`, because: [...because, ...details], ...(fix && { fix }) }
    }
    default: {
      const { reason, fix } =
        'container' in cause
          ? describeContainerCause(cause)
          : { ...POD_CAUSE_TEXTS[cause.type], fix: podCauseFix(cause) }
      return { message: `${reason}; ${outcome}`, because, fix }
    }
  }
}
