/**
 * Checks an object's namespace and name against the URL, and generates names from generateName.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/registry/rest/{create,meta}.go, pkg/storage/names
 */
import { type KubeObject, keyFor } from '../../api/object.ts'
import { isStatus, type Status } from '../../api/status.ts'
import { getObject } from '../../etcd/store.ts'
import { randomSuffix } from '../../std/draw.ts'
import { objectOf, type RequestContext, type Stage } from '../request-context.ts'
import { storedName } from '../resources.ts'
import { type ApiServer, generatedNameCount, type ServerContext } from '../server.ts'
import { badRequest } from '../status-errors.ts'
import { withMetadata } from '../with-metadata.ts'

/** A cluster-scoped object's namespace is silently cleared. */
function inNamespace(object: KubeObject, namespace: string | undefined): KubeObject | Status {
  const { namespace: specified } = object.metadata
  if (specified === namespace) return object
  if (specified && namespace)
    return badRequest('the namespace of the provided object does not match the namespace sent on the request')
  return withMetadata(object, { namespace })
}

/** Leaves room for the five-character suffix within 63 characters. */
const MAX_PREFIX_LENGTH = 58
const MAX_ATTEMPTS = 8

/** Appends a suffix from the seeded random source `draw`, and tries again if the name is taken. `purpose` keys the draw. */
function generatedName(ctx: RequestContext, prefix: string, server: ApiServer, env: ServerContext): string {
  const { resource, request, store } = ctx
  const ordinal = generatedNameCount(server, resource.name, request.namespace, prefix)
  const purpose = [resource.name, request.namespace ?? '', prefix, ordinal]
  const start = prefix.slice(0, MAX_PREFIX_LENGTH)
  let name = ''
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
    name = start + randomSuffix(env.draw, 'name', ...purpose, attempt)
    if (!getObject(store, storedName(resource.name), keyFor(request.namespace, name))) return name
  }
  return name
}

export function nameFor(ctx: RequestContext, server: ApiServer, env: ServerContext): string {
  const { name, generateName } = objectOf(ctx).metadata
  return name || !generateName ? name : generatedName(ctx, generateName, server, env)
}

export const ensureNamespace: Stage = (ctx) => {
  const { request, resource } = ctx
  const object = inNamespace(objectOf(ctx), resource.namespaced ? request.namespace : undefined)
  return isStatus(object) ? object : { ...ctx, object }
}

/** Clears the system metadata that a client may not set on create. */
export const withoutSystemFields = (object: KubeObject): KubeObject => {
  const { uid, creationTimestamp, deletionTimestamp, deletionGracePeriodSeconds } = object.metadata
  if (!uid && !creationTimestamp && !deletionTimestamp && deletionGracePeriodSeconds === undefined) return object
  return withMetadata(object, {
    uid: undefined,
    creationTimestamp: undefined,
    deletionTimestamp: undefined,
    deletionGracePeriodSeconds: undefined,
  })
}

export const wipeSystemFields: Stage = (ctx) => {
  const object = withoutSystemFields(objectOf(ctx))
  return object === ctx.object ? ctx : { ...ctx, object }
}

/** The name in the body of a PUT or PATCH. */
export const checkName: Stage = (ctx) => {
  const urlName = ctx.request.name ?? ''
  const { name } = objectOf(ctx).metadata
  if (!name)
    return badRequest(`the name of the object (${urlName} based on URL) was undeterminable: name must be provided`)
  if (name !== urlName)
    return badRequest(`the name of the object (${name}) does not match the name on the URL (${urlName})`)
  return ctx
}
