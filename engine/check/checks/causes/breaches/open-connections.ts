/**
 * Finds why NetworkPolicies leave a connection open that a condition forbids, and the edits that close it.
 *
 * Suppose that the Pods with `app!=web` must not reach `db`, and one does. Either a Pod uses the network of its node, or no policy
 * selects `db`, or a rule admits that client. If no policy selects `db`, the fix may add one that admits only `app=web`.
 */

import type { KubeObject } from '../../../../api/object.ts'
import type { Operator } from '../../../../api/selector.ts'
import { isSelectorError, parseSelector } from '../../../../api/selector-parser.ts'
import type { NetworkPolicy, NetworkPolicyPeer, Pod } from '../../../../api/types.generated.ts'
import { storeOf, type World } from '../../../../cluster/world.ts'
import type { OpenPath } from '../../../../conditions/connections/open-paths.ts'
import type { Selection } from '../../../../conditions/selection.ts'
import { topWorkloadOf } from '../../../../diagnosis/model/pod-owner.ts'
import { decisionsOf, POLICIES } from '../../../../diagnosis/requests/policies/denials.ts'
import { listObjects } from '../../../../etcd/store.ts'
import { allowingRuleIndex, type NewConnection, selectsPod } from '../../../../node/network/network-policy.ts'
import { flowYaml } from '../../../../std/flow-yaml.ts'
import { jsonAtPath } from '../../../../std/json-value.ts'
import { fieldOf, nameOf, podField, setTo } from '../words/causes.ts'
import { type DetectedCause, detected, precededBy } from '../words/detected-cause.ts'
import { diagnosedCause } from '../words/diagnosed.ts'
import { shortFieldText, subjectFor } from '../words/sentences.ts'

type Peers = readonly NetworkPolicyPeer[]

const OPPOSITES: Readonly<Partial<Record<Operator, string>>> = {
  '!=': 'In',
  notin: 'In',
  '=': 'NotIn',
  '==': 'NotIn',
  in: 'NotIn',
}

/**
 * Turns the selector of the banned clients into peers for the others: `app!=web` gives the peer `app=web`. These are the clients that a
 * policy should still admit, and they cover only the server's namespace.
 */
export function peersOutside(banned: Selection | undefined): Peers {
  const selector = parseSelector(banned?.selector ?? '')
  return (isSelectorError(selector) ? [] : selector).flatMap(({ key, operator, values }): NetworkPolicyPeer | [] => {
    const opposite = OPPOSITES[operator]
    if (operator === '!=') return { podSelector: { matchLabels: { [key]: values[0]! } } }
    return opposite ? { podSelector: { matchExpressions: [{ key, operator: opposite, values }] } } : []
  })
}

export const hostNetworkCause = (world: World, pod: Pod): DetectedCause =>
  detected({ type: 'host-network', pod: pod.metadata.name }, podField(world, pod, 'hostNetwork'))

/**
 * The cause for a Pod that no NetworkPolicy selects. If the diagnosis finds a policy with a mistaken `podSelector`, the fix points that
 * policy at the Pod. Otherwise it adds a policy, if the Pod is the server and its clients are known.
 * @param intended The clients that a new policy should admit. Empty if they are not known.
 */
