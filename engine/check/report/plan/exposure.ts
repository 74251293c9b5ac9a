/**
 * Lists the ways into the cluster that a change opens or closes: load balancers, node ports, external IPs, Ingresses and Gateway API
 * routes.
 */

import type { Service } from '../../../api/types.generated.ts'
import { groupBy } from '../../../std/group-by.ts'
import { unique } from '../../../std/lists.ts'
import { storedFormOf } from '../../deploy/calls/defaulted.ts'
import { type ReferenceByName, targetTitle } from '../../load/references/edge.ts'
import { referencesByNameOf } from '../../load/references/edges.ts'
import { isMeshRoute } from '../../load/references/routes.ts'
import { isBuiltIn, titleOf } from '../../model/objects/identity.ts'
import type { ConnectionChange } from '../../model/results/change-result.ts'
import { type DesiredState, objectTitle } from './revision.ts'

export const OUTSIDE = 'outside the cluster'

interface Exposure {
  readonly from: string
  readonly to: string
  readonly port: string | undefined
  /** What a client uses: `LoadBalancer`, `shop.example.com/api`. */
  readonly entry: string
  /** The title of the Ingress or route. Empty if the Service itself is exposed. */
  readonly cause: string
}

export const isExposed = ({ spec }: Service): boolean =>
  spec?.type === 'LoadBalancer' || spec?.type === 'NodePort' || Boolean(spec?.externalIPs?.length)

function serviceExposures(service: Service): readonly Exposure[] {
  if (!isExposed(service)) return []
  const { type = '', ports = [], externalIPs = [], loadBalancerSourceRanges: ranges = [] } = service.spec
  const sources = type === 'LoadBalancer' && ranges.length > 0 ? ranges : [OUTSIDE]
  const throughType = sources.map((range) => ({ from: range === '0.0.0.0/0' ? OUTSIDE : range, entry: type }))
  const throughAddress = externalIPs.map((entry) => ({ from: OUTSIDE, entry }))
  const entries = type === 'ClusterIP' ? throughAddress : [...throughType, ...throughAddress]
  const to = objectTitle(service)
  return entries.flatMap(({ from, entry }) =>
    ports.map(({ port, protocol = 'TCP' }) => ({ from, entry, to, port: `${port}/${protocol}`, cause: '' })),
  )
}

/** A port that is given by name is looked up, so that writing its number instead is no change. */
function routeExposures(
  { from, target, port, hostsAndPaths = [] }: ReferenceByName,
  state: DesiredState,
): readonly Exposure[] {
  const service = state
    .all<Service>('Service')
    .find(({ metadata }) => metadata.name === target.name && metadata.namespace === target.namespace)
  const found =
    port && service?.spec?.ports?.find(({ name, port: number }) => name === port.value || number === port.value)
  const wanted = found?.port ?? port?.value
  const text = typeof wanted === 'number' ? `${wanted}/${found?.protocol ?? 'TCP'}` : wanted
  return hostsAndPaths.map((entry) => ({
    from: OUTSIDE,
    to: targetTitle(target),
    port: text,
    entry,
    cause: titleOf(from),
  }))
}

const exposuresOf = (state: DesiredState): readonly Exposure[] =>
  state.applicationObjects.flatMap((manifest) => {
    if (isBuiltIn(manifest, 'Service')) return serviceExposures(storedFormOf(manifest) as Service)
    return isMeshRoute(manifest)
      ? []
      : referencesByNameOf(manifest, 'backend').flatMap((edge) => routeExposures(edge, state))
  })

/** The cause is left out, so that renaming an Ingress or replacing it with an HTTPRoute is no change. */
const exposureKey = ({ from, to, port, entry }: Exposure): string => `${from} ${to} ${port} ${entry}`

function exposuresNotIn(
  exposures: readonly Exposure[],
  others: readonly Exposure[],
  change: ConnectionChange['change'],
): readonly ConnectionChange[] {
  const known = new Set(others.map(exposureKey))
  const missing = exposures.filter((exposure) => !known.has(exposureKey(exposure)))
  return [...groupBy(missing, ({ from, to, cause }) => `${from} ${to} ${cause}`).values()].map((group) => {
    const { from, to, cause } = group[0]!
    const entries = unique(group.map(({ entry }) => entry)).join(', ')
    return {
      change,
      from,
      to,
      ports: unique(group.flatMap(({ port }) => port ?? [])),
      cause: cause ? `${cause}: ${entries}` : entries,
    }
  })
}

export function exposureChanges(before: DesiredState, after: DesiredState): readonly ConnectionChange[] {
  const old = exposuresOf(before)
  const next = exposuresOf(after)
  return [...exposuresNotIn(next, old, 'opened'), ...exposuresNotIn(old, next, 'closed')]
}
