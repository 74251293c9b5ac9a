/**
 * The text for an expectation that held only because of where the scheduler happened to put the Pods.
 *
 * For example, two replicas survive the loss of a node because they were on different nodes. If no topologySpreadConstraints or affinity
 * require that, a real scheduler may put both on one node.
 */
import { HOSTNAME_LABEL, ZONE_LABEL } from '../../../api/well-known-names.ts'
import { type CheckProblemText, checkProblemText } from '../../../conditions/problems/problem-text.ts'
import { joinNames } from '../wording.ts'

export type LuckyPlacement = {
  /** No preference of the Pods, such as a preferred anti-affinity, would prevent the harmful placement. */
  readonly isByChance: boolean
  /** It makes the verdict inconclusive. Otherwise, the expectation holds, with a remark. */
  readonly isDecisive: boolean
} & (
  | { readonly type: 'shared-domain'; readonly workload: string; readonly domain: 'zone' | 'node' }
  | { readonly type: 'other-nodes'; readonly workloads: readonly string[]; readonly nodes: readonly string[] }
)

export function describeLuckyPlacement(luck: LuckyPlacement): CheckProblemText {
  const reason = luck.isByChance ? 'only by chance' : 'only by a preference'
  if (luck.type === 'other-nodes')
    return checkProblemText(
      `the Pods of ${joinNames(luck.workloads)} got suitable nodes ${reason}: the scheduler may also put them on ${joinNames(luck.nodes)}`,
      'Require the placement with topologySpreadConstraints, affinity or a nodeSelector.',
    )
  const { workload, domain } = luck
  const topologyKey = domain === 'zone' ? ZONE_LABEL : HOSTNAME_LABEL
  return checkProblemText(
    `the Pods of ${workload} were spread over ${domain}s ${reason}: the scheduler may let more of them share one ${domain}`,
    `Give it topologySpreadConstraints with \`topologyKey: ${topologyKey}\`, \`maxSkew: 1\`, \`whenUnsatisfiable: DoNotSchedule\` and a labelSelector that matches its own Pods.`,
  )
}
