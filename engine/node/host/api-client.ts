/**
 * The API client of host programs such as kubeadm. It connects over the simulated network with the credentials in a
 * kubeconfig.
 *
 * Upstream: staging/src/k8s.io/client-go/{rest,tools/clientcmd}
 * Left out: contexts other than the first; certificate authorities (nothing is encrypted).
 */

import type { Draft } from '../../api/object.ts'
import { GO_DIAL_ERRORS } from '../../images/http-clients.ts'
import { type FetchFailure, isFetchFailure } from '../../images/program.ts'
import { textOfBase64 } from '../../std/base64.ts'
import { memoizeByString } from '../../std/cache.ts'
import { tryObject } from '../../std/foreign-data.ts'
import type { HttpRequest, HttpResponse } from '../../std/http.ts'
import { isMap, type JsonValue, jsonAtPath } from '../../std/json-value.ts'
import { KUBERNETES_VERSION } from '../../std/kubernetes-version.ts'
import { parseYaml } from '../../std/yaml.ts'

export type Fetch = (host: string, port: number, request: HttpRequest) => HttpResponse | FetchFailure

export interface Connection {
  /** `https://172.18.0.2:6443` */
  readonly server: string
  readonly token?: string
  /** In PEM. */
  readonly certificate?: string
}

export interface RestResponse {
  /** 0 if the connection failed; `message` then has the reason. */
  readonly code: number
  readonly body: Draft
  readonly message: string
}

const firstOf = (tree: JsonValue | undefined, list: string, entry: string, field: string): string => {
  const value = jsonAtPath(tree, list, 0, entry, field)
  return typeof value === 'string' ? value : ''
}

const parseYamlCached = memoizeByString(parseYaml)

/** Extracts the server and credentials from a kubeconfig. `read` loads the files that it references. */
export function parseConnection(text: string, read: (path: string) => string): Connection {
  const parsed = parseYamlCached(text)
  const config = parsed.ok && isMap(parsed.value) ? parsed.value : undefined
  const user = (field: string) => firstOf(config, 'users', 'user', field)
  const path = user('client-certificate')
  const certificate = textOfBase64(user('client-certificate-data')) || (path && read(path))
  const token = user('token')
  return {
    server: firstOf(config, 'clusters', 'cluster', 'server'),
    ...(token && { token }),
    ...(certificate && { certificate }),
  }
}

const PATCH = 'application/strategic-merge-patch+json'

export type RestRequest = readonly [method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE', path: string, body?: Draft]

export function callApi(
  fetch: Fetch,
  { server, token, certificate }: Connection,
  [method, path, body]: RestRequest,
): RestResponse {
  const authority = server.replace(/^https:\/\//, '')
  const [host = '', port = '443'] = authority.split(':')
  const type = method === 'PATCH' ? PATCH : 'application/json'
  const response = fetch(host, Number(port), {
    method,
    path,
    headers: [
      ['User-Agent', `kubeadm/${KUBERNETES_VERSION}`],
      ['Content-Type', type],
      ...(token ? [['Authorization', `Bearer ${token}`] as const] : []),
    ],
    body: body ? JSON.stringify(body) : '',
    remote: '127.0.0.1:40000',
    local: authority,
    isSecure: true,
    verifiesServer: true,
    ...(certificate && { certificate }),
  })
  if (isFetchFailure(response))
    return { code: 0, body: {}, message: `dial tcp ${authority}: ${GO_DIAL_ERRORS[response.error]}` }
  const object = tryObject<Draft>(response.body) ?? {}
  return { code: response.code, body: object, message: String(object.message ?? response.body) }
}
