/**
 * The NodeDeclaredFeatures plugin: a Pod that uses certain fields needs a node whose kubelet declares the corresponding
 * feature.
 *
 * Upstream: pkg/scheduler/framework/plugins/nodedeclaredfeatures
 * Left out: all features but the one below. The others are disabled by the default feature gates.
 */

import type { Container, Pod } from '../../api/types.generated.ts'
import type { NodeInfo } from '../cache/node-info.ts'
import type { NodeOrPodEvent } from '../cluster-event.ts'
import type { Plugin } from '../plugin.ts'
import { unresolvable } from '../status.ts'

const NOT_DECLARED = unresolvable("node(s) didn't match Pod's required features")

const restartsAll = ({ restartPolicyRules }: Container): boolean =>
  restartPolicyRules?.some(({ action }) => action === 'RestartAllContainers') ?? false

const FEATURES: readonly (readonly [feature: string, needed: (pod: Pod) => boolean])[] = [
  [
    'RestartAllContainersOnContainerExits',
    ({ spec }) => spec.containers.some(restartsAll) || (spec.initContainers ?? []).some(restartsAll),
  ],
]

const requiredFeatures = (pod: Pod): readonly string[] =>
  FEATURES.filter(([, needed]) => needed(pod)).map(([feature]) => feature)

const declares = (node: NodeInfo | undefined, required: readonly string[]): boolean =>
  node !== undefined && required.every((feature) => node.features.includes(feature))

function isSchedulableAfterNodeChange({ of, change, after }: NodeOrPodEvent, pod: Pod): boolean {
  return (
    of === 'Node' &&
    (change === 'Add' || change === 'UpdateNodeDeclaredFeature') &&
    declares(after as NodeInfo, requiredFeatures(pod))
  )
}

export const nodeDeclaredFeatures: Plugin<readonly string[]> = {
  name: 'NodeDeclaredFeatures',
  dependsOn: 'node',
  preFilter({ pod }) {
    const required = requiredFeatures(pod)
    return required.length > 0 ? required : undefined
  },
  filter: (_, { nodeInfo }, required) => (declares(nodeInfo, required) ? undefined : NOT_DECLARED),
  queueingHint: isSchedulableAfterNodeChange,
}
