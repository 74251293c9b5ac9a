/**
 * Looks up what a manifest refers to, in its own application and in the applications that share its cluster, and decides whether a
 * Service that is not found may still exist.
 *
 * `unrenderedDeployersIn` is set only if the application is part of an environment, so its presence is the test for that.
 */

import type { KubeObject } from '../../../../api/object.ts'
import type { Service } from '../../../../api/types.generated.ts'
import type { NameEdge } from '../../../../links/edge.ts'
import { missingPartsOf } from '../../../../links/resolve.ts'
import { memoize } from '../../../../std/cache.ts'
import { joinNames } from '../../../findings/wording.ts'
import { type ClusterQueries, queriesOf } from '../../../load/references/cluster-queries.ts'
import { mayCreateNamed } from '../../../load/references/operators.ts'
import { kindOf, nameOf, namespaceOf } from '../../../model/objects/identity.ts'
import { indexManifests } from '../../../model/objects/inventory.ts'
import type { Manifest } from '../../../model/objects/manifest.ts'
import { areAllPodsInManifests, existsElsewhereInCluster, type IndexedLintInput } from './indexed-input.ts'
import { applicationManifestsOf, type LintInput, storedObject } from './lint-input.ts'

/** The objects of the application, and then those of the rest of its cluster. */
export const clusterInventoriesOf = memoize((lintInput: LintInput): readonly ClusterQueries[] => [
  queriesOf(indexManifests(applicationManifestsOf(lintInput))),
  ...(lintInput.neighbours ?? []),
])

/** The object as a manifest defines it. The placeholders that kubefold creates for missing objects are not returned. */
export const objectFromManifests = <T extends KubeObject>(
  lintInput: LintInput,
  kind: string,
  namespace: string,
  name: string,
) =>
  clusterInventoriesOf(lintInput)
    .map(({ find }) => find<T>(kind, namespace, name)?.object)
    .find(Boolean)

/**
 * Finds a Service in the simulated cluster. Other applications are searched only if Flux or Argo CD deploys them to the
 * same cluster.
 */
export const knownService = (lintInput: LintInput, namespace: string, name: string): Service | undefined =>
  storedObject<Service>(lintInput.world, 'services', namespace, name) ??
  (lintInput.unrenderedDeployersIn && objectFromManifests<Service>(lintInput, 'Service', namespace, name))

/**
 * Whether a Flux or Argo CD object that was not rendered may create the Service. That is unlikely if the Service is named after a workload
 * that a HelmRelease does not mention.
 */
function mayDeployService(lintInput: IndexedLintInput, deployer: Manifest, service: string): boolean {
  const owner = lintInput.appliedObjects.find(
    ({ pod, object }) => pod && service.startsWith(`${object.metadata.name}-`),
  )
  if (!owner || kindOf(deployer) !== 'HelmRelease' || service.includes(nameOf(deployer) ?? '')) return true
  return JSON.stringify(deployer.object).includes(`${owner.object.metadata.name}`)
}

/**
 * Whether the checked manifests have a workload in the namespace. If not, its objects are deployed separately and are
 * unknown.
 */
function environmentHasWorkloadsIn(lintInput: LintInput, namespace: string): boolean {
  if (lintInput.hasUnreadInput || namespace === 'kube-system') return false
  return clusterInventoriesOf(lintInput).some(({ hasSelected }) => hasSelected(namespace, {}))
}

/** Whether the cluster, another application, an operator or input that was not read may provide a Service. */
export function mayServiceExistElsewhere(lintInput: IndexedLintInput, namespace: string, name: string): boolean {
  if (
    lintInput.hasUnreadInput ||
    knownService(lintInput, namespace, name) ||
    existsElsewhereInCluster(lintInput, 'Service', namespace, name)
  )
    return true
  if (lintInput.unrenderedDeployersIn?.(namespace).some((deployer) => mayDeployService(lintInput, deployer, name)))
    return true
  // A custom resource whose kind only sounds cluster-scoped may be in the namespace too.
  return clusterInventoriesOf(lintInput)
    .flatMap(({ customResourcesIn }) => [namespace, ''].flatMap((scope) => customResourcesIn(scope)))
    .some((manifest) => namespaceOf(manifest) === namespace && mayCreateNamed(manifest, 'services', name))
}

/** Whether it is certain that a Service does not exist. */
export function isServiceCertainlyMissing(lintInput: IndexedLintInput, namespace: string, name: string): boolean {
  if (knownService(lintInput, namespace, name) || existsElsewhereInCluster(lintInput, 'Service', namespace, name))
    return false
  // Outside an environment, the only evidence is that the manifests show everything that runs in the namespace.
  if (!lintInput.unrenderedDeployersIn) return areAllPodsInManifests(lintInput, namespace)
  return environmentHasWorkloadsIn(lintInput, namespace) && !mayServiceExistElsewhere(lintInput, namespace, name)
}

/** `has no port 81, only 80 ("http")`, or undefined if the Service has the port. */
export function missingPort(service: Service, edge: NameEdge): string | undefined {
  const [missing] = missingPartsOf(edge, [service])
  if (!missing) return undefined
  const { ports = [] } = service.spec ?? {}
  const offered = ports.map(({ name, port }) => (name ? `${port} ("${name}")` : `${port}`))
  const alternatives = offered.length > 0 ? `, only ${joinNames(offered)}` : ''
  return `has no port ${JSON.stringify(missing.value)}${alternatives}`
}
