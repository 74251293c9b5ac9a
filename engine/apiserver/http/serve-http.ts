/**
 * The API server's HTTP handler chain: authentication, impersonation, routing, aggregation and content negotiation. It
 * translates between HTTP and API requests.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/server/config.go (the handler chain), endpoints/handlers
 * Left out: OPTIONS and CONNECT, compression. Stream upgrades for exec and port-forward are not handled at this layer.
 */

import { versionWarnings } from '../../api/custom/custom-resources.ts'
import type { Draft } from '../../api/object.ts'
import { failure, isStatus, type Status } from '../../api/status.ts'
import type { IncludeObject } from '../../api/table.ts'
import type { APIService } from '../../api/types.generated.ts'
import { randomUid } from '../../std/draw.ts'
import { parseDuration } from '../../std/duration.ts'
import { warningValue } from '../../std/http.ts'
import type { JsonValue } from '../../std/json-value.ts'
import { getOwn } from '../../std/own.ts'
import { formatYaml } from '../../std/yaml.ts'
import { withConversionWebhook } from '../admission/policies/conversion-webhook.ts'
import { applyAuditAndEncryption } from '../audit-and-encryption.ts'
import { isAllowed } from '../authorizer.ts'
import { ensureRbacBootstrapped } from '../bootstrap/on-demand.ts'
import { handle } from '../handle.ts'
import type { Attributes } from '../rbac.ts'
import type { Request, Response, User } from '../request.ts'
import { newRequestTimer, withDelay } from '../request-timer.ts'
import type { AggregatedResponse, ApiServer, ServerContext } from '../server.ts'
import { attributesOf, authorizationError } from '../stages/authorization-filter.ts'
import { badRequest, methodNotAllowed, noSuchResource, notFound } from '../status-errors.ts'
import { remoteApiServiceFor } from './aggregator.ts'
import { authenticate } from './authenticate.ts'
import { JSON_TYPE, PROTOBUF_TYPE, protobuf, YAML_TYPE } from './body.ts'
import {
  JSON_FORMAT,
  negotiate,
  notAcceptable,
  type ResponseFormat,
  WATCH_MEDIA_TYPES,
  wantsAggregated,
} from './content-negotiation.ts'
import { type PlainResponse, pageNotFound, serveNonResource } from './endpoints.ts'
import { requestFrom } from './http-request.ts'
import { applyImpersonation } from './impersonate.ts'
import { type HttpRequest, type HttpResponse, header } from './message.ts'
import { isTrue } from './options.ts'
import {
  isBuiltInGroup,
  isTruncated,
  namespaceOfRoute,
  parseRequestInfo,
  type RequestInfo,
  type Route,
  routeOf,
  verbOf,
} from './route.ts'
import { transformResponse, validateTransform } from './transform-response.ts'
import { firstValue, parseUrl, type Query, type Url } from './url.ts'

/** Resolves a static bearer token to a user. */
export type Tokens = (token: string) => User | undefined

export interface Connection {
  /** The user whom the connection itself identifies. */
  readonly user?: User
  /** The client certificate, in PEM. */
  readonly certificate?: string
  readonly tokens: Tokens
}

type Served = readonly [ApiServer, HttpResponse]

const NO_CACHE = { 'Cache-Control': 'no-cache, private' }

const plainResponse = ({ code, body, contentType = 'application/json', headers }: PlainResponse): HttpResponse => ({
  code,
  headers: { ...NO_CACHE, 'Content-Type': contentType, ...headers },
  body,
})

const retryAfter = (body: unknown): Readonly<Record<string, string>> => {
  const seconds = isStatus(body) ? body.details?.retryAfterSeconds : undefined
  return seconds === undefined ? {} : { 'Retry-After': String(seconds) }
}

const warningHeader = (warnings: readonly string[]): Readonly<Record<string, readonly string[]>> =>
  warnings.length === 0 ? {} : { Warning: warnings.map(warningValue) }

