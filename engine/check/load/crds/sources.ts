/**
 * Determines where the schemas for the custom resources of each application come from: CRDs, schema catalogs, or the
 * schemas that kubefold ships.
 *
 * A cache records the calls of `SchemaSources` and their answers, and reuses the result of a check while the answers are the same.
 */
import type { Schema } from '../../../api/custom/structural.ts'
import { LIST_GENERATION, memoize } from '../../../std/cache.ts'
import { groupBy } from '../../../std/group-by.ts'
import type { Application } from '../../model/applications/application.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { groupOf, nameOf } from '../../model/objects/identity.ts'
import { isCrd } from '../../model/objects/kinds.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { BundledKind, KindSchema } from '../../model/versions/kind-schema.ts'
import { BUNDLED_GROUPS } from './bundled-crds.ts'
import type { ConfiguredSchemas } from './configured.ts'
import { type CrdsByGroup, definedKindOf, indexCrds, nearestCrds, servedVersionsOf, versionOf } from './crd-index.ts'

/**
 * A CRD with the path of its file, which decides which CRD is the nearest. Recorded answers of `SchemaSources` are compared without
 * the places of manifests, so the path is repeated as plain data.
 */
export interface LocatedCrd {
  readonly definition: Manifest
  readonly file: string
}

/** `content` repeats the result of `schema` as plain data, because recorded answers are compared without their functions. */
type CatalogSchema = KindSchema & { readonly content: Schema }

/**
 * The schemas for one application, in the order in which they are tried. The functions take only plain data. CRDs come
 * from `cluster.existing`, from the other applications, and from `cluster.crds`.
 */
export interface SchemaSources {
  /** The CRDs of an API group, in one list for each of these three origins. */
  readonly crdsOfGroup: (group: string) => readonly (readonly LocatedCrd[])[]
  /** The CRDs that define a kind with this name in any API group. */
  readonly crdsOfKind: (kind: string) => readonly LocatedCrd[]
  /** By `typeKeyOf`: the schema in the catalogs of `cluster.crds`, or why a catalog could not be asked. */
  readonly catalogEntry: (typeKey: string) => CatalogSchema | Finding | undefined
  readonly bundled: () => readonly BundledKind[]
}

export const NO_SCHEMAS: SchemaSources = {
  crdsOfGroup: () => [],
  crdsOfKind: () => [],
  catalogEntry: () => undefined,
  bundled: () => [],
}

/** The path is a getter, because finding a place may parse the document again. */
const locatedCrd = memoize(
  (definition: Manifest): LocatedCrd => ({
    definition,
    get file() {
      return definition.place.file
    },
  }),
  LIST_GENERATION,
)

const located = (definitions: readonly Manifest[] = []): readonly LocatedCrd[] => definitions.map(locatedCrd)

const crdsByKind = memoize((crds: CrdsByGroup) => groupBy([...crds.values()].flat(), definedKindOf))

/** Adds a source of CRDs that is tried before the others. */
export const withPreferredCrds = (crds: CrdsByGroup, sources: SchemaSources = NO_SCHEMAS): SchemaSources => ({
  ...sources,
  crdsOfGroup: (group) => [located(crds.get(group)), ...sources.crdsOfGroup(group)],
  crdsOfKind: (kind) => [...located(crdsByKind(crds).get(kind)), ...sources.crdsOfKind(kind)],
})

/**
 * An application without an environment may use a CRD from anywhere in the input.
 *
 * One with an environment uses only the files that go to the same cluster. CRDs that are deployed with the resource
 * come first, and catalogs and bundled schemas last. A Check uses only the CRDs among its own manifests and under
 * `cluster.existing`.
 */
export function schemaSourceFinder(
  applications: readonly Application[],
  existing: readonly Manifest[],
  configured: ConfiguredSchemas,
  bundledFor: (application: Application) => readonly BundledKind[],
): (application: Application) => SchemaSources {
  const indexOf = (members: readonly Application[]): CrdsByGroup =>
    indexCrds(members.flatMap(({ manifests }) => manifests))
  const environments = groupBy(applications, ({ environment }) => environment ?? '')
  const indexes = new Map([...environments].map(([name, members]) => [name, indexOf(name ? members : applications)]))
  const existingCrds = indexCrds(existing)
  const configuredCrds = indexCrds(configured.definitions)
  const catalogEntry: SchemaSources['catalogEntry'] = (typeKey) => {
    const entry = configured.catalog.get(typeKey)
    return entry && 'schema' in entry ? { ...entry, content: entry.schema() } : entry
  }
  return (application) =>
    [existingCrds, indexes.get(application.environment ?? '')!, configuredCrds].reduceRight<SchemaSources>(
      (sources, crds) => withPreferredCrds(crds, sources),
      { ...NO_SCHEMAS, catalogEntry, bundled: () => bundledFor(application) },
    )
}

/** The CRDs that serve the kind and version of a resource, the preferred one first. */
export const crdsServing = ({ crdsOfGroup }: SchemaSources, resource: Manifest): readonly Manifest[] =>
  crdsOfGroup(groupOf(resource))
    .flatMap((crds) =>
      nearestCrds(
        crds.map(({ definition }) => definition),
        resource,
      ),
    )
    .filter((definition) => servedVersionsOf(definition).includes(versionOf(resource)))

/**
 * What the cluster of an application starts with. Of all CRDs outside the application, it gets only those that the application uses and
 * whose controllers kubefold models.
 */
export function objectsToInstall(
  existing: readonly Manifest[],
  manifests: readonly Manifest[],
  sources: SchemaSources,
): readonly Manifest[] {
  const modelled = [...manifests, ...existing].filter((manifest) => BUNDLED_GROUPS.includes(groupOf(manifest)))
  const ownCrdNames = new Set(manifests.filter(isCrd).map(nameOf))
  const needed = modelled
    .flatMap((resource) => crdsServing(sources, resource)[0] ?? [])
    .filter((crd) => !ownCrdNames.has(nameOf(crd)))
  const neededByName = new Map(needed.map((crd) => [nameOf(crd), crd]))
  return [...neededByName.values(), ...existing.filter((manifest) => !isCrd(manifest))]
}
