/**
 * The lookups with which lints resolve references, in three widening scopes: the application, what is known to share its cluster, and
 * what may share it.
 */

import { APP_INSTANCE_LABEL } from '../../../../api/well-known-names.ts'
import { memoize } from '../../../../std/cache.ts'
import type { SlipSearch } from '../../../load/absence/slipped-target.ts'
import { namespaceOrEmptyOf, queriesOf } from '../../../load/references/cluster-queries.ts'
import { lookupIn, type ObjectLookup } from '../../../load/references/lookup.ts'
import type { FieldPath } from '../../../model/objects/identity.ts'
import { indexManifests, type ManifestIndex } from '../../../model/objects/inventory.ts'
import type { Manifest } from '../../../model/objects/manifest.ts'
import { writtenMetadata } from '../../../model/objects/metadata.ts'
import type { LintProblem } from '../input/lint.ts'
import { applicationManifestsOf, type LintInput } from '../input/lint-input.ts'

export interface ReferenceLookups {
  readonly inventory: ManifestIndex
  readonly slipSearch: SlipSearch
  /** The application itself. */
  readonly inApplication: ObjectLookup
  /** The application and the objects known to share its cluster. Only these count as evidence of a mistake. */
  readonly inCluster: ObjectLookup
  /** Also the objects that may share the cluster. An object that is found here is never reported as missing. */
  readonly possiblyInCluster: ObjectLookup
}

export const lookupsOf = memoize((lintInput: LintInput): ReferenceLookups => {
  const { neighbours = [], existing, unrenderedDeployersIn } = lintInput
  const inventory = indexManifests(applicationManifestsOf(lintInput))
  const own = queriesOf(inventory)
  const possiblyInCluster = lookupIn([own, ...neighbours])
  // `unrenderedDeployersIn` is set only in an environment. There the other applications (`neighbours`) are known to share the cluster.
  // Elsewhere only the objects of `cluster.existing` in the Config are.
  const described = existing ? [queriesOf(existing)] : []
  const others = unrenderedDeployersIn ? neighbours : described
  return {
    inventory,
    slipSearch: { application: inventory, others, isRelease: lintInput.isRelease === true },
    inApplication: lookupIn([own]),
    inCluster: lookupIn([own, ...others]),
    possiblyInCluster,
  }
})

/** Whether the namespace of an object is settled. A plain manifest without one goes where `kubectl apply -n` puts it. */
export const hasKnownNamespace = (lintInput: LintInput, manifest: Manifest): boolean =>
  lintInput.isRelease === true ||
  lintInput.unrenderedDeployersIn !== undefined ||
  namespaceOrEmptyOf(manifest) === '' ||
  typeof writtenMetadata(manifest.object).namespace === 'string'

/** Whether something that was not read or rendered may add objects to the namespace. */
export const mayHaveUnreadObjects = (lintInput: LintInput, namespace: string): boolean =>
  lintInput.hasUnreadInput === true || (lintInput.unrenderedDeployersIn?.(namespace).length ?? 0) > 0

/** The labels in which charts put the name of their release. */
export const RELEASE_LABELS = [APP_INSTANCE_LABEL, 'release']

export const lintProblemAt = (
  path: FieldPath,
  message: string,
  fix?: string,
  details?: readonly string[],
): LintProblem => ({
  message,
  path: path.map(String),
  fix,
  ...(details && { details }),
})
