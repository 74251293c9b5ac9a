/** Lints about resource requests and limits. They see containers after LimitRange defaults have been applied. */
import type { Container } from '../../api/types.generated.ts'
import { qualityOfService } from '../../kinds/core/pod/qos.ts'
import type { Context, Lints, Result } from './lint.ts'

/** Pod-level resources cover all containers. */
const missing =
  (list: 'requests' | 'limits', resource: string) =>
  ({ name, resources }: Container, { pod }: Context): Result =>
    (resources?.[list]?.[resource] ?? pod?.spec.resources?.[list]?.[resource]) === undefined &&
    `container "${name}" does not set resources.${list}.${resource}`

export const RESOURCES: Lints = {
  'no-cpu-request': {
    subject: 'Container',
    description: 'A container has no CPU request.',
    why: 'The scheduler reserves no CPU for it, and it gets the smallest share when the node is busy.',
    fix: 'Set resources.requests.cpu to its typical usage.',
    field: 'resources.requests',
    isOptional: true,
    check: missing('requests', 'cpu'),
  },
  'no-memory-request': {
    subject: 'Container',
    description: 'A container has no memory request.',
    why: 'The scheduler reserves no memory for it, and its Pod is among the first to be evicted under memory pressure.',
    fix: 'Set resources.requests.memory to its typical usage.',
    field: 'resources.requests',
    isOptional: true,
    check: missing('requests', 'memory'),
  },
  'no-memory-limit': {
    subject: 'Container',
    description: 'A container has no memory limit.',
    why: 'A memory leak can exhaust the node and get other Pods evicted or OOM-killed.',
    fix: 'Set resources.limits.memory above its peak usage.',
    field: 'resources.limits',
    isOptional: true,
    check: missing('limits', 'memory'),
  },
  'no-cpu-limit': {
    subject: 'Container',
    description: 'A container has no CPU limit.',
    why: 'It can use all idle CPU of the node, so its performance depends on the other Pods there.',
    fix: 'Set resources.limits.cpu if predictable performance matters more than bursts.',
    field: 'resources.limits',
    isOptional: true,
    check: missing('limits', 'cpu'),
  },
  'no-storage-limit': {
    subject: 'Container',
    description: 'A container has no ephemeral storage limit.',
    why: "It can fill the node's disk, and the kubelet then evicts Pods because of disk pressure.",
    fix: 'Set resources.limits.ephemeral-storage.',
    field: 'resources.limits',
    isOptional: true,
    check: missing('limits', 'ephemeral-storage'),
  },
  'not-guaranteed': {
    subject: 'Pod',
    description: 'A Pod is not in the Guaranteed QoS class.',
    why: 'Under node pressure, the kubelet first evicts Pods that use more than they request.',
    fix: 'Set CPU and memory limits equal to the requests in every container.',
    field: 'spec',
    isOptional: true,
    check: (pod) => qualityOfService(pod) !== 'Guaranteed' && `the Pod has the QoS class ${qualityOfService(pod)}`,
  },
}
