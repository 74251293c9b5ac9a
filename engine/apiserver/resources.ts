/**
 * What is served: each resource with its versions, the one in which it is stored, and the strategy of its kind. Made from the
 * schema when somebody first asks for it; those of custom resources are made from the definitions that a server has stored.
 *
 * Upstream: pkg/controlplane/instance.go
 */

import { ownedShape, type Shape, structShape } from '../api/apply/shape.ts'
import {
  resourceOf as customResourceOf,
  shapeOf as customShapeOf,
  discovered,
  ownedShapeOf,
} from '../api/custom/custom.ts'
import type { AnyStrategy } from '../api/kind.ts'
import type { KubeObject, ResourceName } from '../api/object.ts'
import type { ServedKind } from '../api/schema.ts'
import { allServed, resourceNameOf } from '../api/schema-table.ts'
import type { CustomResourceDefinition } from '../api/types.generated.ts'
import { getObject, listObjects, type Store } from '../etcd/store.ts'
import { strategyFor } from '../kinds/index.ts'
import { plainKind } from '../kinds/plain.ts'
import { genericStrategy } from './generic-strategy.ts'

export interface Resource {
  readonly name: ResourceName
  readonly group: string
  readonly plural: string
  readonly kind: string
  readonly namespaced: boolean
  /** Preferred first. */
  readonly versions: readonly ServedKind[]
  readonly stored: ServedKind
  /** As what it is refused: both groups of Events speak of those of the core. */
  readonly refusedAs: { readonly group: string; readonly kind: string }
  readonly strategy: AnyStrategy
  readonly hasStatus: boolean
}

/** `apps/v1`, or `v1` of the core. */
export const apiVersionOf = ({ group, version }: { readonly group: string; readonly version: string }): string =>
  group ? `${group}/${version}` : version

/** Kinds that are stored in another version than the one that is preferred, or as another resource. */
const STORED_AS: Readonly<Record<ResourceName, ResourceName>> = { 'events.events.k8s.io': 'events' }

/** Under which name the store keeps it. */
export const storedName = (name: ResourceName): ResourceName => STORED_AS[name] ?? name

function resourceOf(versions: readonly ServedKind[]): Resource {
  const preferred = versions[0]!
  const { group, plural, kind, namespaced } = preferred
  const name = resourceNameOf(preferred)
  const strategy = strategyFor(name) ?? genericStrategy(preferred, plainKind(name))
  return {
    name,
    group,
    plural,
    kind,
    namespaced,
    versions,
    stored: preferred,
    refusedAs: { group: name in STORED_AS ? '' : group, kind },
    strategy,
    hasStatus: preferred.subresources?.some((sub) => sub.name === 'status') ?? false,
  }
}

let versions: ReadonlyMap<ResourceName, readonly ServedKind[]> | undefined

function versionsByName(): ReadonlyMap<ResourceName, readonly ServedKind[]> {
  const found = new Map<ResourceName, ServedKind[]>()
  for (const served of allServed()) {
    const name = resourceNameOf(served)
    const known = found.get(name)
    if (known) known.push(served)
    else found.set(name, [served])
  }
  return found
}

const known = new Map<ResourceName, Resource>()

export function resourceNamed(name: ResourceName): Resource | undefined {
  const found = known.get(name)
  if (found) return found
  versions ??= versionsByName()
  const served = versions.get(name)
  if (!served) return undefined
  const resource = resourceOf(served)
  known.set(name, resource)
  return resource
}

export const servedIn = (resource: Resource, version: string | undefined): ServedKind | undefined =>
  version === undefined ? resource.versions[0] : resource.versions.find((served) => served.version === version)

// ---- custom resources ----

export const DEFINITIONS: ResourceName = 'customresourcedefinitions.apiextensions.k8s.io'

/** What a definition makes of its resource, seen in one of its versions; the preferred one when none is named. */
export const definedResource = (definition: KubeObject, version?: string): Resource | undefined =>
  customResourceOf(definition as CustomResourceDefinition, version)

/** Any resource that a server with this store serves. */
export function resourceIn(store: Store, name: ResourceName, version?: string): Resource | undefined {
  const builtIn = resourceNamed(name)
  if (builtIn) return builtIn
  const definition = getObject(store, DEFINITIONS, name)
  return definition && definedResource(definition, version)
}

/** Every kind in every version that a server with this store serves, as discovery tells of them. */
export function kindsIn(store: Store): readonly ServedKind[] {
  const definitions = listObjects(store, DEFINITIONS) as readonly CustomResourceDefinition[]
  return definitions.length === 0 ? allServed() : [...allServed(), ...discovered(definitions)]
}

// ---- shapes ----

export const wholeShapeOf = (served: ServedKind): Shape =>
  served.custom ? customShapeOf(served.custom) : structShape(served.type)

/** Without the parts that nobody owns. */
export const shapeOf = (served: ServedKind): Shape =>
  served.custom ? ownedShapeOf(served.custom) : ownedShape(served.type)
