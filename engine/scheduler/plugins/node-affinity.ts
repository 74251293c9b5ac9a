/**
 * The NodeAffinity plugin: `nodeSelector`, required and preferred node affinity, and the profile's `addedAffinity`.
 *
 * Upstream: pkg/scheduler/framework/plugins/nodeaffinity
 */

import type { NodeAffinity, Pod, PreferredSchedulingTerm } from '../../api/types.generated.ts'
import type { NodeInfo } from '../cache/node-info.ts'
import type { NodeOrPodEvent } from '../cluster-event.ts'
import { matchesNodeTerm, matchesRequiredNodeAffinity, namedNodes, selectsNode } from '../node-selector.ts'
import { defaultNormalizeScore, type Plugin } from '../plugin.ts'
import { unresolvable } from '../status.ts'

export interface NodeAffinityArgs {
  readonly addedAffinity?: NodeAffinity
}

const NOT_MATCHED = unresolvable("node(s) didn't match Pod's node affinity/selector")
const NOT_ENFORCED = unresolvable("node(s) didn't match scheduler-enforced node affinity")
const CONFLICT = unresolvable('pod affinity terms conflict')

const NONE: readonly PreferredSchedulingTerm[] = []

const preferred = (affinity: NodeAffinity | undefined): readonly PreferredSchedulingTerm[] =>
  affinity?.preferredDuringSchedulingIgnoredDuringExecution ?? NONE

function scorePreferences(preferences: readonly PreferredSchedulingTerm[], node: NodeInfo): number {
  let sum = 0
  for (const { weight, preference } of preferences) if (matchesNodeTerm(preference, node)) sum += weight
  return sum
}

export function nodeAffinity({ addedAffinity }: NodeAffinityArgs): Plugin<unknown, readonly PreferredSchedulingTerm[]> {
  const enforced = addedAffinity?.requiredDuringSchedulingIgnoredDuringExecution
  const allows = (node: NodeInfo): boolean => enforced === undefined || selectsNode(enforced, node)
  const matches = (pod: Pod, node: NodeInfo | undefined): boolean =>
    node !== undefined && allows(node) && matchesRequiredNodeAffinity(pod, node)

  const isSchedulableAfterNodeChange = ({ of, change, before, after }: NodeOrPodEvent, pod: Pod): boolean => {
    if (of !== 'Node' || (change !== 'Add' && change !== 'UpdateNodeLabel')) return false
    return matches(pod, after) && !matches(pod, before)
  }

  return {
    name: 'NodeAffinity',
    dependsOn: 'node',
    preFilter: ({ pod }) => (namedNodes(pod)?.length === 0 ? CONFLICT : true),
    preFilterNodeNames: ({ pod }) => namedNodes(pod),
    filter: ({ pod }, { nodeInfo }) =>
      !allows(nodeInfo) ? NOT_ENFORCED : matchesRequiredNodeAffinity(pod, nodeInfo) ? undefined : NOT_MATCHED,
    preScore({ pod }) {
      const preferences = [...preferred(addedAffinity), ...preferred(pod.spec.affinity?.nodeAffinity)]
      return preferences.length > 0 ? preferences : undefined
    },
    score: (_, { nodeInfo }, preferences) => scorePreferences(preferences, nodeInfo),
    normalizeScore: (scores, count) => defaultNormalizeScore(scores, count, false),
    queueingHint: isSchedulableAfterNodeChange,
  }
}
