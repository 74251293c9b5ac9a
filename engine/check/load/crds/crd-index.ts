/** Finds the CustomResourceDefinitions of the input that define the kind of a custom resource. */
import { groupBy } from '../../../std/group-by.ts'
import { jsonAtPath, jsonListAt } from '../../../std/json-value.ts'
import { sharedDepth } from '../../model/files/paths.ts'
import { crdSpecOf } from '../../model/objects/as-written.ts'
import { groupOf, kindOf } from '../../model/objects/identity.ts'
import { isCrd } from '../../model/objects/kinds.ts'
import type { Manifest } from '../../model/objects/manifest.ts'

export const versionOf = ({ object }: Manifest): string => String(object.apiVersion).split('/').at(-1)!

/** `cert-manager.io/v1/Issuer` */
export const typeKeyOf = (manifest: Manifest): string => `${String(manifest.object.apiVersion)}/${kindOf(manifest)}`

export const definedKindOf = ({ object }: Manifest): string => String(crdSpecOf(object).names?.kind)

export const definedGroupOf = ({ object }: Manifest): string => String(crdSpecOf(object).group)

export function servedVersionsOf({ object }: Manifest): readonly string[] {
  return jsonListAt(crdSpecOf(object).versions)
    .filter((version) => jsonAtPath(version, 'served') === true)
    .map((version) => String(jsonAtPath(version, 'name')))
}

/** CRDs by API group. */
export type CrdsByGroup = ReadonlyMap<string, readonly Manifest[]>

export const indexCrds = (manifests: readonly Manifest[]): CrdsByGroup =>
  groupBy(manifests.filter(isCrd), definedGroupOf)

/** How many leading segments the paths of their files have in common. */
function sharedFolders(crd: Manifest, resource: Manifest): number {
  return sharedDepth(crd.place.file.split('/'), resource.place.file.split('/'))
}

/** Among the CRDs of a resource's API group, those of its kind, from the nearest in the file tree to the farthest. */
export const nearestCrds = (ofGroup: readonly Manifest[], resource: Manifest): readonly Manifest[] =>
  ofGroup
    .filter((crd) => definedKindOf(crd) === kindOf(resource))
    .sort((left, right) => sharedFolders(right, resource) - sharedFolders(left, resource))

export const crdsFor = (definitions: CrdsByGroup, resource: Manifest): readonly Manifest[] =>
  nearestCrds(definitions.get(groupOf(resource)) ?? [], resource)
