/**
 * The ServiceCIDR controller sets the Ready condition, and blocks the deletion of a ServiceCIDR while an IPAddress
 * depends on it.
 *
 * Upstream: pkg/controller/servicecidrs/servicecidrs_controller.go
 * Left out: checking IPv6 addresses, which never block deletion.
 */

import { isDeleting, type Key } from '../../api/object.ts'
import type { IPAddress, ServiceCIDR } from '../../api/types.generated.ts'
import { isIPv4 } from '../../api/validate/ip-families.ts'
import { SERVICE_CIDR_FINALIZER } from '../../api/well-known-names.ts'
import type { Change, Command, Controller, View } from '../../client/controller.ts'
import { contains, parseCidr, parseIpv4 } from '../../std/ipv4.ts'
import { instantOf, seconds, timestamp } from '../../std/time.ts'
import { patch, requestCommand } from '../requests.ts'

const SERVICE_CIDRS = 'servicecidrs.networking.k8s.io'
const ADDRESSES = 'ipaddresses.networking.k8s.io'

/** Gives the API servers time to stop allocating from the CIDR. */
const DELETION_GRACE_PERIOD = seconds(10)

const containsAddress = ({ spec }: ServiceCIDR, address: string): boolean =>
  (spec?.cidrs ?? []).some(
    (range) => isIPv4(range.split('/')[0]!) && isIPv4(address) && contains(parseCidr(range), parseIpv4(address)!),
  )

/** Whether it contains an IPAddress that no other ServiceCIDR covers. */
function isInUse(view: View, range: ServiceCIDR): boolean {
  const others = view.list<ServiceCIDR>(SERVICE_CIDRS).filter(({ metadata }) => metadata.name !== range.metadata.name)
  return view
    .list<IPAddress>(ADDRESSES)
    .some(
      ({ metadata: { name } }) => containsAddress(range, name) && !others.some((other) => containsAddress(other, name)),
    )
}

type Ready = readonly [status: 'True' | 'False', reason: string, message: string]

const READY: Ready = ['True', '', 'Kubernetes Service CIDR is ready']
const IN_USE: Ready = [
  'False',
  'Terminating',
  'There are still IPAddresses referencing the ServiceCIDR, please remove them or create a new ServiceCIDR',
]

/** Applies the Ready condition if its status changed. */
function updateConditionIfNeeded(range: ServiceCIDR, [status, reason, message]: Ready, view: View): readonly Command[] {
  const current = range.status?.conditions?.find(({ type }) => type === 'Ready')
  if (current?.status === status) return []
  const { apiVersion, kind, metadata } = range
  const condition = { type: 'Ready', status, reason, message, lastTransitionTime: timestamp(view.now) }
  const body = { apiVersion, kind, metadata: { name: metadata.name }, status: { conditions: [condition] } }
  const options = { fieldManager: 'service-cidr-controller', force: true }
  return [
    requestCommand({
      verb: 'patch',
      patchType: 'apply',
      resource: SERVICE_CIDRS,
      subresource: 'status',
      name: metadata.name,
      body,
      options,
    }),
  ]
}

const patchFinalizer = (range: ServiceCIDR, field: string): Command =>
  patch(SERVICE_CIDRS, range, 'strategic', { metadata: { [field]: [SERVICE_CIDR_FINALIZER] } })

function reconcile(view: View, name: Key): readonly Command[] {
  const range = view.get<ServiceCIDR>(SERVICE_CIDRS, name)
  if (!range) return []
  const hasFinalizer = range.metadata.finalizers?.includes(SERVICE_CIDR_FINALIZER) ?? false
  if (!isDeleting(range))
    return [
      ...(hasFinalizer ? [] : [patchFinalizer(range, 'finalizers')]),
      ...updateConditionIfNeeded(range, READY, view),
    ]
  if (!hasFinalizer) return []
  if (isInUse(view, range)) return updateConditionIfNeeded(range, IN_USE, view)
  const remaining = instantOf(range.metadata.deletionTimestamp!)! + DELETION_GRACE_PERIOD - view.now
  return remaining > 0
    ? [{ kind: 'requeueAfter', after: remaining }]
    : [patchFinalizer(range, '$deleteFromPrimitiveList/finalizers')]
}

/** Any ServiceCIDR or IPAddress change enqueues the terminating ServiceCIDRs. */
const terminatingKeys = (_change: Change, view: View): readonly Key[] =>
  view
    .list<ServiceCIDR>(SERVICE_CIDRS)
    .filter(isDeleting)
    .map(({ metadata }) => metadata.name)

export const serviceCidrController: Controller = {
  name: 'service-cidrs-controller',
  workers: 5,
  watches: {
    [SERVICE_CIDRS]: (change, view) => [...new Set([change.key, ...terminatingKeys(change, view)])],
    [ADDRESSES]: terminatingKeys,
  },
  reconcile,
}
