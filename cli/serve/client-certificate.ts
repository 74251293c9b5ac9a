/**
 * Authentication by the client certificate of a TLS connection.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/authentication/request/x509
 * Left out: the UID attribute; a certificate that expires while its connection is open.
 */

import type { IncomingMessage } from 'node:http'
import type { TLSSocket } from 'node:tls'
import { CREDENTIAL_ID_KEY } from '../../engine/api/well-known-names.ts'
import type { User } from '../../engine/apiserver/request.ts'

/** `rejected`: the client CA did not sign the certificate for clients, or it has expired or names no user. */
type Identity = User | 'rejected' | 'none'

const AUTHENTICATED = 'system:authenticated'

/** The common name is the user name, and the organizations are the groups. */
function readIdentity(socket: TLSSocket): Identity {
  const { subject, fingerprint256 } = socket.getPeerCertificate() ?? {}
  if (!fingerprint256) return 'none'
  const { CN = [], O = [] } = (subject ?? {}) as { readonly CN?: string | string[]; readonly O?: string | string[] }
  const name = [CN].flat().at(-1)
  if (!socket.authorized || !name) return 'rejected'
  const groups = [O].flat()
  const credential = `X509SHA256=${fingerprint256.replaceAll(':', '').toLowerCase()}`
  return {
    name,
    groups: groups.includes(AUTHENTICATED) ? groups : [...groups, AUTHENTICATED],
    extra: { [CREDENTIAL_ID_KEY]: [credential] },
  }
}

/** Parsing a certificate costs more than most requests. */
const identities = new WeakMap<TLSSocket, Identity>()

function identityOf({ socket }: IncomingMessage): Identity {
  const tls = socket as TLSSocket
  if (!identities.has(tls)) identities.set(tls, readIdentity(tls))
  return identities.get(tls)!
}

export function certifiedUser(incoming: IncomingMessage): User | undefined {
  const identity = identityOf(incoming)
  return typeof identity === 'string' ? undefined : identity
}

/** A request with a rejected certificate is not anonymous: unless it has a bearer token, it gets a 401. */
export const hasOnlyRejectedCertificate = (incoming: IncomingMessage): boolean =>
  identityOf(incoming) === 'rejected' && !/^bearer +\S/i.test(incoming.headers.authorization ?? '')
