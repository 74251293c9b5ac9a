/** Answers the map's query for the objects of the cluster. It reads statuses and Events, and sends no request. */

import { type KubeObject, keyOf } from '#engine/api/object.ts'
import { podTemplatePathOf } from '#engine/api/pod-template.ts'
import { AUTOSCALERS, findAutoscaler } from '#engine/api/scale-target.ts'
import { type Labels, matchesSelector } from '#engine/api/selector.ts'
import type { HorizontalPodAutoscaler, Pod } from '#engine/api/types.generated.ts'
import { CRD_RESOURCE } from '#engine/apiserver/resources.ts'
import type { World } from '#engine/cluster/world.ts'
import { controllingWorkload, WORKLOAD_RESOURCES } from '#engine/diagnosis/model/pod-owner.ts'
import { getObject, listObjects } from '#engine/etcd/store.ts'
import { groupBy } from '#engine/std/group-by.ts'
import { jsonAtPath } from '#engine/std/json-value.ts'
import { unique } from '#engine/std/lists.ts'
import { lazyPart } from '#engine/std/part.ts'
import { getSorted, hasSorted, sortedValues } from '#engine/std/sorted.ts'
import { instantOf, seconds } from '#engine/std/time.ts'
import { hasCondition, NODE_PROBLEMS } from '../../../ui/cluster/health.ts'
import { type Scene, sceneOf } from '../../../ui/cluster/scene.ts'
import {
  type Autoscaler,
  type MapObjects,
  type MapPod,
  type ObjectName,
  podsOf,
  type Symptom,
  type UnjoinedMachine,
  type Workload,
} from '../model.ts'
import type { Topic } from '../topics.ts'
import { detailsOf } from './details.ts'
import { mapPodOf } from './pods.ts'
import { type Owners, objectNameOf, replicasOf } from './workloads.ts'

const controlPlane = lazyPart<typeof import('#engine/cluster/control-plane/index.ts')>('control-plane')

function autoscalerFor({ server: { store } }: World, object: KubeObject): HorizontalPodAutoscaler | undefined {
  const { name, namespace } = object.metadata
  return findAutoscaler(listObjects(store, AUTOSCALERS, namespace), { kind: object.kind, name, namespace })
}

const autoscalerView = (autoscaler: HorizontalPodAutoscaler): Autoscaler => ({
  kind: 'HorizontalPodAutoscaler',
  resource: AUTOSCALERS,
  key: keyOf(autoscaler),
  name: autoscaler.metadata.name,
  min: autoscaler.spec.minReplicas ?? 1,
  max: autoscaler.spec.maxReplicas,
  cpu: autoscaler.status?.currentMetrics?.find(({ resource }) => resource?.name === 'cpu')?.resource?.current
    .averageUtilization,
  targetCpu: autoscaler.spec.metrics?.find(({ resource }) => resource?.name === 'cpu')?.resource?.target
    .averageUtilization,
})

/** The first metrics of a new Pod take up to a minute. */
function lacksMetrics({ now }: World, { status }: HorizontalPodAutoscaler): boolean {
  const active = status?.conditions?.find(({ type }) => type === 'ScalingActive')
  return active?.status === 'False' && now - (instantOf(active.lastTransitionTime ?? '') ?? now) > seconds(75)
}

/** A Service stays with a workload that has no Pod at the moment, so the template counts too. */
function servicesOf({ world }: Owners, object: KubeObject, pods: readonly Pod[]): readonly string[] {
  const ofTemplate = jsonAtPath(object, ...(podTemplatePathOf(object.kind ?? 'Pod') ?? []), 'metadata', 'labels')
  const labelSets = [ofTemplate as Labels | undefined, ...pods.map(({ metadata }) => metadata.labels)]
  return listObjects(world.server.store, 'services', object.metadata.namespace)
    .filter(({ spec: { selector: matchLabels = {} } }) => {
      return Object.keys(matchLabels).length > 0 && labelSets.some((labels) => matchesSelector({ matchLabels }, labels))
    })
    .map(keyOf)
}

function claimSymptoms(pods: readonly MapPod[]): readonly Symptom[] {
  const stuck = pods.filter(({ symptom }) => symptom !== undefined)
  const names = stuck.flatMap(({ claims }) => claims.flatMap(({ name, isBound }) => (isBound ? [] : name)))
  return names.length > 0 ? [{ type: 'claimUnbound', detail: unique(names).slice(0, 2).join(', ') }] : []
}

function customOwnerOf({ server: { store } }: World, { metadata }: KubeObject): ObjectName | undefined {
  for (const { kind, name, uid } of metadata.ownerReferences ?? [])
    for (const definition of listObjects(store, CRD_RESOURCE)) {
      const resource = definition.metadata.name
      const key = jsonAtPath(definition, 'spec', 'scope') === 'Cluster' ? name : `${metadata.namespace}/${name}`
      if (getObject(store, resource, key)?.metadata.uid === uid) return { kind, resource, key, name }
    }
  return undefined
}

