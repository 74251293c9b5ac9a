/** Collects the objects and the tags of a topic. */
import { type KubeObject, keyOf } from '#engine/api/object.ts'
import { podTemplatePathOf } from '#engine/api/pod-template.ts'
import type { Pod } from '#engine/api/types.generated.ts'
import type { World } from '#engine/cluster/world.ts'
import { getObject, listObjects, type Store } from '#engine/etcd/store.ts'
import { jsonAtPath } from '#engine/std/json-value.ts'
import { distinctBy } from '#engine/std/lists.ts'
import type { Scene } from '../../../ui/cluster/scene.ts'
import { namesOnVolume } from '../../../ui/cluster/volume-root.ts'
import { namespaceIn, objectId, podId, podsOf, type TopicDetails, type Workload } from '../model.ts'
import { sharedTags, type Tag, type TagsById, type Topic } from '../topics.ts'
import { topicObjectsOf } from './topic-objects.ts'
import { READERS } from './topic-readers.ts'

function templateOf(store: Store, { kind, resource, key }: Workload): Pod {
  const template = jsonAtPath(getObject(store, resource, key), ...(podTemplatePathOf(kind) ?? [])) as unknown as Pod
  return { ...template, metadata: { ...template.metadata, namespace: namespaceIn(key) } }
}

function tagsOf(world: World, { routes }: Scene, workloads: readonly Workload[], topic: Topic): TagsById {
  const { store } = world.server
  const read = READERS[topic]
  const tags: Record<string, readonly Tag[]> = {}
  const distinct = (own: readonly Tag[] = []) => distinctBy(own, ({ field, value }) => `${field} ${value}`)
  const add = (resource: string, object: KubeObject, own: readonly Tag[] | undefined): void => {
    if (own?.length) tags[objectId({ resource, key: keyOf(object) })] = distinct(own)
  }
  for (const pod of listObjects(store, 'pods')) add('pods', pod, read.pod?.(pod, store))
  for (const service of listObjects(store, 'services')) add('services', service, read.service?.(service, store))
  for (const node of listObjects(store, 'nodes')) add('nodes', node, read.node?.(node, world))
  for (const namespace of listObjects(store, 'namespaces')) add('namespaces', namespace, read.namespace?.(namespace))
  for (const route of routes)
    tags[objectId(route)] = distinct(read.route?.(getObject(store, route.resource, route.key)!))
  for (const workload of workloads) {
    const ofPods = podsOf(workload).map(({ key }) => tags[podId(key)] ?? [])
    const shared = ofPods.length > 0 ? sharedTags(ofPods) : (read.pod?.(templateOf(store, workload), store) ?? [])
    const own = read.workload?.(getObject(store, workload.resource, workload.key)!) ?? []
    tags[objectId(workload)] = distinct(read.isPerPod && workload.kind !== 'Pod' ? own : [...own, ...shared])
  }
  return tags
}

/** Adds the names of its files to each PersistentVolume. Their content is left for the reader to look up. */
function withStoredFiles(world: World, tags: TagsById): TagsById {
  const ofVolumes = listObjects(world.server.store, 'persistentvolumes').flatMap((volume) => {
    const id = objectId({ resource: 'persistentvolumes', key: keyOf(volume) })
    const value = tags[id] && namesOnVolume(world, volume).join(', ')
    return value ? [[id, [...tags[id]!, { field: '', value, isData: true }]]] : []
  })
  return { ...tags, ...Object.fromEntries(ofVolumes) }
}

export function detailsOf(world: World, scene: Scene, workloads: readonly Workload[], topic: Topic): TopicDetails {
  const { kinds } = READERS[topic]
  const added = kinds && topicObjectsOf(world.server.store, scene, workloads, kinds, topic === 'owners')
  return {
    topic,
    objects: [],
    references: [],
    ...added,
    // Under this topic every wire is traffic. A marked label shows that a policy selects a Pod.
    ...(topic === 'policies' && { references: [] }),
    tags: { ...tagsOf(world, scene, workloads, topic), ...withStoredFiles(world, added?.tags ?? {}) },
  }
}
