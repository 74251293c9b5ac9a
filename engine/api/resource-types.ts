/** The type of the stored objects of each built-in resource. */
import type { KubeObject, ResourceName } from './object.ts'
import type { BuiltInResource } from './resources.generated.ts'
import type { Kinds } from './types.generated.ts'

type StoredTypes = Pick<Kinds, BuiltInResource['resource']>

/** `StoredObject<'pods'>` is `Pod`. For a name that is only known at run time, it is `KubeObject`. */
export type StoredObject<Resource extends ResourceName> = Resource extends keyof StoredTypes
  ? StoredTypes[Resource]
  : KubeObject
