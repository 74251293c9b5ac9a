/**
 * Signs and verifies the ServiceAccount tokens of a served cluster.
 *
 * Upstream: pkg/serviceaccount/jwt.go, openidmetadata.go
 */
import { createHash, createHmac, createPublicKey, generateKeyPairSync, type KeyObject, sign, verify } from 'node:crypto'
import { AUDIENCE } from '../../engine/apiserver/service-account-claims.ts'
import { boundedCache } from '../../engine/std/cache.ts'
import type { HostKeys, PublicKey } from '../../engine/std/host-keys.ts'

export interface KeyOptions {
  /** Default: a random key. It is generated on first use, because that takes longer than starting a server. */
  readonly signingKey?: KeyObject | undefined
  /** The public keys that verify tokens. Default: that of the signing key. */
  readonly verifyingKeys?: readonly KeyObject[] | undefined
  readonly issuers?: readonly string[] | undefined
  /** Default: the issuers. */
  readonly audiences?: readonly string[] | undefined
}

export const newSigningKey = (): KeyObject => generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey

const CURVE_ALGORITHMS = new Map([
  ['prime256v1', 'ES256'],
  ['secp384r1', 'ES384'],
  ['secp521r1', 'ES512'],
])

/** The JWS algorithm of a key. Undefined if Kubernetes does not support the key. */
export const algorithmOf = ({ asymmetricKeyType, asymmetricKeyDetails }: KeyObject): string | undefined =>
  asymmetricKeyType === 'rsa' ? 'RS256' : CURVE_ALGORITHMS.get(asymmetricKeyDetails?.namedCurve ?? '')

const digestOf = (key: KeyObject): string => `sha${algorithmOf(key)!.slice(2)}`

const inJwsEncoding = (key: KeyObject) => ({ key, dsaEncoding: 'ieee-p1363' }) as const

const keyIdOf = (publicKey: KeyObject): string =>
  createHash('sha256')
    .update(publicKey.export({ type: 'spki', format: 'der' }))
    .digest('base64url')

function jwkOf(key: KeyObject): PublicKey {
  const { kty, ...parameters } = key.export({ format: 'jwk' }) as Record<string, string>
  return { use: 'sig', kty: kty!, kid: keyIdOf(key), alg: algorithmOf(key)!, ...parameters }
}

function signJwt(payload: string, key: KeyObject): string {
  const header = JSON.stringify({ alg: algorithmOf(key), kid: keyIdOf(createPublicKey(key)) })
  const body = `${Buffer.from(header).toString('base64url')}.${payload}`
  return `${body}.${sign(digestOf(key), Buffer.from(body), inJwsEncoding(key)).toString('base64url')}`
}

const JWT = /^([\w-]+\.[\w-]+)\.([\w-]+)$/

/** The key determines the algorithm, whatever the token's header claims. */
function isSignedBy(token: string, keys: () => readonly KeyObject[]): boolean {
  const [, body, signature] = JWT.exec(token) ?? []
  if (!body || !signature) return false
  return keys().some((key) =>
    verify(digestOf(key), Buffer.from(body), inJwsEncoding(key), Buffer.from(signature, 'base64url')),
  )
}

const CACHED_TOKENS = 10_000

export function hostKeysOf(options: KeyOptions = {}): HostKeys {
  const { issuers = [AUDIENCE], audiences = issuers } = options
  let { signingKey, verifyingKeys } = options
  const privateKey = (): KeyObject => (signingKey ??= newSigningKey())
  const publicKeys = (): readonly KeyObject[] => (verifyingKeys ??= [createPublicKey(privateKey())])
  // A Pod's token is computed whenever it is read. Signing is slow, and ECDSA gives another signature each time.
  const signed = boundedCache<string, string>(CACHED_TOKENS)
  return {
    issuers,
    audiences,
    sign(payload) {
      const token = signed.get(payload) ?? signJwt(payload, privateKey())
      signed.set(payload, token)
      return token
    },
    verify: (token) => isSignedBy(token, publicKeys),
    publicKeys: () => publicKeys().map(jwkOf),
    derive: (text) => [
      ...createHmac('sha256', privateKey().export({ type: 'pkcs8', format: 'der' }))
        .update(text)
        .digest(),
    ],
  }
}

/** A new key in PEM, for a data folder. */
export const newSigningKeyText = (): string => newSigningKey().export({ type: 'pkcs8', format: 'pem' }) as string
