/** Reads the objects of `show.records`. The cards of Pods and nodes need nothing here, because each frame has their records. */
import { controllerOf, type KubeObject } from '#engine/api/object.ts'
import type { DaemonSet, EndpointSlice, Pod, ReplicaSet } from '#engine/api/types.generated.ts'
import { readyPodsIn } from '#engine/cluster/acts/endpoints.ts'
import { storeOf, type World } from '#engine/cluster/world.ts'
import { revisionOf } from '#engine/controllers/deployment/deployment.ts'
import { listObjects } from '#engine/etcd/store.ts'
import { isPodActive, isPodReady } from '#engine/kinds/core/pod/pod-state.ts'
import { unique } from '#engine/std/lists.ts'
import type { RecordResource } from '../file/figure.ts'
import type { FrameActivity, FrameRecord, ReplicaSetAge } from '../protocol.ts'
import { toneOf, versionOf } from './details.ts'
import type { FigureRun } from './state.ts'

const objectsIn = (world: World, resource: string): readonly KubeObject[] =>
  listObjects(storeOf(world), resource, 'default').toSorted((a, b) =>
    (a.metadata.creationTimestamp ?? '').localeCompare(b.metadata.creationTimestamp ?? ''),
  )

/** A Deployment owns its Pods through ReplicaSets. */
function activePodsOf(world: World, workload: KubeObject): readonly Pod[] {
  const replicaSets = objectsIn(world, 'replicasets.apps').filter(
    (replicaSet) => controllerOf(replicaSet)?.uid === workload.metadata.uid,
  )
  const owners: readonly (string | undefined)[] = [workload, ...replicaSets].map(({ metadata }) => metadata.uid)
  return (objectsIn(world, 'pods') as readonly Pod[]).filter(
    (pod) => isPodActive(pod) && owners.includes(controllerOf(pod)?.uid),
  )
}

function workloadRecord(run: FigureRun, resource: string, workload: KubeObject): FrameRecord {
  const { kind, metadata } = workload
  const { spec } = workload as ReplicaSet
  const name = controllerOf(workload)?.name ?? metadata.name
  const template = { ...spec!.template, metadata: { ...spec!.template!.metadata, name } } as Pod
  const wanted = kind === 'DaemonSet' ? (workload as DaemonSet).status?.desiredNumberScheduled : spec!.replicas
  const pods = activePodsOf(run.history.world, workload)
  // Other details, such as the IP address, differ between the Pods of a workload.
  const hasColour = /^(version|label:)/.test(run.figure.show.colorBy)
  return {
    resource,
    kind,
    name: metadata.name,
    count: { wanted: wanted ?? 0, found: pods.length, ready: pods.filter(isPodReady).length },
    version: versionOf(template),
    pods: pods.map((pod) => pod.metadata.name),
    owner: controllerOf(workload)?.name,
    tone: hasColour ? toneOf(run, template) : undefined,
  }
}

function recordsOf(run: FigureRun, resource: RecordResource): readonly FrameRecord[] {
  const { world } = run.history
  if (resource === 'pods' || resource === 'nodes') return []
  if (resource !== 'endpointslices')
    return objectsIn(world, `${resource}.apps`).map((workload) => workloadRecord(run, resource, workload))
  // The slice of the Service `kubernetes` has no owner.
  return objectsIn(world, 'endpointslices.discovery.k8s.io')
    .filter((slice) => controllerOf(slice))
    .map((slice) => ({
      resource,
      kind: slice.kind,
      name: slice.metadata.name,
      owner: controllerOf(slice)!.name,
      port: (slice as EndpointSlice).ports?.[0]?.port,
      readyPods: readyPodsIn(slice).map((key) => key.replace('default/', '')),
    }))
}

export const frameRecords = (run: FigureRun): readonly FrameRecord[] =>
  run.figure.show.records.flat().flatMap((resource) => recordsOf(run, resource))

export function replicaSetAges(world: World): FrameActivity['replicaSetAges'] {
  const replicaSets = objectsIn(world, 'replicasets.apps')
  const owners = unique(replicaSets.map((one) => (controllerOf(one) ?? one.metadata).uid))
  if (owners.length > 1) return {}
  const ageOf = (replicaSet: KubeObject): ReplicaSetAge => {
    if (replicaSets.length === 1) return 'only'
    return replicaSets.some((other) => revisionOf(other) > revisionOf(replicaSet)) ? 'old' : 'new'
  }
  return Object.fromEntries(replicaSets.map((one) => [one.metadata.name, ageOf(one)]))
}
