/** Defines the custom resources of an observation whose CustomResourceDefinition was not read, so that they can be named and listed. */

import type { KubeObject } from '../../api/object.ts'
import { servedKind, splitGroupVersion } from '../../api/schema-table.ts'
import { CRD_RESOURCE } from '../../apiserver/resources.ts'
import { distinctBy } from '../../std/lists.ts'
import type { ObservedObject } from './observation.ts'

function definitionOf({ resource, object: { apiVersion = '', kind = '', metadata } }: ObservedObject): ObservedObject {
  const [version, group] = splitGroupVersion(apiVersion)
  const names = { kind, listKind: `${kind}List`, plural: resource.split('.')[0], singular: kind.toLowerCase() }
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } }
  const object = {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: resource, uid: resource, resourceVersion: '1', creationTimestamp: metadata.creationTimestamp },
    spec: {
      group,
      names,
      scope: metadata.namespace ? 'Namespaced' : 'Cluster',
      versions: [{ name: version, served: true, storage: true, schema }],
    },
    status: { acceptedNames: names, conditions: [{ type: 'Established', status: 'True' }] },
  }
  return { resource: CRD_RESOURCE, object: object as KubeObject }
}

/** The cluster's own definitions have a UUID. */
export const isInferredDefinition = ({ metadata }: KubeObject): boolean => metadata.uid === metadata.name

export function missingDefinitions(objects: readonly ObservedObject[]): readonly ObservedObject[] {
  const defined = new Set(
    objects.flatMap(({ resource, object }) => (resource === CRD_RESOURCE ? object.metadata.name : [])),
  )
  return distinctBy(objects, ({ resource }) => resource)
    .filter(({ resource }) => !servedKind(resource) && !defined.has(resource))
    .map(definitionOf)
}
