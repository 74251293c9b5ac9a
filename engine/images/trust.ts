/**
 * What a client makes of a server's certificate.
 *
 * Upstream: curl 7.88 with OpenSSL 3
 * Left out: certificates that have run out; authorities between the first and the last. The API server's certificate is known to whoever names any file of authorities.
 */

import { certificateDate } from '../shell/commands/openssl/text.ts'
import { type Certificate, readCertificate, vouchesFor } from '../std/certificate.ts'

const UNKNOWN_ISSUER = 'SSL certificate problem: unable to get local issuer certificate'

function namesProblem(certificate: Certificate, host: string): string | undefined {
  if (vouchesFor(certificate, host)) return undefined
  return certificate.names.length > 0
    ? `SSL: no alternative certificate subject name matches target host name '${host}'`
    : `SSL: certificate subject name '${certificate.commonName}' does not match target host name '${host}'`
}

/** Instead of a certificate: one that every computer trusts, as servers of the internet have it. */
export const KNOWN_AUTHORITY = 'known authority'

/** Why it does not trust the server of that name; `authorities` are those whom it does trust. */
export function mistrustOf(
  shown: string | undefined,
  host: string,
  authorities: string | undefined,
): string | undefined {
  if (shown === KNOWN_AUTHORITY) return undefined
  const found = readCertificate(shown ?? '')
  if (!found) return authorities === undefined ? UNKNOWN_ISSUER : undefined
  const authority = readCertificate(authorities ?? '')
  const vouches = authority?.isAuthority === true && authority.commonName === found.issuer
  if (vouches || authorities?.trim() === shown!.trim()) return namesProblem(found, host)
  return found.issuer === found.commonName ? 'SSL certificate problem: self-signed certificate' : UNKNOWN_ISSUER
}

/** What `-v` tells of it. */
export function certificateLines(shown: string | undefined, isVerified: boolean): readonly string[] {
  const found = readCertificate(shown ?? '')
  if (!found) return []
  return [
    '* SSL connection using TLSv1.3 / TLS_AES_256_GCM_SHA384\n',
    '* Server certificate:\n',
    `*  subject: CN=${found.commonName}\n`,
    `*  start date: ${certificateDate(found.from)}\n`,
    `*  expire date: ${certificateDate(found.until)}\n`,
    `*  issuer: CN=${found.issuer}\n`,
    isVerified
      ? '*  SSL certificate verify ok.\n'
      : '*  SSL certificate verify result: self-signed certificate (18), continuing anyway.\n',
  ]
}
