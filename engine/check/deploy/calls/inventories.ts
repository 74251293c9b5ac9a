/** Looks up objects in several indexes of manifests at once: that of an application, and those of the applications that share its cluster. */

import type { KubeObject } from '../../../api/object.ts'
import type { LabelSelector } from '../../../api/selector.ts'
import type { ObjectQueries } from '../../model/objects/object-queries.ts'
import type { DecodedManifest, Workload } from '../../model/objects/workload.ts'

/** The application's own objects come first. */
export type Inventories = readonly ObjectQueries[]

export function findIn<T = KubeObject>(
  inventories: Inventories,
  kind: string,
  namespace: string,
  name: string,
): DecodedManifest<T> | undefined {
  return inventories.map(({ find }) => find<T>(kind, namespace, name)).find(Boolean)
}

/** Removes repeated entries, because the inventory of an environment includes the application's own objects. */
const oncePerManifest = <T extends Pick<DecodedManifest, 'manifest'>>(entries: readonly T[]): readonly T[] => [
  ...new Map(entries.map((entry) => [entry.manifest, entry])).values(),
]

export const allIn = <T = KubeObject>(inventories: Inventories, kind: string): readonly DecodedManifest<T>[] =>
  oncePerManifest(inventories.flatMap(({ all }) => all<T>(kind)))

export const selectedIn = (inventories: Inventories, namespace: string, selector: LabelSelector): readonly Workload[] =>
  oncePerManifest(inventories.flatMap(({ selected }) => selected(namespace, selector)))

export const hasNamespace = (inventories: Inventories, name: string): boolean =>
  inventories.some(({ has, hasSelected }) => has('Namespace', '', name) || hasSelected(name, {}))
