/** Finds the CustomResourceDefinition of a partial object in the simulated cluster, and checks its fields against it. */

import { splitGroupVersion } from '../../api/schema-table.ts'
import type { CustomResourceDefinition } from '../../api/types.generated.ts'
import { CRD_RESOURCE } from '../../apiserver/resources.ts'
import { lenientWorld } from '../../diagnosis/lookup/observed.ts'
import { listObjects } from '../../etcd/store.ts'
import { closestName } from '../../std/did-you-mean.ts'
import type { JsonObject } from '../../std/json-value.ts'
import type { ClusterView } from '../functions/objects.ts'
import type { NameReference } from '../name-reference.ts'
import type { NameMismatch } from '../problems/name-mismatch.ts'
import { schemaOfCustomKind } from '../schema/field-schema.ts'
import { checkPartialObject, partialPathText } from './validate.ts'

export interface CustomKindName {
  readonly apiVersion: string
  readonly kind: string
}

const definitionsIn = ({ world }: ClusterView) =>
  listObjects(world.server.store, CRD_RESOURCE) as readonly CustomResourceDefinition[]

export function definitionOf(
  view: ClusterView,
  { apiVersion, kind }: CustomKindName,
): CustomResourceDefinition | undefined {
  const [, group] = splitGroupVersion(apiVersion)
  const defines = ({ spec }: CustomResourceDefinition): boolean => spec.group === group && spec.names.kind === kind
  // In an observed world, only the absence of a definition needs the whole list.
  return definitionsIn({ world: lenientWorld(view.world) }).find(defines) ?? definitionsIn(view).find(defines)
}

function mismatchWithDefinition(
  view: ClusterView,
  name: CustomKindName,
  content: JsonObject,
): NameMismatch | undefined {
  const { apiVersion, kind } = name
  const [version] = splitGroupVersion(apiVersion)
  const served = definitionOf(view, name)?.spec.versions.find((one) => one.name === version)
  if (!served) {
    const others = definitionsIn(view).flatMap(({ spec }) =>
      spec.versions.map((one) => `${spec.group}/${one.name} ${spec.names.kind}`),
    )
    return { type: 'unknown-custom-kind', apiVersion, kind, suggestion: closestName(`${apiVersion} ${kind}`, others) }
  }
  const [found] = checkPartialObject(content, schemaOfCustomKind(kind, served)).mistakes
  if (!found) return undefined
  const { path, mistake } = found
  return { type: 'custom-schema-mismatch', kind, field: partialPathText(path), mistake, suggestion: mistake.suggestion }
}

/** A step may create the definition, so a mistake is certain only after the runs. `content` has no `metadata`. */
export const definitionReference = (name: CustomKindName, content: JsonObject): NameReference => ({
  isRequired: true,
  matches: (snapshot) => !mismatchWithDefinition(snapshot, name, content),
  mismatchIn: (snapshot) => mismatchWithDefinition(snapshot, name, content)!,
})
