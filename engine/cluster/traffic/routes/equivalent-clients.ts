/** Lets the Pods of a node that the network cannot tell apart share their traces. */
import type { NetworkPolicy } from '../../../api/types.generated.ts'
import { cidrContains } from '../../../node/network/cni/calico.ts'
import { filtersBridgedPackets } from '../../../node/network/kernel-settings.ts'
import type { PodLink } from '../../../node/network/machine-network.ts'
import { getSorted, sortedValues } from '../../../std/sorted.ts'
import { type Dial, routesToAddress } from './address-routes.ts'
import type { ConnectionShare } from './connection-share.ts'
import { networkPolicies, podsWithAddress } from './inputs.ts'
import { derived, input, type Scope } from './queries.ts'

/** Undefined if the node's kernel settings may treat each Pod differently. */
const comparableLinks = input((world, node: string) => {
  const network = getSorted(world.machines, node)?.network
  return network && !network.kernel && filtersBridgedPackets(network) ? network.pods : undefined
})

const sourceRangesIn = (policies: readonly NetworkPolicy[]): readonly string[] =>
  policies
    .flatMap(({ spec }) => spec.ingress ?? [])
    .flatMap(({ from }) => from ?? [])
    .flatMap(({ ipBlock }) => (ipBlock ? [ipBlock.cidr, ...(ipBlock.except ?? [])] : []))
    .filter((cidr) => !cidr.includes(':'))

/** For each Pod of a node, the oldest one that is equivalent to it. A new Pod therefore needs no new traces. */
const representativesOn = derived((scope, node: string): Readonly<Record<string, string>> => {
  const links = comparableLinks(scope, node)
  if (!links) return {}
  const policies = networkPolicies(scope)
  const ranges = sourceRangesIn(policies)
  const seenByPolicies = ({ address }: PodLink): string => {
    const identity = podsWithAddress(scope, address).find((pod) => pod.node === node)?.identity
    return JSON.stringify([identity?.namespace, identity?.labels, ranges.map((cidr) => cidrContains(cidr, address))])
  }
  const oldest = new Map<string, string>()
  const representatives: Record<string, string> = {}
  for (const link of sortedValues(links).sort((one, other) => one.index - other.index)) {
    const key = `${link.isDown} ${link.cali === undefined} ${policies.length > 0 ? seenByPolicies(link) : ''}`
    if (!oldest.has(key)) oldest.set(key, link.uid)
    representatives[link.uid] = oldest.get(key)!
  }
  return representatives
})

const representativeOf = derived((scope, node: string, uid: string) => representativesOn(scope, node)[uid] ?? uid)

/** Like `routesToAddress`, but for the source address in the results. */
export function sharedRoutesToAddress(scope: Scope, dial: Dial): readonly ConnectionShare[] {
  const { from, address } = dial
  if (from.kind !== 'pod' || address.startsWith('127.')) return routesToAddress(scope, dial)
  const uid = representativeOf(scope, from.node, from.uid)
  // A connection to a Pod's own address never leaves the Pod, and so passes no policy.
  const isOwnAddress = podsWithAddress(scope, address).some(({ link }) => link.uid === uid || link.uid === from.uid)
  return routesToAddress(scope, isOwnAddress ? dial : { ...dial, from: { ...from, uid } })
}
