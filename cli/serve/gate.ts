/**
 * The HTTP request handler, which passes requests to the simulated API server one at a time. Bad input gets a Status
 * error, and neither that nor a client disconnect affects the simulation.
 */
import type { IncomingMessage, ServerResponse } from 'node:http'
import type { TLSSocket } from 'node:tls'
import { failure, isStatus, type Status } from '../../engine/api/status.ts'
import { tooLarge } from '../../engine/apiserver/http/body.ts'
import type { HttpRequest, HttpResponse } from '../../engine/apiserver/http/message.ts'
import type { User } from '../../engine/apiserver/request.ts'
import type { KubeletQuestion } from '../../engine/apiserver/subresources/kubelet.ts'
import { answerHttp, type HttpFact } from '../../engine/cluster/front-door.ts'
import { logOptions, logText, unreachable } from '../../engine/cluster/kubelet-answers.ts'
import { askOthers, isForOthers } from '../../engine/cluster/proxied-request.ts'
import type { World } from '../../engine/cluster/world.ts'
import type { LiveWorld } from '../live-world.ts'
import { userOfCertificate } from './certificates.ts'
import { sendLog } from './logs.ts'
import { streamWatch } from './watching.ts'
import { httpRequestFrom, readBytes, sendResponse, statusResponse } from './wire.ts'

export interface Gate {
  readonly live: LiveWorld
  readonly tokens: ReadonlyMap<string, User>
}

/** Authenticates by client certificate or static token. The API server handles the tokens that it issued itself. */
export function userOf({ socket, headers }: IncomingMessage, tokens: Gate['tokens']): User | undefined {
  const tls = socket as TLSSocket
  const certified = tls.authorized ? userOfCertificate(tls.getPeerCertificate()) : undefined
  const token = /^bearer +(\S+)$/i.exec(headers.authorization ?? '')?.[1]
  return certified ?? (token === undefined ? undefined : tokens.get(token))
}

/** The API server's response, and the request that it would proxy to a kubelet. */
export interface Answered {
  readonly response: HttpResponse
  readonly question?: KubeletQuestion
  /** The world at the time of the request. The live world may advance while the response is sent. */
  readonly seen?: World
}

/** The kubelet's side of a request: the log text, or whether a stream can be opened. */
function kubeletAnswer(world: World, question: KubeletQuestion): string | Status {
  if (question.door === 'log') return logText(world, question, logOptions(question, world))
  return unreachable(world, question) ?? ''
}

export function ask({ live }: Gate, request: HttpRequest, user: User | undefined): Answered {
  const fact: HttpFact = { type: 'http/arrived', request, ...(user && { user }) }
  return live.change((world) => {
    let asked: { question: KubeletQuestion; seen: World } | undefined
    const desk = { world }
    const call = (service: string, question: unknown): unknown => {
      if (isForOthers(service)) return askOthers(desk, service, question)
      const answer = kubeletAnswer(world, question as KubeletQuestion)
      if (isStatus(answer)) return answer
      asked = { question: question as KubeletQuestion, seen: world }
      return {}
    }
    const [after, response] = answerHttp(world, fact, call)
    return [desk.world === world ? after : { ...desk.world, server: after.server }, { response, ...asked }]
  })
}

export const broke = (problem: unknown): Status =>
  failure(
    500,
    'InternalError',
    `Internal error occurred: ${problem instanceof Error ? problem.message : String(problem)}`,
  )

function respond(gate: Gate, incoming: IncomingMessage, outgoing: ServerResponse, answered: Answered): void {
  const { response, question, seen } = answered
  if (response.watch) streamWatch(outgoing, response, gate.live)
  else if (response.code === 200 && question?.door === 'log') sendLog(outgoing, question, seen!, gate.live)
  else if (response.code === 200 && question) sendResponse(incoming, outgoing, statusResponse(notUpgraded()))
  else sendResponse(incoming, outgoing, response)
}

const notUpgraded = (): Status => failure(400, 'BadRequest', 'Upgrade request required')

const LINGER = 30_000

/** Drains an oversized body for a while, because a client that is cut off while sending never reads the error. */
function refuseRest(incoming: IncomingMessage, outgoing: ServerResponse): void {
  incoming.resume()
  const timer = setTimeout(() => incoming.destroy(), LINGER).unref()
  incoming.on('close', () => clearTimeout(timer))
  sendResponse(incoming, outgoing, statusResponse(tooLarge()))
}

export async function handleRequest(gate: Gate, incoming: IncomingMessage, outgoing: ServerResponse): Promise<void> {
  outgoing.on('error', () => {})
  try {
    const body = await readBytes(incoming)
    if (!body) return refuseRest(incoming, outgoing)
    const user = userOf(incoming, gate.tokens)
    respond(gate, incoming, outgoing, ask(gate, httpRequestFrom(incoming, body), user))
  } catch (problem) {
    if (outgoing.destroyed || outgoing.headersSent) return void outgoing.destroy()
    reportBug(incoming, problem)
    sendResponse(incoming, outgoing, statusResponse(broke(problem)))
  }
}

export const reportBug = ({ method, url }: IncomingMessage, problem: unknown): void =>
  void process.stderr.write(
    `kubefold serve: internal error: ${method} ${url}: ${(problem as Error).stack ?? String(problem)}\n`,
  )
