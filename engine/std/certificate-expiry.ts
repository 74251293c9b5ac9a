/**
 * When a certificate expires, and Go's error for an expired one.
 *
 * Upstream: crypto/x509, crypto/tls
 */
import { memoizeByString } from './cache.ts'
import { readCertificate } from './certificate.ts'
import { instantOf, type Millis, timestamp } from './time.ts'

/** Later than any simulated time, and finite so that it can be saved as JSON. */
export const NEVER: Millis = Number.MAX_SAFE_INTEGER

/** The notAfter time of the first certificate in a PEM text; `NEVER` if there is none. */
export const expiryOf: (pem: string) => Millis = memoizeByString((pem) => {
  const until = readCertificate(pem)?.until
  return (until ? instantOf(until) : undefined) ?? NEVER
})

/** The error of a Go client whose server has a certificate with this expiry; undefined while it is valid. */
export const serverExpiryError = (expiry: Millis, now: Millis): string | undefined =>
  now > expiry
    ? `tls: failed to verify certificate: x509: certificate has expired or is not yet valid: current time ${timestamp(now)} is after ${timestamp(expiry)}`
    : undefined
