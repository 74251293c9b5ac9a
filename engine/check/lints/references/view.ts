/** The graph of references as one application sees it, and what its lints may conclude from an object that is absent. */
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
  /** What is known to share its cluster. Only this is evidence of a mistake. */
  readonly cluster: Lookup
  /** Also what may share it. A target that is here is never reported as missing. */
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
