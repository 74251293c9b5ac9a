/**
 * The Pod registry strategy. A new Pod gets the Pending phase and its QoS class; an update can change only the fields
 * of its subresource.
 *
 * Upstream: pkg/registry/core/pod/strategy.go, pkg/api/pod/util.go
 */

import { filling, withField } from '../../../api/filling.ts'
import type { KindContext } from '../../../api/kind.ts'
import type { Pod, PodSpec, PodStatus } from '../../../api/types.generated.ts'
import { type Millis, timestamp } from '../../../std/time.ts'
import { withAppArmor } from './app-armor.ts'
import { withLabelKeys as expandLabelKeys } from './label-keys.ts'
import { type QualityOfService, qualityOfService } from './quality-of-service.ts'
import { throughEphemeral, throughResize } from './subresource-updates.ts'

/** `matchLabelKeys` are resolved once, on create, so later label changes do not affect them. */
const withLabelKeys = (spec: PodSpec, labels: Pod['metadata']['labels']): PodSpec =>
  labels && (spec.affinity || spec.topologySpreadConstraints) ? expandLabelKeys(spec, labels) : spec

/** Copies AppArmor annotations to fields. */
export const withProfiles = (pod: Pod): Pod =>
  Object.keys(pod.metadata.annotations ?? {}).some((name) => name.startsWith('container.apparmor'))
    ? withAppArmor(pod)
    : pod

/** All new Pods of a QoS class share one status object. */
const FRESH: Readonly<Record<QualityOfService, PodStatus>> = {
  Guaranteed: { phase: 'Pending', qosClass: 'Guaranteed' },
  Burstable: { phase: 'Pending', qosClass: 'Burstable' },
  BestEffort: { phase: 'Pending', qosClass: 'BestEffort' },
}

/** A negative grace period becomes one second. */
const withGrace = (spec: PodSpec): PodSpec =>
  spec.terminationGracePeriodSeconds! < 0 ? { ...spec, terminationGracePeriodSeconds: 1 } : spec

type Condition = NonNullable<PodStatus['conditions']>[number]

/** The scheduler ignores the Pod until its scheduling gates are removed. */
export const behindGates = (status: PodStatus, now: Millis): PodStatus => {
  const condition = {
    type: 'PodScheduled',
    status: 'False',
    reason: 'SchedulingGated',
    message: 'Scheduling is blocked due to non-empty scheduling gates',
    lastProbeTime: null,
    lastTransitionTime: timestamp(now),
  }
  return { ...status, conditions: [condition as unknown as Condition] }
}

export function preparePodCreate(pod: Pod, { now }: Pick<KindContext, 'now'>): Pod {
  const spec = pod.spec && withGrace(withLabelKeys(pod.spec, pod.metadata.labels))
  const fresh = FRESH[qualityOfService(pod)]
  const status = spec?.schedulingGates?.length ? behindGates(fresh, now) : fresh
  return withField(withField(pod, 'spec', spec), 'status', status)
}

/** A status update cannot change ownerReferences either, because old kubelets corrupted them. */
const throughStatus = (pod: Pod, old: Pod): Pod => ({
  ...withField(pod, 'spec', old.spec),
  metadata: withField(pod.metadata, 'ownerReferences', old.metadata.ownerReferences),
  status: filling<PodStatus>({
    qosClass: () => old.status?.qosClass,
    observedGeneration: () => old.status?.observedGeneration,
  })(pod.status ?? {}),
})

type Door = (pod: Pod, old: Pod) => Pod

const DOORS: Readonly<Record<string, Door>> = {
  status: throughStatus,
  resize: (pod, old) => throughResize(pod, old),
  ephemeralcontainers: (pod, old) => throughEphemeral(pod, old),
}

/** Resets the fields that the subresource cannot change. */
export function preparePodUpdate(pod: Pod, old: Pod, subresource: string): Pod {
  const door = DOORS[subresource]
  if (door) return door(pod, old)
  return withField(withField(pod, 'spec', pod.spec && withGrace(pod.spec)), 'status', old.status)
}
