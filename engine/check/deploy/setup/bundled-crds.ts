/**
 * Adds the CRDs that kubefold ships (Gateway API and volume snapshots) to the simulated cluster, if the input uses their kinds and lacks
 * the CRDs. The results are added to the `ClusterSetup`.
 */
import type { JsonObject } from '../../../std/json-value.ts'
import { BUNDLES, bundleOf } from '../../load/crds/bundled-crds.ts'
import type { ClusterSetup } from '../../model/applications/cluster-setup.ts'
import { crdSpecOf } from '../../model/objects/as-written.ts'
import { groupOf, kindOf, nameOf } from '../../model/objects/identity.ts'
import { addAssumption, addPlaceholder } from './planning.ts'

const definesKind = (definition: JsonObject, kind: string): boolean => crdSpecOf(definition).names?.kind === kind

const BUNDLED_CRD_ASSUMPTION =
  "These CRDs are not in the input. Custom resources were validated against kubefold's copy (standard channel)."

/** @param isInCluster Whether the cluster has the CRD before anything is applied. */
export function planBundledCrds(setup: ClusterSetup, isInCluster: (name: string) => boolean): void {
  const added = new Set<string>()
  for (const manifest of setup.knownObjects.manifests.filter((one) => BUNDLES.has(groupOf(one)))) {
    const definition = bundleOf(groupOf(manifest)).find(({ object }) => definesKind(object, kindOf(manifest)))
    const name = definition && nameOf(definition)
    if (!name || added.has(name) || isInCluster(name) || setup.knownObjects.find('CustomResourceDefinition', '', name))
      continue
    added.add(name)
    addPlaceholder(setup, definition.object, manifest, ['kind'])
    addAssumption(setup, manifest, ['kind'], {
      topic: 'custom-resources',
      subject: name,
      message: BUNDLED_CRD_ASSUMPTION,
    })
  }
}
