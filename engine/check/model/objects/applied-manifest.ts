/** A manifest on its way into a cluster: what is sent in its place, and what the API server stored. */
import { type KubeObject, keyFor } from '../../../api/object.ts'
import type { ServedKind } from '../../../api/schema.ts'
import { resourceNameOf } from '../../../api/schema-table.ts'
import type { StoreAddress } from '../../../diagnosis/readiness/readiness.ts'
import type { JsonObject } from '../../../std/json-value.ts'
import type { Finding } from '../findings/finding.ts'
import type { Manifest } from './manifest.ts'

/** A manifest that is now an object of the cluster. */
export interface AppliedManifest {
  readonly manifest: Manifest
  /** Set if `manifest` is a copy with the object of a `Substitute`. */
  readonly original?: Manifest
  readonly served: ServedKind
  /** As the API server stored it. */
  readonly object: KubeObject
}

/** The manifest of the input, which indexes of the input recognise by its identity. */
export const originalOf = ({ manifest, original }: AppliedManifest): Manifest => original ?? manifest

export const storeAddressOf = ({ served, object }: AppliedManifest): StoreAddress => ({
  resource: resourceNameOf(served),
  key: keyFor(object.metadata.namespace, object.metadata.name),
})

/** What the simulation stores in place of a manifest that it cannot run as written. */
export interface Substitute {
  readonly object: JsonObject
  /** Whether the API server accepts the original depends on how the cluster is set up, so only the substitute is validated. */
  readonly skipsValidation?: true
  /** What is validated in place of the original, which has fields of another Kubernetes version. */
  readonly validated?: JsonObject
  /** Why the user's Kubernetes version refuses the original. Nothing is written. */
  readonly rejections?: readonly Finding[]
  /** Only the user's Kubernetes version serves its kind. It is valid, and nothing is written. */
  readonly isLeftOut?: true
}
