/**
 * kubectl inside a container. It is the same command as in the terminal, but reaches the API server over the Pod
 * network and authenticates as the Pod's ServiceAccount. With a shell loop, it is enough to write a small controller.
 *
 * Left out: subresources that are proxied to the kubelet (`logs`, `exec`, `attach`, `port-forward`); they return an
 * error.
 */

import type { HttpRequest, HttpResponse } from '../kubectl/client.ts'
import { encodeQuery } from '../kubectl/query.ts'
import { bodyText } from '../kubectl/session.ts'
import { kubectlCommand, type Send, STARTUP_DELAY } from '../kubectl/shell-command.ts'
import { withUnmodelledWarnings } from '../kubectl/unmodelled-warnings.ts'
import type { Command, CommandInput } from '../shell/command.ts'
import { tryObject } from '../std/foreign-data.ts'
import type { HttpRequest as ProgramRequest, HttpResponse as ProgramResponse } from '../std/http.ts'
import { GO_DIAL_ERRORS, parseUrl } from './http-clients.ts'
import { isFetchFailure, type ProgramHost } from './program.ts'

const KUBELET_SUBRESOURCES = /\/(?:log|exec|attach|portforward)$/

const notModelled = (path: string): HttpResponse => {
  const subresource = path.slice(path.lastIndexOf('/') + 1)
  return { code: 501, body: `kubefold does not model "${subresource}" of a Pod from inside a container` }
}

function headersOf({ headers = {}, credentials }: HttpRequest): ProgramRequest['headers'] {
  const { token } = credentials
  const all = { ...headers, accept: 'application/json', ...(token && { authorization: `Bearer ${token}` }) }
  return Object.entries({ ...all, ...(headers.accept?.includes('as=') && { accept: headers.accept }) }).flatMap(
    ([name, value]) => [value].flat().map((text) => [name, String(text)] as const),
  )
}

function toApiResponse({ code, headers = [], body, after }: ProgramResponse): HttpResponse {
  const warnings = headers
    .filter(([name]) => name.toLowerCase() === 'warning')
    .map(([, text]) => /^299 - "(.*)"$/s.exec(text)?.[1]?.replaceAll('\\"', '"') ?? text)
  return {
    code,
    body: tryObject<unknown>(body) ?? body,
    headers: Object.fromEntries(headers.map(([name, value]) => [name.toLowerCase(), value])),
    ...(warnings.length > 0 && { warnings }),
    ...(after && { after }),
  }
}

const podTransport =
  (host: ProgramHost): Send =>
  (request) => {
    if (KUBELET_SUBRESOURCES.test(request.path)) return notModelled(request.path)
    const server = parseUrl(request.server)!
    const response = host.fetch(server.host, server.port, {
      method: request.method,
      path: request.path + encodeQuery(request.query ?? {}),
      headers: headersOf(request),
      body: bodyText(request.body),
      remote: '127.0.0.1:50000',
      local: `${server.host}:${server.port}`,
      isSecure: server.isSecure,
      ...(request.credentials.clientCertificate && { certificate: request.credentials.clientCertificate }),
      ...(!request.credentials.skipsTlsVerify && { verifiesServer: true }),
      looksAgain: true,
    })
    if (!isFetchFailure(response)) return toApiResponse(response)
    const body = `dial tcp ${server.host}:${server.port}: ${GO_DIAL_ERRORS[response.error]}`
    return { code: 0, body, ...(response.after && { after: response.after }) }
  }

interface Started {
  readonly state: unknown
}

/** Adds a startup delay, so that faults and other writes can interleave between two kubectl calls of a script. */
const withStartupDelay = (command: Command): Command => ({
  run: (previous, input, host) => {
    if (!previous && input.type === 'signal') return [previous, { exit: 130 }]
    if (!previous) return [{ state: undefined }, { wakeAt: host.now() + STARTUP_DELAY }]
    const { state } = previous as Started
    const first: CommandInput = state === undefined && input.type === 'timer' ? { type: 'start' } : input
    const [next, output] = command.run(state, first, host)
    return [{ state: next }, output]
  },
})

export const kubectl = (host: ProgramHost): Command =>
  withStartupDelay(kubectlCommand(withUnmodelledWarnings(podTransport(host))) as Command)
