/** Cluster-wide invariants and liveness properties, and the list of all built-in properties. */

import type { KubeObject } from '../api/object.ts'
import { storeOf } from '../cluster/world.ts'
import { getObject, listObjects } from '../etcd/store.ts'
import { eachStep, eventually, type Property, sometimes } from '../search/property.ts'
import { minutes } from '../std/time.ts'
import { containerStartProperties } from './container-start.ts'
import { containerStopProperties } from './container-stop.ts'
import { cronJobProperties } from './cronjob.ts'
import { daemonSetProperties } from './daemonset.ts'
import { daemonSetRolloutProperties } from './daemonset-rollout.ts'
import { deploymentProperties } from './deployment.ts'
import { deploymentRolloutProperties } from './deployment-rollout.ts'
import { endpointSliceProperties } from './endpointslice.ts'
import { garbageCollectionProperties } from './garbage-collection.ts'
import { autoscalerProperties } from './horizontalpodautoscaler.ts'
import { jobProperties } from './job.ts'
import { networkPolicyProperties } from './networkpolicy.ts'
import { machineProperties } from './node.ts'
import { persistentVolumeProperties } from './persistentvolume.ts'
import { podProperties } from './pod.ts'
import { podDisruptionBudgetProperties } from './poddisruptionbudget.ts'
import { hasNodes } from './preconditions.ts'
import { preemptionProperties } from './preemption.ts'
import { replicaSetProperties } from './replicaset.ts'
import { resourceQuotaProperties } from './resourcequota.ts'
import { schedulingProperties } from './scheduling.ts'
import { serviceProperties } from './service.ts'
import { statefulSetProperties } from './statefulset.ts'

type WithStatus = {
  readonly status?: { readonly conditions?: readonly { readonly type: string; readonly status: string }[] }
}

const isNotReady = (node: KubeObject | undefined): boolean =>
  (node as WithStatus | undefined)?.status?.conditions?.some(
    ({ type, status }) => type === 'Ready' && status !== 'True',
  ) ?? false

const clusterProperties: readonly Property[] = [
  eachStep('each write has the revision after the one before', {
    because: 'watches resume from a revision, so a gap would be a lost event',
    exercised: ({ after }) => after !== undefined,
    check: ({ revision, after }) =>
      after && after.metadata.resourceVersion !== String(revision)
        ? `it was written at revision ${revision} but has resourceVersion ${after.metadata.resourceVersion}`
        : undefined,
  }),
  eachStep('an object keeps its uid, its name and its time of creation', {
    because: 'clients must be able to distinguish an object from a recreated one with the same name',
    exercised: ({ before, after }) => before !== undefined && after !== undefined,
    check: ({ before, after }) =>
      before &&
      after &&
      (before.metadata.uid !== after.metadata.uid ||
        before.metadata.creationTimestamp !== after.metadata.creationTimestamp)
        ? `uid ${before.metadata.uid} became ${after.metadata.uid}`
        : undefined,
  }),
  eachStep('metadata.generation never decreases', {
    because: 'observedGeneration is compared with it',
    exercised: ({ before, after }) => after !== undefined && (before?.metadata.generation ?? 0) > 0,
    check: ({ before, after }) =>
      before && after && (after.metadata.generation ?? 0) < (before.metadata.generation ?? 0)
        ? `it was ${before.metadata.generation} and is ${after.metadata.generation}`
        : undefined,
  }),
  eachStep('a deletionTimestamp is never removed', {
    because: 'finalizers may already have run, and cleanup cannot be undone',
    exercised: ({ before, after }) => after !== undefined && before?.metadata.deletionTimestamp !== undefined,
    check: ({ before, after }) =>
      after && before?.metadata.deletionTimestamp !== undefined && after.metadata.deletionTimestamp === undefined
        ? 'its deletionTimestamp is gone'
        : undefined,
  }),
  eachStep('no object is created in a namespace that does not exist', {
    because: 'the namespace controller would never delete it',
    exercised: ({ before, after }) => !before && after?.metadata.namespace !== undefined,
    check: ({ before, after }, world) => {
      const namespace = !before && after?.metadata.namespace
      return namespace && !getObject(storeOf(world), 'namespaces', namespace)
        ? `there is no namespace ${namespace}`
        : undefined
    },
  }),
  eventually('every running node is Ready', {
    because: 'its kubelet renews its lease again, and the taints go',
    appliesTo: hasNodes,
    within: minutes(8),
    of: 'nodes',
    exercised: ({ after }) => isNotReady(after),
    check: (world) =>
      listObjects(storeOf(world), 'nodes')
        .filter(
          (node) =>
            !(node as WithStatus).status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True'),
        )
        .map((node) => ({ object: `Node ${node.metadata.name}`, message: 'it is not Ready' })),
  }),
  eventually('no namespace stays Terminating', {
    because: 'its finalizer is removed once its contents are deleted',
    within: minutes(8),
    of: 'namespaces',
    exercised: ({ after }) => after?.metadata.deletionTimestamp !== undefined,
    check: (world) =>
      listObjects(storeOf(world), 'namespaces')
        .filter((namespace) => namespace.metadata.deletionTimestamp !== undefined)
        .map((namespace) => ({ object: `Namespace ${namespace.metadata.name}`, message: 'it is still Terminating' })),
  }),
  sometimes('a node was not ready', {
    because: 'the search must cover node failures',
    appliesTo: hasNodes,
    of: 'nodes',
    isReached: ({ after }) => isNotReady(after),
  }),
]

export const PROPERTIES: readonly Property[] = [
  ...clusterProperties,
  ...machineProperties,
  ...podProperties,
  ...serviceProperties,
  ...persistentVolumeProperties,
  ...replicaSetProperties,
  ...daemonSetProperties,
  ...statefulSetProperties,
  ...jobProperties,
  ...podDisruptionBudgetProperties,
  ...deploymentProperties,
  ...endpointSliceProperties,
  ...cronJobProperties,
  ...autoscalerProperties,
  ...resourceQuotaProperties,
  ...networkPolicyProperties,
  ...preemptionProperties,
  ...garbageCollectionProperties,
  ...deploymentRolloutProperties,
  ...daemonSetRolloutProperties,
  ...schedulingProperties,
  ...containerStartProperties,
  ...containerStopProperties,
]
