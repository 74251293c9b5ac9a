/**
 * Decides which objects the map and the tables mark as unhealthy. It runs for every scene, so it reads only statuses and
 * latest Events. It names no cause: that is the job of the diagnosis, which is loaded when the user asks why.
 */

import { matchesSelector } from '#engine/api/selector.ts'
import type {
  Deployment,
  EndpointSlice,
  Event,
  Node,
  PersistentVolumeClaim,
  Pod,
  Service,
  StatefulSet,
} from '#engine/api/types.generated.ts'
import { JOB_TRACKING_FINALIZER } from '#engine/api/well-known-names.ts'
import { getObject, listObjects, objectsByIndex, type Store } from '#engine/etcd/store.ts'
import { eventsAbout } from './object-events.ts'

type Conditions = readonly { readonly type?: string | undefined; readonly status?: string | undefined }[] | undefined

export const hasCondition = (conditions: Conditions, wanted: string, wantedStatus = 'True'): boolean =>
  conditions?.some(({ type, status }) => type === wanted && status === wantedStatus) ?? false

export const NODE_PROBLEMS = ['MemoryPressure', 'DiskPressure', 'PIDPressure', 'NetworkUnavailable'] as const

export const isNodeUnhealthy = ({ status }: Node): boolean =>
  !hasCondition(status?.conditions, 'Ready') || NODE_PROBLEMS.some((type) => hasCondition(status?.conditions, type))

/** A Pod that is not ready and not failing is merely starting, unless it has restarted or has a warning. */
export const isStartStuck = (restarts: number, latest: Event | undefined): boolean =>
  restarts > 0 || latest?.type === 'Warning'

export function isDeletionStuck(store: Store, { metadata, spec }: Pod): boolean {
  if (metadata.finalizers?.some((finalizer) => finalizer !== JOB_TRACKING_FINALIZER)) return true
  const node = getObject(store, 'nodes', spec?.nodeName ?? '') as Node | undefined
  return node !== undefined && !hasCondition(node.status?.conditions, 'Ready')
}

export const hasFailedRollout = ({ status }: Deployment): boolean =>
  hasCondition(status?.conditions, 'ReplicaFailure') || hasCondition(status?.conditions, 'Progressing', 'False')

const CLAIM_PROGRESS = ['WaitForFirstConsumer', 'WaitForPodScheduled', 'Provisioning', 'ProvisioningSucceeded']

export function isClaimUnhealthy(store: Store, claim: PersistentVolumeClaim): boolean {
  if (claim.status?.phase !== 'Pending') return claim.status?.phase === 'Lost'
  const reason = eventsAbout(store, claim).at(-1)?.reason
  return reason !== undefined && !CLAIM_PROGRESS.includes(reason)
}

const SCALABLE = ['deployments.apps', 'statefulsets.apps'] as const

/** The namespace and the Pod labels of each workload that is scaled to zero. */
const stoppedWorkloads = (store: Store) =>
  SCALABLE.flatMap((resource) => listObjects(store, resource) as readonly (Deployment | StatefulSet)[])
    .filter(({ spec }) => spec?.replicas === 0)
    .map(({ metadata, spec }) => ({ namespace: metadata.namespace, labels: spec?.template?.metadata?.labels }))

/** A Service that selects Pods has no ready endpoint, although its Pods are neither starting nor scaled to zero. */
export function isServiceUnhealthy(store: Store, { metadata, spec }: Service, startingPods: readonly Pod[]): boolean {
  const matchLabels = spec?.selector ?? {}
  if (spec?.type === 'ExternalName' || Object.keys(matchLabels).length === 0) return false
  const key = `${metadata.namespace}/${metadata.name}`
  const slices = objectsByIndex(store, 'endpointslices.discovery.k8s.io', 'service', key) as readonly EndpointSlice[]
  // A slice has no ports if its Pods lack the named target port.
  const usable = spec?.ports?.length ? slices.filter(({ ports }) => ports?.length) : slices
  if (usable.some(({ endpoints }) => endpoints?.some(({ conditions }) => conditions?.ready))) return false
  const excused = [...startingPods.map((pod) => pod.metadata), ...stoppedWorkloads(store)]
  return !excused.some(
    ({ namespace, labels }) => namespace === metadata.namespace && matchesSelector({ matchLabels }, labels),
  )
}
