/**
 * Handles `dependsOn` of Flux's Kustomizations and HelmReleases: chooses which one to render next, and reports missing dependencies and
 * cycles. If an object is not reached from a cluster root, a Kustomization outside the input may deploy its dependencies.
 */
import { isWithin } from '../../../std/paths.ts'
import { dependencyCycleRule } from '../../findings/gitops/dependency-cycle.ts'
import { missingDependencyRule } from '../../findings/gitops/missing-dependency.ts'
import { createFinding } from '../../findings/rule.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { kindOf, locationIn, nameOf, pathText } from '../../model/objects/identity.ts'
import { judgeAbsence } from '../absence/verdict.ts'
import { pathInSource } from '../gitops/repository.ts'
import type { GitOpsObject, RenderScope } from '../gitops/tool.ts'
import {
  FLUX_SYSTEM,
  type FluxReference,
  findDeclared,
  findDeployed,
  fluxObjectKey,
  intendedObjectOf,
  isAssumedByUser,
  isClusterFullyRendered,
  isFluxInstance,
  isHelmRelease,
  isKustomization,
  isReachedFromClusterRoot,
  isResourceSet,
  optionalTextAt,
  referenceAt,
  referencedTitle,
  referencesAt,
} from './objects.ts'
import { hasProviders } from './resource-set-inputs.ts'
import { downgradeIfSuspended } from './targets.ts'

const dependsOnReferences = (fluxObject: GitOpsObject): readonly FluxReference[] =>
  // The `dependsOn` of a ResourceSet names objects of any kind, which other tools may create.
  isResourceSet(fluxObject)
    ? []
    : referencesAt(fluxObject, ['spec', 'dependsOn']).map((reference) => ({ ...reference, kind: kindOf(fluxObject) }))

/** A Kustomization that applies the folder of the cluster may patch the others in it. */
function appliesItself({ context: { files }, root }: RenderScope, fluxObject: GitOpsObject): boolean {
  if (nameOf(fluxObject) === FLUX_SYSTEM) return true
  // Only an object that another Kustomization has applied has this property.
  if ('isReachedFromClusterRoot' in fluxObject) return false
  const path = optionalTextAt(fluxObject, 'spec', 'path')
  return path !== undefined && isWithin(files.realPath(fluxObject.place.file), files.realPath(pathInSource(root, path)))
}

/** Whether its source and the objects of `substituteFrom` are deployed. The bootstrap source and a generated artifact are in no file. */
function hasInputs(scope: RenderScope, fluxObject: GitOpsObject): boolean {
  const source = referenceAt(fluxObject, ['spec', 'sourceRef'])
  const isCommitted = source.name !== FLUX_SYSTEM && source.kind !== 'ExternalArtifact'
  const inputs = [
    ...(isCommitted ? [source] : []),
    ...referencesAt(fluxObject, ['spec', 'postBuild', 'substituteFrom']),
  ]
  return inputs.every((reference) => findDeployed(scope, reference))
}

/** Kustomizations and ResourceSets come before HelmReleases, because they deploy the sources and the values. */
export function nextToRender(scope: RenderScope, pending: readonly GitOpsObject[]): GitOpsObject | undefined {
  const kustomizations = pending.filter(isKustomization)
  const first =
    pending.find(isFluxInstance) ?? kustomizations.find((kustomization) => appliesItself(scope, kustomization))
  if (first) return first
  const resourceSets = pending.filter(isResourceSet)
  const candidates = kustomizations.length + resourceSets.length > 0 ? kustomizations : pending.filter(isHelmRelease)
  const keys = new Set(candidates.map(fluxObjectKey))
  const unblocked = candidates.filter(
    (candidate) => !dependsOnReferences(candidate).some((reference) => keys.has(referencedTitle(reference))),
  )
  return (
    unblocked.find((candidate) => isHelmRelease(candidate) || hasInputs(scope, candidate)) ??
    resourceSets.find((resourceSet) => hasProviders(scope, resourceSet)) ??
    unblocked[0] ??
    candidates[0] ??
    resourceSets[0]
  )
}

