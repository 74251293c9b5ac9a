/** The input of the lints: the applied manifests, the cluster that holds them, and what is known about the rest of that cluster. */

import { type KubeObject, keyFor, type ResourceName } from '../../../../api/object.ts'
import type { World } from '../../../../cluster/world.ts'
import { getObject, listObjects } from '../../../../etcd/store.ts'
import type { ImageSettings } from '../../../../images/registry/image-settings.ts'
import type { ChangedObjects } from '../../../load/absence/link-change.ts'
import type { ClusterQueries } from '../../../load/references/cluster-queries.ts'
import type { KnownPresence } from '../../../model/applications/cluster-listing.ts'
import type { Finding } from '../../../model/findings/finding.ts'
import { type AppliedManifest, originalOf } from '../../../model/objects/applied-manifest.ts'
import type { DummyValueField } from '../../../model/objects/assumption.ts'
import type { ManifestIndex } from '../../../model/objects/inventory.ts'
import type { Manifest } from '../../../model/objects/manifest.ts'
import type { ObjectQueries } from '../../../model/objects/object-queries.ts'

export interface LintInput extends KnownPresence {
  readonly world: World
  /** The manifests that the API server accepted. Only these are linted. */
  readonly applied: readonly AppliedManifest[]
  /** The objects are in the store, but there are no nodes, no controller has run, and no Pods were created. */
  readonly isStatic?: boolean
  /** The nodes are a guess, so nothing may be concluded from their number or labels. */
  readonly hasInferredNodes?: boolean
  /** All manifests, including those that were rejected or skipped: they may supply what seems to be missing. */
  readonly manifests?: readonly Manifest[]
  /** Custom resources without a CRD. They are only needed if `manifests` is absent. */
  readonly unvalidated?: readonly Manifest[]
  /** Some of the input could not be read, and may contain what seems to be missing. */
  readonly hasUnreadInput?: boolean
  /** Objects that share the cluster: those of other applications and of `cluster.existing`. */
  readonly neighbours?: readonly ClusterQueries[]
  /** The objects of `cluster.existing`. They are among the neighbours too. */
  readonly existing?: ManifestIndex
  /** The fields of the manifests whose values are made up. */
  readonly standInFields?: readonly DummyValueField[] | undefined
  /** Whether the manifests were rendered from a Helm chart. */
  readonly isRelease?: boolean
  /** A program such as `envsubst` edits the manifests before they are applied. */
  readonly isEditedByPipeline?: boolean | undefined
  /** The Flux or Argo CD objects that deploy to a namespace, but whose manifests could not be rendered. Set only in an environment. */
  readonly unrenderedDeployersIn?: ((namespace: string) => readonly Manifest[]) | undefined
  /** Policies elsewhere in the input that may be deployed too, and allow more. */
  readonly namespacePolicies?: ObjectQueries | undefined
  /** The objects of other environments that may be parts of the same cluster. They can only suppress a finding. */
  readonly complements?: ObjectQueries | undefined
  /** The StorageClasses of all applications outside environments. A claim may name one of them. */
  readonly storageClasses?: ObjectQueries | undefined
  /** Present with `--base`. */
  readonly changedObjects?: ChangedObjects | undefined
  readonly images?: ImageSettings
  /** Annotations do not turn lints off, because the caller applies them. */
  readonly keepsIgnored?: boolean
  /** What has been reported already. Objects with an error are not simulated further. */
  readonly findings?: readonly Finding[]
}

export const storedObjects = <T extends KubeObject>(world: World, resource: ResourceName, namespace?: string) =>
  listObjects(world.server.store, resource, namespace) as readonly KubeObject[] as readonly T[]

export const storedObject = <T extends KubeObject>(
  world: World,
  resource: ResourceName,
  namespace: string | undefined,
  name: string,
) => getObject(world.server.store, resource, keyFor(namespace, name)) as T | undefined

/** All manifests of the application. `unvalidated` are the custom resources without a CRD. */
export const applicationManifestsOf = ({ manifests, applied, unvalidated = [] }: LintInput): readonly Manifest[] =>
  manifests ?? [...applied.map(originalOf), ...unvalidated]
