/** Maps the names of built-in resources to the types of their objects. */
import type { KubeObject } from '../api/object.ts'
import type { BuiltInResource } from '../api/resources.generated.ts'
import type { Kinds } from '../api/types.generated.ts'

type Mutable<T> = T extends object ? { -readonly [Field in keyof T]: Mutable<T[Field]> } : T

/** The API server returns `spec` and `status` of a built-in kind even if they are empty. */
type Returned<T> = Mutable<T & Required<Pick<T, keyof T & ('spec' | 'status')>>>

/**
 * An object whose kind is not known at compile time, such as a custom resource. Its `metadata` is typed, and its other fields are
 * `any`.
 */
export interface KubernetesObject extends Mutable<KubeObject> {
  // biome-ignore lint/suspicious/noExplicitAny: the fields depend on a CRD, which the compiler cannot see.
  [field: string]: any
}

type Suffix<Group extends string, Version extends string> = Group extends ''
  ? ''
  : '' | `.${Group}` | `.${Version}.${Group}`

type ObjectsByName = {
  [One in BuiltInResource as `${One['name']}${Suffix<One['group'], One['version']>}`]: Kinds[One['resource']]
}

/**
 * The name of a built-in resource, in any form that kubectl accepts. For example, `deployments`, `deployment`, `deploy`, `Deployment` and
 * `deployments.apps` all name the same resource.
 */
export type ResourceName = keyof ObjectsByName

/**
 * The type of the objects of a built-in resource. For example, `ObjectOf<'pods'>` is the type of a Pod. If you pass `any` as the name, as
 * in `get<any>(…)`, the objects have the type `any`.
 */
export type ObjectOf<Name extends ResourceName> = 0 extends 1 & Name ? Name : Returned<ObjectsByName[Name]>
