/**
 * Finds the objects of a Kustomization that fail Flux's dry run for lack of a namespace, a Namespace or a CRD. One such object keeps all
 * others of its stage from being applied, including a HelmRelease that would bring what it lacks.
 *
 * Flux applies a Kustomization in stages, and each starts with a dry run. A `user` is an object that needs a Namespace or a CRD, and a
 * provider is the Flux object that deploys that. `applied KIND NAMESPACE/NAME` names the event that a Flux object has applied its
 * objects.
 *
 * Upstream: github.com/fluxcd/pkg/ssa
 */
import { memoize } from '../../../std/cache.ts'
import { groupBy } from '../../../std/group-by.ts'
import { similarName } from '../../../std/similar-name.ts'
import { namespaceNotSpecifiedRule } from '../../findings/gitops/namespace-not-specified.ts'
import { createFinding } from '../../findings/rule.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { groupOf, kindOf, locationIn, nameOf, namespaceOf, titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { namespacesProvenBy } from '../absence/presence.ts'
import { judgeAbsence } from '../absence/verdict.ts'
import { FLUX_SYSTEM, type FluxAppliedManifest, fluxObjectKey, isAssumedByUser, optionalTextAt } from './objects.ts'
import { comesOnlyAfter } from './reconciliation-order.ts'
import {
  type AppliedKustomization,
  blockedFinding,
  isKnownAsNamespaced,
  isOfFluxApi,
  knowsAllOfKind,
  type RenderedCluster,
} from './rendered-cluster.ts'

export function unspecifiedNamespaceFindings(
  kustomization: Manifest,
  manifests: readonly Manifest[],
  cluster: RenderedCluster,
): readonly Finding[] {
  const [first, ...others] = manifests.filter(
    (manifest) => !optionalTextAt(manifest, 'metadata', 'namespace') && isKnownAsNamespaced(cluster, manifest),
  )
  if (!first) return []
  return [
    createFinding(namespaceNotSpecifiedRule, locationIn(first, ['metadata']), {
      type: 'no-namespace',
      kustomization: titleOf(kustomization),
      otherObjectCount: others.length,
    }),
  ]
}

/** Whether the user says that a Namespace or a CRD exists before Flux runs. */
function existsBeforehand({ scope }: RenderedCluster, kind: string, name: string): boolean {
  const { existing, config } = scope.context
  const isProven = kind === 'Namespace' && namespacesProvenBy(existing, config.assumed ?? []).includes(name)
  return isProven || isAssumedByUser(scope, { kind, name })
}

/** Reports an object if every definition of its Namespace or CRD is applied only after the object itself. */
function latePrerequisiteFindings(
  { kustomization, cluster }: AppliedKustomization,
  user: Manifest,
  definitions: readonly Manifest[],
): readonly Finding[] {
  const providers = definitions.map((definition) => cluster.deployers.get(definition))
  const comesLater = (provider: Manifest | undefined): boolean =>
    provider !== undefined &&
    provider !== kustomization &&
    comesOnlyAfter(cluster, `applied ${fluxObjectKey(provider)}`, `applied ${fluxObjectKey(kustomization)}`)
  if (providers.length === 0 || !providers.every(comesLater)) return []
  if (existsBeforehand(cluster, kindOf(definitions[0]!), nameOf(definitions[0]!) ?? '')) return []
  return [
    blockedFinding(kustomization, locationIn(user), {
      type: 'prerequisite-comes-later',
      prerequisite: titleOf(definitions[0]!),
      provider: titleOf(providers[0]!),
      isCertain: cluster.isComplete && !cluster.hasBootstrapStep,
    }),
  ]
}

/** Flux's own CRDs exist before it runs, even if it upgrades them itself. */
export function lateCrdFindings(applied: AppliedKustomization): readonly Finding[] {
  const resources = applied.manifests.filter((manifest) => !isOfFluxApi(manifest))
  const byKind = groupBy(resources, (resource) => `${groupOf(resource)}/${kindOf(resource)}`)
  return [...byKind.values()].flatMap(([first]) =>
    latePrerequisiteFindings(applied, first!, applied.cluster.crdsOf(first!)),
  )
}

/** Kubernetes, a distribution or the installation of Flux creates these. */
export const isSystemNamespace = (name: string): boolean => name === FLUX_SYSTEM || /^(kube|openshift)-/.test(name)

const mustBeCreated = (namespace: string): boolean => namespace !== 'default' && !isSystemNamespace(namespace)

const needsNamespace = (cluster: RenderedCluster, manifest: FluxAppliedManifest): boolean =>
  mustBeCreated(namespaceOf(manifest)) && !manifest.hasMadeUpValues && isKnownAsNamespaced(cluster, manifest)

const namespaceInventory = memoize((cluster: RenderedCluster) => {
  const definitions = groupBy(cluster.scope.deployed.ofKind('Namespace'), (namespace) => nameOf(namespace) ?? '')
  const used = [...cluster.deployers.keys()].filter((manifest) => needsNamespace(cluster, manifest)).map(namespaceOf)
  return { definitions, missingCount: new Set(used.filter((name) => !definitions.has(name))).size }
})

/**
 * A Namespace may be created by hand, so its absence is reported only in a repository that creates others. Otherwise the simulation lists
 * it as an assumption, or reports it if `cluster.existing` is set.
 */
function undeployedNamespaceFindings(
  { kustomization, cluster }: AppliedKustomization,
  user: Manifest,
): readonly Finding[] {
  const { definitions, missingCount } = namespaceInventory(cluster)
  const created = [...definitions.keys()].filter(mustBeCreated)
  const { config, existing } = cluster.scope.context
  const isDescribed = config.existing !== undefined && existing.length > 0
  // A repository that lacks more Namespaces than it creates probably has them created elsewhere.
  if (!cluster.isComplete || created.length < missingCount || isDescribed) return []
  const namespace = namespaceOf(user)
  if (existsBeforehand(cluster, 'Namespace', namespace)) return []
  const meant = similarName(namespace, created)
  const isTarget = optionalTextAt(kustomization, 'spec', 'targetNamespace') === namespace
  const isOnlyException = isTarget && missingCount === 1
  const location = isTarget
    ? locationIn(kustomization, ['spec', 'targetNamespace'])
    : locationIn(user, ['metadata', 'namespace'])
  const verdict = judgeAbsence({
    hasNearMiss: meant !== undefined,
    isKnownAbsent: isOnlyException,
    isExpected: true,
    mayBeCreated: !knowsAllOfKind(cluster, 'Namespace'),
  })
  const isCertain = verdict === 'error'
  return [blockedFinding(kustomization, location, { type: 'namespace-not-deployed', namespace, meant, isCertain })]
}

export function absentNamespaceFindings(applied: AppliedKustomization): readonly Finding[] {
  const { kustomization, manifests, cluster } = applied
  // The Kustomization exists, so its own Namespace does.
  const users = manifests.filter(
    (manifest) => needsNamespace(cluster, manifest) && namespaceOf(manifest) !== namespaceOf(kustomization),
  )
  return [...groupBy(users, namespaceOf)].flatMap(([name, [user]]) => {
    const definitions = namespaceInventory(cluster).definitions.get(name)
    return definitions
      ? latePrerequisiteFindings(applied, user!, definitions)
      : undeployedNamespaceFindings(applied, user!)
  })
}