export function unselectedCause(world: World, pod: Pod, isServer: boolean, intended: Peers): DetectedCause {
  const workload = topWorkloadOf(world, pod)
  const { name, namespace } = workload.metadata
  const cause = detected(
    { type: 'pod-not-isolated', pod: pod.metadata.name, workload: nameOf(workload), isIngress: isServer },
    fieldOf(workload),
  )
  const podSelector = jsonAtPath(workload, 'spec', 'selector') ?? { matchLabels: pod.metadata.labels }
  const policies = listObjects(storeOf(world), POLICIES, namespace) as readonly NetworkPolicy[]
  const policyType = isServer ? 'Ingress' : 'Egress'
  const idle = diagnosedCause(
    world,
    policies.filter((policy) => policy.spec.policyTypes?.includes(policyType) && !selectsPod(policy, pod)),
  )
  if (idle?.object && idle.field?.at(-1) === 'podSelector')
    return {
      ...precededBy(idle, cause),
      edits: [[setTo({ object: idle.object, field: idle.field }, podSelector)]],
    }
  if (!isServer || intended.length === 0) return cause
  const policy = {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name: `${name}-clients`, namespace },
    spec: { podSelector, ingress: [{ from: intended }] },
  }
  return { ...cause, edits: [[{ type: 'add', object: policy as unknown as KubeObject, beside: cause.object! }]] }
}

interface AllowingRule {
  readonly policy: NetworkPolicy
  readonly index: number
  readonly isIngress: boolean
  readonly connection: NewConnection
}

/**
 * Returns the lists that could replace the peers of a rule, so that it no longer admits the connection. None admits more than the present
 * peers do. None is empty either, because an empty list admits everyone.
 */
function narrowerPeers(
  { policy, isIngress, connection }: AllowingRule,
  peers: Peers,
  intended: Peers,
): readonly Peers[] {
  const admits = (peer: NetworkPolicyPeer): boolean => {
    const spec = { ...policy.spec, ingress: [{ from: [peer] }], egress: [{ to: [peer] }] }
    return allowingRuleIndex({ ...policy, spec }, isIngress ? 'Ingress' : 'Egress', connection) >= 0
  }
  // A stray dash in the YAML turns the one peer "these Pods in that namespace" into two peers, which admit much more.
  const isSplit = peers.length === 2 && peers.flatMap(Object.keys).sort().join() === 'namespaceSelector,podSelector'
  // The rule has no peers, or has one with only empty selectors, such as `podSelector: {}`.
  const isOpen = peers.length === 0 || peers.some((peer) => Object.values(peer).flatMap(Object.keys).length === 0)
  return [
    isSplit ? [{ ...peers[0], ...peers[1] }] : [],
    peers.filter((peer) => !admits(peer)),
    isOpen && isIngress ? intended : [],
  ].filter((narrower) => narrower.length > 0 && !narrower.some(admits))
}

/** Blames the rule that admits the connection. The first fixes narrow its peers, and the last one removes it. */
export function allowingRuleCause(allowing: AllowingRule, intended: Peers): DetectedCause {
  const { policy, index, isIngress } = allowing
  const blamed = fieldOf(policy, 'spec', isIngress ? 'ingress' : 'egress', index)
  const list = isIngress ? 'from' : 'to'
  const peers = (isIngress ? policy.spec.ingress?.[index]?.from : policy.spec.egress?.[index]?.to) ?? []
  const rule = shortFieldText(blamed.field)
  const narrowings = narrowerPeers(allowing, peers, intended).map((narrower) => [setTo(blamed, narrower, list)])
  const setting = `${list}: ${flowYaml(peers)}`
  return {
    ...detected({ type: 'policy-allows-connection', policy: nameOf(policy), rule, list, peers }, blamed),
    edits: [...narrowings, [setTo(blamed, undefined)]],
    subjects: [subjectFor(policy, `${rule}.${setting}`)],
  }
}

/** Finds why a connection is open. The policies of the server are blamed in preference to those of the client. */
export function openPathCause(world: World, { client, server, connection }: OpenPath, intended: Peers): DetectedCause {
  const onHost = [client.pod, server].find((pod) => pod?.spec.hostNetwork)
  if (onHost) return hostNetworkCause(world, onHost)
  const decision = decisionsOf(connection).at(-1)
  const [allowing] = decision?.allowedBy ?? []
  if (!allowing) return unselectedCause(world, server ?? client.pod, server !== undefined, intended)
  return allowingRuleCause({ ...allowing, isIngress: decision!.direction === 'Ingress', connection }, intended)
}
