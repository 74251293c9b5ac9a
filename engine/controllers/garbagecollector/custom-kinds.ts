/** Discovers custom resource kinds from the CustomResourceDefinitions, for controllers that handle every kind. */
import { discovered } from '../../api/custom/custom-resources.ts'
import type { OwnerReference } from '../../api/object.ts'
import type { ServedKind } from '../../api/schema.ts'
import { joinGroupVersion, kindOfObject } from '../../api/schema-table.ts'
import type { CustomResourceDefinition } from '../../api/types.generated.ts'
import type { View } from '../../client/controller.ts'
import { memoize } from '../../std/cache.ts'

const NONE: readonly ServedKind[] = []

export function customKinds(view: View): readonly ServedKind[] {
  const definitions = view.list<CustomResourceDefinition>('customresourcedefinitions.apiextensions.k8s.io')
  return definitions.length === 0 ? NONE : discovered(definitions)
}

const builtIn = memoize(({ apiVersion, kind }: OwnerReference) => kindOfObject(apiVersion, kind))

/** Resolves an owner reference's kind. Undefined if it is not served. */
export const kindOfOwner = (view: View, owner: OwnerReference): ServedKind | undefined =>
  builtIn(owner) ??
  customKinds(view).find(
    ({ kind, group, version }) => kind === owner.kind && joinGroupVersion(group, version) === owner.apiVersion,
  )
