/**
 * Turns a snapshot into the base of a change: the live versions of the objects that the applications define.
 *
 * The manifests are applied on top of the live objects. So they fail if they ask for a node port, cluster IP or host
 * port that is taken, or put an object into a namespace that is being deleted. Objects without a namespace go to that
 * of the context.
 *
 * A field that someone else has set, as with `kubectl set env`, is merged in for validation, and can make a server-side
 * apply conflict. The simulated Pods run without it. Telling such fields from the manifest's needs `managedFields` or
 * `last-applied-configuration`, and Helm 3 leaves neither.
 */
import { type JsonObject, jsonAtPath, withJsonAtPath } from '../../../std/json-value.ts'
import { type ClusterSnapshot, clusterNameOf } from '../../model/applications/cluster-snapshot.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { DumpBase } from '../../model/results/base.ts'
import type { LiveSource } from '../dump/assign.ts'
import { withObject } from '../files/positions.ts'
import { knowledgeIn, liveObjectsOf, objectNameOf } from './live-objects.ts'
import { withValuesFilledIn } from './redact.ts'

/** It has no objects of its own, because those of the snapshot still have their masks. */
export const baseOfSnapshot = (snapshot: ClusterSnapshot): DumpBase => ({
  info: { type: 'cluster', name: clusterNameOf(snapshot) },
  dump: [],
})

/** The finalizers that an old snapshot has lost are taken to be those of the manifest. */
function withFinalizers(
  live: JsonObject,
  next: JsonObject | undefined,
  { lacksFinalizers }: ClusterSnapshot,
): JsonObject {
  const path = ['metadata', 'finalizers']
  const finalizers = jsonAtPath(next, ...path)
  return lacksFinalizers && finalizers ? (withJsonAtPath(live, path, finalizers) as JsonObject) : live
}

export const liveSourceOf = (snapshot: ClusterSnapshot): LiveSource => ({
  objects: liveObjectsOf(snapshot),
  releases: [],
  wouldShow: (manifest) => knowledgeIn(snapshot)(objectNameOf(manifest)) === 'read',
  withValues: (live: Manifest, next) =>
    withObject(live, withFinalizers(withValuesFilledIn(live.object, next?.object), next?.object, snapshot)),
  whenNotShown: 'These objects were not read from the cluster, and were assumed to exist unchanged.',
  whenFieldsUnknown:
    'The cluster does not record which fields of these objects were applied, so kubefold guessed which ones it set itself.',
})
