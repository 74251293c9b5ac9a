/**
 * Handles `dependsOn` of Flux's Kustomizations and HelmReleases (the deployers): chooses which one to render next, and reports missing
 * dependencies and cycles. The `Scope` lists the objects that are deployed to the same cluster, and those found anywhere in the input.
 */
import type { Finding } from '../../manifests/finding.ts'
import { findingAt, kindOf, nameOf, pathText } from '../../manifests/identity.ts'
import { isWithin } from '../../sources/paths.ts'
import { pathInSource } from '../repository.ts'
import type { Deployer, Scope } from '../tool.ts'
import {
  FLUX_SYSTEM,
  findDeployed,
  findDiscovered,
  isClusterKnown,
  isFluxInstance,
  isHelmRelease,
  isInCluster,
  isKustomization,
  keyOf,
  nameHint,
  namespaceHint,
  type Reference,
  referenceAt,
  referencesAt,
  subjectOf,
  textAt,
} from './objects.ts'
import { unlessSuspended } from './targets.ts'

const dependenciesOf = (deployer: Deployer): readonly Reference[] =>
  referencesAt(deployer, ['spec', 'dependsOn']).map((reference) => ({ ...reference, kind: kindOf(deployer) }))

/** A Kustomization that applies the folder of the cluster may patch the others in it. */
function appliesItself({ context: { files }, root }: Scope, deployer: Deployer): boolean {
  if (nameOf(deployer) === FLUX_SYSTEM) return true
  const path = 'isInCluster' in deployer ? undefined : textAt(deployer, 'spec', 'path')
  return path !== undefined && isWithin(files.realPath(pathInSource(root, path)), files.realPath(deployer.place.file))
}

function hasInputs(scope: Scope, deployer: Deployer): boolean {
  const source = referenceAt(deployer, ['spec', 'sourceRef'])
  const isCommitted = source.name !== FLUX_SYSTEM && source.kind !== 'ExternalArtifact'
  const inputs = [...(isCommitted ? [source] : []), ...referencesAt(deployer, ['spec', 'postBuild', 'substituteFrom'])]
  return inputs.every((reference) => findDeployed(scope, reference))
}

/** Kustomizations come before HelmReleases, because they deploy the sources and the values. */
export function nextToFollow(scope: Scope, pending: readonly Deployer[]): Deployer | undefined {
  const kustomizations = pending.filter(isKustomization)
  const first = pending.find(isFluxInstance) ?? kustomizations.find((one) => appliesItself(scope, one))
  if (first) return first
  const candidates = kustomizations.length > 0 ? kustomizations : pending.filter(isHelmRelease)
  const keys = new Set(candidates.map(keyOf))
  const unblocked = candidates.filter((one) => !dependenciesOf(one).some((reference) => keys.has(subjectOf(reference))))
  return unblocked.find((one) => isHelmRelease(one) || hasInputs(scope, one)) ?? unblocked[0] ?? candidates[0]
}

/** The keys along a chain of dependencies that leads from a reference back to its owner. */
function cycleThrough(scope: Scope, start: Reference): readonly string[] | undefined {
  const visited = new Set<string>()
  const queue = [{ reference: start, chain: [keyOf(start.from)] }]
  for (const { reference, chain } of queue) {
    const key = subjectOf(reference)
    if (key === chain[0]) return chain
    const next = visited.has(key) ? undefined : findDeployed(scope, reference)
    visited.add(key)
    if (next) queue.push(...dependenciesOf(next).map((one) => ({ reference: one, chain: [...chain, key] })))
  }
  return undefined
}

function checkDependency(scope: Scope, reference: Reference): readonly Finding[] {
  const { from, path, kind } = reference
  const at = [...path, 'name']
  if (findDeployed(scope, reference)) {
    const cycle = cycleThrough(scope, reference)
    // One member reports the cycle.
    if (!cycle || cycle.some((key) => key < cycle[0]!)) return []
    const names = [...cycle, cycle[0]!].map((key) => key.slice(kind.length + 1)).join(' → ')
    const message = `${pathText(path)}: the dependencies form a cycle, so Flux applies none of them: ${names}`
    return [
      findingAt(from, at, 'error', { rule: 'dependency-cycle', message, fix: 'Remove one of these dependencies.' }),
    ]
  }
  if (!isInCluster(from)) return []
  const hint = nameHint(scope, reference) ?? namespaceHint(scope, reference)
  const isKnown = isClusterKnown(scope, from)
  if (!isKnown && !hint) return []
  // A dependency that is defined elsewhere in the input may reach the cluster another way, so it gives only a warning.
  const isElsewhere = !hint && findDiscovered(scope, reference).length > 0
  return [
    findingAt(from, at, isKnown && !isElsewhere ? 'error' : 'warning', {
      rule: 'missing-dependency',
      message: `${pathText(path)}: ${subjectOf(reference)} is not deployed to this cluster, so Flux waits for it forever`,
      fix: hint ?? `Deploy the ${kind}, add it to cluster.existing, or remove the dependency.`,
    }),
  ]
}

export const dependencyFindings = (deployer: Deployer, scope: Scope): readonly Finding[] =>
  dependenciesOf(deployer)
    .flatMap((reference) => checkDependency(scope, reference))
    .map((finding) => unlessSuspended(deployer, finding))
