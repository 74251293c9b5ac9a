/**
 * Lists the edges that start at a manifest. Lints, `--base` and the HTML report use them.
 *
 * Left out: the reference of a Pod to a ResourceClaimTemplate, so a missing one is not noticed.
 */

import { isByName } from '../../../links/edge.ts'
import { memoize } from '../../../std/cache.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { edgeOfReference, writtenEdgesOf } from '../../model/objects/references.ts'
import { referencesWithCustomWorkloads } from './custom-workloads.ts'
import type { Edge, ReferenceByName, ReferenceBySelector, ReferencePurpose } from './edge.ts'

/** All edges except those of purpose `dependency`. */
export const declaredEdgesOf = memoize((from: Manifest): readonly Edge[] =>
  writtenEdgesOf(from).flatMap((edge) => (edge.purpose === 'dependency' ? [] : { ...edge, from })),
)

const dependencyEdgesOf = memoize((from: Manifest): readonly ReferenceByName[] =>
  referencesWithCustomWorkloads(indexManifests([from])).map(edgeOfReference),
)

export const edgesOf = (manifest: Manifest): readonly Edge[] => [
  ...declaredEdgesOf(manifest),
  ...dependencyEdgesOf(manifest),
]

export const referencesByNameOf = (manifest: Manifest, purpose: ReferencePurpose): readonly ReferenceByName[] =>
  purpose === 'dependency'
    ? dependencyEdgesOf(manifest)
    : declaredEdgesOf(manifest).filter((edge): edge is ReferenceByName => edge.purpose === purpose)

/** The selector edge of a manifest. No kind has more than one. */
export const selectorReferenceOf = (manifest: Manifest): ReferenceBySelector | undefined =>
  declaredEdgesOf(manifest).find((edge): edge is ReferenceBySelector => !isByName(edge))
