/**
 * The API server of an observed world. It serves discovery and the objects that were read, as of the moment of the observation. It refuses
 * every other request, because the simulated API server would make up the answer.
 */
import { keyFor, keyOf, type ResourceName } from '../../../api/object.ts'
import { failure } from '../../../api/status.ts'
import { isTrue } from '../../../apiserver/http/options.ts'
import { namespaceOfRoute, parseRequestInfo, type Route, routeOf } from '../../../apiserver/http/route.ts'
import { indexRules } from '../../../apiserver/indexes.ts'
import { CRD_RESOURCE, storedName } from '../../../apiserver/resources.ts'
import { isAnswered, type Lookup } from '../../../etcd/coverage.ts'
import { applyChange, getObject, lenientStore, listObjects, type Store } from '../../../etcd/store.ts'
import type { HttpRequest, HttpResponse } from '../../../kubectl/client.ts'
import { raiseIgnored } from '../../../std/notice.ts'
import { getOwn } from '../../../std/own.ts'
import { deleteSorted } from '../../../std/sorted.ts'
import { serveApiRequest } from '../../terminal/api-requests.ts'
import { atObservedMoment, storeOf, type World } from '../../world.ts'
import { isInferredDefinition } from '../custom-kinds.ts'
import { logKey } from '../observation.ts'
import type { DumpTexts } from './texts.ts'

export interface ObservedResponse extends HttpResponse {
  /** The response has only the objects that were seen, and the cluster may have others in this list. */
  readonly partialList?: Lookup
}

const API_SERVICES = 'apiservices.apiregistration.k8s.io'

const DISCOVERY_PATH = /^\/(?:apis?|openapi)(?:\/|$)/

/** The API server computes these from the stored object alone. */
const READABLE_SUBRESOURCES: readonly (string | undefined)[] = [undefined, 'status', 'scale', 'log']

/** It has no reason, because kubectl draws its own conclusions from NotFound and Forbidden. */
const refusal = (message: string): HttpResponse => ({ code: 501, body: failure(501, '', message) })

/** A list of definitions leaves out the inferred ones. Other requests see no APIService, because no server is behind it. */
function storeFor(world: World, resource: ResourceName | undefined): Store {
  const seen = lenientStore(storeOf(world))
  if (resource === API_SERVICES) return seen
  const hidden = resource === CRD_RESOURCE ? listObjects(seen, CRD_RESOURCE).filter(isInferredDefinition) : []
  const collections = hidden.reduce(
    (rest, definition) => applyChange(rest, indexRules, CRD_RESOURCE, keyOf(definition), undefined),
    deleteSorted(seen.collections, API_SERVICES),
  )
  return { ...seen, collections }
}

const serveFrom = (world: World, store: Store, request: HttpRequest): HttpResponse =>
  serveApiRequest({ world: { ...atObservedMoment(world), server: { ...world.server, store } } }, request)

function serveLog(world: World, route: Route, { query = {} }: HttpRequest, texts: DumpTexts): HttpResponse {
  const { namespace, name = '' } = route
  const pod = getObject(lenientStore(storeOf(world)), 'pods', keyFor(namespace, name))
  const container = query.container || (pod?.spec.containers[0]?.name ?? '')
  const log = getOwn(world.observedLogs, logKey(namespace, name, container))
  if (log === undefined || isTrue(query.previous)) return refusal(texts.noLog(name, container))
  const lines = log === '' ? [] : log.split('\n')
  const shown = lines.slice(Math.max(0, lines.length - Number(query.tailLines ?? lines.length)))
  return {
    code: 200,
    body: shown.map((line) => `${line}\n`).join(''),
    headers: { 'x-stream-ended': 'true' },
    warnings: [raiseIgnored(texts.logEnd)],
  }
}

/** A watch may begin with the existing objects, but one that goes on from a resourceVersion would never end. */
const waitsForChange = ({ query = {} }: HttpRequest): boolean =>
  isTrue(query.watch) && !['', '0'].includes(query.resourceVersion ?? '')

function serveRead(world: World, route: Route, request: HttpRequest, texts: DumpTexts): ObservedResponse {
  const { name } = route
  const resource = storedName(route.resource.name)
  const lookup = { resource, namespace: namespaceOfRoute(route), name }
  const store = storeFor(world, resource)
  const isComplete = isAnswered(storeOf(world).coverage!, lookup)
  if (name !== undefined && !isComplete && !getObject(store, resource, keyFor(lookup.namespace, name)))
    return refusal(texts.objectNotRead(lookup))
  if (route.subresource === 'log') return serveLog(world, route, request, texts)
  const response = serveFrom(world, store, request)
  return isComplete || name !== undefined || response.code >= 400 ? response : { ...response, partialList: lookup }
}

export function serveObserved(world: World, request: HttpRequest, texts: DumpTexts): ObservedResponse {
  const info = parseRequestInfo(request.path)
  const route = info && routeOf(info, lenientStore(storeOf(world)))
  if (request.headers?.upgrade) return refusal(texts.notRunning)
  if (request.method !== 'GET') return refusal(texts.readOnly)
  if (request.headers?.['impersonate-user']) return refusal(texts.noImpersonation)
  if (!info && DISCOVERY_PATH.test(request.path)) return serveFrom(world, storeFor(world, undefined), request)
  // The API server probes the components for each request of their statuses.
  if (!route || route.resource.name === 'componentstatuses') return refusal(texts.onlyObjects)
  if (!READABLE_SUBRESOURCES.includes(route.subresource)) return refusal(texts.notRunning)
  return waitsForChange(request) ? refusal(texts.neverChanges) : serveRead(world, route, request, texts)
}
