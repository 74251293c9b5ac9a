/**
 * Fetches manifests from a URL, as in `kubectl apply -f https://…`.
 *
 * Upstream: staging/src/k8s.io/cli-runtime/pkg/resource/visitor.go
 * Left out: retries on server errors.
 */
import { goQuote } from '../std/go-text.ts'
import type { Client, HttpResponse } from './client.ts'
import { type Refusal, refuse } from './refusal.ts'
import { STATUS_TEXTS } from './request-log.ts'
import { unreachable } from './session.ts'

export const isWebAddress = (name: string): boolean => /^https?:\/\//.test(name)

const partsOf = (address: string): readonly [server: string, path: string] => {
  const [, server = '', path = ''] = /^(\w+:\/\/[^/?#]*)([^#]*)/.exec(address) ?? []
  return [server, path || '/']
}

export function getPage(client: Client, address: string): HttpResponse {
  const [server, path] = partsOf(address)
  return client.send({ method: 'GET', path, server, credentials: { user: '' } })
}

export function readWebPage(client: Client, address: string): string | Refusal {
  const { code, body } = getPage(client, address)
  if (code === 0) {
    const [server, path] = partsOf(address)
    return unreachable({ server }, { method: 'GET', path }, String(body))
  }
  if (code === 200) return String(body)
  const status = `${code} ${STATUS_TEXTS[code] ?? ''}`.trim()
  return refuse(`unable to read URL ${goQuote(address)}, server reported ${status}, status code=${code}`)
}
