/** Lists what must be read from a real cluster to check some applications against it. All names come from untrusted manifests. */

import { isByName } from '../../../links/edge.ts'
import { distinctBy, uniqueSorted } from '../../../std/lists.ts'
import type { Application } from '../../model/applications/application.ts'
import { builtInKindOf, groupOf, kindOf, nameOf, namespaceOf } from '../../model/objects/identity.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { Secrets } from '../../model/objects/secrets.ts'
import { isManagedBy } from '../dump/ownership.ts'
import { requiredObjectsOf } from '../files/links.ts'
import type { ObjectReference } from '../references/edge.ts'
import { edgesOf } from '../references/edges.ts'
import { requestsServiceAddress } from './held-addresses.ts'

/** `namespace` is ignored if the kind has none. */
export interface NamedObject extends ObjectReference {
  /** Set if a manifest defines the object, and does not only refer to it. */
  readonly apiVersion?: string
}

export interface SnapshotNeeds {
  /** The namespaces that the applications deploy to. */
  readonly namespaces: readonly string[]
  readonly objects: readonly NamedObject[]
  /** Words in the manifests that may be the namespace in the host name of a Service. */
  readonly calledNamespaces: readonly string[]
  /** A manifest asks for a node port or a cluster IP, which a Service of any namespace may have. */
  readonly requestsServiceAddress: boolean
  /** Whether Helm, Flux or Argo CD has deployed a live object for one of the applications, and may now delete it. */
  readonly isManaged: (live: Manifest) => boolean
  /** The secrets of the input. The cluster may have copies of them, also if its Secrets cannot be read. */
  readonly secrets: Secrets
}

export const namespacesOf = (manifests: readonly Manifest[]): readonly string[] =>
  uniqueSorted(manifests.filter((one) => builtInKindOf(one)?.namespaced).map(namespaceOf))

const definedObject = (manifest: Manifest): NamedObject => ({
  apiVersion: String(manifest.object.apiVersion),
  group: groupOf(manifest),
  kind: kindOf(manifest),
  namespace: namespaceOf(manifest),
  name: nameOf(manifest) ?? '',
})

export const referencedObjectsOf = (manifests: readonly Manifest[]): readonly ObjectReference[] =>
  manifests
    .flatMap(edgesOf)
    .filter(isByName)
    .map(({ target }) => target)

export function snapshotNeedsOf(applications: readonly Application[], secrets: Secrets): SnapshotNeeds {
  const manifests = applications.flatMap((application) => application.manifests)
  const named: readonly NamedObject[] = [...manifests.map(definedObject), ...referencedObjectsOf(manifests)]
  const { hints } = requiredObjectsOf(manifests.map(({ object }) => object))
  return {
    namespaces: namespacesOf(manifests),
    objects: distinctBy(named, ({ group = '', kind, namespace, name }) => `${group} ${kind} ${namespace}/${name}`),
    calledNamespaces: uniqueSorted([...hints].flatMap((key) => /^Service ([^/]+)\//.exec(key)?.[1] ?? [])),
    requestsServiceAddress: requestsServiceAddress(indexManifests(manifests)),
    isManaged: (live) => applications.some((application) => isManagedBy(application, live)),
    secrets,
  }
}
