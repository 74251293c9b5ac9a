/**
 * The JWT claims and signing of ServiceAccount tokens, for TokenRequests, projected volumes and legacy Secrets.
 *
 * Upstream: pkg/serviceaccount/{claims,jwt}.go
 * Left out: real signatures. A keyed random draw is used instead.
 */

import type { At } from '../std/at.ts'
import { base64OfText, textOfBase64 } from '../std/base64.ts'
import { type Draw, randomUid } from '../std/draw.ts'
import { EPOCH } from '../std/time.ts'

export const AUDIENCE = 'https://kubernetes.default.svc.cluster.local'

export interface Claims {
  readonly iss: string
  readonly aud: readonly string[]
  readonly exp: number
  readonly iat: number
  readonly nbf: number
  readonly jti?: string
  readonly sub: string
  readonly 'kubernetes.io': {
    readonly namespace: string
    readonly serviceaccount: { readonly name: string; readonly uid: string }
    readonly pod?: { readonly name: string; readonly uid: string }
    readonly node?: { readonly name: string; readonly uid: string }
    readonly secret?: { readonly name: string; readonly uid?: string }
  }
}

/** The claims of a legacy, non-expiring token stored in a Secret. */
type LegacyClaims = Readonly<Record<string, string>>

const LEGACY_PREFIX = 'kubernetes.io/serviceaccount/'

const base64Url = (text: string): string =>
  base64OfText(text).replaceAll('+', '-').replaceAll('/', '_').replace(/=+$/, '')

/** The key id, with the length of a real one. */
export const KEY_ID = 'the-key-of-this-cluster-which-nobody-has-me'

const HEADER = base64Url(JSON.stringify({ alg: 'RS256', kid: KEY_ID }))

const BASE64_URL_ALPHABET = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_'

/** A 256-byte signature, the size of an RS256 one. */
export function signature(draw: Draw, body: string): string {
  const own = draw('token signature', body)
  let text = ''
  for (let i = 0; i < 341; i++)
    text += BASE64_URL_ALPHABET[Math.floor(draw('letter', own, i) * BASE64_URL_ALPHABET.length)]
  return `${text}A`
}

export function signToken(claims: Claims | LegacyClaims, draw: Draw): string {
  const body = `${HEADER}.${base64Url(JSON.stringify(claims))}`
  return `${body}.${signature(draw, body)}`
}

/** A legacy token for the named Secret. */
export const legacyToken = ({ namespace, name, uid }: Account, secret: string, draw: Draw): string =>
  signToken(
    {
      iss: 'kubernetes/serviceaccount',
      [`${LEGACY_PREFIX}namespace`]: namespace,
      [`${LEGACY_PREFIX}secret.name`]: secret,
      [`${LEGACY_PREFIX}service-account.name`]: name,
      [`${LEGACY_PREFIX}service-account.uid`]: uid,
      sub: `system:serviceaccount:${namespace}:${name}`,
    },
    draw,
  )

/** Converts legacy claims to the current format. */
const fromLegacyClaims = (legacy: LegacyClaims): Claims => ({
  iss: legacy.iss!,
  aud: [AUDIENCE],
  exp: Number.MAX_SAFE_INTEGER,
  iat: 0,
  nbf: 0,
  sub: legacy.sub!,
  'kubernetes.io': {
    namespace: legacy[`${LEGACY_PREFIX}namespace`]!,
    serviceaccount: {
      name: legacy[`${LEGACY_PREFIX}service-account.name`]!,
      uid: legacy[`${LEGACY_PREFIX}service-account.uid`]!,
    },
    secret: { name: legacy[`${LEGACY_PREFIX}secret.name`]! },
  },
})

/** Returns the claims if the signature is valid. */
export function claimsOf(token: string, draw: Draw): Claims | undefined {
  const [header, payload = '', tokenSignature] = token.split('.')
  if (header !== HEADER || tokenSignature !== signature(draw, `${header}.${payload}`)) return undefined
  const text = payload.replaceAll('-', '+').replaceAll('_', '/')
  const claims = JSON.parse(textOfBase64(text.padEnd(Math.ceil(text.length / 4) * 4, '='))) as Claims
  return 'kubernetes.io' in claims ? claims : fromLegacyClaims(claims)
}

interface TokenOptions {
  /** Defaults to the API server's audience. */
  readonly audiences: readonly string[]
  readonly expirationSeconds: number
  /** The object whose deletion invalidates the token. */
  readonly bound?: Partial<Pick<Claims['kubernetes.io'], 'pod' | 'node' | 'secret'>>
}

interface Account {
  readonly namespace: string
  readonly name: string
  readonly uid: string
}

export function tokenClaims({ namespace, name, uid }: Account, options: TokenOptions, { draw, now }: At): Claims {
  const issued = Math.floor((EPOCH + now) / 1000)
  return {
    aud: options.audiences.length > 0 ? options.audiences : [AUDIENCE],
    exp: issued + options.expirationSeconds,
    iat: issued,
    iss: AUDIENCE,
    jti: randomUid(draw, 'token', namespace, name, now),
    'kubernetes.io': { namespace, ...options.bound, serviceaccount: { name, uid } },
    nbf: issued,
    sub: `system:serviceaccount:${namespace}:${name}`,
  }
}
