/** Finds the objects and the field of a diagnosis in the manifests. */

import { keyFor } from '../../../api/object.ts'
import type { World } from '../../../cluster/world.ts'
import type { Chain, Link } from '../../../diagnosis/model/chain.ts'
import { topWorkloadOf } from '../../../diagnosis/model/pod-owner.ts'
import { getObject } from '../../../etcd/store.ts'
import type { Place } from '../../model/findings/finding.ts'
import type { AppliedManifest } from '../../model/objects/applied-manifest.ts'
import { locationIn } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'

export interface InstalledManifests {
  readonly world: World
  readonly applied: readonly AppliedManifest[]
}

/** A Pod has the manifest of its workload. A node, a placeholder and an object that the cluster already had have none. */
export function manifestOfLink({ world, applied }: InstalledManifests, { object }: Link): Manifest | undefined {
  const stored = object && getObject(world.server.store, object.resource, keyFor(object.namespace, object.name))
  const owner = stored && topWorkloadOf(world, stored)
  return owner && applied.findLast((one) => one.object.metadata.uid === owner.metadata.uid)?.manifest
}

/** The root, unless that is an object that the cluster creates, such as the ServiceAccount "default". */
export const lastLinkInManifests = (installed: InstalledManifests, chain: Chain): Link | undefined =>
  chain.findLast((link) => manifestOfLink(installed, link))

/** The place of the root, or else of the last link that lies in the manifests. */
export function placeOfChain(installed: InstalledManifests, chain: Chain): Place | undefined {
  const link = lastLinkInManifests(installed, chain)
  return link && locationIn(manifestOfLink(installed, link)!, link.field).place
}