function workloadsOf(world: World, scene: Scene): readonly Workload[] {
  const { store } = world.server
  const nodes = new Map(scene.nodes.map((node) => [node.name, node]))
  const stored = new Map(listObjects(store, 'pods').map((pod) => [keyOf(pod), pod]))
  const views = new Map(
    scene.pods.map((view) => [view.key, mapPodOf(world, stored.get(view.key)!, view, nodes.get(view.node))]),
  )
  const createdAt = ({ metadata }: KubeObject): string => metadata.creationTimestamp ?? ''
  const objects = [...WORKLOAD_RESOURCES.values()]
    .flatMap((resource): readonly KubeObject[] => listObjects(store, resource))
    .sort((a, b) => Number(createdAt(a) > createdAt(b)) - Number(createdAt(a) < createdAt(b)))
  const children = groupBy(objects, (object) => managerOf(world, object)?.metadata.uid ?? '')
  const owners: Owners = {
    world,
    childrenOf: ({ metadata }) => children.get(metadata.uid) ?? [],
    viewOf: (pod) => views.get(keyOf(pod))!,
  }
  return (children.get('') ?? []).map((object) => {
    const replicas = replicasOf(owners, object)
    const pods = podsOf(replicas)
    const autoscaler = autoscalerFor(world, object)
    const isBlind = replicas.ready > 0 && autoscaler !== undefined && lacksMetrics(world, autoscaler)
    const ofAutoscaler: readonly Symptom[] = isBlind ? [{ type: 'noMetrics' }] : []
    const podObjects = pods.map(({ key }) => stored.get(key)!)
    return {
      ...objectNameOf(object),
      ...replicas,
      owner: customOwnerOf(world, object),
      services: servicesOf(owners, object, podObjects),
      symptoms: [...replicas.symptoms, ...claimSymptoms(pods), ...ofAutoscaler],
      autoscaler: autoscaler && autoscalerView(autoscaler),
    }
  })
}

const CHILD_KINDS: Readonly<Record<string, string>> = { Deployment: 'ReplicaSet', CronJob: 'Job', Pod: '' }

/** Owner references can be written by hand. One between other kinds than the usual ones is ignored. */
function managerOf(world: World, object: KubeObject): KubeObject | undefined {
  const owner = controllingWorkload(world, object)
  return owner && (CHILD_KINDS[owner.kind ?? 'Pod'] ?? 'Pod') === (object.kind ?? 'Pod') ? owner : undefined
}

/** The API server may run without answering, and a component in a crash loop runs for a moment after each restart. */
function failingComponents(world: World, { pods }: Scene): readonly string[] {
  if (!world.controlPlane) return []
  const answers =
    controlPlane().healthFor(world, { user: { name: '', groups: [] } }) === 'well' &&
    !controlPlane().servingCertificateError(world)
  const crashing = ['kube-scheduler', 'kube-controller-manager'].filter((component) => {
    const own = pods.filter(({ key }) => key.startsWith(`kube-system/${component}-`))
    return own.length > 0 && own.every(({ health }) => health === 'failing')
  })
  return answers ? crashing : ['kube-apiserver']
}

/** A deleted cloud instance is no machine any more. */
const unjoinedMachines = ({ machines, faults }: World, { nodes }: Scene): readonly UnjoinedMachine[] =>
  sortedValues(machines)
    .filter(({ name }) => nodes.every((node) => node.name !== name) && getSorted(faults.down, name) !== 'permanent')
    .map(({ name, identity, runtimeUp, kubelet }) => ({
      name,
      address: identity.address,
      isPowered: !hasSorted(faults.down, name),
      runsRuntime: runtimeUp,
      runsKubelet: Boolean(kubelet.running || kubelet.disconnected),
    }))

export function mapObjectsOf(world: World, topic?: Topic, scene: Scene = sceneOf(world, [])): MapObjects {
  const workloads = workloadsOf(world, scene)
  return {
    scene,
    workloads,
    details: topic && detailsOf(world, scene, workloads, topic),
    nodes: listObjects(world.server.store, 'nodes').map(({ metadata, status }) => ({
      name: metadata.name,
      problems: NODE_PROBLEMS.filter((type) => hasCondition(status?.conditions, type)),
    })),
    unjoined: unjoinedMachines(world, scene),
    isUninitialized:
      scene.nodes.length === 0 && world.controlPlane?.running.size === 0 && world.controlPlane.dataId === undefined,
    failingComponents: failingComponents(world, scene),
    senders: (world.traffic?.sources ?? [])
      .filter(({ source }) => source.rate > 0)
      .map(({ source }) => ({ name: source.name, host: source.url.replace(/^\w+:\/\/|[:/].*$/g, '') })),
  }
}
