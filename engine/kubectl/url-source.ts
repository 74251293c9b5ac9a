/**
 * Fetches manifests from a URL, as in `kubectl apply -f https://…`.
 *
 * Upstream: staging/src/k8s.io/cli-runtime/pkg/resource/visitor.go
 * Left out: retries on server errors.
 */
import { goQuote } from '../std/go-text.ts'
import type { Client, HttpResponse } from './client.ts'
import { type KubectlError, kubectlError } from './errors.ts'
import { STATUS_TEXTS } from './request-log.ts'
import { networkError } from './session.ts'

export const isHttpUrl = (name: string): boolean => /^https?:\/\//.test(name)

const splitUrl = (url: string): readonly [server: string, path: string] => {
  const [, server = '', path = ''] = /^(\w+:\/\/[^/?#]*)([^#]*)/.exec(url) ?? []
  return [server, path || '/']
}

export function httpGet(client: Client, url: string): HttpResponse {
  const [server, path] = splitUrl(url)
  return client.send({ method: 'GET', path, server, credentials: { user: '' } })
}

export function readUrl(client: Client, url: string): string | KubectlError {
  const { code, body } = httpGet(client, url)
  if (code === 0) {
    const [server, path] = splitUrl(url)
    return networkError({ server }, { method: 'GET', path }, String(body))
  }
  if (code === 200) return String(body)
  const status = `${code} ${STATUS_TEXTS[code] ?? ''}`.trim()
  return kubectlError(`unable to read URL ${goQuote(url)}, server reported ${status}, status code=${code}`)
}
