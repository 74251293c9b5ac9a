/** Finds the objects that edges point to. */

import { unique } from '../../../std/lists.ts'
import { builtInKindOf, groupOf, kindOf, nameOf, namespaceOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { Workload } from '../../model/objects/workload.ts'
import { type ClusterQueries, type LabelledObject, namespaceOrEmptyOf, type Selection } from './cluster-queries.ts'
import type { ObjectReference } from './edge.ts'
import { selectorReferenceOf } from './edges.ts'
import type { GeneratedObject } from './generated-objects.ts'

export interface ObjectLookup {
  readonly find: (target: ObjectReference) => readonly Manifest[]
  /** The objects of any kind and namespace that have this name. */
  readonly withName: (name: string) => readonly Manifest[]
  /** The objects of the target's kind in its namespace. */
  readonly ofKindInNamespace: (target: Omit<ObjectReference, 'name'>) => readonly Manifest[]
  readonly customResourcesIn: (namespace: string) => readonly Manifest[]
  /** What operators create under the target's name. */
  readonly createdByOperators: (target: ObjectReference) => readonly GeneratedObject[]
  readonly selected: (edge: Selection) => readonly LabelledObject[]
  /** The workloads whose Pods the selector of a Service, a budget or a policy matches. */
  readonly podsOf: (selecting: Manifest) => readonly Workload[]
  readonly workloadOf: (manifest: Manifest) => Workload | undefined
}

export const isOfKind = (manifest: Manifest, { kind, group }: Pick<ObjectReference, 'kind' | 'group'>): boolean =>
  kindOf(manifest) === kind && (group === undefined || groupOf(manifest) === group)

function workloadIn(objects: ClusterQueries, manifest: Manifest): Workload | undefined {
  const kind = builtInKindOf(manifest)?.kind
  if (kind === undefined) return undefined
  return objects
    .workloadsWithName(kind, namespaceOrEmptyOf(manifest), nameOf(manifest) ?? '')
    .findLast((workload) => workload.manifest === manifest)
}

/** An object that several of the inventories have is found once. */
export function lookupIn(inventories: readonly ClusterQueries[]): ObjectLookup {
  const fromAll = <Item>(
    query: (objects: ClusterQueries) => readonly Item[],
    manifestOf: (item: Item) => Manifest,
  ): readonly Item[] => [...new Map(inventories.flatMap(query).map((item) => [manifestOf(item), item])).values()]
  const manifestsFromAll = (query: (objects: ClusterQueries) => readonly Manifest[]): readonly Manifest[] =>
    unique(inventories.flatMap(query))
  return {
    find: (target) =>
      manifestsFromAll(({ ofKindWithName }) => ofKindWithName(target.kind, target.namespace, target.name)).filter(
        (one) => isOfKind(one, target),
      ),
    withName: (name) => manifestsFromAll(({ withName }) => withName(name)),
    ofKindInNamespace: (target) =>
      manifestsFromAll(({ ofKind }) => ofKind(target.kind, target.namespace)).filter((one) => isOfKind(one, target)),
    customResourcesIn: (namespace) => manifestsFromAll(({ customResourcesIn }) => customResourcesIn(namespace)),
    createdByOperators: ({ kind, namespace, name }) =>
      fromAll(
        ({ generatedAs }) => generatedAs(kind, namespace, name),
        ({ from }) => from,
      ),
    selected: ({ kind, namespaces, selector }) =>
      fromAll(
        ({ selectedBy }) => selectedBy({ kind, namespaces, selector }),
        ({ manifest }) => manifest,
      ),
    podsOf: (selecting) => {
      const selector = selectorReferenceOf(selecting)?.selector
      return fromAll(
        ({ selected }) => (selector ? selected(namespaceOf(selecting), selector) : []),
        ({ manifest }) => manifest,
      )
    },
    workloadOf: (manifest) => inventories.map((objects) => workloadIn(objects, manifest)).find(Boolean),
  }
}
