/** Words the failures of a webhook's connection as Go's HTTP client does, and checks host names by Go's rules. */

import { isIP } from 'node:net'
import { checkServerIdentity, type PeerCertificate } from 'node:tls'

const UNVERIFIED = 'tls: failed to verify certificate: x509:'

const namesIn = ({ subjectaltname = '' }: PeerCertificate, prefix: string): readonly string[] =>
  subjectaltname.split(', ').flatMap((name) => (name.startsWith(prefix) ? [name.slice(prefix.length)] : []))

function hostNameProblem(host: string, certificate: PeerCertificate): string | undefined {
  const names = namesIn(certificate, isIP(host) ? 'IP Address:' : 'DNS:')
  if (names.length > 0)
    return checkServerIdentity(host, certificate) && `certificate is valid for ${names.join(', ')}, not ${host}`
  if (isIP(host)) return `cannot validate certificate for ${host} because it doesn't contain any IP SANs`
  return !certificate.subjectaltname && certificate.subject?.CN === host
    ? 'certificate relies on legacy Common Name field, use SANs instead'
    : `certificate is not valid for any names, but wanted to match ${host}`
}

/** Unlike Node, Go never falls back to the Common Name. */
export function checkHostName(host: string, certificate: PeerCertificate): Error | undefined {
  const problem = hostNameProblem(host, certificate)
  return problem === undefined ? undefined : new Error(`${UNVERIFIED} ${problem}`)
}

const UNKNOWN_AUTHORITY = `${UNVERIFIED} certificate signed by unknown authority`
const OUT_OF_DATE = `${UNVERIFIED} certificate has expired or is not yet valid`

const MESSAGES: ReadonlyMap<string | undefined, string> = new Map([
  ['DEPTH_ZERO_SELF_SIGNED_CERT', UNKNOWN_AUTHORITY],
  ['SELF_SIGNED_CERT_IN_CHAIN', UNKNOWN_AUTHORITY],
  ['UNABLE_TO_VERIFY_LEAF_SIGNATURE', UNKNOWN_AUTHORITY],
  ['UNABLE_TO_GET_ISSUER_CERT', UNKNOWN_AUTHORITY],
  ['UNABLE_TO_GET_ISSUER_CERT_LOCALLY', UNKNOWN_AUTHORITY],
  ['CERT_SIGNATURE_FAILURE', UNKNOWN_AUTHORITY],
  ['CERT_HAS_EXPIRED', OUT_OF_DATE],
  ['CERT_NOT_YET_VALID', OUT_OF_DATE],
  ['INVALID_PURPOSE', `${UNVERIFIED} certificate specifies an incompatible key usage`],
  ['ECONNRESET', 'EOF'],
])

const DIAL_ERRORS: ReadonlyMap<string | undefined, string> = new Map([
  ['ECONNREFUSED', 'connection refused'],
  ['EHOSTUNREACH', 'no route to host'],
  ['ENETUNREACH', 'network is unreachable'],
])

interface NetworkError extends NodeJS.ErrnoException {
  readonly address?: string
  readonly port?: number
  readonly hostname?: string
  /** One for each address that was tried. */
  readonly errors?: readonly NetworkError[]
}

export function goErrorText(error: NetworkError): string {
  const { code, address = '', port, hostname, message } = error.errors?.[0] ?? error
  if (DIAL_ERRORS.has(code))
    return `dial tcp ${isIP(address) === 6 ? `[${address}]` : address}:${port}: connect: ${DIAL_ERRORS.get(code)}`
  if (code === 'ENOTFOUND' || code === 'EAI_AGAIN') return `dial tcp: lookup ${hostname}: no such host`
  if (/wrong version number|packet length too long/.test(message))
    return 'tls: first record does not look like a TLS handshake'
  return MESSAGES.get(code) ?? message
}
