/**
 * The HTTP request handler, which passes requests to the simulated API server one at a time. Bad input gets a Status error, and neither
 * that nor a client disconnect affects the simulation. A `question` is a request that the API server proxies to a kubelet.
 */

import type { IncomingMessage, ServerResponse } from 'node:http'
import type { Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import {
  ACCOUNT_LOOKUP_INTERVAL,
  ACCOUNT_LOOKUP_RETRIES,
  lacksDefaultAccount,
} from '../../engine/api/default-account-wait.ts'
import { failure, isStatus, type Status } from '../../engine/api/status.ts'
import { tooLarge } from '../../engine/apiserver/http/body.ts'
import type { HttpRequest, HttpResponse } from '../../engine/apiserver/http/message.ts'
import type { User } from '../../engine/apiserver/request.ts'
import { unauthorized } from '../../engine/apiserver/status-errors.ts'
import type { KubeletRequest } from '../../engine/apiserver/subresources/kubelet.ts'
import { attemptHttp } from '../../engine/cluster/api-endpoint.ts'
import type { HttpFact } from '../../engine/cluster/fact.ts'
import type { Attempted } from '../../engine/cluster/host-webhooks.ts'
import { kubeletDialError, logOptions, logText } from '../../engine/cluster/kubelet-logs.ts'
import type { World } from '../../engine/cluster/world.ts'
import type { Store } from '../../engine/etcd/store.ts'
import type { ClientFaults } from '../../engine/library/client-fault-types.ts'
import { warningValue } from '../../engine/std/http.ts'
import { describeColumn } from '../simulation/column-descriptions.ts'
import type { LiveWorld } from '../simulation/live-world.ts'
import { certifiedUser, hasOnlyRejectedCertificate } from './client-certificate.ts'
import type { ServerClients } from './client-faults/clients.ts'
import type { OpenGate } from './client-faults/watch-gate.ts'
import { sendLog } from './logs.ts'
import { withMissingControllerWarnings } from './missing-controllers.ts'
import { httpRequestFrom, readBytes, sendResponse, statusResponse } from './node-http.ts'
import { watchOverHttp } from './watch.ts'
import { serveWithWebhooks, type Webhooks } from './webhooks.ts'

export interface ServerContext {
  readonly live: LiveWorld
  /** Calls the webhooks that have a URL. */
  readonly webhooks?: Webhooks
  /** Observes real clients, and injects faults into them. */
  readonly clients?: ServerClients
  /** The faults that an administrator has injected into clients. */
  readonly faults?: ClientFaults
  readonly tokens: ReadonlyMap<string, User>
  /** ASCII texts for the first authenticated client, for a server whose own output is hidden. */
  readonly unsentWarnings?: string[]
}

/** Authenticates by client certificate or static token. The API server handles the tokens that it issued itself. */
export function authenticate(incoming: IncomingMessage, tokens: ServerContext['tokens']): User | undefined {
  const token = /^bearer +(\S+)$/i.exec(incoming.headers.authorization ?? '')?.[1]
  return certifiedUser(incoming) ?? (token === undefined ? undefined : tokens.get(token))
}

/** The API server's response, and the request that it would proxy to a kubelet. */
export interface DispatchResult {
  readonly response: HttpResponse
  readonly question?: KubeletRequest
  /** The world at the time of the request. The live world may advance while the response is sent. */
  readonly seen?: World
  /** The earlier state of the store from which a fault had the request answered. */
  readonly staleStore?: Store
  /** Lets faults hold the events of a watch. */
  readonly gate?: OpenGate | undefined
}

/** The kubelet's side of a request: the log text, or whether a stream can be opened. */
function callKubelet(world: World, question: KubeletRequest): string | Status {
  if (question.subresource === 'log') return logText(world, question, logOptions(question, world))
  return kubeletDialError(world, question) ?? ''
}

function attemptRequest(world: World, fact: HttpFact): Attempted<DispatchResult> {
  let proxied: { question: KubeletRequest; seen: World } | undefined
  const call = (_service: string, question: unknown): unknown => {
    const answer = callKubelet(world, question as KubeletRequest)
    if (isStatus(answer)) return answer
    proxied = { question: question as KubeletRequest, seen: world }
    return {}
  }
  const attempted = attemptHttp(world, fact, call, describeColumn)
  if ('calls' in attempted) return attempted
  const response = withMissingControllerWarnings(fact.request, attempted.result)
  return { world: attempted.world, result: { response, ...proxied } }
}

/** A fault may close `socket`, and the result is then not to be sent. */
export async function dispatchRequest(
  ctx: ServerContext,
  socket: Socket,
  request: HttpRequest,
  user: User | undefined,
): Promise<DispatchResult> {
  const { clients, webhooks } = ctx
  const fact: HttpFact = { type: 'http/arrived', request, ...(user && { user }) }
  const serve = (): DispatchResult | Promise<DispatchResult> =>
    clients?.isInvolved(socket)
      ? clients.serve({ socket, fact, webhooks, attempt: attemptRequest })
      : serveWithWebhooks(ctx, fact, attemptRequest)
  let result = await serve()
  for (let retries = 0; retries < ACCOUNT_LOOKUP_RETRIES && lacksDefaultAccount(result.response); retries++) {
    await sleep(ACCOUNT_LOOKUP_INTERVAL)
    if (socket.destroyed) break
    result = await serve()
  }
  const isStream = result.response.watch ?? result.question
  return isStream ? { ...result, gate: clients?.noteStream(socket, request, user, result) } : result
}

export const internalError = (error: unknown): Status =>
  failure(500, 'InternalError', `Internal error occurred: ${error instanceof Error ? error.message : String(error)}`)

function respond(
  ctx: ServerContext,
  incoming: IncomingMessage,
  outgoing: ServerResponse,
  result: DispatchResult,
): void {
  const { response, question, seen, gate } = result
  // The client may have left while a webhook was called.
  if (incoming.socket.destroyed) return
  if (response.watch) watchOverHttp(outgoing, response, { ...ctx, gate })
  else if (response.code === 200 && question?.subresource === 'log') sendLog(outgoing, question, seen!, ctx.live)
  else if (response.code === 200 && question) sendResponse(incoming, outgoing, statusResponse(notUpgraded()))
  else sendResponse(incoming, outgoing, response)
}

const notUpgraded = (): Status => failure(400, 'BadRequest', 'Upgrade request required')

const LINGER = 30_000

/** Drains an oversized body for a while, because a client that is cut off while sending never reads the error. */
function rejectOversizedBody(incoming: IncomingMessage, outgoing: ServerResponse): void {
  incoming.resume()
  const timer = setTimeout(() => incoming.destroy(), LINGER).unref()
  incoming.on('close', () => clearTimeout(timer))
  sendResponse(incoming, outgoing, statusResponse(tooLarge()))
}

export async function handleRequest(
  ctx: ServerContext,
  incoming: IncomingMessage,
  outgoing: ServerResponse,
): Promise<void> {
  outgoing.on('error', () => {})
  try {
    const body = await readBytes(incoming)
    if (!body) return rejectOversizedBody(incoming, outgoing)
    if (hasOnlyRejectedCertificate(incoming)) return sendResponse(incoming, outgoing, statusResponse(unauthorized()))
    const user = authenticate(incoming, ctx.tokens)
    if (user && ctx.unsentWarnings?.length)
      outgoing.setHeader('Warning', ctx.unsentWarnings.splice(0).map(warningValue))
    respond(ctx, incoming, outgoing, await dispatchRequest(ctx, incoming.socket, httpRequestFrom(incoming, body), user))
  } catch (error) {
    if (outgoing.destroyed || outgoing.headersSent) return void outgoing.destroy()
    reportBug(incoming, error)
    sendResponse(incoming, outgoing, statusResponse(internalError(error)))
  }
}

export const reportBug = ({ method, url }: IncomingMessage, error: unknown): void =>
  void process.stderr.write(
    `kubefold serve: internal error: ${method} ${url}: ${(error as Error).stack ?? String(error)}\n`,
  )
