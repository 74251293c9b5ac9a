/**
 * Reads the public key of the PKCS#10 request in a PodCertificateRequest, and says whether its type is supported.
 *
 * Upstream: pkg/apis/certificates/validation/validation.go (validateStubPKCS10Request), RFC 2986
 * Left out: the signature of the request, and the size of the keys of the simulated `openssl`, which have no modulus.
 */

import type { FieldError } from '../../../api/field-error.ts'
import { NO_ERRORS } from '../../../api/validate/check.ts'
import { invalid, invalidWithoutValue } from '../../../api/validate/field-errors.ts'
import { decodeBase64 } from '../../../std/base64.ts'
import { type DerValue, derValues, TAGS } from '../../../std/der.ts'

/** Object identifiers, as their encoded bytes. */
const RSA = '42,134,72,134,247,13,1,1,1'
const ECDSA = '42,134,72,206,61,2,1'
const ED25519 = '43,101,112'
/** The only curve that Go can parse and the API server rejects. */
const P224 = '43,129,4,0,33'

const RSA_BITS = [3072, 4096]

const childrenOf = (value: DerValue | undefined): readonly DerValue[] =>
  value?.tag === TAGS.sequence ? derValues(value.bytes) : []

/** The SubjectPublicKeyInfo of a base64-encoded request, or undefined if the request is malformed. */
export function requestedKey(request: string): DerValue | undefined {
  const [info, , signature] = childrenOf(derValues(decodeBase64(request))[0])
  const key = childrenOf(info)[2]
  return signature && childrenOf(key).length === 2 ? key : undefined
}

/** The first byte of a bit string counts its unused bits, and an integer may begin with a zero for its sign. */
function modulusBits(key: DerValue | undefined): number | undefined {
  const [modulus, exponent] = childrenOf(derValues(key?.bytes.slice(1) ?? [])[0])
  if (modulus?.tag !== TAGS.integer || exponent?.tag !== TAGS.integer) return undefined
  return 8 * (modulus.bytes.length - (modulus.bytes[0] === 0 ? 1 : 0))
}

export function validateKeyType(keyInfo: DerValue, path: string): readonly FieldError[] {
  const [algorithm, key] = childrenOf(keyInfo)
  const [type, curve] = childrenOf(algorithm).map(({ bytes }) => bytes.join())
  if (type === ED25519) return NO_ERRORS
  if (type === ECDSA)
    return curve === P224
      ? [invalid(path, 'curve P-224', 'elliptic public keys must use curve P256, P384, or P521')]
      : NO_ERRORS
  if (type !== RSA)
    return [invalidWithoutValue(path, 'unknown public key type; supported types are Ed25519, ECDSA, and RSA')]
  const bits = modulusBits(key)
  return bits === undefined || RSA_BITS.includes(bits)
    ? NO_ERRORS
    : [invalid(path, `${bits}-bit modulus`, 'RSA keys must have modulus size 3072 or 4096')]
}
