/**
 * Translates a diagnosis, which is about the objects in a simulated cluster, into a file and a line of the manifests.
 *
 * A diagnosis is a chain of links that leads from the symptom to the root cause, and each link may name an object and a field. If a link
 * names the Pod `web-5d8f7-x2x9k`, no file has that Pod, so this follows its owners to the Deployment `web`, and takes the manifest of
 * that.
 */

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

/**
 * Returns the manifest of the object that the link names. For a Pod, that is the manifest of its workload. A node, a
 * placeholder that kubefold has added, and an object that the cluster already had have none.
 */
export function manifestOfLink({ world, applied }: InstalledManifests, { object }: Link): Manifest | undefined {
  const stored = object && getObject(world.server.store, object.resource, keyFor(object.namespace, object.name))
  const owner = stored && topWorkloadOf(world, stored)
  return owner && applied.findLast((one) => one.object.metadata.uid === owner.metadata.uid)?.manifest
}

/**
 * The link nearest to the root cause whose object has a manifest. That is the root cause itself, unless the cluster has created its
 * object, as it does the ServiceAccount "default".
 */
export const lastLinkInManifests = (installed: InstalledManifests, chain: Chain): Link | undefined =>
  chain.findLast((link) => manifestOfLink(installed, link))

/** Where a finding about the chain points: the field of `lastLinkInManifests`. */
export function placeOfChain(installed: InstalledManifests, chain: Chain): Place | undefined {
  const link = lastLinkInManifests(installed, chain)
  return link && locationIn(manifestOfLink(installed, link)!, link.field).place
}
