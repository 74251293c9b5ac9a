/** Works out how much of each live ResourceQuota is used by objects that the simulated cluster of an application does not have. */
import type { KubeObject } from '../../../api/object.ts'
import type { ResourceAmounts } from '../../../api/pod-resources.ts'
import { compareAmounts, isPositiveAmount, subtractAmounts } from '../../../api/quantity-strings.ts'
import { resourceNameOf, servedKind } from '../../../api/schema-table.ts'
import type { ResourceQuota, StatefulSet } from '../../../api/types.generated.ts'
import { countedBy, matchesQuotaScopes, usageOf } from '../../../kinds/core/resourcequota/usage.ts'
import { jsonMapAt } from '../../../std/json-value.ts'
import { getOwn } from '../../../std/own.ts'
import { parseQuantity } from '../../../std/quantity.ts'
import type { ClusterSnapshot, WorkloadUsage } from '../../model/applications/cluster-snapshot.ts'
import type { LiveCluster } from '../../model/applications/live-cluster.ts'
import { builtInKindOf, titleOf } from '../../model/objects/identity.ts'
import { indexManifests, type ManifestIndex } from '../../model/objects/inventory.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { DecodedManifest } from '../../model/objects/workload.ts'
import { liveObjectsOf } from './live-objects.ts'

/** The control plane creates `kube-root-ca.crt` and the ServiceAccount `default` in each namespace. */
const USAGE_OF_NAMESPACE: ResourceAmounts = { configmaps: '1', 'count/configmaps': '1', 'count/serviceaccounts': '1' }

const isQuantity = (value: unknown): value is string => typeof value === 'string' && Boolean(parseQuantity(value))

/** What an object adds to the usage of the quota, apart from Pods. */
function usageOfObject(quota: DecodedManifest<ResourceQuota>, manifest: Manifest): readonly ResourceAmounts[] {
  const served = builtInKindOf(manifest)
  const [entry] = served ? indexManifests([manifest]).allInNamespace<KubeObject>(served.kind, quota.namespace) : []
  if (!served || !entry || served.kind === 'Pod') return []
  const resource = resourceNameOf(served)
  if (!matchesQuotaScopes(quota.object, resource, entry.object)) return []
  const usage = usageOf(resource, entry.object, 0)
  return served.kind === 'Deployment' ? [usage, { 'count/replicasets.apps': '1' }] : [usage]
}

function lessUsage(used: ResourceAmounts, parts: readonly ResourceAmounts[]): ResourceAmounts {
  const rest = Object.entries(used).map(([name, amount]) => {
    const amounts = parts.map((part) => getOwn(part, name)).filter(isQuantity)
    return [name, amounts.reduce((left, one) => subtractAmounts(left, one), amount)] as const
  })
  return Object.fromEntries(rest.filter(([, amount]) => isPositiveAmount(amount)))
}

/** Takes the usage of objects that the simulation creates off `used`, so that they do not count twice. */
export const usageWithout = (
  quota: DecodedManifest<ResourceQuota>,
  used: ResourceAmounts,
  simulated: readonly Manifest[],
): ResourceAmounts =>
  lessUsage(
    used,
    simulated.flatMap((manifest) => usageOfObject(quota, manifest)),
  )

/** A namespace may be over its quota. Its objects stay all the same, and the simulation must be able to create them. Pods are replaced. */
function atMostHard({ object }: DecodedManifest<ResourceQuota>, name: string, used: string): string {
  const hard = getOwn(object.spec?.hard, name)
  return countedBy(name) !== 'pods' && isQuantity(hard) && compareAmounts(used, hard) > 0 ? hard : used
}

/** The live claims that the StatefulSets have made from their templates. */
function claimsOfStatefulSets(simulated: ManifestIndex, live: ManifestIndex): readonly Manifest[] {
  return simulated.all<StatefulSet>('StatefulSet').flatMap(({ namespace, name, object }) => {
    const prefixes = (object.spec?.volumeClaimTemplates ?? []).map((template) => `${template?.metadata?.name}-${name}`)
    return live
      .allInNamespace('PersistentVolumeClaim', namespace)
      .filter((claim) => prefixes.includes(claim.name.replace(/-\d+$/, '')))
      .filter((claim) => !simulated.has(claim.kind, namespace, claim.name))
      .map(({ manifest }) => manifest)
  })
}

/**
 * @param simulated The live objects that the simulation creates too.
 * @param replaced The live workloads among them.
 */
export function quotaUsageOfOthers(
  snapshot: ClusterSnapshot,
  namespaces: readonly string[],
  simulated: readonly Manifest[],
  replaced: readonly WorkloadUsage[],
): LiveCluster['quotaUsage'] {
  const live = indexManifests(liveObjectsOf(snapshot))
  const objects = [...simulated, ...claimsOfStatefulSets(indexManifests(simulated), live)]
  const quotas = namespaces.flatMap((namespace) => live.allInNamespace<ResourceQuota>('ResourceQuota', namespace))
  const entries = quotas.map((quota) => {
    // Without the Pods, it is not known how much of the usage is the application's own. The same holds for custom resources.
    const isAttributable = (resource: string): boolean =>
      resource === 'pods' ? snapshot.countedNamespaces.includes(quota.namespace) : servedKind(resource) !== undefined
    const used = Object.entries(jsonMapAt(quota.manifest.object, 'status', 'used')).flatMap(([name, amount]) =>
      isQuantity(amount) && isAttributable(countedBy(name)) ? [[name, atMostHard(quota, name, amount)] as const] : [],
    )
    const ofPods = replaced
      .filter(({ namespace }) => namespace === quota.namespace)
      .map(({ inQuotas }) => getOwn(inQuotas, quota.name) ?? {})
    const withoutPods = lessUsage(Object.fromEntries(used), [USAGE_OF_NAMESPACE, ...ofPods])
    return [titleOf(quota.manifest), usageWithout(quota, withoutPods, objects)]
  })
  return Object.fromEntries(entries)
}
