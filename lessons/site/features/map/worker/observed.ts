/** The map's objects for a dump. A Pod or a ReplicaSet that was not read is not missing. */
import type { World } from '#engine/cluster/world.ts'
import { unique } from '#engine/std/lists.ts'
import { isListedBeside, observedScene, seenWorld } from '../../../ui/cluster/observed-scene.ts'
import type { MapObjects, Symptom, Workload } from '../model.ts'
import { mapObjectsOf } from './objects.ts'

function observedWorkload(world: World, workload: Workload): Workload {
  const hasPods = isListedBeside(world, 'pods', workload.key)
  const isCertain = ({ type }: Symptom): boolean => {
    if (type === 'podsMissing') return isListedBeside(world, 'replicasets.apps', workload.key)
    // The Event may be about a failure that has passed.
    return type !== 'cannotCreate' || hasPods
  }
  return {
    ...workload,
    groups: hasPods ? workload.groups : workload.groups.map((group) => ({ ...group, missing: 0 })),
    symptoms: workload.symptoms.filter(isCertain),
  }
}

export function observedMapObjects(world: World): MapObjects {
  const scene = observedScene(world)
  const objects = mapObjectsOf(seenWorld(world), undefined, scene)
  const nodeNames = new Set(scene.nodes.map(({ name }) => name))
  return {
    ...objects,
    workloads: objects.workloads.map((workload) => observedWorkload(world, workload)),
    unreadNodes: unique(scene.pods.map(({ node }) => node)).filter((name) => name !== '' && !nodeNames.has(name)),
  }
}
