/** The locks with which a process elects its leader: a Lease, or in older clients an annotation on a ConfigMap or an Endpoints object. */

import type { KubeObject } from '../../../engine/api/object.ts'
import { LEADER_ELECTION_ANNOTATION } from '../../../engine/api/well-known-names.ts'
import type { World } from '../../../engine/cluster/world.ts'
import { getObject } from '../../../engine/etcd/store.ts'
import { request } from '../../../engine/library/request.ts'

export const LEASES = 'leases.coordination.k8s.io'

export const isLock = ({ kind, metadata }: Pick<KubeObject, 'kind' | 'metadata'>): boolean =>
  kind === 'Lease' || metadata.annotations?.[LEADER_ELECTION_ANNOTATION] !== undefined

/** A client times a lock with its own clock, which kubefold cannot advance. It takes one that has no holder at once. */
export function withoutHolder(world: World, resource: string, key: string): World {
  if (!getObject(world.server.store, resource, key)) return world
  const [namespace, name] = key.split('/')
  const [path, patch] =
    resource === LEASES
      ? [`/apis/coordination.k8s.io/v1/namespaces/${namespace}/leases`, { spec: { holderIdentity: '' } }]
      : [
          `/api/v1/namespaces/${namespace}/${resource}`,
          { metadata: { annotations: { [LEADER_ELECTION_ANNOTATION]: '{}' } } },
        ]
  return request(world, 'PATCH', `${path}/${name}`, patch, 'application/merge-patch+json').world
}
