/**
 * Recognises Flux's objects, reads their fields, and resolves their references. A reference is looked up among the `deployed`
 * objects, which Flux applies to the same cluster, or among the `declared` ones, which are written anywhere in the checked files.
 */
import { jsonAtPath, jsonListAt } from '../../../std/json-value.ts'
import { similarName } from '../../../std/similar-name.ts'
import type { IntendedFluxObject } from '../../findings/gitops/intended-object.ts'
import type { ObjectName } from '../../model/applications/cluster-listing.ts'
import type { Guess } from '../../model/applications/guess.ts'
import { type FieldPath, groupOf, kindOf, nameOf, namespaceOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { isAmong } from '../absence/presence.ts'
import type { RenderScope } from '../gitops/tool.ts'

/** The name that `flux bootstrap` gives to its namespace, its GitRepository and its Kustomization. */
export const FLUX_SYSTEM = 'flux-system'

const isKind = (kind: string, group: string) => (manifest: Manifest) =>
  manifest.object.kind === kind && groupOf(manifest) === group

type ManifestPredicate = (manifest: Manifest) => boolean

export const isKustomization: ManifestPredicate = isKind('Kustomization', 'kustomize.toolkit.fluxcd.io')
export const isHelmRelease: ManifestPredicate = isKind('HelmRelease', 'helm.toolkit.fluxcd.io')
export const isResourceSet: ManifestPredicate = isKind('ResourceSet', 'fluxcd.controlplane.io')
export const isFluxInstance: ManifestPredicate = isKind('FluxInstance', 'fluxcd.controlplane.io')

/** Its file is below `clusters/`, where `flux bootstrap` also writes Flux's own manifests. */
export const isInClusterFolder: ManifestPredicate = ({ place }) => /(^|\/)clusters?\//.test(place.file)

/** An object that a Kustomization has applied. */
export interface FluxAppliedManifest extends Manifest {
  /** True if that Kustomization is reached from a cluster's root folder, such as `clusters/prod`, in the checked files. */
  readonly isReachedFromClusterRoot?: boolean
  /** Some of its variables have no known value, and were replaced by dummy values. */
  readonly hasMadeUpValues?: boolean
  /** The variables on which it depends, and whose values are encrypted or come from an object that is not in the input. */
  readonly unknownVariables?: readonly string[]
  /** The paths of the fields that use those variables. */
  readonly unknownFields?: readonly (readonly string[])[]
}

/**
 * Whether the object is reached from a cluster's root folder in the checked files. If not, a Kustomization that kubefold cannot see may
 * patch the object and deploy its dependencies. A Kustomization that nothing applies counts as a root if it follows the conventions of
 * `flux bootstrap`: it is named `flux-system`, or its file is below `clusters/`, as `clusters/prod/apps.yaml` is.
 */
export const isReachedFromClusterRoot = (manifest: FluxAppliedManifest): boolean =>
  manifest.isReachedFromClusterRoot ??
  (isKustomization(manifest) && (nameOf(manifest) === FLUX_SYSTEM || isInClusterFolder(manifest)))

/** A string or a number, as text. Undefined if the field is missing, empty or of another type, so that `??` can supply its default. */
export function optionalTextAt(manifest: Manifest, ...path: FieldPath): string | undefined {
  const value = jsonAtPath(manifest.object, ...path)
  return (typeof value === 'string' && value !== '') || typeof value === 'number' ? String(value) : undefined
}

/** A field of a Flux object that names another object, such as `spec.sourceRef`. */
export interface FluxReference {
  /** The object that has the field. */
  readonly from: Manifest
  readonly path: FieldPath
  readonly kind: string
  readonly namespace: string
  readonly name: string
}

export const referenceAt = (from: Manifest, path: FieldPath, defaultKind = ''): FluxReference => ({
  from,
  path,
  kind: optionalTextAt(from, ...path, 'kind') ?? defaultKind,
  namespace: optionalTextAt(from, ...path, 'namespace') ?? namespaceOf(from),
  name: optionalTextAt(from, ...path, 'name') ?? '',
})

export const referencesAt = (from: Manifest, path: FieldPath, defaultKind = ''): readonly FluxReference[] =>
  jsonListAt(from.object, ...path).map((_, index) => referenceAt(from, [...path, index], defaultKind))

export const referencedTitle = ({ kind, namespace, name }: FluxReference): string => `${kind} ${namespace}/${name}`

/** Equal to the `referencedTitle` of a reference to the object. */
export const fluxObjectKey = (manifest: Manifest): string =>
  `${kindOf(manifest)} ${namespaceOf(manifest)}/${nameOf(manifest)}`

export const findDeployed = (
  { deployed }: RenderScope,
  { kind, namespace, name }: FluxReference,
): Manifest | undefined => deployed.named(kind, name).findLast((manifest) => namespaceOf(manifest) === namespace)

/** Whether `cluster.assume` says that the object exists. */
export const isAssumedByUser = ({ context }: RenderScope, object: ObjectName): boolean =>
  isAmong(context.config.assumed, object)

/**
 * The definitions anywhere in the input. If a definition or the referring object has no namespace, an overlay may set it, so any namespace
 * matches.
 */
export const findDeclared = (
  { declared }: Pick<RenderScope, 'declared'>,
  { from, kind, namespace, name }: FluxReference,
): readonly Manifest[] =>
  declared
    .named(kind, name)
    .filter(
      (manifest) =>
        (optionalTextAt(manifest, 'metadata', 'namespace') ?? namespace) === namespace ||
        !optionalTextAt(from, 'metadata', 'namespace'),
    )

/**
 * Records that a definition from elsewhere in the input is used for an object that the cluster is not known to have. With `--base`, the
 * guess counts as a fact if the base makes it too and has no finding that `mayCause` accepts.
 */
export function guessDefinition(
  scope: RenderScope,
  reference: FluxReference,
  { place }: Manifest,
  mayCause: Guess['mayCause'],
): void {
  const message =
    'this object is not known to be in the cluster, so a definition from elsewhere in the input was used; add the file of the right one to "cluster.assume" in kubefold.yaml'
  const subject = `${referencedTitle(reference)} (${place.file})`
  scope.addGuess({ assumption: { topic: 'input', subject, message, place }, mayCause, isConfirmedByBase: true })
}

/** A deployed object with nearly the name of a missing one. */
export function similarDeployedName(
  { deployed }: RenderScope,
  reference: FluxReference,
  moreNames: readonly string[] = [],
): string | undefined {
  const others = deployed.ofKind(reference.kind).filter((manifest) => manifest !== reference.from)
  const names = others
    .filter((manifest) => namespaceOf(manifest) === reference.namespace)
    .map((manifest) => nameOf(manifest) ?? '')
  return similarName(
    reference.name,
    [...names, ...moreNames].filter((name) => name !== reference.name),
  )
}

/** The namespace of a deployed object that has the kind and the name of a missing one. */
export function namespaceOfNamesake(
  { deployed }: RenderScope,
  { from, kind, name }: FluxReference,
): string | undefined {
  const elsewhere = deployed.named(kind, name).findLast((manifest) => fluxObjectKey(manifest) !== fluxObjectKey(from))
  return elsewhere && namespaceOf(elsewhere)
}

/** The deployed object that a reference to a missing one may have meant. `moreNames` count as deployed in the same namespace. */
export function intendedObjectOf(
  scope: RenderScope,
  reference: FluxReference,
  moreNames: readonly string[] = [],
): IntendedFluxObject | undefined {
  const name = similarDeployedName(scope, reference, moreNames)
  if (name) return { type: 'similar-name', name }
  const namespace = namespaceOfNamesake(scope, reference)
  return namespace === undefined ? undefined : { type: 'other-namespace', namespace }
}

/**
 * True if every Kustomization and ResourceSet of the object's cluster was built completely.
 * Only then does the absence of an object from `scope.deployed` prove that the cluster lacks it.
 */
export const isClusterFullyRendered = (scope: RenderScope, manifest: Manifest): boolean =>
  isReachedFromClusterRoot(manifest) &&
  !scope.deployed.incompletelyRendered().some(isKustomization) &&
  !scope.deployed.incompletelyRendered().some(isResourceSet)
