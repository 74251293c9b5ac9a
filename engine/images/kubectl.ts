/**
 * kubectl inside a container. It is the same command as in the terminal, but reaches the API server over the Pod
 * network and authenticates as the Pod's ServiceAccount. With a shell loop, it is enough to write a small controller.
 *
 * Left out: subresources that are proxied to the kubelet (`logs`, `exec`, `attach`, `port-forward`); they return an
 * error.
 */
import type { HttpRequest, HttpResponse } from '../kubectl/client.ts'
import { kubectlCommand, type Send, STARTS_FOR } from '../kubectl/in-shell.ts'
import { encodeQuery } from '../kubectl/query.ts'
import { bodyText } from '../kubectl/session.ts'
import type { Command, CommandInput } from '../shell/command.ts'
import type { HttpRequest as ProgramRequest, HttpResponse as ProgramResponse } from '../std/http.ts'
import { DIALLED, urlOf } from './http-clients.ts'
import { isFetchFailure, type ProgramHost } from './program.ts'

const FOR_KUBELETS = /\/(?:log|exec|attach|portforward)$/

const notModelled = (path: string): HttpResponse => {
  const what = path.slice(path.lastIndexOf('/') + 1)
  return { code: 501, body: `kubefold does not model "${what}" of a Pod from inside a container` }
}

function headersOf({ headers = {}, credentials }: HttpRequest): ProgramRequest['headers'] {
  const { token } = credentials
  const all = { ...headers, accept: 'application/json', ...(token && { authorization: `Bearer ${token}` }) }
  return Object.entries({ ...all, ...(headers.accept?.includes('as=') && { accept: headers.accept }) }).flatMap(
    ([name, value]) => [value].flat().map((text) => [name, String(text)] as const),
  )
}

const isJson = (text: string): boolean => text.startsWith('{')

function answered({ code, headers = [], body, after }: ProgramResponse): HttpResponse {
  const warnings = headers
    .filter(([name]) => name.toLowerCase() === 'warning')
    .map(([, text]) => /^299 - "(.*)"$/s.exec(text)?.[1]?.replaceAll('\\"', '"') ?? text)
  return {
    code,
    body: isJson(body) ? (JSON.parse(body) as unknown) : body,
    headers: Object.fromEntries(headers.map(([name, value]) => [name.toLowerCase(), value])),
    ...(warnings.length > 0 && { warnings }),
    ...(after && { after }),
  }
}

const sendFrom =
  (host: ProgramHost): Send =>
  (request) => {
    if (FOR_KUBELETS.test(request.path)) return notModelled(request.path)
    const server = urlOf(request.server)!
    const answer = host.fetch(server.host, server.port, {
      method: request.method,
      path: request.path + encodeQuery(request.query ?? {}),
      headers: headersOf(request),
      body: bodyText(request.body),
      remote: '127.0.0.1:50000',
      local: `${server.host}:${server.port}`,
      isSecure: server.isSecure,
      ...(request.credentials.clientCertificate && { certificate: request.credentials.clientCertificate }),
      looksAgain: true,
    })
    if (!isFetchFailure(answer)) return answered(answer)
    const body = `dial tcp ${server.host}:${server.port}: ${DIALLED[answer.error]}`
    return { code: 0, body, ...(answer.after && { after: answer.after }) }
  }

interface Started {
  readonly state: unknown
}

/** Adds a startup delay, so that faults and other writes can interleave between two kubectl calls of a script. */
const slowly = (command: Command): Command => ({
  run: (known, input, host) => {
    if (!known && input.type === 'signal') return [known, { exit: 130 }]
    if (!known) return [{ state: undefined }, { wakeAt: host.now() + STARTS_FOR }]
    const { state } = known as Started
    const first: CommandInput = state === undefined && input.type === 'woke' ? { type: 'start' } : input
    const [next, output] = command.run(state, first, host)
    return [{ state: next }, output]
  },
})

export const kubectl = (host: ProgramHost): Command => slowly(kubectlCommand(sendFrom(host)) as Command)
