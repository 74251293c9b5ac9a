/**
 * The API server's HTTP handler chain: authentication, impersonation, routing, aggregation and content negotiation. It
 * translates between HTTP and API requests.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/server/config.go (the handler chain), endpoints/handlers
 * Left out: OPTIONS and CONNECT, compression. Stream upgrades for exec and port-forward are not handled at this layer.
 */

import { versionWarnings } from '../../api/custom/custom.ts'
import type { Draft } from '../../api/object.ts'
import { failure, isStatus, type Status } from '../../api/status.ts'
import type { IncludeObject } from '../../api/table.ts'
import type { APIService } from '../../api/types.generated.ts'
import { randomUid } from '../../std/draw.ts'
import { formatYaml } from '../../std/yaml.ts'
import { converting } from '../admission/policies/conversion.ts'
import { lookingAtPolicy } from '../bootstrap/look.ts'
import { handle } from '../handle.ts'
import { isAllowed } from '../permission.ts'
import type { Attributes } from '../rbac.ts'
import { badRequest, methodNotAllowed, noSuchResource, notFound } from '../refusals.ts'
import type { Request, Response, User } from '../request.ts'
import type { ApiServer, AtServer, BehindAnswer } from '../server.ts'
import { refusal } from '../stages/judge.ts'
import { mindful } from '../told.ts'
import { type Form, JSON_FORM, negotiate, notAcceptable, STREAMS } from './accept.ts'
import { authenticate } from './authenticate.ts'
import { apiBehind } from './behind.ts'
import { JSON_TYPE, PROTOBUF_TYPE, YAML_TYPE } from './body.ts'
import { endpoint, type PlainAnswer, pageNotFound } from './endpoints.ts'
import { requestFrom } from './http-request.ts'
import { impersonated } from './impersonate.ts'
import { type HttpRequest, type HttpResponse, header } from './message.ts'
import { writeProtobuf } from './protobuf.ts'
import { represent, wrongForm } from './represent.ts'
import { hasGroup, isTruncated, namespaceOfRoute, type Place, placeOf, type Route, routeOf, verbOf } from './route.ts'
import { first, parseUrl, type Query, type Url } from './url.ts'

/** Resolves a static bearer token to a user. */
export type Tokens = (token: string) => User | undefined

export interface Door {
  /** The user whom the connection itself identifies. */
  readonly user?: User
  /** The client certificate, in PEM. */
  readonly certificate?: string
  readonly tokens: Tokens
}

type Served = readonly [ApiServer, HttpResponse]

const NO_CACHE = { 'Cache-Control': 'no-cache, private' }

const plainResponse = ({ code, body, contentType = 'application/json', headers }: PlainAnswer): HttpResponse => ({
  code,
  headers: { ...NO_CACHE, 'Content-Type': contentType, ...headers },
  body,
})

const retryAfter = (body: unknown): Readonly<Record<string, string>> => {
  const seconds = isStatus(body) ? body.details?.retryAfterSeconds : undefined
  return seconds === undefined ? {} : { 'Retry-After': String(seconds) }
}

const warningHeader = (warnings: readonly string[]): Readonly<Record<string, readonly string[]>> =>
  warnings.length === 0 ? {} : { Warning: warnings.map((text) => `299 - ${JSON.stringify(text)}`) }

/** Serialises YAML or protobuf. Returns undefined to fall back to JSON. */
function textIn(mediaType: string, body: Draft): string | undefined {
  if (mediaType === YAML_TYPE) return formatYaml(body as never)
  return mediaType === PROTOBUF_TYPE ? writeProtobuf(body) : undefined
}

function written(code: number, body: Draft, form: Form, warnings: readonly string[] = []): HttpResponse {
  const text = textIn(form.mediaType, body)
  const type = text === undefined ? JSON_TYPE : form.mediaType
  return {
    code,
    headers: { ...NO_CACHE, 'Content-Type': type, ...warningHeader(warnings), ...retryAfter(body) },
    body: text ?? body,
  }
}

const refused = (status: Status, form: Form = JSON_FORM): HttpResponse =>
  written(status.code ?? 500, status as unknown as Draft, form)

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

const includeOf = (query: Query): IncludeObject => (first(query, 'includeObject') ?? 'Metadata') as IncludeObject

