/**
 * The registry of served resources, with their versions and strategies. Built-in resources come from the schema and custom
 * resources from stored CRDs.
 *
 * Upstream: pkg/controlplane/instance.go
 */

import { ownedShape, type Shape, structShape } from '../api/apply/shape.ts'
import {
  resourceOf as customResourceOf,
  shapeOf as customShapeOf,
  discovered,
  ownedShapeOf,
} from '../api/custom/custom-resources.ts'
import { type Convert, conversionHooks } from '../api/custom/strategy.ts'
import type { AnyStrategy } from '../api/kind.ts'
import type { KubeObject, ResourceName } from '../api/object.ts'
import type { ServedKind } from '../api/schema.ts'
import { allServed, resourceNameOf } from '../api/schema-table.ts'
import type { CustomResourceDefinition } from '../api/types.generated.ts'
import { getObject, lenientStore, listObjects, type Store } from '../etcd/store.ts'
import { strategyFor } from '../kinds/index.ts'
import { partialStrategyOf } from '../kinds/partial-strategies.ts'
import { lazy } from '../std/cache.ts'
import { getOwn, hasOwn } from '../std/own.ts'
import { genericStrategy } from './generic-strategy.ts'

export interface Resource {
  readonly name: ResourceName
  readonly group: string
  readonly plural: string
  readonly kind: string
  readonly namespaced: boolean
  /** Preferred first. */
  readonly versions: readonly ServedKind[]
  /** The version whose schema describes the stored objects. */
  readonly stored: ServedKind
  /** The GroupKind used in errors. events.k8s.io Events report the core group. */
  readonly errorKind: { readonly group: string; readonly kind: string }
  readonly strategy: AnyStrategy
  readonly hasStatus: boolean
}

/** `apps/v1`, or `v1` of the core. */
export const apiVersionOf = ({ group, version }: { readonly group: string; readonly version: string }): string =>
  group ? `${group}/${version}` : version

/** Resources that share another resource's storage. */
const STORED_AS: Readonly<Record<ResourceName, ResourceName>> = { 'events.events.k8s.io': 'events' }

/** The resource's name in the store. */
export const storedName = (name: ResourceName): ResourceName => getOwn(STORED_AS, name) ?? name

function resourceOf(versions: readonly ServedKind[]): Resource {
  const preferred = versions[0]!
  const { group, plural, kind, namespaced } = preferred
  const name = resourceNameOf(preferred)
  const strategy = strategyFor(name) ?? genericStrategy(preferred, partialStrategyOf(name))
  return {
    name,
    group,
    plural,
    kind,
    namespaced,
    versions,
    stored: preferred,
    errorKind: { group: hasOwn(STORED_AS, name) ? '' : group, kind },
    strategy,
    hasStatus: preferred.subresources?.some((sub) => sub.name === 'status') ?? false,
  }
}

function versionsByName(): ReadonlyMap<ResourceName, readonly ServedKind[]> {
  const found = new Map<ResourceName, ServedKind[]>()
  for (const served of allServed()) {
    const name = resourceNameOf(served)
    const versions = found.get(name)
    if (versions) versions.push(served)
    else found.set(name, [served])
  }
  return found
}

/** Each resource is built when it is first requested. */
const builtInResources = lazy(
  () => new Map([...versionsByName()].map(([name, versions]) => [name, lazy(() => resourceOf(versions))])),
)

export const resourceNamed = (name: ResourceName): Resource | undefined => builtInResources().get(name)?.()

export const servedIn = (resource: Resource, version: string | undefined): ServedKind | undefined =>
  version === undefined ? resource.versions[0] : resource.versions.find((served) => served.version === version)

export const CRD_RESOURCE: ResourceName = 'customresourcedefinitions.apiextensions.k8s.io'

/** The resource that a CRD defines, in the given or preferred version. */
export const definedResource = (definition: KubeObject, version?: string): Resource | undefined =>
  customResourceOf(definition as CustomResourceDefinition, version)

/** Looks up a built-in or custom resource. */
export function resourceIn(store: Store, name: ResourceName, version?: string): Resource | undefined {
  const builtIn = resourceNamed(name)
  if (builtIn) return builtIn
  const definition = getObject(store, CRD_RESOURCE, name)
  return definition && definedResource(definition, version)
}

export interface WebhookConversion {
  readonly definition: CustomResourceDefinition
  readonly convert: Convert
}

/** The resource with a strategy that converts through the webhook, if the webhook belongs to it. */
export function withConversion(resource: Resource, { definition, convert }: WebhookConversion): Resource {
  if (resource.name !== definition.metadata.name) return resource
  return { ...resource, strategy: { ...resource.strategy, ...conversionHooks(definition, resource.stored, convert) } }
}

/** All served kinds and versions, as listed by discovery. */
export function kindsIn(store: Store): readonly ServedKind[] {
  const definitions = listObjects(lenientStore(store), CRD_RESOURCE) as readonly CustomResourceDefinition[]
  return definitions.length === 0 ? allServed() : [...allServed(), ...discovered(definitions)]
}

export const wholeShapeOf = (served: ServedKind): Shape =>
  served.custom ? customShapeOf(served.custom) : structShape(served.type)

/** The shape without fields that are excluded from field management. */
export const shapeOf = (served: ServedKind): Shape =>
  served.custom ? ownedShapeOf(served.custom) : ownedShape(served.type)
