/** Makes loaded manifests ready to apply. */
import { kindOfObject } from '../../api/schema-table.ts'
import { isMap, type TreeMap } from '../../std/tree.ts'
import type { Loaded } from './application.ts'
import { withObject } from './positions.ts'

export interface Preparation {
  readonly namespace: string | undefined
  readonly variables: Readonly<Record<string, string>>
}

function inNamespace(object: TreeMap, namespace: string | undefined): TreeMap {
  const { apiVersion, kind, metadata } = object
  if (!namespace || !isMap(metadata) || metadata.namespace) return object
  const isNamespaced =
    kindOfObject(String(apiVersion), String(kind))?.namespaced ?? !/^Cluster|Class$/.test(String(kind))
  return isNamespaced ? { ...object, metadata: { ...metadata, namespace } } : object
}

export function prepare({ manifests, findings, assumptions }: Loaded, { namespace }: Preparation): Loaded {
  return {
    manifests: manifests.map((one) => withObject(one, inNamespace(one.object, namespace))),
    findings,
    assumptions,
  }
}