function responded(response: Response, route: Route, url: Url, form: Form, at: AtServer): HttpResponse {
  const warnings = [...deprecation(route), ...(response.warnings ?? [])]
  const include = includeOf(url.query)
  if (typeof response.body === 'string') return rawText(response)
  const wrong = response.watch ? undefined : wrongForm(response.body, form, route.resource)
  if (wrong) return refused(wrong)
  const canvas = { resource: route.resource, now: at.now, include }
  const http = written(response.code, represent(response.body, form, canvas), form, warnings)
  return response.watch ? { ...http, body: undefined, watch: { watch: response.watch, form, include } } : http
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

function serveRoute(server: ApiServer, request: Request, route: Route, url: Url, form: Form, at: AtServer): Served {
  const include = first(url.query, 'includeObject') ?? ''
  if (form.transform === 'Table' && !INCLUDES.includes(include)) return [server, refused(badInclude(include), form)]
  const plainly = () => mindful(server, handle(server, request, at), request, at)
  const isConverted = route.resource.stored.custom?.asksWebhook === true
  const [next, response] = isConverted ? converting(server, request, at, plainly) : plainly()
  return [next, responded(response, route, url, form, at)]
}

const VERBS: Readonly<Record<string, string>> = {
  GET: 'get',
  HEAD: 'get',
  POST: 'create',
  PUT: 'update',
  PATCH: 'patch',
  DELETE: 'delete',
}

/** The authorization attributes of a request. */
function askedAt(user: User, method: string, place: Place): Attributes {
  const asksForAll = method === 'GET' && place.name === undefined
  return {
    user,
    verb: asksForAll ? 'list' : (VERBS[method] ?? ''),
    group: place.group,
    resource: place.plural,
    subresource: place.subresource ?? '',
    namespace: place.namespace ?? '',
    name: place.name ?? '',
  }
}

/** Returns `answer` only to authorized users, so that a 404 does not leak information. */
function nowhere(server: ApiServer, user: User, method: string, place: Place, answer: HttpResponse): HttpResponse {
  const asked = askedAt(user, method, place)
  return isAllowed(server.store, asked) ? answer : refused(refusal(asked))
}

const isStored = ({ served }: Route): boolean => served.verbs.some((verb) => verb !== 'create')

/** For an unknown subresource, a custom resource reports the object as not found. */
function noDoor({ store }: ApiServer, { subresource, ...place }: Place): HttpResponse {
  const route = subresource === undefined ? undefined : routeOf({ ...place, rest: [] }, store)
  return route ? refused(notFound(route.resource, place.name ?? '')) : plainResponse(pageNotFound())
}

function serveResource(server: ApiServer, http: HttpRequest, url: Url, place: Place, user: User, at: AtServer): Served {
  const route = routeOf(place, server.store)
  if (!route) {
    const answer = hasGroup(place.group) ? refused(noSuchResource()) : noDoor(server, place)
    return [server, nowhere(server, user, http.method, place, answer)]
  }
  const verb = verbOf(http.method, route, watches(url.query))
  if (!verb) {
    const hasItems = isStored(route) || place.name === undefined || place.subresource !== undefined
    return [
      server,
      nowhere(server, user, http.method, place, refused(hasItems ? methodNotAllowed() : noSuchResource())),
    ]
  }
  const form = negotiate(header(http, 'accept'), verb, isStored(route))
  if (isStatus(form)) return [server, refused(form)]
  if (verb === 'watch' && form.mediaType === YAML_TYPE) return [server, refused(notAcceptable(STREAMS), form)]
  const request = requestFrom(http, url, route, verb, user, namespaceOfRoute(route))
  return serveRoute(server, request, route, url, form, at)
}

const watches = (query: Query): boolean => {
  const value = first(query, 'watch')
  return value !== undefined && value !== 'false' && value !== '0'
}

const truncated = (path: string): HttpResponse => ({
  code: 500,
  headers: { 'Content-Type': 'text/plain; charset=utf-8' },
  body: `Internal Server Error: ${JSON.stringify(path)}: failed to create RequestInfo: unable to determine kind and namespace from url, ${path}\n`,
})

const unreadable = (): HttpResponse => ({
  code: 400,
  headers: { 'Content-Type': 'text/plain; charset=utf-8' },
  body: '400 Bad Request',
})

/** Long-running requests bypass API Priority and Fairness. */
const LONG_RUNNING = ['attach', 'exec', 'log', 'portforward', 'proxy']

/** API Priority and Fairness response headers. */
const flowHeaders = (at: AtServer): Readonly<Record<string, string>> => ({
  'X-Kubernetes-Pf-Flowschema-Uid': randomUid(at.draw, 'flow schema'),
  'X-Kubernetes-Pf-Prioritylevel-Uid': randomUid(at.draw, 'priority level'),
})

const withHeaders = ([server, response]: Served, headers: Readonly<Record<string, string>>): Served => [
  server,
  { ...response, headers: { ...response.headers, ...headers } },
]

const DURATION = /^([+-]?(\d+(\.\d*)?|\.\d+)(ns|us|µs|ms|s|m|h))+$|^0$/

function early(url: Url): HttpResponse | undefined {
  const timeout = first(url.query, 'timeout')
  if (timeout === undefined || timeout === '' || DURATION.test(timeout)) return undefined
  const problem = `invalid timeout specified in the request URL - time: invalid duration ${JSON.stringify(timeout)}`
  return refused(badRequest(problem))
}

/** Within a built-in group, a 404 is a Status instead of plain text. */
const nothingAt = (path: string): HttpResponse => {
  const [, root, group = ''] = path.split('/')
  const known = root === 'api' || (root === 'apis' && group !== '' && hasGroup(group))
  return known ? refused(noSuchResource()) : plainResponse(pageNotFound())
}

/** Authorizes a non-resource URL. */
function pathRefusal(server: ApiServer, user: User, method: string, path: string): Status | undefined {
  const verb = method.toLowerCase()
  const asked = { user, verb, group: '', resource: '', subresource: '', namespace: '', name: '', path }
  if (isAllowed(server.store, asked)) return undefined
  return failure(403, 'Forbidden', `forbidden: User "${user.name}" cannot ${verb} path "${path}"`, {})
}

function beside(server: ApiServer, http: HttpRequest, url: Url, user: User, at: AtServer): HttpResponse {
  const refusalOfPath = pathRefusal(server, user, http.method, url.path)
  if (refusalOfPath) return refused(refusalOfPath)
  const accept = header(http, 'accept')
  const answer = endpoint(server.store, url.path, url.query, accept, at)
  return answer ? inForm(answer, accept, url.path) : nothingAt(url.path)
}

/** Discovery documents can be served as YAML. */
function inForm(answer: PlainAnswer, accept: string | undefined, path: string): HttpResponse {
  const { code, body } = answer
  const form = negotiate(accept, 'get', false)
  return /^\/apis?(\/|$)/.test(path) && typeof body === 'object' && !isStatus(form) && form.mediaType === YAML_TYPE
    ? written(code, body, form)
    : plainResponse(answer)
}

const TEXT = 'text/plain; charset=utf-8'

const UNAVAILABLE: BehindAnswer = { code: 503, body: 'service unavailable\n' }

/** Proxies a request to an aggregated API server. */
function passOn(server: ApiServer, http: HttpRequest, url: Url, api: APIService, user: User, at: AtServer) {
  const place = placeOf(url.path)
  const refusalOfPath = place ? undefined : pathRefusal(server, user, http.method, url.path)
  if (refusalOfPath) return refused(refusalOfPath)
  const { code, body } = at.behind?.({ api, user, http, ...(at.call && { call: at.call }) }) ?? UNAVAILABLE
  const answer = plainResponse({ code, body, ...(typeof body === 'string' && { contentType: TEXT }) })
  return place ? nowhere(server, user, http.method, place, answer) : answer
}

function serveAs(server: ApiServer, http: HttpRequest, url: Url, user: User, at: AtServer): Served {
  const elsewhere = apiBehind(server.store, url.path)
  if (elsewhere) return withHeaders([server, passOn(server, http, url, elsewhere, user, at)], flowHeaders(at))
  const place = placeOf(url.path)
  if (!place) return withHeaders([server, beside(server, http, url, user, at)], flowHeaders(at))
  const served = serveResource(server, http, url, place, user, at)
  return LONG_RUNNING.includes(place.subresource ?? '') ? served : withHeaders(served, flowHeaders(at))
}

/** Serves one HTTP request. The user is authenticated from the connection and the headers. */
export function serveHttp(server: ApiServer, http: HttpRequest, door: Door, outside: AtServer): Served {
  const at = { ...outside, tokens: door.tokens }
  const url = parseUrl(http.path)
  if (!url) return [server, unreadable()]
  const audit = { 'Audit-Id': randomUid(at.draw, 'audit', http.path, at.now) }
  const person = authenticate(server, http, door, at)
  const judging = isStatus(person) ? server : lookingAtPolicy(server, person, at)
  const place = placeOf(url.path)
  const user = impersonated(judging, http, person, (who) => place && askedAt(who, http.method, place))
  const found = isTruncated(url.path) ? truncated(url.path) : isStatus(user) ? refused(user) : early(url)
  if (found) return withHeaders([judging, found], audit)
  return withHeaders(serveAs(lookingAtPolicy(judging, user as User, at), http, url, user as User, at), audit)
}
