/** Finds hints that the target of a reference belongs in the input, such as an object with a related name. They decide whether to ask the user. */

import { specFieldOf, stringAt } from '../../../../links/fields.ts'
import { isConfusable } from '../../../../links/names/intended-object.ts'
import { differsByAffix } from '../../../../links/names/near-misses.ts'
import { withArticle } from '../../../../std/sentences.ts'
import { isMisspelling } from '../../../../std/similar-name.ts'
import { referencesIn } from '../../../load/absence/slipped-target.ts'
import { namespaceOrEmptyOf, writtenLabelsOf } from '../../../load/references/cluster-queries.ts'
import { type ObjectReference, type ReferenceByName, targetTitle } from '../../../load/references/edge.ts'
import { referencesByNameOf } from '../../../load/references/edges.ts'
import { generatedObjects } from '../../../load/references/generated-objects.ts'
import { isOfKind } from '../../../load/references/lookup.ts'
import { mayCreateNamed, permittedWorkload } from '../../../load/references/operators.ts'
import { kindOf, nameOf, namespaceOf, titleOf } from '../../../model/objects/identity.ts'
import type { Manifest } from '../../../model/objects/manifest.ts'
import { isServiceCertainlyMissing } from '../input/cluster-index.ts'
import type { IndexedLintInput } from '../input/indexed-input.ts'
import type { LintInput } from '../input/lint-input.ts'
import { hasKnownNamespace, lookupsOf, mayHaveUnreadObjects, RELEASE_LABELS } from './view.ts'

export interface MistakeEvidence {
  /** Why the target should be in the input. */
  readonly reason?: string
  readonly fix?: string
}

/** An object with the same name, in another namespace or of a kind that is easily confused. */
function sameNameElsewhere(
  lintInput: LintInput,
  { from, target, purpose }: ReferenceByName,
): MistakeEvidence | undefined {
  const { inApplication, inCluster } = lookupsOf(lintInput)
  // Many applications have a ServiceAccount, a Role or a Secret of the same name, each for its own use.
  const lookup = /^(?:Service|Gateway|Cluster.*)$|Issuer$|Store$/.test(target.kind) ? inCluster : inApplication
  // An object that the manifest already refers to correctly is not the one that this reference meant.
  const alreadyReferenced = new Set(referencesByNameOf(from, purpose).flatMap((edge) => lookup.find(edge.target)))
  const others = lookup.withName(target.name).filter((candidate) => !alreadyReferenced.has(candidate))
  const confused = others.find(
    (candidate) =>
      isConfusable(kindOf(candidate), target.kind) &&
      ['', target.namespace || namespaceOf(from)].includes(namespaceOrEmptyOf(candidate)),
  )
  // A Role and a ClusterRole often share a name, each with its own binding.
  const isBound = confused && purpose === 'role' && referencedIn(lintInput).has(`${purpose} ${titleOf(confused)}`)
  if (confused && !isBound)
    return { fix: `The input has ${withArticle(kindOf(confused))} of that name. Correct the kind in the reference.` }
  const moved = others.find((candidate) => isOfKind(candidate, target) && hasKnownNamespace(lintInput, candidate))
  // A manifest without a namespace goes where `kubectl apply -n` puts it, which may be the namespace of the target.
  if (!moved || (!hasKnownNamespace(lintInput, from) && target.namespace === namespaceOf(from))) return undefined
  return {
    fix: `The input has it in namespace "${namespaceOf(moved)}". Correct the namespace of the ${target.kind} or of the reference.`,
  }
}

export const referencedIn = (lintInput: LintInput): ReadonlySet<string> => referencesIn(lookupsOf(lintInput).inventory)

export const isNamedAfter = (name: string, owner: Manifest): boolean => `${name}-`.startsWith(`${nameOf(owner)}-`)

