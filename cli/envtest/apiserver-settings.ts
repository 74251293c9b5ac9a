/** Applies the flags of kube-apiserver to a cluster: admission plugins, the Service CIDR and AlwaysAllow. */
import type { Draft } from '../../engine/api/object.ts'
import { isFailure } from '../../engine/api/status.ts'
import type { Service } from '../../engine/api/types.generated.ts'
import { withBootstrapObjects } from '../../engine/apiserver/bootstrap/materialize.ts'
import type { Request } from '../../engine/apiserver/request.ts'
import { send } from '../../engine/cluster/send.ts'
import { dispatchWatchEvents } from '../../engine/cluster/watch-dispatch.ts'
import { simulationContextOf, storeOf, type World } from '../../engine/cluster/world.ts'
import { getObject } from '../../engine/etcd/store.ts'
import { nth, parseCidr } from '../../engine/std/ipv4.ts'
import { UsageError } from '../arguments/command.ts'
import type { ApiServerFlags } from './apiserver-flags.ts'

const SERVICE_CIDRS = 'servicecidrs.networking.k8s.io'

const AS_API_SERVER = { user: { name: 'system:apiserver', groups: ['system:masters'] }, userAgent: 'kube-apiserver' }

function write(world: World, request: Omit<Request, 'user'>): World {
  const [next, { body }] = send(world, { ...request, ...AS_API_SERVER })
  if (isFailure(body)) throw new Error(`cannot configure the API server: ${body.message}`)
  return dispatchWatchEvents(world, next)
}

/** A cluster IP is immutable, so the `kubernetes` Service is created again. Deleting it also deletes its Endpoints. */
function moveKubernetesService(world: World, clusterIP: string): World {
  const key = { namespace: 'default', name: 'kubernetes' }
  const recreate = (current: World, resource: string, changes: Draft = {}): World => {
    if (getObject(storeOf(current), resource, 'default/kubernetes')) return current
    const old = getObject(storeOf(world), resource, 'default/kubernetes')!
    const body = { ...old, metadata: { ...key, labels: old.metadata.labels }, ...changes } as Draft
    return write(current, { verb: 'create', resource, namespace: key.namespace, body })
  }
  const { spec } = getObject(storeOf(world), 'services', 'default/kubernetes') as Service
  const deleted = write(world, { verb: 'delete', resource: 'services', ...key })
  const moved = recreate(deleted, 'services', { spec: { ...spec, clusterIP, clusterIPs: [clusterIP] } } as Draft)
  return recreate(moved, 'endpoints')
}

/** Other Services that exist already, such as kube-dns, keep their addresses. */
export function withServiceCidr(world: World, cidr: string): World {
  if (world.controlPlane || !getObject(storeOf(world), 'services', 'default/kubernetes'))
    throw new UsageError('KUBEFOLD_ENVTEST: this preset has its own kube-apiserver. Use --nodes instead of --preset')
  const withRange = withBootstrapObjects(world.server, SERVICE_CIDRS, simulationContextOf(world), cidr)
  return moveKubernetesService({ ...world, server: withRange }, nth(parseCidr(cidr), 1))
}

const RBAC = 'rbac.authorization.k8s.io'
const BINDING = 'kubefold:always-allow'

/** Upstream turns off anonymous requests in this mode, so only authenticated users are bound. */
const ALWAYS_ALLOW: Draft = {
  apiVersion: `${RBAC}/v1`,
  kind: 'ClusterRoleBinding',
  metadata: { name: BINDING },
  roleRef: { apiGroup: RBAC, kind: 'ClusterRole', name: 'cluster-admin' },
  subjects: [{ apiGroup: RBAC, kind: 'Group', name: 'system:authenticated' }],
}

function withAlwaysAllow(world: World, isOn: boolean): World {
  const resource = `clusterrolebindings.${RBAC}`
  if (isOn === (getObject(storeOf(world), resource, BINDING) !== undefined)) return world
  return write(
    world,
    isOn ? { verb: 'create', resource, body: ALWAYS_ALLOW } : { verb: 'delete', resource, name: BINDING },
  )
}

/** Applies the authorization mode and the admission plugins. */
export function withAccessFlags(initial: World, { isAlwaysAllow, admissionPlugins }: ApiServerFlags): World {
  const world = withAlwaysAllow(initial, isAlwaysAllow)
  return { ...world, server: { ...world.server, hasDynamicAdmission: true, admissionPlugins } }
}
