/**
 * The door for whoever speaks HTTP from outside the world: a real kubectl, a test, a replayed conversation. What changes the world this
 * way is a fact like any other, so it can be kept, shared and played again.
 */
import { jsonText } from '../apiserver/http/json-text.ts'
import { type HttpRequest, type HttpResponse, header } from '../apiserver/http/message.ts'
import { newsOf } from '../apiserver/http/represent-event.ts'
import { serveHttp, type Tokens } from '../apiserver/http/serve-http.ts'
import type { User } from '../apiserver/request.ts'
import type { AtServer } from '../apiserver/server.ts'
import { CLOUD_API } from '../controllers/cloud/asking.ts'
import { readCloud } from '../controllers/cloud/cloud.ts'
import type { HttpRequest as ProgramRequest, HttpResponse as ProgramResponse } from '../std/http.ts'
import { announce } from './announce.ts'
import { lentBy } from './present.ts'
import { askOthers, isForOthers } from './proxied-request.ts'
import { atOf, type World } from './world.ts'

export { askProvider } from './provider.ts'

export interface HttpFact {
  readonly type: 'http/arrived'
  readonly request: HttpRequest
  /** Whom the connection identifies: by a token that was given out beside the cluster. */
  readonly user?: User
  readonly certificate?: string
}

/** Tokens that the cluster itself gave out are known to its API server. */
const NO_TOKENS: Tokens = () => undefined

type Served = readonly [World, HttpResponse]

type Asked = Omit<HttpFact, 'type'> & { readonly tokens?: Tokens }

const withServer = (world: World, server: World['server']): World =>
  server === world.server ? world : { ...world, server }

function serve(world: World, { request, tokens = NO_TOKENS, ...shown }: Asked, call?: AtServer['call']): Served {
  const at: AtServer = { ...atOf(world), ...lentBy(world), ...(call && { call }) }
  const [server, response] = serveHttp(world.server, request, { tokens, ...shown }, at)
  return [withServer(world, server), response]
}

type Headers = HttpResponse['headers']

const listed = (headers: Headers): readonly (readonly [name: string, value: string])[] =>
  Object.entries(headers).flatMap(([name, value]) => [value].flat().map((text) => [name, String(text)] as const))

/** A server that speaks TLS was asked without it. */
export const NOT_SECURE = { code: 400, body: 'Client sent an HTTP request to an HTTPS server.\n' }
const NO_WATCH = { code: 501, body: 'kubefold does not model watches from inside a container: poll instead\n' }

/**
 * What the server would answer to a GET, or the provider of the machines: for those controllers that go by what nobody stores. Undefined where
 * there is nobody to ask.
 */
export const answering =
  (world: World, user: User) =>
  (path: string): { readonly code: number; readonly body: unknown } | undefined =>
    path.startsWith(CLOUD_API)
      ? world.cloud && readCloud(world.cloud, path.slice(CLOUD_API.length))
      : serve(world, { request: { method: 'GET', path, headers: {}, body: '' }, user })[1]

/** As `serve`, and the server also asks others: Pods to which it passes requests on, webhooks. Whoever is asked may change by it. */
function serveWithOthers(world: World, asked: Asked): Served {
  const desk = { world }
  const call: AtServer['call'] = (service, question) =>
    isForOthers(service) ? askOthers(desk, service, question) : undefined
  const [after, response] = serve(world, asked, call)
  return [desk.world.server === world.server ? withServer(desk.world, after.server) : desk.world, response]
}

/** A program in a Pod asks, or curl on somebody's computer. What it changes is announced with the fact in which it asked. */
export function answerProgram(
  world: World,
  asked: ProgramRequest,
  tokens = NO_TOKENS,
): readonly [World, ProgramResponse] {
  if (!asked.isSecure) return [world, NOT_SECURE]
  const headers = Object.fromEntries(asked.headers.map(([name, value]) => [name.toLowerCase(), value]))
  const request: HttpRequest = { method: asked.method, path: asked.path, headers, body: asked.body }
  const { certificate } = asked
  const shown = { request, tokens, ...(certificate && { certificate }) }
  const [after, { code, headers: said, body = '', watch }] = serveWithOthers(world, shown)
  if (watch && !asked.looksAgain) return [world, NO_WATCH]
  if (watch)
    return [
      after,
      { code, headers: listed(said), body: JSON.stringify({ events: newsOf(watch, after.server.store, after.now) }) },
    ]
  return [
    after,
    {
      code,
      headers: listed(said),
      body: typeof body === 'string' ? body : jsonText(request.path, header(request, 'user-agent'), body),
    },
  ]
}

export const onHttpFact = (world: World, fact: HttpFact): World => serve(world, fact)[0]

/** What `reduce` makes of the fact, and the answer beside it; the same world when nothing was written. */
export function answerHttp(world: World, fact: HttpFact, call?: AtServer['call']): Served {
  const [after, response] = serve(world, fact, call)
  return after === world ? [world, response] : [announce(world, { ...after, happened: world.happened + 1 }), response]
}

/** Like `answerHttp`, and the API server also calls the webhooks and aggregated APIs that run in the cluster. */
export function answerHttpWithWebhooks(world: World, fact: HttpFact): Served {
  const [after, response] = serveWithOthers(world, fact)
  return after === world ? [world, response] : [announce(world, { ...after, happened: world.happened + 1 }), response]
}