/** Serialises YAML or protobuf. Returns undefined to fall back to JSON. */
function textIn(mediaType: string, body: Draft): string | undefined {
  if (mediaType === YAML_TYPE) return formatYaml(body as JsonValue)
  return mediaType === PROTOBUF_TYPE ? protobuf().writeProtobuf(body) : undefined
}

function encodeResponse(
  code: number,
  body: Draft,
  format: ResponseFormat,
  warnings: readonly string[] = [],
): HttpResponse {
  const text = textIn(format.mediaType, body)
  const type = text === undefined ? JSON_TYPE : format.mediaType
  return {
    code,
    headers: { ...NO_CACHE, 'Content-Type': type, ...warningHeader(warnings), ...retryAfter(body) },
    body: text ?? body,
  }
}

export const errorResponse = (status: Status, format: ResponseFormat = JSON_FORMAT): HttpResponse =>
  encodeResponse(status.code ?? 500, status, format)

/** Deprecation warnings by version and kind. */
const DEPRECATED: Readonly<Record<string, string>> = {
  'v1 Endpoints': 'v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice',
  'v1 ComponentStatus': 'v1 ComponentStatus is deprecated in v1.19+',
}

const deprecation = ({ served, resource }: Route): readonly string[] => {
  if (served.custom) return versionWarnings(served, resource.versions)
  const text = served.group === '' ? DEPRECATED[`${served.version} ${served.kind}`] : undefined
  return text ? [text] : []
}

const includeOf = (query: Query): IncludeObject => (firstValue(query, 'includeObject') ?? 'Metadata') as IncludeObject

function toHttpResponse(
  response: Response,
  route: Route,
  url: Url,
  format: ResponseFormat,
  env: ServerContext,
): HttpResponse {
  const { warnings } = response
  const include = includeOf(url.query)
  if (typeof response.body === 'string') return rawText(response)
  const transformError = response.watch ? undefined : validateTransform(response.body, format, route.resource)
  if (transformError) return errorResponse(transformError)
  const { describeColumn, kubernetesVersion } = env
  const tableContext = { resource: route.resource, now: env.now, include, describeColumn, kubernetesVersion }
  const http = encodeResponse(response.code, transformResponse(response.body, format, tableContext), format, warnings)
  return response.watch ? { ...http, body: undefined, watch: { watch: response.watch, form: format, include } } : http
}

/** Container logs and proxied responses are passed through unchanged. */
const rawText = ({ code, headers, body }: Response): HttpResponse => ({
  code,
  headers: { ...NO_CACHE, 'Content-Type': 'text/plain', ...headers },
  body: body as unknown as string,
})

const INCLUDES = ['Metadata', 'Object', 'None', '']

const badInclude = (value: string): Status =>
  badRequest(
    `Unable to convert to Table as requested: includeObject: Invalid value: "${value}": must be 'Metadata', 'Object', 'None', or empty`,
  )

function serveRoute(
  server: ApiServer,
  request: Request,
  route: Route,
  url: Url,
  format: ResponseFormat,
  env: ServerContext,
): Served {
  const include = firstValue(url.query, 'includeObject') ?? ''
  if (format.transform === 'Table' && !INCLUDES.includes(include))
    return [server, errorResponse(badInclude(include), format)]
  const handleRequest = (context: ServerContext) =>
    applyAuditAndEncryption(server, handle(server, request, context), request, env)
  const isConverted = route.resource.stored.custom?.usesConversionWebhook === true
  const timeout = parseDuration(firstValue(url.query, 'timeout') ?? '0')
  const timed = { ...env, timer: newRequestTimer(typeof timeout === 'number' ? timeout : 0) }
  const [next, response] = isConverted
    ? withConversionWebhook(server, request, timed, handleRequest)
    : handleRequest(timed)
  // Authorization comes before the resource's handler, which adds the deprecation warning.
  const deprecations = deprecation(route)
  const isWarned =
    deprecations.length > 0 &&
    (response.code !== 403 || isAllowed(next.store, attributesOf({ request, resource: route.resource })))
  const warned = isWarned ? { ...response, warnings: [...deprecations, ...(response.warnings ?? [])] } : response
  return [next, withDelay(toHttpResponse(warned, route, url, format, env), timed.timer)]
}