/** The custom resources that the target is named after, and whose operator may create it. */
export const possibleOwners = (lintInput: LintInput, { from, target }: ReferenceByName): readonly Manifest[] =>
  lookupsOf(lintInput)
    .inCluster.customResourcesIn(target.namespace)
    .filter((candidate) => candidate !== from && isNamedAfter(target.name, candidate))
    .filter((candidate) => mayCreateNamed(candidate, `${target.kind.toLowerCase()}s`, target.name))

/** A similar name is no evidence if a custom resource explains the difference: "llm-gpu" does for "llm-gpu-api" and "llm-cpu-api". */
function misspelling(lintInput: LintInput, edge: ReferenceByName): MistakeEvidence | undefined {
  const { target } = edge
  const owners = possibleOwners(lintInput, edge)
  const names = lookupsOf(lintInput)
    .inCluster.ofKindInNamespace(target)
    .flatMap((candidate) => nameOf(candidate) ?? [])
  const meant = names.find(
    (name) => isMisspelling(target.name, name) && owners.every((owner) => isNamedAfter(name, owner)),
  )
  return meant === undefined ? undefined : { fix: `Did you mean "${meant}"?` }
}

/** The same name with a prefix or a suffix, as kustomize and charts add them, on an object that nothing else uses in this way. */
function prefixedOrSuffixedName(
  lintInput: LintInput,
  { target, purpose }: ReferenceByName,
): MistakeEvidence | undefined {
  const { inApplication, inventory } = lookupsOf(lintInput)
  const inNamespace = inventory.manifests.filter((one) => namespaceOrEmptyOf(one) === target.namespace)
  const generated = generatedObjects(inNamespace).filter(({ kind }) => kind === target.kind)
  const meant = [
    ...inApplication.ofKindInNamespace(target).flatMap((candidate) => nameOf(candidate) ?? []),
    ...generated.map(({ name }) => name),
  ]
    .filter((name) => differsByAffix(name, target.name) || isMisspelling(name, target.name))
    .find((name) => !referencedIn(lintInput).has(`${purpose} ${targetTitle({ ...target, name })}`))
  return meant === undefined ? undefined : { fix: `Did you mean "${meant}"?` }
}

/** Users supply these to a chart, under a name that the chart proposes. */
const SUPPLIED_BY_USERS = /^(?:Secret|Gateway|ClusterIssuer|.*Store)$/

/** Suggests a headless Service that selects the StatefulSet's Pods. Many StatefulSets need no DNS names, so absence is not enough. */
function headlessService(lintInput: LintInput, { from, target }: ReferenceByName): MistakeEvidence | undefined {
  const { inApplication } = lookupsOf(lintInput)
  const meant = inApplication
    .ofKindInNamespace(target)
    .find(
      (candidate) =>
        stringAt(specFieldOf(candidate), 'clusterIP') === 'None' &&
        inApplication.podsOf(candidate).some(({ manifest }) => manifest === from),
    )
  return meant && { fix: `Did you mean "${nameOf(meant)}"?` }
}

/** Evidence that the target is named after the Helm release, so that the chart should have rendered it. */
function sameRelease(lintInput: LintInput, { from, target }: ReferenceByName): MistakeEvidence | undefined {
  const { inApplication, inventory } = lookupsOf(lintInput)
  if (!lintInput.isRelease || SUPPLIED_BY_USERS.test(target.kind) || inventory.workloads.length === 0) return undefined
  // The objects of a namespace in which the release runs no Pods are probably installed separately.
  if (
    target.namespace !== '' &&
    inApplication.selected({ kind: 'Pod', namespaces: [target.namespace], selector: {} }).length === 0
  )
    return undefined
  const releases = RELEASE_LABELS.flatMap((label) => writtenLabelsOf(from)[label] ?? [])
  const isOwnName = [nameOf(from) ?? '', ...releases].some((name) => `${target.name}-`.startsWith(`${name}-`))
  return isOwnName
    ? { reason: 'Its name belongs to this release, and the chart does not render it with these values.' }
    : undefined
}

