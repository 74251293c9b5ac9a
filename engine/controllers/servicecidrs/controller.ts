/**
 * The ServiceCIDR controller sets the Ready condition, and blocks the deletion of a ServiceCIDR while an IPAddress
 * depends on it.
 *
 * Upstream: pkg/controller/servicecidrs/servicecidrs_controller.go
 * Left out: checking IPv6 addresses, which never block deletion.
 */
import { isDeleting, type Key } from '../../api/object.ts'
import type { IPAddress, ServiceCIDR } from '../../api/types.generated.ts'
import { isIPv4 } from '../../api/validate/families.ts'
import type { Change, Command, Controller, View } from '../../client/controller.ts'
import { contains, parseCidr, parseIpv4 } from '../../std/ipv4.ts'
import { instantOf, seconds, timestamp } from '../../std/time.ts'
import { asking, patch } from '../ask.ts'

const RANGES = 'servicecidrs.networking.k8s.io'
const ADDRESSES = 'ipaddresses.networking.k8s.io'
const FINALIZER = 'networking.k8s.io/service-cidr-finalizer'

/** Gives the API servers time to stop allocating from the CIDR. */
const GRACE = seconds(10)

const holds = ({ spec }: ServiceCIDR, address: string): boolean =>
  (spec?.cidrs ?? []).some(
    (range) => isIPv4(range.split('/')[0]!) && isIPv4(address) && contains(parseCidr(range), parseIpv4(address)!),
  )

/** Whether it contains an IPAddress that no other ServiceCIDR covers. */
function isNeeded(view: View, range: ServiceCIDR): boolean {
  const others = view.list<ServiceCIDR>(RANGES).filter(({ metadata }) => metadata.name !== range.metadata.name)
  return view
    .list<IPAddress>(ADDRESSES)
    .some(({ metadata: { name } }) => holds(range, name) && !others.some((other) => holds(other, name)))
}

type Ready = readonly [status: 'True' | 'False', reason: string, message: string]

const READY: Ready = ['True', '', 'Kubernetes Service CIDR is ready']
const NEEDED: Ready = [
  'False',
  'Terminating',
  'There are still IPAddresses referencing the ServiceCIDR, please remove them or create a new ServiceCIDR',
]

/** Applies the Ready condition if its status changed. */
function saying(range: ServiceCIDR, [status, reason, message]: Ready, view: View): readonly Command[] {
  const told = range.status?.conditions?.find(({ type }) => type === 'Ready')
  if (told?.status === status) return []
  const { apiVersion, kind, metadata } = range
  const condition = { type: 'Ready', status, reason, message, lastTransitionTime: timestamp(view.now) }
  const body = { apiVersion, kind, metadata: { name: metadata.name }, status: { conditions: [condition] } }
  const options = { fieldManager: 'service-cidr-controller', force: true }
  return [
    asking({
      verb: 'patch',
      patchType: 'apply',
      resource: RANGES,
      subresource: 'status',
      name: metadata.name,
      body,
      options,
    }),
  ]
}

const withFinalizer = (range: ServiceCIDR, field: string): Command =>
  patch(RANGES, range, 'strategic', { metadata: { [field]: [FINALIZER] } })

function reconcile(view: View, name: Key): readonly Command[] {
  const range = view.get<ServiceCIDR>(RANGES, name)
  if (!range) return []
  const isHeld = range.metadata.finalizers?.includes(FINALIZER) ?? false
  if (!isDeleting(range))
    return [...(isHeld ? [] : [withFinalizer(range, 'finalizers')]), ...saying(range, READY, view)]
  if (!isHeld) return []
  if (isNeeded(view, range)) return saying(range, NEEDED, view)
  const left = instantOf(range.metadata.deletionTimestamp!)! + GRACE - view.now
  return left > 0 ? [{ do: 'lookAgain', after: left }] : [withFinalizer(range, '$deleteFromPrimitiveList/finalizers')]
}

/** Any ServiceCIDR or IPAddress change enqueues the terminating ServiceCIDRs. */
const leaving = (_change: Change, view: View): readonly Key[] =>
  view
    .list<ServiceCIDR>(RANGES)
    .filter(isDeleting)
    .map(({ metadata }) => metadata.name)

export const serviceRangeController: Controller = {
  name: 'service-cidrs-controller',
  workers: 5,
  watches: { [RANGES]: (change, view) => [...new Set([change.key, ...leaving(change, view)])], [ADDRESSES]: leaving },
  reconcile,
}
