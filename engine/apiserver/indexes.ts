/**
 * Defines the secondary indexes that the object store keeps for each resource, such as Pods by owner, label or node. In
 * an index rule, `values` gives the strings that an object is found by, and `source` gives the field that they depend
 * on, so that reindexing is skipped while it is unchanged.
 */

import { controllerOf, type KubeObject, type OwnerReference, type ResourceName } from '../api/object.ts'
import type { PodSpec, Service } from '../api/types.generated.ts'
import { SERVICE_NAME_LABEL } from '../api/well-known-names.ts'
import type { IndexRule, IndexRules } from '../etcd/store.ts'
import { claimNameOf } from '../kinds/core/persistentvolumeclaim/claim-name.ts'
import { nodePortsOf } from '../kinds/core/service/types.ts'
import { memoize, memoizeWithDependency } from '../std/cache.ts'

const NO_VALUES: readonly string[] = []

const uidsOf = memoize((references: readonly OwnerReference[]) => references.map(({ uid }) => uid))

const owners: IndexRule = {
  name: 'owner',
  source: (object) => object.metadata.ownerReferences,
  values: ({ metadata }) => (metadata.ownerReferences ? uidsOf(metadata.ownerReferences) : NO_VALUES),
}

/** Objects without a controller, by namespace. They are candidates for adoption. */
const orphans: IndexRule = {
  name: 'orphan',
  source: owners.source,
  values: (object) => (controllerOf(object) ? NO_VALUES : [object.metadata.namespace ?? '']),
}

/** Memoized, because Pods from one template share their labels. */
const labelTexts = memoizeWithDependency((all: Readonly<Record<string, string>>, namespace: string) =>
  Object.entries(all).map(([name, value]) => `${namespace}/${name}=${value}`),
)

const labels: IndexRule = {
  name: 'label',
  source: (object) => object.metadata.labels,
  values: ({ metadata }) => (metadata.labels ? labelTexts(metadata.labels, metadata.namespace ?? '') : NO_VALUES),
}

type WithSpec = KubeObject & { readonly spec?: { readonly nodeName?: string } }

const node: IndexRule = {
  name: 'node',
  source: (object) => (object as WithSpec).spec?.nodeName,
  values: (object) => {
    const name = (object as WithSpec).spec?.nodeName
    return name ? [name] : NO_VALUES
  },
}

const service: IndexRule = {
  name: 'service',
  source: (object) => object.metadata.labels,
  values: ({ metadata }) => {
    const name = metadata.labels?.[SERVICE_NAME_LABEL]
    return name ? [`${metadata.namespace}/${name}`] : []
  },
}

type WithPodSpec = KubeObject & { readonly spec?: PodSpec }

const ROOT_CA_CONFIG_MAP = 'kube-root-ca.crt'

/**
 * The ConfigMaps, Secrets and PVCs that a Pod mounts, as `configmaps/ns/name`. kube-root-ca.crt is omitted because
 * every Pod has it.
 */
function mountedObjectsOf({ metadata, spec }: WithPodSpec): readonly string[] {
  const found = new Set<string>()
  const add = (resource: string, name: string | undefined) => {
    if (name !== undefined && name !== ROOT_CA_CONFIG_MAP) found.add(`${resource}/${metadata.namespace}/${name}`)
  }
  for (const volume of spec?.volumes ?? []) {
    add('configmaps', volume.configMap?.name)
    add('secrets', volume.secret?.secretName)
    add('persistentvolumeclaims', claimNameOf(metadata.name, volume))
    for (const source of volume.projected?.sources ?? []) {
      add('configmaps', source.configMap?.name)
      add('secrets', source.secret?.name)
    }
  }
  return [...found]
}

/** Only volumes are indexed, because environment variables are not updated after a container starts. */
const uses: IndexRule = {
  name: 'uses',
  source: (object) => (object as WithPodSpec).spec?.volumes,
  values: (object) => mountedObjectsOf(object as WithPodSpec),
}

type WithVolumeSource = KubeObject & {
  readonly spec?: { readonly source?: { readonly persistentVolumeName?: string } }
}

/** VolumeAttachments by PersistentVolume. */
const attached: IndexRule = {
  name: 'uses',
  source: (object) => (object as WithVolumeSource).spec,
  values: (object) => [`persistentvolumes/${(object as WithVolumeSource).spec?.source?.persistentVolumeName}`],
}

/** Node ports, including `healthCheckNodePort`, are unique across the cluster. */
const nodePort: IndexRule = {
  name: 'nodePort',
  source: (object) => (object as Service).spec,
  values: (object) => [...new Set(nodePortsOf(object as Service).map(String))],
}

type WithSelector = KubeObject & { readonly spec?: { readonly selector?: Readonly<Record<string, string>> } }

/** Services by the first label that they select: a Pod is looked up by each of its labels. */
const selector: IndexRule = {
  name: 'selector',
  source: (object) => (object as WithSelector).spec?.selector,
  values: (object) =>
    Object.entries((object as WithSelector).spec?.selector ?? {})
      .slice(0, 1)
      .map(([name, value]) => `${object.metadata.namespace ?? ''}/${name}=${value}`),
}

const COMMON = [owners] as const
const NONE: readonly IndexRule[] = []

const RULES: Readonly<Record<ResourceName, readonly IndexRule[]>> = {
  pods: [owners, orphans, labels, node, uses],
  services: [owners, nodePort, selector],
  'replicasets.apps': [owners, orphans],
  'controllerrevisions.apps': [owners, orphans],
  'endpointslices.discovery.k8s.io': [owners, service],
  'volumeattachments.storage.k8s.io': [owners, node, attached],
  events: NONE,
  'events.events.k8s.io': NONE,
  'leases.coordination.k8s.io': COMMON,
}

export const indexRules: IndexRules = (resource) => RULES[resource] ?? COMMON
