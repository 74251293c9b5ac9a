/**
 * Authentication by client certificate or bearer token. A request without credentials is anonymous; invalid credentials
 * give 401.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/authentication/request
 * Left out: OpenID Connect, authenticating proxies.
 */
import type { Status } from '../../api/status.ts'
import { userOfCertificate } from '../machine-credentials.ts'
import { unauthorized } from '../refusals.ts'
import { ANONYMOUS, type User, withGroup } from '../request.ts'
import type { ApiServer, AtServer } from '../server.ts'
import { userOfToken } from '../subresources/service-account-token.ts'
import { type HttpRequest, header } from './message.ts'
import type { Door } from './serve-http.ts'

const bearerOf = (authorization: string): string | undefined => {
  const [scheme, token] = authorization.trim().split(/ +/)
  return scheme?.toLowerCase() === 'bearer' ? (token ?? '') : undefined
}

export function authenticate(server: ApiServer, http: HttpRequest, door: Door, at: AtServer): User | Status {
  const { certificate } = door
  const known = door.user ?? (certificate && userOfCertificate(certificate, at.now))
  if (known) return withGroup(known)
  const token = bearerOf(header(http, 'authorization') ?? '')
  if (!token) return certificate ? unauthorized() : ANONYMOUS
  return userOfToken(server.store, token, at) ?? unauthorized()
}
