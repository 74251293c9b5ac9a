/** What to report about a custom resource that no schema covers, if its API group is known. */

import { byPreference } from '../../../api/custom/versions.ts'
import { isMisspelling } from '../../../std/similar-name.ts'
import { type UnknownKindCause, unknownKindRule } from '../../findings/manifests/unknown-kind.ts'
import { createFinding } from '../../findings/rule.ts'
import { definedGroupOf, definedKindOf, servedVersionsOf, versionOf } from '../../load/crds/crd-index.ts'
import type { LocatedCrd, SchemaSources } from '../../load/crds/sources.ts'
import { isInClusterFolder } from '../../load/flux/objects.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { groupOf, kindOf, locationIn } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { BundledKind } from '../../model/versions/kind-schema.ts'
import { isValidCrd } from './definitions.ts'

/** A type that kubefold ships a schema for, or that `definition`, a CRD, serves. */
type KnownType = Omit<BundledKind, 'schema'> & { readonly definition?: Manifest }

/** The error of an invalid CRD is reported where it is deployed, and not again for each of its custom resources. */
const hasInvalidCrd = (type: KnownType | undefined): boolean =>
  type?.definition !== undefined && !isValidCrd(type.definition)

const definedTypes = (crds: readonly LocatedCrd[]): readonly KnownType[] =>
  crds.flatMap(({ definition, file }) =>
    servedVersionsOf(definition).map((version) => ({
      group: definedGroupOf(definition),
      version,
      kind: definedKindOf(definition),
      origin: `the CRD in ${file}`,
      definition,
    })),
  )

const servedBundledTypes = ({ bundled }: SchemaSources): readonly KnownType[] =>
  bundled().filter(({ unserved }) => !unserved)

/** `source.toolkit.fluxcd.io` and `helm.toolkit.fluxcd.io` */
const isSiblingGroup = (group: string, candidate: string): boolean =>
  group.split('.').length > 2 && group.replace(/^[^.]+/, '') === candidate.replace(/^[^.]+/, '')

/** A vendor may put a prefix before the group that it forks, as in Azure's `azmonitoring.coreos.com`. */
const isMisspeltGroup = (group: string, candidate: string): boolean =>
  isMisspelling(group, candidate) && !group.slice(2).endsWith(candidate)

const initialsOf = (kind: string): string => /^[A-Z]+(?=[A-Z])/.exec(kind)?.[0] ?? ''

/** `TCPRoute` and `TLSRoute` differ in an abbreviation, and both exist. */
const hasOtherAbbreviation = (kind: string, candidate: string): boolean =>
  initialsOf(kind).length > 1 && initialsOf(candidate).length > 1 && initialsOf(kind) !== initialsOf(candidate)

/** The types of CRDs come before bundled ones, and stable versions before alpha and beta. */
const byTypePreference = (left: KnownType, right: KnownType): number =>
  Number(!left.definition) - Number(!right.definition) || byPreference(left.version, right.version)

const typeIdentity = ({ group, version, kind, origin }: KnownType): KnownType => ({ group, version, kind, origin })

/** Undefined unless a known type has the same kind in another version or a similar group, or a similar kind in the same group. */
export function unknownTypeFinding(manifest: Manifest, sources: SchemaSources): Finding | undefined {
  const group = groupOf(manifest)
  const version = versionOf(manifest)
  const kind = kindOf(manifest)
  const findingOn = (field: string, cause: UnknownKindCause): Finding =>
    createFinding(unknownKindRule, locationIn(manifest, [field]), cause)
  const knownTypes = (crds: readonly LocatedCrd[]): readonly KnownType[] =>
    [...definedTypes(crds), ...servedBundledTypes(sources)].sort(byTypePreference)
  const inGroup = knownTypes(sources.crdsOfGroup(group).flat()).filter((type) => type.group === group)

  const versions = inGroup.filter((type) => type.kind === kind)
  // The CRD that serves this version is invalid, which is reported where it is deployed.
  if (versions.some((type) => type.version === version)) return undefined
  const [preferred] = versions
  if (hasInvalidCrd(preferred)) return undefined
  if (preferred) {
    // A bundled schema `isCurrent` if the cluster's operator is not newer than it, so it is as reliable as a CRD.
    const isFromCrd = preferred.definition !== undefined || preferred.isCurrent === true
    return findingOn('apiVersion', {
      type: 'unknown-custom-version',
      version,
      meant: typeIdentity(preferred),
      isFromCrd,
    })
  }

  const similarKind = inGroup.find((type) => isMisspelling(kind, type.kind) && !hasOtherAbbreviation(kind, type.kind))
  if (hasInvalidCrd(similarKind)) return undefined
  if (similarKind) return findingOn('kind', { type: 'misspelt-custom-kind', kind, meant: typeIdentity(similarKind) })

  // A group that is known is not misspelt, but the kind may be in a related one.
  const isSimilarGroup = inGroup.length > 0 ? isSiblingGroup : isMisspeltGroup
  const elsewhere = knownTypes(sources.crdsOfKind(kind)).find(
    (type) => type.kind === kind && isSimilarGroup(group, type.group),
  )
  return elsewhere && findingOn('apiVersion', { type: 'wrong-custom-group', group, meant: typeIdentity(elsewhere) })
}

/**
 * Undefined unless only other versions of Flux than the cluster's serve the type. `installed` is the cluster's version, and `unserved` is
 * set if that lacks the type.
 */
export function unservedTypeFinding(
  manifest: Manifest,
  { group, version, kind, installed, unserved }: BundledKind,
  sources: SchemaSources,
): Finding | undefined {
  if (!installed || !unserved) return undefined
  const [served] = servedBundledTypes(sources)
    .filter((type) => type.group === group && type.kind === kind)
    .sort(byTypePreference)
  return createFinding(unknownKindRule, locationIn(manifest, ['apiVersion']), {
    type: 'not-in-tool-version',
    kind,
    apiVersion: `${group}/${version}`,
    installed,
    servedIn: served && `${group}/${served.version}`,
    ...unserved,
    // `flux bootstrap` writes Flux's own manifests below `clusters/`, so a file there is taken to belong to that installation.
    isCertain: unserved.isCertain || isInClusterFolder(manifest),
  })
}
