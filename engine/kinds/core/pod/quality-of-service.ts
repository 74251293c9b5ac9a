/**
 * A Pod's quality of service (QoS) class: BestEffort without CPU or memory requests and limits, Guaranteed if requests
 * equal limits everywhere, and Burstable otherwise.
 *
 * Upstream: pkg/apis/core/helper/qos/qos.go
 */

import { compareAmounts, isZeroAmount } from '../../../api/amounts.ts'
import type { Pod, PodSpec, ResourceRequirements } from '../../../api/types.generated.ts'
import { remembered } from '../../../std/remembered.ts'

export type QualityOfService = 'Guaranteed' | 'Burstable' | 'BestEffort'

const COMPUTE = ['cpu', 'memory'] as const

type Amounts = Readonly<Record<string, string>> | undefined

const asks = (amounts: Amounts, name: string): boolean => {
  const amount = amounts?.[name]
  return amount !== undefined && !isZeroAmount(amount)
}

const asksAnything = ({ requests, limits }: ResourceRequirements): boolean =>
  COMPUTE.some((name) => asks(requests, name) || asks(limits, name))

const takesWhatItAsks = ({ requests, limits }: ResourceRequirements): boolean =>
  COMPUTE.every(
    (name) =>
      asks(limits, name) && (requests?.[name] === undefined || compareAmounts(requests[name]!, limits![name]!) === 0),
  )

/** Pod-level resources take precedence over those of the containers. */
function claimsOf({ resources, containers, initContainers }: PodSpec): readonly ResourceRequirements[] {
  if (resources) return [resources]
  return [...(initContainers ?? []), ...(containers ?? [])].map((container) => container.resources ?? {})
}

function classOf(claims: readonly ResourceRequirements[]): QualityOfService {
  if (!claims.some(asksAnything)) return 'BestEffort'
  return claims.every(takesWhatItAsks) ? 'Guaranteed' : 'Burstable'
}

/** Fast path for single-container Pods, whose resources are shared by all Pods of a template. */
const classOfOne = remembered((claim: ResourceRequirements) => classOf([claim]))

export function qualityOfService({ spec }: Pod): QualityOfService {
  const claims = spec ? claimsOf(spec) : []
  return claims.length === 1 ? classOfOne(claims[0]!) : classOf(claims)
}
