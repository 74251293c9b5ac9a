/** Builds snapshots for the tests of this folder. A snapshot holds what `kubefold check --context` has read from a real cluster. */
import type { ClusterSnapshot } from '../../model/applications/cluster-snapshot.ts'

/** Returns a snapshot whose lists are all empty, apart from those that `fields` gives, such as `objects`. */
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