const VERBS: Readonly<Record<string, string>> = {
  GET: 'get',
  HEAD: 'get',
  POST: 'create',
  PUT: 'update',
  PATCH: 'patch',
  DELETE: 'delete',
}

/** The verb of a request, even if it is not served. */
function requestVerbOf({ method, path }: HttpRequest, { name, watches }: RequestInfo): string {
  const verb = watches ? 'watch' : (getOwn(VERBS, method) ?? '')
  if (name !== undefined) return verb
  if (verb === 'get') return isTrue(firstValue(parseUrl(path)!.query, 'watch')) ? 'watch' : 'list'
  return verb === 'delete' ? 'deletecollection' : verb
}

/** The authorization attributes of a request. */
function authorizationAttributesOf(user: User, http: HttpRequest, info: RequestInfo): Attributes {
  return {
    user,
    verb: requestVerbOf(http, info),
    group: info.group,
    resource: info.plural,
    subresource: info.subresource ?? '',
    namespace: info.namespace ?? '',
    name: info.name ?? '',
  }
}

/** Returns `response` only to authorized users, so that a 404 does not leak information. */
function ifAuthorized(
  server: ApiServer,
  user: User,
  http: HttpRequest,
  info: RequestInfo,
  response: HttpResponse,
): HttpResponse {
  const attributes = authorizationAttributesOf(user, http, info)
  return isAllowed(server.store, attributes) ? response : errorResponse(authorizationError(attributes))
}

/** Whether the resource is stored, unlike a review, which supports only `create`. */
const isStored = ({ served }: Route): boolean => served.verbs.some((verb) => verb !== 'create')

/** For an unknown subresource, a custom resource reports the object as not found. */
function unknownPathResponse({ store }: ApiServer, { subresource, ...info }: RequestInfo): HttpResponse {
  const route = subresource === undefined ? undefined : routeOf({ ...info, rest: [] }, store)
  return route ? errorResponse(notFound(route.resource, info.name ?? '')) : plainResponse(pageNotFound())
}

/** Custom resources have their own handler, with different errors. */
function unsupportedMethod(method: string, route: Route): HttpResponse {
  const { served, resource, namespace, name, subresource } = route
  const hasItems = isStored(route) || name === undefined || subresource !== undefined
  if (!served.custom) return errorResponse(hasItems ? methodNotAllowed() : noSuchResource())
  if (resource.namespaced && namespace === undefined) return plainResponse(pageNotFound())
  if (name === undefined && ['PUT', 'PATCH'].includes(method)) return errorResponse(badRequest('name must be provided'))
  const message = `${getOwn(VERBS, method) ?? ''} is not supported on resources of kind "${resource.name}"`
  return errorResponse(failure(405, 'MethodNotAllowed', message, { group: served.group, kind: served.plural }))
}

function serveResource(
  server: ApiServer,
  http: HttpRequest,
  url: Url,
  info: RequestInfo,
  user: User,
  env: ServerContext,
): Served {
  const route = routeOf(info, server.store)
  if (!route) {
    const response = isBuiltInGroup(info.group) ? errorResponse(noSuchResource()) : unknownPathResponse(server, info)
    return [server, ifAuthorized(server, user, http, info, response)]
  }
  const verb = verbOf(http.method, route, isTrue(firstValue(url.query, 'watch')))
  if (!verb) return [server, ifAuthorized(server, user, http, info, unsupportedMethod(http.method, route))]
  const format = negotiate(header(http, 'accept'), verb, isStored(route), !route.served.custom)
  if (isStatus(format)) return [server, ifAuthorized(server, user, http, info, errorResponse(format))]
  if (verb === 'watch' && format.mediaType === YAML_TYPE)
    return [server, errorResponse(notAcceptable(WATCH_MEDIA_TYPES), format)]
  const request = requestFrom(http, url, route, verb, user, namespaceOfRoute(route))
  return serveRoute(server, request, route, url, format, env)
}

