/**
 * Sends the rendered objects of a candidate to a simulated API server. Each distinct object is sent once, and later
 * candidates reuse the result and the stored object. A `History` is a simulated cluster with the record of what was
 * done to it. Placeholders stand in for objects that the chart refers to and does not create.
 */

import { keyFor } from '../../../api/object.ts'
import { resourceNameOf } from '../../../api/schema-table.ts'
import { indexRules } from '../../../apiserver/indexes.ts'
import type { History } from '../../../cluster/history.ts'
import { getObject, put } from '../../../etcd/store.ts'
import { boundedCache, weakCache } from '../../../std/cache.ts'
import {
  type ApplySession,
  applyManifests,
  applyOne,
  createMissingNamespaces,
  newSession,
  send,
} from '../../deploy/apply/apply.ts'
import { withWebhooksForInstallation } from '../../deploy/setup/webhooks.ts'
import { BUNDLED_GROUPS } from '../../load/crds/bundled-crds.ts'
import { definedGroupOf } from '../../load/crds/crd-index.ts'
import type { ClusterSetup } from '../../model/applications/cluster-setup.ts'
import { isBuiltIn, nameOf, namespaceOf } from '../../model/objects/identity.ts'
import { isCrd } from '../../model/objects/kinds.ts'
import type { Manifest } from '../../model/objects/manifest.ts'

export type AdmissionResult = Pick<ApplySession, 'history' | 'applied' | 'unvalidated' | 'findings'>

/**
 * Whether admission of the object depends on other objects: a Service needs free ports and addresses, and a Pod needs
 * its ServiceAccount.
 */
const dependsOnOthers = (manifest: Manifest): boolean => isBuiltIn(manifest, 'Service') || isBuiltIn(manifest, 'Pod')

/** The cluster gets only the CRDs of the APIs that kubefold models. The others are slow to install, and the lints do not need them. */
const isModelledDefinition = (manifest: Manifest): boolean =>
  isCrd(manifest) && BUNDLED_GROUPS.includes(definedGroupOf(manifest))

/** Copies an object that was admitted earlier into the store of this cluster, where the lints find it. */
function withStored(history: History, { history: source, applied }: AdmissionResult): History {
  const [admitted] = applied
  // `clusterFor` has already installed the modelled CRDs.
  if (!admitted || isModelledDefinition(admitted.manifest)) return history
  const { world } = history
  const resource = resourceNameOf(admitted.served)
  const key = keyFor(admitted.object.metadata.namespace, admitted.object.metadata.name)
  const stored = getObject(source.world.server.store, resource, key)
  if (!stored) return history
  const [store] = put(world.server.store, indexRules, resource, key, stored)
  return { ...history, world: { ...world, server: { ...world.server, store } } }
}

/**
 * The API server creates the default objects of these resources at the first request. Listing them once avoids
 * repeating that for each object.
 */
const BOOTSTRAPPED_PATHS = [
  ...['clusterroles', 'clusterrolebindings', 'roles', 'rolebindings'].map(
    (name) => `/apis/rbac.authorization.k8s.io/v1/${name}`,
  ),
  ...['configmaps', 'serviceaccounts'].map((name) => `/api/v1/${name}`),
]

const MAX_CLUSTERS = 32

/**
 * Returns a function that admits the manifests of one render.
 *
 * @param start A cluster without nodes, with what exists before the chart is installed.
 */
export function admissionOf(start: History): (manifests: readonly Manifest[], setup: ClusterSetup) => AdmissionResult {
  const clusters = boundedCache<string, History>(MAX_CLUSTERS)
  const resultCache = weakCache<Manifest, AdmissionResult>()
  /** A cluster that has the namespaces and the CRDs of the manifests. */
  const clusterFor = (manifests: readonly Manifest[]): History => {
    const definitions = manifests.filter(isModelledDefinition)
    const key = [...new Set([...manifests.map(namespaceOf), ...definitions.map(nameOf)])].sort().join()
    const known = clusters.get(key)
    if (known) return known
    const session = newSession(start, {})
    createMissingNamespaces(session, manifests)
    for (const path of BOOTSTRAPPED_PATHS) send(session, 'GET', `${path}?limit=1`)
    const { history } = applyManifests(session.history, definitions)
    clusters.set(key, history)
    return history
  }
  return (manifests, setup) => {
    const { placeholders, substitutes, ignoresUnknownFields } = setup
    const options = { substitutes, ignoresUnknownFields, assumedGroups: BUNDLED_GROUPS }
    const cluster = clusterFor([...placeholders, ...manifests])
    const admitCached = (manifest: Manifest): AdmissionResult => {
      const known = resultCache.get(manifest)
      if (known) return known
      const session = newSession(cluster, options)
      applyOne(session, manifest)
      resultCache.set(manifest, session)
      return session
    }
    const assumed = placeholders
      .filter((manifest) => !isCrd(manifest) && !isBuiltIn(manifest, 'Namespace'))
      .map(admitCached)
    const independent = manifests.filter((manifest) => !dependsOnOthers(manifest)).map(admitCached)
    const populated = [...assumed, ...independent].reduce(withStored, cluster)
    const last = newSession(withWebhooksForInstallation(populated, setup), options)
    for (const manifest of manifests.filter(dependsOnOthers)) applyOne(last, manifest)
    const all = [...independent, last]
    return {
      history: last.history,
      applied: all.flatMap(({ applied }) => applied),
      unvalidated: all.flatMap(({ unvalidated }) => unvalidated),
      findings: all.flatMap(({ findings }) => findings),
    }
  }
}