/** The keys along a chain of dependencies that leads from a reference back to its owner. */
function cycleThrough(scope: RenderScope, start: FluxReference): readonly string[] | undefined {
  const visited = new Set<string>()
  const queue = [{ reference: start, chain: [fluxObjectKey(start.from)] }]
  for (const { reference, chain } of queue) {
    const key = referencedTitle(reference)
    if (key === chain[0]) return chain
    const next = visited.has(key) ? undefined : findDeployed(scope, reference)
    visited.add(key)
    if (next)
      queue.push(...dependsOnReferences(next).map((dependency) => ({ reference: dependency, chain: [...chain, key] })))
  }
  return undefined
}

function cycleFindings(scope: RenderScope, reference: FluxReference): readonly Finding[] {
  const { from, path, kind } = reference
  const cycle = cycleThrough(scope, reference)
  // A cycle is reported once, by the member that sorts first.
  if (!cycle || cycle.some((key) => key < cycle[0]!)) return []
  const members = cycle.map((key) => key.slice(`${kind} `.length))
  const location = locationIn(from, [...path, 'name'])
  return [createFinding(dependencyCycleRule, location, { type: 'dependency-cycle', field: pathText(path), members })]
}

function missingDependencyFindings(scope: RenderScope, reference: FluxReference): readonly Finding[] {
  const { from, path, kind } = reference
  // Flux applies a HelmRelease in `clusters/prod` itself even if the bootstrap is not committed.
  const isAppliedByBootstrap = isHelmRelease(from) && /(^|\/)clusters\/[^/]+\/[^/]+$/.test(from.place.file)
  if (isAssumedByUser(scope, reference) || (!isReachedFromClusterRoot(from) && !isAppliedByBootstrap)) return []
  // A deployed object with a similar name, or with this name in another namespace.
  const intended = intendedObjectOf(scope, reference)
  // Whether every Kustomization of the cluster was built, so that a dependency that was not found is really absent.
  const isClusterKnown = isClusterFullyRendered(scope, from)
  const isMisspelt =
    isAppliedByBootstrap &&
    intended?.type === 'similar-name' &&
    scope.deployed.incompletelyRendered().length === 0 &&
    findDeclared(scope, reference).length === 0
  // A dependency that is defined elsewhere in the input may reach the cluster another way.
  const isDefinedElsewhere = isClusterKnown && !intended && findDeclared(scope, reference).length > 0
  const verdict = judgeAbsence({
    hasNearMiss: intended !== undefined,
    isKnownAbsent: isClusterKnown,
    mayBeCreated: !(isClusterKnown || isMisspelt) || isDefinedElsewhere,
  })
  if (verdict === 'assumption') return []
  return [
    createFinding(missingDependencyRule, locationIn(from, [...path, 'name']), {
      type: 'dependency-not-deployed',
      field: pathText(path),
      kind,
      target: referencedTitle(reference),
      intended,
      mayBeDeployedOtherwise: verdict === 'warning',
    }),
  ]
}

/** For each dependency, whether the input defines it at all. */
export const areDependenciesDefined = (fluxObject: GitOpsObject, scope: RenderScope): readonly boolean[] =>
  dependsOnReferences(fluxObject).map(
    (reference) => findDeployed(scope, reference) !== undefined || findDeclared(scope, reference).length > 0,
  )

export const dependencyFindings = (fluxObject: GitOpsObject, scope: RenderScope): readonly Finding[] =>
  dependsOnReferences(fluxObject)
    .flatMap((reference) =>
      findDeployed(scope, reference) ? cycleFindings(scope, reference) : missingDependencyFindings(scope, reference),
    )
    .map((finding) => downgradeIfSuspended(fluxObject, finding))
