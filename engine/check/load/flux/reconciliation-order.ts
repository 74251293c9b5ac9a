/** The order that parents, `dependsOn`, `wait` and `healthChecks` impose on the Flux objects of a new cluster. */
import { memoize } from '../../../std/cache.ts'
import { jsonAtPath } from '../../../std/json-value.ts'
import { kindOf } from '../../model/objects/identity.ts'
import type { GitOpsObject } from '../gitops/tool.ts'
import {
  fluxObjectKey,
  isHelmRelease,
  isKustomization,
  isResourceSet,
  optionalTextAt,
  referencedTitle,
  referencesAt,
} from './objects.ts'
import type { RenderedCluster } from './rendered-cluster.ts'

/** A Flux object, by its `fluxObjectKey`, has applied its objects or has become ready. */
export type Milestone = `${'applied' | 'ready'} ${string}`

export const waitsForAllObjects = (kustomization: GitOpsObject): boolean =>
  jsonAtPath(kustomization.object, 'spec', 'wait') === true

/** The keys of the Flux objects that must be ready before a Kustomization is. Flux leaves out the Kustomization itself. */
export function awaitedKeys({ manifestsByDeployer }: RenderedCluster, kustomization: GitOpsObject): readonly string[] {
  const children = (manifestsByDeployer.get(kustomization) ?? []).filter(
    (manifest) => isKustomization(manifest) || isHelmRelease(manifest),
  )
  const keys = waitsForAllObjects(kustomization)
    ? children.map(fluxObjectKey)
    : referencesAt(kustomization, ['spec', 'healthChecks']).map(referencedTitle)
  return keys.filter((key) => key !== fluxObjectKey(kustomization))
}

const directPredecessors = memoize((cluster: RenderedCluster): ReadonlyMap<Milestone, readonly Milestone[]> => {
  const predecessors = new Map<Milestone, readonly Milestone[]>()
  for (const fluxObject of cluster.manifestsByDeployer.keys()) {
    const key = fluxObjectKey(fluxObject)
    const beforeApply = referencesAt(fluxObject, ['spec', 'dependsOn'], kindOf(fluxObject))
      // By default, a ResourceSet waits only until its dependency exists.
      .filter(({ path }) => !isResourceSet(fluxObject) || jsonAtPath(fluxObject.object, ...path, 'ready') === true)
      // An expression replaces the test for readiness.
      .filter(({ path }) => !optionalTextAt(fluxObject, ...path, 'readyExpr'))
      .map((reference): Milestone => `ready ${referencedTitle(reference)}`)
    const parent = cluster.deployers.get(fluxObject)
    if (parent) beforeApply.push(`applied ${fluxObjectKey(parent)}`)
    const awaited = awaitedKeys(cluster, fluxObject).map((other): Milestone => `ready ${other}`)
    predecessors.set(`applied ${key}`, beforeApply)
    predecessors.set(`ready ${key}`, [`applied ${key}`, ...awaited])
  }
  return predecessors
})

export function comesOnlyAfter(cluster: RenderedCluster, later: Milestone, earlier: Milestone): boolean {
  const predecessors = directPredecessors(cluster)
  const required = new Set(predecessors.get(later))
  for (const milestone of required)
    for (const predecessor of predecessors.get(milestone) ?? []) required.add(predecessor)
  return required.has(earlier)
}
