/** Explains why a change to a Service, an Ingress or an HTTPRoute interrupts the requests to an address. */

import { matchesSelector } from '../../api/selector.ts'
import type { World } from '../../cluster/world.ts'
import {
  type ConnectionFailureReason,
  portIndexOf,
  type ServicePortRef,
  serviceTitleOf,
  storedServiceOf,
} from '../lookup/service-ports.ts'
import type { Moment, OutageCause } from './outage.ts'
import { referenceOfTitle } from './titles.ts'

export type AddressCause =
  /** `isNewBackend`: the route named another Service before, so this one may never have existed. */
  | { readonly type: 'backend-deleted'; readonly service: string; readonly isNewBackend?: true }
  | { readonly type: 'backend-port-removed'; readonly service: string; readonly port: number | string }
  | { readonly type: 'backend-switched'; readonly service: string }
  /** The Service, or the object that provided the address, did not exist for a while. */
  | { readonly type: 'address-missing' }
  | { readonly type: 'selector-changed' }
  | {
      readonly type: 'target-port-changed'
      readonly oldPort: number | string | undefined
      readonly newPort: number | string
    }

interface AddressOutage {
  /** The cluster and the Pods of all its workloads before the change. */
  readonly before: Moment
  readonly after: World
  /** The title of the Ingress or HTTPRoute, unless clients address the Service itself. */
  readonly route: string | undefined
  /** Where the address led before the change, and when the outage began. */
  readonly oldTarget: ServicePortRef
  readonly target: ServicePortRef
  /** `absent`: no object provides the address. */
  readonly failure: ConnectionFailureReason | 'absent'
  readonly length: 'brief' | 'long' | 'lasting'
  readonly startsNewPods: boolean
}

function routeCause({ oldTarget, target, failure, length, startsNewPods }: AddressOutage): AddressCause | undefined {
  const service = serviceTitleOf(target)
  if (length === 'lasting' && failure === 'no-service')
    return { type: 'backend-deleted', service, ...(service !== serviceTitleOf(oldTarget) && { isNewBackend: true }) }
  if (length === 'lasting' && failure === 'no-port') return { type: 'backend-port-removed', service, port: target.port }
  if (failure === 'absent' || service === serviceTitleOf(oldTarget)) return undefined
  // If no new Pods start, a brief interruption may only be the delay of the EndpointSlice controller.
  return length === 'brief' && !startsNewPods ? undefined : { type: 'backend-switched', service }
}

function serviceCause({
  before,
  after,
  oldTarget,
  failure,
  length,
}: AddressOutage): OutageCause<AddressCause> | undefined {
  const object = referenceOfTitle(serviceTitleOf(oldTarget))
  const old = storedServiceOf(before.world, oldTarget)
  const service = storedServiceOf(after, oldTarget)
  if (failure === 'absent' || failure === 'no-service' || !old || !service)
    return { cause: { type: 'address-missing' }, object, field: [] }
  const selector = { matchLabels: service.spec?.selector ?? {} }
  const selectsOldPods = before.pods.some(
    ({ metadata }) => metadata.namespace === oldTarget.namespace && matchesSelector(selector, metadata.labels),
  )
  if (!selectsOldPods && failure === 'no-endpoint')
    return { cause: { type: 'selector-changed' }, object, field: ['spec', 'selector'] }
  const index = portIndexOf(service, oldTarget)
  const oldPort = old.spec?.ports?.[portIndexOf(old, oldTarget)]?.targetPort
  const newPort = service.spec?.ports?.[index]?.targetPort
  if (oldPort === newPort || newPort === undefined || length === 'brief') return undefined
  return {
    cause: { type: 'target-port-changed', oldPort, newPort },
    object,
    field: ['spec', 'ports', index, 'targetPort'],
  }
}

/** Undefined if the cause lies in the workloads behind the address. */
export function explainAddressOutage(outage: AddressOutage): OutageCause<AddressCause> | undefined {
  const { route } = outage
  const cause = route === undefined ? undefined : routeCause(outage)
  return cause ? { cause, object: referenceOfTitle(route!), field: ['spec', 'rules'] } : serviceCause(outage)
}
