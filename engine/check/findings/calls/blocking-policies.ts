/** Reads the diagnosis of a denied connection for a finding, and writes its fix with the rule or the policy on one line. */

import type { PolicyType } from '../../../api/types.generated.ts'
import type { CauseDefinition } from '../../../diagnosis/causes/definition.ts'
import type { NetworkPolicyCause, PolicyAddition } from '../../../diagnosis/causes/requests/network-policies.ts'
import { NETWORK_POLICY_CAUSES } from '../../../diagnosis/causes/requests/network-policies.ts'
import { type Chain, type Link, rootOf } from '../../../diagnosis/model/chain.ts'
import type { PolicyEnd } from '../../../diagnosis/requests/policies/denials.ts'
import { type SideEffect, sideEffectOfAdditions } from '../../../diagnosis/requests/policies/side-effects.ts'
import type { Wording } from '../../../diagnosis/text/cause-text.ts'
import { flowYaml } from '../../../std/flow-yaml.ts'

/** The NetworkPolicies that isolate one end of a connection, none of which allows it. */
export interface BlockingPolicies {
  readonly direction: PolicyType
  /** `shop/deny-all` */
  readonly policies: readonly string[]
  /** The denial itself, or the rule or the label that nearly allows the connection. */
  readonly root: Link<NetworkPolicyCause>
  /** What else the additions at both ends would change. They are then not proposed. */
  readonly sideEffect?: SideEffect | undefined
}

/** Undefined unless NetworkPolicies deny a connection on this chain. */
function blockingPoliciesIn(chain: Chain): BlockingPolicies | undefined {
  for (const { cause, object } of chain) {
    if (cause.type !== 'policy-blocks-connection') continue
    const policies = cause.policies.map((name) => `${object!.namespace}/${name}`)
    return { direction: cause.direction, policies, root: rootOf(chain) as Link<NetworkPolicyCause> }
  }
  return undefined
}

/**
 * @param chains Those of one connection.
 * @param ends The workloads against which the fix is tried.
 */
export function blockingPoliciesOf(
  chains: readonly Chain[],
  ends: () => readonly PolicyEnd[],
): readonly BlockingPolicies[] {
  const sideEffect = sideEffectOfAdditions(chains, ends)
  return chains.flatMap((chain) => blockingPoliciesIn(chain) ?? []).map((blocking) => ({ ...blocking, sideEffect }))
}

const additionOf = ({ root: { cause } }: BlockingPolicies): PolicyAddition | undefined =>
  'admission' in cause ? cause.admission?.addition : undefined

const wordingOfRoot = ({ root }: BlockingPolicies): Wording =>
  (NETWORK_POLICY_CAUSES[root.cause.type] as CauseDefinition<NetworkPolicyCause>).en(root.cause, root)

/** A sentence about the rule that nearly allows the connection, if there is one. */
export const nearMissDetails = (blocking: BlockingPolicies): readonly string[] =>
  blocking.root.cause.type === 'policy-blocks-connection' ? [] : [wordingOfRoot(blocking).statement]

/** The addresses of the simulated cluster are made up. */
const hasAddress = (addition: PolicyAddition): boolean => JSON.stringify(addition).includes('"ipBlock":')

function fixAtOneEnd(blocking: BlockingPolicies): string {
  const addition = additionOf(blocking)
  if (!addition) return wordingOfRoot(blocking).fix!
  if (hasAddress(addition))
    return `Add an ${blocking.direction.toLowerCase()} rule with an ipBlock for this peer and port.`
  if (addition.type === 'policy') return `Add the policy \`${flowYaml(addition.policy)}\`.`
  const { namespace, policy, rule } = addition
  return `Add to spec.${blocking.direction.toLowerCase()} of NetworkPolicy ${namespace}/${policy}: \`${flowYaml(rule)}\`.`
}

/** What to change so that the policies allow the connection. */
export function policyFixText(blockedBy: readonly BlockingPolicies[]): string {
  const sideEffect = blockedBy.find(additionOf)?.sideEffect
  if (!sideEffect) return blockedBy.map(fixAtOneEnd).join(' ')
  const { change, from = 'other clients', to = 'other servers' } = sideEffect
  const effect = `${change === 'opened' ? 'open' : 'close'} the connection from ${from} to ${to}`
  return `Give the Pods at each end a label that only they have, and allow the connection by these labels. A rule for their present selectors would also ${effect}.`
}
