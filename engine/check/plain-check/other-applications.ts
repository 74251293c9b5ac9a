/**
 * Decides which objects of the other applications each application may refer to. An application's `neighbours` are the objects that may
 * share its cluster: those of its peers or, without an environment, possibly those of the whole repository.
 */

import { selectorOf } from '../../api/selector.ts'
import type { NetworkPolicy } from '../../api/types.generated.ts'
import { lazy } from '../../std/cache.ts'
import type { ApplicationOptions } from '../deploy/cluster/installation.ts'
import { peerFinder, type SameClusterApplications } from '../load/environments.ts'
import { type ClusterQueries, queriesOf } from '../load/references/cluster-queries.ts'
import type { Application } from '../model/applications/application.ts'
import { indexManifests } from '../model/objects/inventory.ts'
import type { Manifest } from '../model/objects/manifest.ts'
import { complementFinder } from './complementary-environments.ts'

export type OtherApplicationsContext = Pick<
  ApplicationOptions,
  'peers' | 'neighbours' | 'namespacePolicies' | 'storageClasses' | 'complements'
>

/** The policies that set a namespace up for others: they select all its Pods, or their application has no workloads there. */
function namespacePoliciesOf({ manifests, environment }: Application): readonly Manifest[] {
  if (environment || !manifests.some(({ object }) => object.kind === 'NetworkPolicy')) return []
  const { all, selected } = indexManifests(manifests)
  return all<NetworkPolicy>('NetworkPolicy')
    .filter(({ namespace }) => namespace !== 'default')
    .filter(
      ({ namespace, object }) =>
        selectorOf(object.spec?.podSelector ?? {})?.length === 0 || selected(namespace, {}).length === 0,
    )
    .map(({ manifest }) => manifest)
}

const storageClassesOf = ({ manifests, environment }: Application): readonly Manifest[] =>
  environment ? [] : manifests.filter(({ object }) => object.kind === 'StorageClass')

/**
 * A folder of plain manifests may be only a part of what is deployed, so it may use objects of the other applications.
 * A chart or a kustomization lists its own contents. What Flux or Argo CD deploys uses the objects of its environment.
 */
export function otherApplicationsFinder(
  applications: readonly Application[],
): (application: Application) => OtherApplicationsContext {
  const isSplit =
    applications.length > 1 && applications.some(({ type, deployedBy }) => type === 'manifests' || deployedBy)
  // What a chart renders with its values for CI is never deployed.
  const deployed = applications.filter(({ ciValues }) => !ciValues)
  const everything = lazy(() => queriesOf(indexManifests(deployed.flatMap(({ manifests }) => manifests))))
  const policies = lazy(() => queriesOf(indexManifests(deployed.flatMap(namespacePoliciesOf))))
  const classes = lazy(() => queriesOf(indexManifests(deployed.flatMap(storageClassesOf))))
  const peersOf = peerFinder(applications)
  const complementsOf = complementFinder(deployed)
  return (application) => {
    const peers = peersOf(application)
    if (application.environment)
      return { peers, neighbours: peers?.inventory, complements: complementsOf(application.environment) }
    const isPart = application.type === 'manifests' || application.deployedBy !== undefined
    return {
      peers,
      neighbours: isPart && isSplit ? everything() : undefined,
      namespacePolicies: policies(),
      storageClasses: classes(),
    }
  }
}

/** An `OtherApplicationsContext` as flat objects that have only functions, so that the calls of each can be recorded. */
export interface OtherApplicationsInputs {
  readonly peers: Omit<SameClusterApplications, 'inventory'> | undefined
  readonly peerObjects: ClusterQueries | undefined
  readonly neighbours: ClusterQueries | undefined
  readonly namespacePolicies: ClusterQueries | undefined
  readonly storageClasses: ClusterQueries | undefined
  readonly complements: ClusterQueries | undefined
}

const withoutInventory = ({ inventory: _, ...functions }: SameClusterApplications) => functions

export function inputsOfContext(context: OtherApplicationsContext): OtherApplicationsInputs {
  const { peers, neighbours, namespacePolicies, storageClasses, complements } = context
  return {
    peers: peers && withoutInventory(peers),
    peerObjects: peers?.inventory,
    neighbours,
    namespacePolicies,
    storageClasses,
    complements,
  }
}

export function contextOfInputs({ peers, peerObjects, ...others }: OtherApplicationsInputs): OtherApplicationsContext {
  return { ...others, peers: peers && peerObjects && { ...peers, inventory: peerObjects } }
}