const truncated = (path: string): HttpResponse => ({
  code: 500,
  headers: { 'Content-Type': 'text/plain; charset=utf-8' },
  body: `Internal Server Error: ${JSON.stringify(path)}: failed to create RequestInfo: unable to determine kind and namespace from url, ${path}\n`,
})

/** The response to a URL that cannot be parsed. */
const unreadable = (): HttpResponse => ({
  code: 400,
  headers: { 'Content-Type': 'text/plain; charset=utf-8' },
  body: '400 Bad Request',
})

/** Long-running requests bypass API Priority and Fairness. */
const LONG_RUNNING = ['attach', 'exec', 'log', 'portforward', 'proxy']

/** API Priority and Fairness response headers. */
const flowHeaders = (env: ServerContext): Readonly<Record<string, string>> => ({
  'X-Kubernetes-Pf-Flowschema-Uid': randomUid(env.draw, 'flow schema'),
  'X-Kubernetes-Pf-Prioritylevel-Uid': randomUid(env.draw, 'priority level'),
})

const withHeaders = ([server, response]: Served, headers: Readonly<Record<string, string>>): Served => [
  server,
  { ...response, headers: { ...response.headers, ...headers } },
]

function validateTimeout(url: Url): HttpResponse | undefined {
  const timeout = parseDuration(firstValue(url.query, 'timeout') || '0')
  if (typeof timeout === 'number') return undefined
  return errorResponse(badRequest(`invalid timeout specified in the request URL - ${timeout}`))
}

/** Within a built-in group, a 404 is a Status instead of plain text. */
const notFoundResponse = (path: string): HttpResponse => {
  const [, root, group = ''] = path.split('/')
  const isApiPath = root === 'api' || (root === 'apis' && group !== '' && isBuiltInGroup(group))
  return isApiPath ? errorResponse(noSuchResource()) : plainResponse(pageNotFound())
}

/** Authorizes a non-resource URL. */
function authorizePath(server: ApiServer, user: User, method: string, path: string): Status | undefined {
  const verb = method.toLowerCase()
  const attributes = { user, verb, group: '', resource: '', subresource: '', namespace: '', name: '', path }
  if (isAllowed(server.store, attributes)) return undefined
  return failure(403, 'Forbidden', `forbidden: User "${user.name}" cannot ${verb} path "${path}"`, {})
}

/** These paths accept only GET. The aggregator and the other handlers ignore the method. */
function isGetOnly(path: string): boolean {
  const [, root, group = '', version] = path.split('/')
  return root === 'api' || root === 'version' || (root === 'apis' && Boolean(version) && isBuiltInGroup(group))
}

function serveNonResourcePath(
  server: ApiServer,
  http: HttpRequest,
  url: Url,
  user: User,
  env: ServerContext,
): HttpResponse {
  const denial = authorizePath(server, user, http.method, url.path)
  if (denial) return errorResponse(denial)
  const accept = header(http, 'accept')
  const response = serveNonResource(server.store, url.path, url.query, accept, env)
  if (response && http.method !== 'GET' && isGetOnly(url.path)) return errorResponse(methodNotAllowed())
  return response ? encodeDiscovery(response, accept, url.path) : notFoundResponse(url.path)
}

/** Discovery documents can be served as YAML. */
function encodeDiscovery(response: PlainResponse, accept: string | undefined, path: string): HttpResponse {
  const { code, body } = response
  const format = negotiate(accept, 'get', false, isGetOnly(path))
  const isDiscovery = /^\/apis?(\/|$)/.test(path) && typeof body === 'object'
  if (isDiscovery && isStatus(format) && !wantsAggregated(accept)) return errorResponse(format)
  return isDiscovery && !isStatus(format) && format.mediaType === YAML_TYPE
    ? encodeResponse(code, body, format)
    : plainResponse(response)
}

