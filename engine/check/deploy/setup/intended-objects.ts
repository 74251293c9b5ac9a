/** For a reference to an object that the input lacks, finds the object of the input that it may have meant. */

import { nearMissOfName, unusedCounterpart } from '../../../links/names/intended-object.ts'
import { differingTier, isSimilarName, isVariantOfName } from '../../../links/names/near-misses.ts'
import { isSlip } from '../../../links/names/slips.ts'
import { dataKeysOf } from '../../../links/resolve.ts'
import { lazy } from '../../../std/cache.ts'
import type { IntendedObject, IntendedScaleTarget } from '../../findings/cluster/missing-object.ts'
import type { SameClusterApplications } from '../../load/environments.ts'
import { type ClusterQueries, queriesOf } from '../../load/references/cluster-queries.ts'
import { referencesWithCustomWorkloads } from '../../load/references/custom-workloads.ts'
import { targetTitle } from '../../load/references/edge.ts'
import { type GeneratedObject, isKnownProducer } from '../../load/references/generated-objects.ts'
import { containsName } from '../../load/references/operators.ts'
import type { ClusterSetup } from '../../model/applications/cluster-setup.ts'
import { builtInKindOf, nameOf, titleOf } from '../../model/objects/identity.ts'
import type { ObjectQueries } from '../../model/objects/object-queries.ts'
import type { Reference, ReferencedKind } from '../../model/objects/references.ts'

/** The objects that may be in the cluster besides those of the application. */
export interface OtherObjects {
  /** Other applications of the same repository, which may be deployed to the same cluster. */
  readonly neighbours?: ObjectQueries | undefined
  /** The applications that are known to be deployed to the same cluster. */
  readonly peers?: SameClusterApplications | undefined
  /** Part of the input could not be read. That error is the root cause of whatever is missing. */
  readonly isIncomplete?: boolean | undefined
  /** The Helm release that the manifests are rendered for. */
  readonly releaseName?: string | undefined
}

/** The objects that are certainly in the cluster: those of the application, and then those of its peers. */
export const certainObjects = ({ knownObjects }: ClusterSetup, { peers }: OtherObjects): readonly ClusterQueries[] => [
  queriesOf(knownObjects),
  ...(peers ? [peers.inventory] : []),
]

/** The names of the objects that every cluster has. */
export const ALWAYS_PRESENT: Partial<Readonly<Record<ReferencedKind, readonly string[]>>> = {
  ConfigMap: ['kube-root-ca.crt'],
  Namespace: ['default', 'kube-node-lease', 'kube-public', 'kube-system'],
  PriorityClass: ['system-cluster-critical', 'system-node-critical'],
  ServiceAccount: ['default'],
}

const withoutLastPart = (name: string): string => name.replace(/-[^-]*$/, '')

/**
 * What an operator creates under a related name (`db-app` for `db-user`), if no other manifest mentions it and it can have the needed keys.
 *
 * @param generated What operators create of the reference's kind in its namespace.
 */
function unusedGeneratedObject(
  { knownObjects }: ClusterSetup,
  { name, keys = [] }: Reference,
  { peers, neighbours }: OtherObjects,
  generated: readonly GeneratedObject[],
): IntendedObject | undefined {
  const isUsed = (candidate: GeneratedObject): boolean =>
    [knownObjects, peers?.inventory, neighbours]
      .flatMap((inventory) => inventory?.allManifests() ?? [])
      .filter((manifest) => titleOf(manifest) !== titleOf(candidate.from))
      .some(({ object }) => containsName(object, candidate.name))
  const stem = withoutLastPart(name)
  const meant = generated
    // `from` is the manifest for which the object is created. It must be a custom resource whose Secrets are all known.
    .filter(({ from }) => isKnownProducer(from) && !builtInKindOf(from))
    .filter((candidate) => candidate.name === stem || [stem, name].includes(withoutLastPart(candidate.name)))
    .find((candidate) => keys.every(({ key }) => candidate.keys?.includes(key) ?? true) && !isUsed(candidate))
  return meant && { type: 'unused-generated', name: meant.name, creator: titleOf(meant.from) }
}

function unusedObject(
  { input }: ClusterSetup,
  references: readonly Reference[],
  { releaseName }: OtherObjects,
): IntendedObject | undefined {
  const { kind, namespace, name } = references[0]!
  const keys = references.flatMap((reference) => reference.keys ?? []).map(({ key }) => key)
  const candidates = input
    .allInNamespace(kind, namespace)
    .map(({ name, manifest }) => ({ name, keys: dataKeysOf(manifest.object) }))
  const used = lazy(() => new Set(referencesWithCustomWorkloads(input).map(targetTitle)))
  const isUsed = (other: string): boolean => used().has(targetTitle({ kind, namespace, name: other }))
  return unusedCounterpart({ kind, namespace, name, keys }, candidates, isUsed, releaseName)
}

/** An object of the same kind and name in any namespace. */
const namesakeIn = (certain: readonly ClusterQueries[], { kind, name }: Reference) =>
  certain.flatMap(({ allNamed }) => allNamed(kind, name))[0] ??
  certain.flatMap(({ generatedWithName }) => generatedWithName(kind, name))[0]

