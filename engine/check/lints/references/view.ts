/**
 * Provides the lookups with which lints resolve the references of one application, in three widening scopes. An application is a set of
 * manifests that is deployed together, such as a Helm release. An environment is all that Flux or Argo CD deploys to one cluster;
 * `unrenderedIn` is set only there.
 */
import { memoize } from '../../../std/cache.ts'
import { jsonAtPath } from '../../../std/json-value.ts'
import { type Lookup, lookupIn, scopeOf } from '../../graph/lookup.ts'
import type { FieldPath } from '../../manifests/identity.ts'
import { type Inventory, inventoryOf } from '../../manifests/inventory.ts'
import type { Manifest } from '../../manifests/manifest.ts'
import { ownManifests } from '../cluster-index.ts'
import type { Problem } from '../lint.ts'
import type { LintInput } from '../lint-input.ts'

export interface View {
  readonly inventory: Inventory
  /** The application itself. */
  readonly own: Lookup
  /** The application and the objects known to share its cluster. Only these count as evidence of a mistake. */
  readonly cluster: Lookup
  /** Also the objects that may share the cluster. An object that is found here is never reported as missing. */
  readonly anywhere: Lookup
}

export const viewOf = memoize((lintInput: LintInput): View => {
  const { neighbours = [], existing, unrenderedIn } = lintInput
  const inventory = inventoryOf(ownManifests(lintInput))
  const anywhere = lookupIn([inventory, ...neighbours])
  const cluster = unrenderedIn ? anywhere : lookupIn([inventory, ...(existing ? [existing] : [])])
  return { inventory, own: lookupIn([inventory]), cluster, anywhere }
})

/** Whether the namespace of an object is settled. A plain manifest without one goes where `kubectl apply -n` puts it. */
export const isPlaced = (lintInput: LintInput, manifest: Manifest): boolean =>
  lintInput.isRelease === true ||
  lintInput.unrenderedIn !== undefined ||
  scopeOf(manifest) === '' ||
  typeof jsonAtPath(manifest.object, 'metadata', 'namespace') === 'string'

/** Whether something that was not read or rendered may add objects to the namespace. */
export const hasUnseenObjects = (lintInput: LintInput, namespace: string): boolean =>
  lintInput.hasUnreadInput === true || (lintInput.unrenderedIn?.(namespace).length ?? 0) > 0

/** The labels in which charts put the name of their release. */
export const RELEASE_LABELS = ['app.kubernetes.io/instance', 'release']

export const problemAt = (path: FieldPath, message: string, fix?: string, details?: readonly string[]): Problem => ({
  message,
  path: path.map(String),
  fix,
  ...(details && { details }),
})