const TEXT = 'text/plain; charset=utf-8'

const UNAVAILABLE: AggregatedResponse = { code: 503, body: 'service unavailable\n' }

/** Proxies a request to an aggregated API server. */
function proxyToAggregatedApi(
  server: ApiServer,
  http: HttpRequest,
  url: Url,
  api: APIService,
  user: User,
  env: ServerContext,
) {
  const info = parseRequestInfo(url.path)
  const attributes = info && authorizationAttributesOf(user, http, info)
  if (attributes && !isAllowed(server.store, attributes)) return errorResponse(authorizationError(attributes))
  const denial = info ? undefined : authorizePath(server, user, http.method, url.path)
  if (denial) return errorResponse(denial)
  const { code, body } = env.serveEndpoint?.({ api, user, http, ...(env.call && { call: env.call }) }) ?? UNAVAILABLE
  return plainResponse({ code, body, ...(typeof body === 'string' && { contentType: TEXT }) })
}

function serveAs(server: ApiServer, http: HttpRequest, url: Url, user: User, env: ServerContext): Served {
  const apiService = remoteApiServiceFor(server.store, url.path)
  if (apiService)
    return withHeaders([server, proxyToAggregatedApi(server, http, url, apiService, user, env)], flowHeaders(env))
  const info = parseRequestInfo(url.path)
  if (!info) return withHeaders([server, serveNonResourcePath(server, http, url, user, env)], flowHeaders(env))
  const served = serveResource(server, http, url, info, user, env)
  return LONG_RUNNING.includes(info.subresource ?? '') ? served : withHeaders(served, flowHeaders(env))
}

function auditDeniedImpersonation(
  server: ApiServer,
  http: HttpRequest,
  url: Url,
  denial: Status,
  env: ServerContext,
): ApiServer {
  const info = server.auditAndEncryption && parseRequestInfo(url.path)
  const route = info && routeOf(info, server.store)
  const verb = route && verbOf(http.method, route, isTrue(firstValue(url.query, 'watch')))
  if (!route || !verb || !env.impersonation) return server
  const request = requestFrom(http, url, route, verb, env.impersonation.requester, namespaceOfRoute(route))
  return applyAuditAndEncryption(server, [server, { code: denial.code ?? 500, body: denial }], request, env)[0]
}

/** Serves one HTTP request. The user is authenticated from the connection and the headers. */
export function serveHttp(
  server: ApiServer,
  http: HttpRequest,
  connection: Connection,
  serverContext: ServerContext,
): Served {
  const env = { ...serverContext, tokens: connection.tokens }
  const url = parseUrl(http.path)
  if (!url) return [server, unreadable()]
  const audit = { 'Audit-Id': randomUid(env.draw, 'audit', http.path, env.now) }
  const authenticated = authenticate(server, http, connection, env)
  const withRbac = isStatus(authenticated) ? server : ensureRbacBootstrapped(server, authenticated, env)
  const info = parseRequestInfo(url.path)
  const [withMode, user, constraint] = applyImpersonation(
    withRbac,
    http,
    authenticated,
    (requester) => info && authorizationAttributesOf(requester, http, info),
    env.now,
  )
  if (isStatus(user))
    server.observer?.onRefused(http, isStatus(authenticated) ? 'authentication' : 'authorization', user)
  const found = isTruncated(url.path)
    ? truncated(url.path)
    : isStatus(user)
      ? errorResponse(user)
      : validateTimeout(url)
  const context =
    user === authenticated || isStatus(authenticated)
      ? env
      : { ...env, impersonation: { requester: authenticated, constraint, isDenied: isStatus(user) } }
  if (found)
    return withHeaders(
      [isStatus(user) ? auditDeniedImpersonation(withRbac, http, url, user, context) : withRbac, found],
      audit,
    )
  return withHeaders(
    serveAs(ensureRbacBootstrapped(withMode, user as User, env), http, url, user as User, context),
    audit,
  )
}
