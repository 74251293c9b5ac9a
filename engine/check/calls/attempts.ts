/**
 * Pairs each call of a workload with its predicted outcome, for the lints, the dependency graph and the change plan of
 * `kubefold check`. A call is a connection that a workload is expected to open, because its configuration names the
 * address.
 */
import type { Service } from '../../api/types.generated.ts'
import type { Entry, Workload } from '../manifests/inventory.ts'
import { type Call, callsOf } from './calls.ts'
import type { Inventories } from './inventories.ts'
import { type Outcome, outcomeOf } from './outcome.ts'

export interface Attempt {
  readonly call: Call
  readonly outcome: Outcome
}

export const attemptsOf = (workload: Workload, inventories: Inventories): readonly Attempt[] =>
  callsOf(workload, inventories).map((call) => ({ call, outcome: outcomeOf(call, inventories) }))

/** The Service that the host resolves to, whether or not the connection succeeds. */
export const serviceOf = ({ outcome }: Attempt): Entry<Service> | undefined =>
  outcome.type === 'unknown' ? outcome.alias : outcome.service

/**
 * Whether another workload that loads the same ConfigMap can reach this address. Such workloads get all of its
 * addresses, but each uses only some, so a blocked address is reported only if none of them reaches it.
 */
export function isUsedByOtherWorkload({ call }: Attempt, attempts: readonly Attempt[]): boolean {
  const { setting, host, port } = call
  const isSame = (other: Call): boolean =>
    other.setting.manifest === setting.manifest && other.host === host && other.port === port
  const isOwnService = (one: Attempt): boolean => {
    const selector = Object.entries(serviceOf(one)?.object.spec?.selector ?? {})
    return selector.length > 0 && selector.every(([key, value]) => one.call.from.labels[key] === value)
  }
  const sharing = setting.isBulk ? attempts.filter((one) => one.call.from !== call.from && isSame(one.call)) : []
  return sharing.some((one) => one.outcome.type === 'open' && !isOwnService(one))
}
