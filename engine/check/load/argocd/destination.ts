/** What is known about the destination of an Application: its cluster, its Namespace, and which kinds are namespaced there. */
import { CLUSTER_SCOPED_KINDS } from '../../knowledge/cluster-scoped-kinds.ts'
import { crdSpecOf } from '../../model/objects/as-written.ts'
import { builtInKindOf, groupOf, kindOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { incrementalScan } from '../gitops/incremental-scan.ts'
import { IN_CLUSTER, type RenderScope } from '../gitops/tool.ts'
import { crdDefinesKindOf } from '../steps/helm-new-kinds.ts'
import { LOCAL_SERVER, registeredClusters } from './clusters.ts'
import { isUnresolved, type LocatedField, locatedManifest, textItemsAt, textOrEmptyAt } from './field.ts'

/** A field is undefined if only the Secret of the cluster has it, and the input lacks that or hides its value. */
export interface DestinationCluster {
  readonly name: string | undefined
  readonly server: string | undefined
  /** The project to which the cluster is scoped, or empty. */
  readonly project: string | undefined
}

export function destinationCluster(scope: RenderScope, application: LocatedField): DestinationCluster {
  const name = textOrEmptyAt(application, 'spec', 'destination', 'name')
  const server = textOrEmptyAt(application, 'spec', 'destination', 'server').replace(/\/$/, '')
  const clusters = [...registeredClusters(scope), { name: IN_CLUSTER, server: LOCAL_SERVER, project: '' }]
  const known = clusters.find((cluster) => (name ? cluster.name === name : cluster.server === server))
  if (!known) return { name: name || undefined, server: server || undefined, project: undefined }
  const resolved = (text: string): string | undefined => (isUnresolved(text) ? undefined : text)
  return { name: resolved(known.name), server: resolved(known.server), project: resolved(known.project) }
}

export const destinationNamespace = (application: LocatedField): string =>
  textOrEmptyAt(application, 'spec', 'destination', 'namespace')

/** The namespace that the Application itself is in exists before any sync. */
export const deploysToOwnNamespace = (application: LocatedField): boolean =>
  destinationNamespace(application) === (textOrEmptyAt(application, 'metadata', 'namespace') || 'argocd')

const createsNamespace = (application: LocatedField): boolean =>
  textItemsAt(application, 'spec', 'syncPolicy', 'syncOptions').includes('CreateNamespace=true')

/** The namespaces for which one of the Applications has `CreateNamespace=true`. */
export const namespacesCreatedBy: (applications: readonly Manifest[]) => readonly string[] = incrementalScan(
  (manifest) => {
    const application = locatedManifest(manifest)
    return createsNamespace(application) ? destinationNamespace(application) : undefined
  },
)

/** The namespace of the destination, unless it must exist already or some Application has `CreateNamespace=true` for it. */
export function uncreatedNamespaceOf(scope: RenderScope, application: LocatedField): string | undefined {
  const namespace = destinationNamespace(application)
  if (deploysToOwnNamespace(application) || createsNamespace(application)) return undefined
  return scope.deployed.argoCreatesNamespace(namespace) ? undefined : namespace
}

const ARGOCD_KINDS = ['Application', 'ApplicationSet', 'AppProject']

/** Undefined for a custom resource that is not well known, and whose CRD the input does not deploy. */
export function isNamespacedKind(scope: RenderScope, manifest: Manifest): boolean | undefined {
  const builtIn = builtInKindOf(manifest)
  if (builtIn) return builtIn.namespaced
  if (groupOf(manifest) === 'argoproj.io' && ARGOCD_KINDS.includes(kindOf(manifest))) return true
  if (CLUSTER_SCOPED_KINDS.some(({ group, kind }) => group === groupOf(manifest) && kind === kindOf(manifest)))
    return false
  const definition = scope.deployed.ofKind('CustomResourceDefinition').find((crd) => crdDefinesKindOf(crd, manifest))
  return definition && crdSpecOf(definition.object).scope !== 'Cluster'
}
