/**
 * Checks an object's namespace and name against the URL, and generates names from generateName.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/registry/rest/{create,meta}.go, pkg/storage/names
 */
import { type KubeObject, keyFor } from '../../api/object.ts'
import { isStatus, type Status } from '../../api/status.ts'
import { getObject } from '../../etcd/store.ts'
import { randomSuffix } from '../../std/draw.ts'
import { type Exchange, objectOf, type Stage } from '../exchange.ts'
import { badRequest } from '../refusals.ts'
import { storedName } from '../resources.ts'
import { type ApiServer, type AtServer, namesMade } from '../server.ts'
import { withMetadata } from '../with-metadata.ts'

/** A cluster-scoped object's namespace is silently cleared. */
function inNamespace(object: KubeObject, namespace: string | undefined): KubeObject | Status {
  const { namespace: given } = object.metadata
  if (given === namespace) return object
  if (given && namespace)
    return badRequest('the namespace of the provided object does not match the namespace sent on the request')
  return withMetadata(object, { namespace })
}

/** Leaves room for the five-character suffix within 63 characters. */
const LONGEST_PREFIX = 58
const MOST_ATTEMPTS = 8

function generatedName(exchange: Exchange, prefix: string, server: ApiServer, at: AtServer): string {
  const { resource, request, store } = exchange
  const ordinal = namesMade(server, resource.name, request.namespace, prefix)
  const purpose = [resource.name, request.namespace ?? '', prefix, ordinal]
  const start = prefix.slice(0, LONGEST_PREFIX)
  let name = ''
  for (let attempt = 0; attempt < MOST_ATTEMPTS; attempt++) {
    name = start + randomSuffix(at.draw, 'name', ...purpose, attempt)
    if (!getObject(store, storedName(resource.name), keyFor(request.namespace, name))) return name
  }
  return name
}

export function nameFor(exchange: Exchange, server: ApiServer, at: AtServer): string {
  const { name, generateName } = objectOf(exchange).metadata
  return name || !generateName ? name : generatedName(exchange, generateName, server, at)
}

export const placeInNamespace: Stage = (exchange) => {
  const { request, resource } = exchange
  const object = inNamespace(objectOf(exchange), resource.namespaced ? request.namespace : undefined)
  return isStatus(object) ? object : { ...exchange, object }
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

export const forgetSystemFields: Stage = (exchange) => {
  const object = withoutSystemFields(objectOf(exchange))
  return object === exchange.object ? exchange : { ...exchange, object }
}

/** The name in the body of a PUT or PATCH. */
export const checkName: Stage = (exchange) => {
  const asked = exchange.request.name ?? ''
  const { name } = objectOf(exchange).metadata
  if (!name)
    return badRequest(`the name of the object (${asked} based on URL) was undeterminable: name must be provided`)
  if (name !== asked)
    return badRequest(`the name of the object (${name}) does not match the name on the URL (${asked})`)
  return exchange
}
