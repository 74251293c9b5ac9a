/** The objects of a dump that belong to no checked application. Those that an application can notice exist in its cluster. */
import { groupBy } from '../../std/group-by.ts'
import { kindOf, nameOf, namespaceOf } from '../manifests/identity.ts'
import type { Manifest } from '../manifests/manifest.ts'
import { lookupIn, withoutServerFields } from '../sources/dumps.ts'
import { needsOf, providedBy } from '../sources/links.ts'
import { withObject } from '../sources/positions.ts'

/** These affect objects that do not name them. */
const OF_NAMESPACE = /^(LimitRange|ResourceQuota|NetworkPolicy)$/
const OF_CLUSTER = /^(StorageClass|IngressClass)$/

/** The simulated cluster has its own. */
const isBuiltIn = (one: Manifest): boolean =>
  /^system[:-]/.test(nameOf(one) ?? '') ||
  (kindOf(one) === 'Namespace' ? /^(default|kube-.*)$/.test(nameOf(one) ?? '') : namespaceOf(one) === 'kube-system')

export function noticedBy(manifests: readonly Manifest[], others: readonly Manifest[]): readonly Manifest[] {
  const candidates = others.filter((one) => !isBuiltIn(one))
  const offers = candidates.flatMap((one) => providedBy(one.object).map((key) => ({ key, one })))
  const providers = groupBy(offers, ({ key }) => key)
  const namespaces = new Set(manifests.map(namespaceOf))
  const isAmbient = (one: Manifest): boolean =>
    OF_CLUSTER.test(kindOf(one)) || (OF_NAMESPACE.test(kindOf(one)) && namespaces.has(namespaceOf(one)))
  const noticed = new Set(candidates.filter(isAmbient))
  for (let users = manifests; users.length > 0; ) {
    const { objects, hints } = needsOf(users.map(({ object }) => object))
    const needed = [...objects, ...hints].flatMap((key) => providers.get(key) ?? [])
    users = [...new Set(needed.map(({ one }) => one))].filter((one) => !noticed.has(one))
    for (const one of users) noticed.add(one)
  }
  const find = lookupIn(others.map(({ object }) => object))
  return candidates
    .filter((one) => noticed.has(one))
    .map((one) => withObject(one, withoutServerFields(one.object, find)))
}
