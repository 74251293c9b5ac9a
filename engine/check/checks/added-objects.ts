/**
 * Finds the objects that kubefold put into the cluster of a Check without being asked: add-ons that the manifests need,
 * and placeholders for objects that they lack. Conditions do not list them.
 */

import { keyFor } from '../../api/object.ts'
import { resourceNameOf } from '../../api/schema-table.ts'
import { ADD_ONS, addOnLocation } from '../../cluster/presets/add-ons.ts'
import { LAPTOP_ADD_ONS } from '../../cluster/presets/laptop-add-ons.ts'
import type { World } from '../../cluster/world.ts'
import type { AddedObjects } from '../../conditions/functions/objects.ts'
import { kindSlashName, lineageOf } from '../../conditions/functions/objects.ts'
import { getObject, listObjects } from '../../etcd/store.ts'
import { sortedKeys } from '../../std/sorted.ts'
import type { DeployedCluster } from '../deploy/cluster/deploy.ts'
import { readManifests } from '../load/files/read-manifests.ts'
import { builtInKindOf, isBuiltIn, nameOf, namespaceOf, objectIdOf } from '../model/objects/identity.ts'
import type { Manifest } from '../model/objects/manifest.ts'

function manifestsOfAddOn(name: string): readonly Manifest[] {
  const path = addOnLocation(name)
  return readManifests(ADD_ONS[path]!, path).manifests
}

function systemObjectsOf(world: World, own: readonly Manifest[]): ReadonlySet<string> {
  const { store } = world.server
  const ownNames = new Set(
    own
      .filter((manifest) => namespaceOf(manifest) === 'kube-system')
      .map((manifest) => kindSlashName(String(manifest.object.kind), nameOf(manifest)!)),
  )
  const lineages = sortedKeys(store.collections)
    .flatMap((resource) => listObjects(store, resource, 'kube-system'))
    .map((object) => lineageOf(world, object))
  return new Set(lineages.filter((lineage) => !lineage.some((name) => ownNames.has(name))).map(([name]) => name!))
}

/** `given` are the user's manifests, which stay visible even if an add-on has the same object. */
export function addedObjectsIn(
  world: World,
  given: readonly Manifest[],
  addOns: readonly Manifest[],
  placeholders: readonly Manifest[] = [],
): AddedObjects {
  const givenIds = new Set(given.map(objectIdOf))
  const isAdded = (manifest: Manifest): boolean => !givenIds.has(objectIdOf(manifest))
  const ofAddOns = addOns.filter(isAdded)
  const namespaces = ofAddOns
    .flatMap((manifest) => (isBuiltIn(manifest, 'Namespace') ? nameOf(manifest)! : []))
    .filter((name) => getObject(world.server.store, 'namespaces', name))
    .filter((name) => !given.some((manifest) => namespaceOf(manifest) === name))
  const stored = [...ofAddOns, ...placeholders.filter(isAdded)].flatMap((manifest) => {
    const served = builtInKindOf(manifest)
    if (!served) return []
    const key = keyFor(served.namespaced ? namespaceOf(manifest) : undefined, nameOf(manifest)!)
    return getObject(world.server.store, resourceNameOf(served), key) ?? []
  })
  return {
    namespaces,
    system: systemObjectsOf(world, given),
    versions: new Map(stored.map(({ metadata }) => [metadata.uid, metadata.resourceVersion])),
  }
}

export function addedObjectsOf({ world, setup, inferredAddOns }: DeployedCluster): AddedObjects {
  const ofPreset = world.isLaptop ? readManifests(LAPTOP_ADD_ONS, 'add-ons.yaml').manifests : []
  const addOns = [...inferredAddOns.flatMap(manifestsOfAddOn), ...ofPreset]
  return addedObjectsIn(world, setup.knownObjects.manifests, addOns, setup.placeholders)
}
