/** What is known about which objects a cluster has, apart from their contents. It is plain data. */

import type { Place } from '../findings/finding.ts'

/** An object by its kind, without the group. `namespace` is absent if the kind has none, or if any namespace is meant. */
export interface ObjectName {
  readonly kind: string
  readonly namespace?: string
  readonly name: string
}

/** The answers of a live cluster. A kind or a name that it does not mention was not read, and may exist. */
export interface ClusterListing {
  /** The cluster as a message names it, such as `the cluster of context "prod"`. */
  readonly source: string
  /** The lists that were read to their end. One without `namespace` covers the whole cluster. */
  readonly completeLists: readonly Omit<ObjectName, 'name'>[]
  /** The objects that exist, and whose contents are not in `Environment.existing`. */
  readonly present: readonly ObjectName[]
  /** The objects that were asked for by name and not found. */
  readonly absent: readonly ObjectName[]
}

/** An object that a command of the repository creates, such as `kubectl create configmap`. Its contents are not known. */
export interface PipelineObject extends ObjectName {
  readonly place: Place
}

/** What is known about the objects that the input does not define. `load/absence/presence.ts` answers questions about it. */
export interface KnownPresence {
  /** The user has said what the cluster has, in either of the next two ways. `isListedAsAbsent` says what is then missing. */
  readonly isClosed?: boolean | undefined
  /** `--self-contained`: the files are everything that is deployed to an ordinary new cluster. */
  readonly isSelfContained?: boolean | undefined
  /** `cluster.existing` lists what the cluster has, including what it came with. */
  readonly isDescribed?: boolean | undefined
  /** The Config makes every missing object an error, so it lists its StorageClasses even if there are none. */
  readonly listsStorageClasses?: boolean | undefined
  /** On a new cluster, these are created when the application is installed. They are not `stated`, so a misspelt one is still reported. */
  readonly installNamespaces?: readonly string[] | undefined
  /** The patterns of `cluster.assume`, and the Namespaces of the objects that are known to exist. */
  readonly stated?: readonly ObjectName[] | undefined
  readonly listing?: ClusterListing | undefined
  readonly createdByPipeline?: readonly PipelineObject[] | undefined
}
