/** Routes a request to the stages of its verb or subresource, and builds the response. */

import { type KubeObject, keyFor } from '../api/object.ts'
import { isStatus, type Status } from '../api/status.ts'
import type { Exchange } from './exchange.ts'
import { PLANS, run } from './plans.ts'
import { methodNotAllowed, noSuchResource } from './refusals.ts'
import type { ObjectList, Request, Response } from './request.ts'
import { type Resource, resourceIn, servedIn } from './resources.ts'
import { type ApiServer, type AtServer, countingName, withStore } from './server.ts'
import { shortWay } from './short-way.ts'
import { doorFor } from './subresources/doors.ts'

const NO_WARNINGS: readonly string[] = []

function begin(server: ApiServer, request: Request, resource: Resource): Exchange | Status {
  const served = servedIn(resource, request.version)
  if (!served) return noSuchResource()
  const { name, namespace } = request
  const key = name === undefined ? undefined : keyFor(resource.namespaced ? namespace : undefined, name)
  return {
    request,
    resource,
    served,
    key,
    old: undefined,
    object: undefined,
    body: undefined,
    owners: undefined,
    warnings: NO_WARNINGS,
    store: server.store,
    response: undefined,
    refused: undefined,
  }
}

const refused = (status: Status): Response => ({ code: status.code ?? 500, body: status })

function answered(exchange: Exchange): Response {
  const response = exchange.refused ? refused(exchange.refused) : exchange.response!
  return exchange.warnings.length > 0 ? { ...response, warnings: exchange.warnings } : response
}

const isList = (body: Response['body']): body is ObjectList => 'items' in body

/** Adds the fields that are computed on read. */
function presented(response: Response, request: Request, { present }: AtServer): Response {
  const { body } = response
  if (!present || request.trusted || request.subresource || isStatus(body)) return response
  if (request.verb === 'get') return { ...response, body: present(request.resource, body as KubeObject) }
  if (request.verb !== 'list' || !isList(body)) return response
  return { ...response, body: { ...body, items: body.items.map((object) => present(request.resource, object)) } }
}

const isGuard = ({ group }: Resource): boolean => group === 'admissionregistration.k8s.io'

/** Advances the generateName counter, even if the request failed after its name was generated. */
function named(server: ApiServer, { request, resource, object, key }: Exchange): ApiServer {
  const prefix = request.verb === 'create' && key ? object?.metadata.generateName : undefined
  return prefix ? countingName(server, resource.name, request.namespace, prefix) : server
}

function written(server: ApiServer, exchange: Exchange): ApiServer {
  const changed = withStore(server, exchange.store)
  if (changed === server) return server
  return named(isGuard(exchange.resource) && !changed.isGuarded ? { ...changed, isGuarded: true } : changed, exchange)
}

/** Serves a request without first creating the bootstrap objects that it may read. */
export function dispatch(server: ApiServer, request: Request, at: AtServer): readonly [ApiServer, Response] {
  const resource = resourceIn(server.store, request.resource, request.version)
  if (!resource) return [server, refused(noSuchResource())]
  const answer = request.trusted && !server.isGuarded && shortWay(server, request, resource, at)
  if (answer) return answer
  const exchange = begin(server, request, resource)
  if (isStatus(exchange)) return [server, refused(exchange)]
  const plan = doorFor(request) ?? PLANS[request.verb]
  if (!plan) return [server, refused(methodNotAllowed())]
  const result = run(plan, exchange, server, at)
  return [result.refused ? named(server, result) : written(server, result), presented(answered(result), request, at)]
}
