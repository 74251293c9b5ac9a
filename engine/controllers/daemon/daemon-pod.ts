/**
 * Builds a DaemonSet's Pod, which is pinned to one node by node affinity and tolerates the node condition taints.
 *
 * Upstream: pkg/controller/daemon/util/daemonset_util.go
 */

import { controllerReference } from '../../api/object.ts'
import type {
  Affinity,
  DaemonSet,
  Node,
  NodeSelectorTerm,
  Pod,
  PodSpec,
  Taint,
  Toleration,
} from '../../api/types.generated.ts'
import { POD_TEMPLATE_GENERATION_LABEL, REVISION_HASH_LABEL } from '../../api/well-known-names.ts'
import { nodeInfoOf } from '../../scheduler/cache/node-info.ts'
import { matchesRequiredNodeAffinity } from '../../scheduler/node-selector.ts'
import { hasUntolerated } from '../../scheduler/tolerations.ts'
import { memoize } from '../../std/cache.ts'
import { inheritedMetadata } from '../pod-template.ts'

const GENERATION_ANNOTATION = 'deprecated.daemonset.template.generation'

const tolerate = (condition: string, effect: 'NoExecute' | 'NoSchedule'): Toleration => ({
  key: `node.kubernetes.io/${condition}`,
  operator: 'Exists',
  effect,
})

const DAEMON_TOLERATIONS: readonly Toleration[] = [
  tolerate('not-ready', 'NoExecute'),
  tolerate('unreachable', 'NoExecute'),
  tolerate('disk-pressure', 'NoSchedule'),
  tolerate('memory-pressure', 'NoSchedule'),
  tolerate('pid-pressure', 'NoSchedule'),
  tolerate('unschedulable', 'NoSchedule'),
]

const ON_HOST_NETWORK = tolerate('network-unavailable', 'NoSchedule')

const isSameToleration = (one: Toleration, other: Toleration): boolean =>
  one.key === other.key &&
  one.operator === other.operator &&
  one.effect === other.effect &&
  (one.value ?? '') === (other.value ?? '') &&
  one.tolerationSeconds === other.tolerationSeconds

const tolerationsOf = memoize((spec: PodSpec): readonly Toleration[] => {
  const specified = spec.tolerations ?? []
  const needed = spec.hostNetwork ? [...DAEMON_TOLERATIONS, ON_HOST_NETWORK] : DAEMON_TOLERATIONS
  return [...specified, ...needed.filter((one) => !specified.some((other) => isSameToleration(one, other)))]
})

/** Replaces the required node affinity, which the node already satisfies, with the node's name. */
function affinityFor(affinity: Affinity | undefined, node: string): Affinity {
  const nodeNameTerm: NodeSelectorTerm = { matchFields: [{ key: 'metadata.name', operator: 'In', values: [node] }] }
  const required = { nodeSelectorTerms: [nodeNameTerm] }
  return {
    ...affinity,
    nodeAffinity: { ...affinity?.nodeAffinity, requiredDuringSchedulingIgnoredDuringExecution: required },
  }
}

const generationOf = ({ metadata }: DaemonSet): string | undefined => metadata.annotations?.[GENERATION_ANNOTATION]

export function daemonPod(set: DaemonSet, hash: string, node: string): Record<string, unknown> {
  const { template } = set.spec
  const generation = generationOf(set)
  const labels = {
    ...template.metadata?.labels,
    ...(generation !== undefined && { [POD_TEMPLATE_GENERATION_LABEL]: generation }),
    [REVISION_HASH_LABEL]: hash,
  }
  const spec = template.spec!
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      ...inheritedMetadata(template),
      generateName: `${set.metadata.name}-`,
      namespace: set.metadata.namespace,
      labels,
      ownerReferences: [controllerReference(set)],
    },
    spec: { ...spec, affinity: affinityFor(spec.affinity, node), tolerations: tolerationsOf(spec) },
  }
}

/** Whether the Pod was created from the current template. */
export function isUpdated(set: DaemonSet, pod: Pod, hash: string): boolean {
  const { labels = {} } = pod.metadata
  const generation = generationOf(set)
  return (
    labels[REVISION_HASH_LABEL] === hash ||
    (generation !== undefined && labels[POD_TEMPLATE_GENERATION_LABEL] === generation)
  )
}

const namesIn = (terms: readonly NodeSelectorTerm[]): readonly string[] =>
  terms.flatMap(({ matchFields = [] }) => matchFields.flatMap(({ values = [] }) => values))

/** The Pod's node, or the node that its affinity names. */
export function targetNodeName({ spec }: Pod): string | undefined {
  if (spec?.nodeName) return spec.nodeName
  const required = spec?.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution
  return required && namesIn(required.nodeSelectorTerms)[0]
}

export interface NodeEligibility {
  /** Create a Pod if there is none. */
  readonly shouldRun: boolean
  /** Keep an existing Pod. */
  readonly shouldContinueRunning: boolean
}

const INELIGIBLE: NodeEligibility = { shouldRun: false, shouldContinueRunning: false }

const isEvicting = ({ effect }: Taint): boolean => effect === 'NoExecute'

/** Checks the DaemonSet's node name, node affinity and tolerations against the node. */
export function nodeShouldRunDaemonPod({ spec }: DaemonSet, node: Node): NodeEligibility {
  const pod = spec.template.spec!
  const nodeInfo = nodeInfoOf(node)
  if ((pod.nodeName && pod.nodeName !== node.metadata.name) || !matchesRequiredNodeAffinity({ spec: pod }, nodeInfo))
    return INELIGIBLE
  const tolerations = tolerationsOf(pod)
  if (!hasUntolerated(nodeInfo.taints, tolerations)) return { shouldRun: true, shouldContinueRunning: true }
  return { shouldRun: false, shouldContinueRunning: !hasUntolerated(nodeInfo.taints.filter(isEvicting), tolerations) }
}
