/**
 * Finds the health checks of a Kustomization that can never pass.
 *
 * `cluster` is all that Flux deploys to the cluster of the Kustomization. Its `isComplete` says that everything was rendered, and
 * `hasBootstrapStep` that the repository has a folder from which objects are installed before Flux starts.
 *
 * Upstream: github.com/fluxcd/kustomize-controller/internal/controller
 * Left out: the API group of an entry.
 */

import { similarName } from '../../../std/similar-name.ts'
import type { IntendedFluxObject } from '../../findings/gitops/intended-object.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { locationIn, nameOf, namespaceOf, pathText } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { withObject } from '../files/positions.ts'
import {
  FLUX_SYSTEM,
  type FluxReference,
  findDeployed,
  fluxObjectKey,
  intendedObjectOf,
  isAssumedByUser,
  isClusterFullyRendered,
  optionalTextAt,
  referencedTitle,
  referencesAt,
} from './objects.ts'
import { isSystemNamespace } from './prerequisites.ts'
import { awaitedKeys, comesOnlyAfter, waitsForAllObjects } from './reconciliation-order.ts'
import {
  type AppliedKustomization,
  blockedFinding,
  hasMadeUpObjects,
  isKnownAsNamespaced,
  isOfFluxApi,
  knowsAllOfKind,
} from './rendered-cluster.ts'

/** The controllers of Kubernetes and Flux create objects of these kinds under predictable names. */
const KINDS_FROM_CONTROLLERS = [
  'Pod',
  'PersistentVolumeClaim',
  'Endpoints',
  'ServiceAccount',
  'Node',
  'HelmChart',
  'ExternalArtifact',
]

/**
 * How sure it is that the cluster lacks an object that nothing in the input deploys.
 *
 * @param checked Holds only the API version and kind of that object.
 * @param intended A deployed object that the entry may have meant, such as one with a similar name.
 */
function certaintyOfAbsence(
  { kustomization, manifests, cluster }: AppliedKustomization,
  { kind, namespace }: FluxReference,
  checked: Manifest,
  intended: IntendedFluxObject | undefined,
): 'certain' | 'likely' | 'unknown' {
  const ownNames = manifests.filter(({ object }) => object.kind === kind).map(nameOf)
  // Operators and charts rarely create Flux's own kinds.
  const areAllKnown = isOfFluxApi(checked)
    ? isClusterFullyRendered(cluster.scope, kustomization) && !hasMadeUpObjects(cluster, kind)
    : knowsAllOfKind(cluster, kind)
  if (areAllKnown && intended?.type === 'similar-name' && ownNames.includes(intended.name)) return 'certain'
  // The object may come from an operator, or from a Kustomization or HelmRelease that was not rendered.
  const mayComeFromOperator = cluster.hasOperators && !isOfFluxApi(checked)
  if (!cluster.isComplete || mayComeFromOperator) return intended ? 'likely' : 'unknown'
  // Elsewhere, the check may be meant for an add-on that is installed without Flux.
  const isInOwnNamespace =
    !isSystemNamespace(namespace) && manifests.some((manifest) => namespaceOf(manifest) === namespace)
  const isExpected = isOfFluxApi(checked) || isInOwnNamespace || intended !== undefined
  return isExpected && areAllKnown && !cluster.hasBootstrapStep ? 'certain' : 'likely'
}

function healthCheckEntryFindings(applied: AppliedKustomization, reference: FluxReference): readonly Finding[] {
  const { kustomization, cluster } = applied
  const { scope } = cluster
  const { path, kind, name } = reference
  const field = pathText(path)
  const location = locationIn(kustomization, [...path, 'name'])
  const apiVersion = optionalTextAt(kustomization, ...path, 'apiVersion') ?? 'apps/v1'
  const checked = withObject(kustomization, { apiVersion, kind })
  const isNamespaced = isKnownAsNamespaced(cluster, checked)
  if (isNamespaced && !optionalTextAt(kustomization, ...path, 'namespace'))
    return [blockedFinding(kustomization, location, { type: 'health-check-without-namespace', field, isCertain: true })]

  const names = scope.deployed.ofKind(kind).flatMap((manifest) => nameOf(manifest) ?? [])
  const isDeployed = isNamespaced ? findDeployed(scope, reference) !== undefined : names.includes(name)
  // `flux bootstrap` creates the objects named flux-system, even if no file defines them.
  if (isDeployed || name === FLUX_SYSTEM || KINDS_FROM_CONTROLLERS.includes(kind)) return []
  if (isAssumedByUser(scope, reference)) return []
  const meant = similarName(name, names)
  const similar = meant === undefined ? undefined : ({ type: 'similar-name', name: meant } as const)
  const intended = isNamespaced ? intendedObjectOf(scope, reference) : similar
  const absence = certaintyOfAbsence(applied, reference, checked, intended)
  if (absence === 'unknown') return []
  return [
    blockedFinding(kustomization, location, {
      type: 'health-check-not-deployed',
      field,
      kind,
      target: isNamespaced ? referencedTitle(reference) : `${kind} ${name}`,
      intended,
      isCertain: absence === 'certain',
    }),
  ]
}

/** With `wait`, Flux does not read `healthChecks`. */
export function healthCheckFindings(applied: AppliedKustomization): readonly Finding[] {
  if (waitsForAllObjects(applied.kustomization)) return []
  return referencesAt(applied.kustomization, ['spec', 'healthChecks']).flatMap((reference) =>
    healthCheckEntryFindings(applied, reference),
  )
}

/** Reports a deadlock: the Kustomization waits for a Flux object that cannot be ready until the Kustomization is. */
export function mutualWaitFindings({ kustomization, cluster }: AppliedKustomization): readonly Finding[] {
  // `ready KIND NAMESPACE/NAME` names the event that a Flux object becomes ready.
  const dependent = awaitedKeys(cluster, kustomization).find((key) =>
    comesOnlyAfter(cluster, `ready ${key}`, `ready ${fluxObjectKey(kustomization)}`),
  )
  if (dependent === undefined) return []
  const path = ['spec', waitsForAllObjects(kustomization) ? 'wait' : 'healthChecks']
  // An expression replaces the test for readiness.
  const hasExpression = referencesAt(kustomization, ['spec', 'healthCheckExprs']).some(({ kind }) =>
    dependent.startsWith(kind),
  )
  const obstacle = { type: 'waits-for-dependent', field: pathText(path), dependent, isCertain: !hasExpression } as const
  return [blockedFinding(kustomization, locationIn(kustomization, path), obstacle)]
}