/** Self-contained files that define a ServiceAccount hardly mean a namesake that comes with the cluster. */
function ownSubject(lintInput: LintInput, { target, purpose }: ReferenceByName): MistakeEvidence | undefined {
  if (!lintInput.isSelfContained || purpose !== 'subject') return undefined
  const namesakes = lookupsOf(lintInput).inApplication.withName(target.name)
  return namesakes.some((one) => isOfKind(one, target) && !hasKnownNamespace(lintInput, one))
    ? { reason: `The input has one of that name, which is bound only if it is installed into "${target.namespace}".` }
    : undefined
}

/** Evidence that the input describes this part of the cluster completely. An empty object means: report it, without details. */
function clusterIsFullyKnown(
  lintInput: IndexedLintInput,
  { from, target, purpose }: ReferenceByName,
): MistakeEvidence | undefined {
  const { kind, namespace, name } = target
  if (kind === 'Service' && isServiceCertainlyMissing(lintInput, namespace, name)) return {}
  if (purpose === 'role' && !lintInput.mayHaveUnknownObjects(namespaceOf(from))) return {}
  const { inCluster } = lookupsOf(lintInput)
  const isInEnvironment = lintInput.unrenderedDeployersIn !== undefined
  if (!isInEnvironment || namespace === 'kube-system') return undefined
  // An environment that defines some Gateways, issuers or workloads of a namespace is taken to define all of that kind.
  const isDeclaredKind = purpose === 'parent' || purpose === 'issuer' || purpose === 'scale-target'
  const others = isDeclaredKind ? inCluster.ofKindInNamespace(target) : []
  if (others.length === 0) return undefined
  const examples = others.slice(0, 3).map(titleOf).join(', ')
  const more = others.length > 3 ? ' and others' : ''
  return { reason: `The environment has only ${examples}${more}.` }
}

/** Whether the operator of a custom resource with a related name may create the target at run time. */
export function mayBeCreated(lintInput: LintInput, { from, target }: ReferenceByName): boolean {
  const { inCluster } = lookupsOf(lintInput)
  const resource = `${target.kind.toLowerCase()}s`
  return inCluster
    .customResourcesIn(target.namespace)
    .some((candidate) => candidate !== from && mayCreateNamed(candidate, resource, target.name))
}

/** The strongest hint that the missing target is a mistake. A hint alone makes no error. */
export function missingTargetEvidence(lintInput: IndexedLintInput, edge: ReferenceByName): MistakeEvidence | undefined {
  const misspelt = misspelling(lintInput, edge)
  // Input that was not read, such as the dependency of a chart, may hold any object, but hardly one with a misspelt name.
  return misspelt || lintInput.hasUnreadInput ? misspelt : evidenceBesidesSpelling(lintInput, edge)
}

export const mayBeCreatedByWorkload = (lintInput: LintInput, { kind }: ObjectReference): boolean =>
  kind === 'Secret' && permittedWorkload(lookupsOf(lintInput).inventory, 'secrets') !== undefined

function evidenceBesidesSpelling(lintInput: IndexedLintInput, edge: ReferenceByName): MistakeEvidence | undefined {
  const { target, purpose } = edge
  const isCertain = target.kind === 'Service' && isServiceCertainlyMissing(lintInput, target.namespace, target.name)
  const mayExistUnseen =
    !isCertain && (mayHaveUnreadObjects(lintInput, target.namespace) || mayBeCreated(lintInput, edge))
  // Applications share a Gateway, so one of that name in another namespace is evidence even if some objects are unknown.
  if (mayExistUnseen) return purpose === 'parent' ? sameNameElsewhere(lintInput, edge) : undefined
  if (purpose === 'governing-service')
    return (
      sameNameElsewhere(lintInput, edge) ?? headlessService(lintInput, edge) ?? clusterIsFullyKnown(lintInput, edge)
    )
  const nearMiss = sameNameElsewhere(lintInput, edge) ?? prefixedOrSuffixedName(lintInput, edge)
  if (nearMiss || mayBeCreatedByWorkload(lintInput, target)) return nearMiss
  return clusterIsFullyKnown(lintInput, edge) ?? sameRelease(lintInput, edge) ?? ownSubject(lintInput, edge)
}
