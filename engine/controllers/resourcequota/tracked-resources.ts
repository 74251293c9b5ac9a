/** The resources that the ResourceQuota controller watches. */
import type { ResourceName } from '../../api/object.ts'
import { EXISTENCE, PHASE } from '../../client/change-mask.ts'

export const QUOTA_RESOURCES: readonly ResourceName[] = [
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

/** Quota is replenished when an object is deleted or a Pod becomes terminal. */
export const REPLENISHMENT_PREDICATES = Object.fromEntries(
  QUOTA_RESOURCES.map((resource) => [resource, EXISTENCE | PHASE]),
)
