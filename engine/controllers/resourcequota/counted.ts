/** What quotas count. It stands alone, so that whoever only waits for such objects need not load how they are counted. */
import type { ResourceName } from '../../api/object.ts'
import { EXISTENCE, PHASE } from '../../client/aspects.ts'

export const COUNTED: readonly ResourceName[] = [
  'configmaps',
  'cronjobs.batch',
  'deployments.apps',
  'ingresses.networking.k8s.io',
  'jobs.batch',
  'persistentvolumeclaims',
  'pods',
  'replicasets.apps',
  'replicationcontrollers',
  'secrets',
  'services',
  'statefulsets.apps',
]

/** What is gone gives back what it took, and so does a Pod that has ended. */
export const GIVING_BACK = Object.fromEntries(COUNTED.map((resource) => [resource, EXISTENCE | PHASE]))
