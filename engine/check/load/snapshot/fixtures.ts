/** Builds snapshots for the tests of this folder. */
import type { ClusterSnapshot } from '../../model/applications/cluster-snapshot.ts'

/** A cluster of which nothing was read, apart from `fields`. */
export const snapshotWith = (fields: Partial<ClusterSnapshot> = {}): ClusterSnapshot => ({
  context: 'prod',
  namespace: 'default',
  version: 'v1.34.0',
  apis: [],
  nodes: [],
  countedNamespaces: [],
  workloads: [],
  releases: [],
  objects: [],
  unread: [],
  completeLists: [],
  present: [],
  absent: [],
  ...fields,
})
