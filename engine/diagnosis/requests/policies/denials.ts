/**
 * Decides which NetworkPolicies allow or deny a connection, as the nodes do. The files of this folder need no world, apart from
 * `in-cluster.ts`: the checker describes the two ends from manifests, and gets the same causes and the same fix as `why`.
 */

import type { KubeObject } from '../../../api/object.ts'
import type { NetworkPolicy, PolicyType } from '../../../api/types.generated.ts'
import { allowingRuleIndex, type NewConnection, type PodWithPolicies } from '../../../node/network/network-policy.ts'
import { type ObjectReference, referenceTo } from '../../model/subject.ts'

export const POLICIES = 'networkpolicies.networking.k8s.io'

/** Stands for the address of a Pod that does not exist yet. */
export const ANY_POD_ADDRESS = '10.244.0.1'

/** A Pod to which policies can apply, so not one in the network of its node. */
export interface PolicyEnd extends PodWithPolicies {
  /** The object that a person manages: a Deployment, a CronJob, or the Pod itself. */
  readonly workload: KubeObject
  /** The Job or the ReplicaSet between the two. */
  readonly controller?: KubeObject | undefined
  /** The ports on which the Pod is known to listen. */
  readonly openPorts: () => readonly number[]
  /** The policies of its namespace that are known to select no Pod. */
  readonly idlePolicies: () => readonly NetworkPolicy[]
}

/** The packet is the first one, after the translation of a Service's address. An end that is no Pod is undefined. */
export interface PolicyConnection extends NewConnection {
  readonly source: PolicyEnd | undefined
  readonly target: PolicyEnd | undefined
  /** The port that the client dialed. */
  readonly dialedPort: number
  /** That of the Service through which the connection goes. */
  readonly nodePort?: number | undefined
}

/** What the policies of one end of a connection say. */
export interface EndDecision {
  readonly connection: PolicyConnection
  readonly direction: PolicyType
  readonly isolated: PolicyEnd
  /** Those that isolate it in this direction. There is at least one. */
  readonly policies: readonly NetworkPolicy[]
  /** The first rule of each policy that allows the connection. */
  readonly allowedBy: readonly { readonly policy: NetworkPolicy; readonly index: number }[]
}

export const policyReference = (policy: NetworkPolicy): ObjectReference => referenceTo(POLICIES, policy)

export const restricts = ({ spec }: NetworkPolicy, direction: PolicyType): boolean =>
  spec.policyTypes?.includes(direction) ?? false

/** The other end than the one that the policies isolate. */
export const peerOf = ({ connection, direction }: EndDecision): PolicyEnd | undefined =>
  direction === 'Ingress' ? connection.source : connection.target

/** Undefined if no policy isolates that end, which then allows everything. */
export function decisionAt(connection: PolicyConnection, direction: PolicyType): EndDecision | undefined {
  const isolated = direction === 'Ingress' ? connection.target : connection.source
  const policies = isolated?.policies.filter((policy) => restricts(policy, direction)) ?? []
  if (!isolated || policies.length === 0) return undefined
  const allowedBy = policies
    .map((policy) => ({ policy, index: allowingRuleIndex(policy, direction, connection) }))
    .filter(({ index }) => index >= 0)
  return { connection, direction, isolated, policies, allowedBy }
}

/** One for each end that is isolated, the client first. */
export const decisionsOf = (connection: PolicyConnection): readonly EndDecision[] =>
  [decisionAt(connection, 'Egress'), decisionAt(connection, 'Ingress')].filter((decision) => decision !== undefined)

export const denialsOf = (connection: PolicyConnection): readonly EndDecision[] =>
  decisionsOf(connection).filter(({ allowedBy }) => allowedBy.length === 0)