/** An object whose existence shows that the reference is a mistake. The strongest evidence is tried first. */
export function intendedObject(
  setup: ClusterSetup,
  references: readonly Reference[],
  others: OtherObjects,
): IntendedObject | undefined {
  const reference = references.find(({ podsStartWithoutIt }) => !podsStartWithoutIt) ?? references[0]!
  const { kind, name, namespace } = reference
  const { peers, neighbours } = others
  const certain = certainObjects(setup, others)
  const generated = certain.flatMap(({ generatedIn }) => generatedIn(kind, namespace))
  const names = [
    ...certain.flatMap(({ namesInNamespace }) => namesInNamespace(kind, namespace)),
    ...generated.map((candidate) => candidate.name),
  ]
  // Input that was not read may hold an object with any name, but hardly one with a typo.
  if (others.isIncomplete && !names.some((other) => isSlip(name, other, { isUsed: true }))) return undefined
  const nearMiss = nearMissOfName(reference, [...names, ...(ALWAYS_PRESENT[kind] ?? [])], setup.input.all(kind))
  if (nearMiss) return nearMiss

  // The reference names the custom resource, such as a Certificate, instead of the Secret that is created for it.
  const created = generated.find((candidate) => nameOf(candidate.from) === name && !builtInKindOf(candidate.from))
  if (created) return { type: 'named-after-creator', name: created.name, creator: titleOf(created.from) }

  // A Secret that many namespaces need is often copied into them.
  const elsewhere = peers && kind === 'Secret' ? undefined : namesakeIn(certain, reference)
  if (elsewhere) return { type: 'other-namespace', namespace: elsewhere.namespace }
  if (neighbours?.has(kind, namespace, name)) return undefined
  // A folder of ConfigMaps is an application of its own if the only reference to it is misspelt.
  const nearby =
    kind === 'ConfigMap' && neighbours?.namesInNamespace(kind, namespace).find((other) => isSimilarName(name, other))
  if (nearby) return { type: 'similar-name', name: nearby }
  return unusedGeneratedObject(setup, reference, others, generated) ?? unusedObject(setup, references, others)
}

/**
 * The only object whose name differs just in its last part, as after a rename. That alone is no sign of a mistake. Another last word
 * makes another name, as in `argocd-redis` and `argocd-secret`, unless the object is known to be absent.
 */
export function renamedObject(
  { kind, namespace, name }: Reference,
  { peers }: OtherObjects,
  isKnownAbsent: boolean,
): IntendedObject | undefined {
  if (!peers) return undefined
  const { namesInNamespace, generatedIn } = peers.inventory
  const names = [...namesInNamespace(kind, namespace), ...generatedIn(kind, namespace).map((one) => one.name)]
  const stems = [name, withoutLastPart(name)]
  const related = names.filter((candidate) => stems.includes(candidate) || stems.includes(withoutLastPart(candidate)))
  const isMeant = related.length === 1 && (isKnownAbsent || isVariantOfName(related[0]!, name))
  return isMeant ? { type: 'similar-name', name: related[0]! } : undefined
}

/**
 * The name that other references give to the same object, if this one seems to be a typing error for it. Neither object needs to be in the
 * input. The rarer name is taken for the mistake, or else the later one.
 *
 * @param all The references of the application, grouped by their targets.
 */
export function nameInOtherReferences(
  references: readonly Reference[],
  all: readonly (readonly Reference[])[],
  { neighbours }: OtherObjects,
): IntendedObject | undefined {
  const { kind, namespace, name } = references[0]!
  if (neighbours?.has(kind, namespace, name)) return undefined
  const position = all.indexOf(references)
  const meant = all.find((others, index) => {
    const other = others[0]!
    const isMoreLikely = others.length > references.length || (others.length === references.length && index < position)
    return (
      isMoreLikely &&
      other.kind === kind &&
      other.namespace === namespace &&
      isSlip(name, other.name, { isUsed: false })
    )
  })
  return meant && { type: 'named-by-others', name: meant[0]!.name, count: meant.length }
}

/**
 * The application's own counterpart of an object that is named after another tier, as after a copy from another overlay. A workload of
 * that tier, or one that reads the same from both objects, means what it says.
 */
export function counterpartInOwnTier(
  { input }: ClusterSetup,
  references: readonly Reference[],
): IntendedObject | undefined {
  const { kind, namespace, name } = references[0]!
  // A cluster has the classes and Namespaces of several tiers.
  if (namespace === '') return undefined
  const [own, ...more] = input.allInNamespace(kind, namespace).filter((one) => differingTier(name, one.name))
  if (!own || more.length > 0) return undefined
  const tier = differingTier(name, own.name)!
  const toOwn = referencesWithCustomWorkloads(input).filter((one) => targetTitle(one) === targetTitle(own))
  const keysOf = ({ keys = [] }: Reference): string => keys.map(({ key }) => key).join()
  const isDeliberate = (reference: Reference): boolean =>
    titleOf(reference.from)
      .split(/[-./ ]/)
      .includes(tier) || toOwn.some((other) => other.from === reference.from && keysOf(other) === keysOf(reference))
  return references.some(isDeliberate) ? undefined : { type: 'other-tier', name: own.name, tier }
}

/** A name that is only similar, as `leader-config` is to `reader-config`, is worth a question and proves nothing. */
export const isNearMiss = (intended: IntendedObject | IntendedScaleTarget | undefined, name: string): boolean =>
  intended?.type === 'similar-name'
    ? isSlip(name, intended.name, { isUsed: false }) || isVariantOfName(name, intended.name)
    : intended !== undefined
