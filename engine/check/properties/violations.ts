/** Builds the check of a liveness property from a check of one object. */
import { isDeleting, type KubeObject, keyOf, type ResourceName } from '../../api/object.ts'
import { storeOf, type World } from '../../cluster/world.ts'
import { listObjects } from '../../etcd/store.ts'
import { nameOfObject, type Violation } from './property.ts'

export const violationBy = (object: KubeObject, says: string | undefined): readonly Violation[] =>
  says === undefined ? [] : [{ object: nameOfObject(object.kind, keyOf(object)), says }]

/** Checks each object of the resource that is not being deleted. */
export const forEach =
  <T extends KubeObject>(resource: ResourceName, problemOf: (object: T, world: World) => string | undefined) =>
  (world: World): readonly Violation[] =>
    listObjects(storeOf(world), resource).flatMap((object) =>
      isDeleting(object) ? [] : violationBy(object, problemOf(object as T, world)),
    )
