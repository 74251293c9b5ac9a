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
type Plain = Readonly<Record<string, string>>

const PLAIN = 'kubernetes.io/serviceaccount/'

const urlText = (text: string): string =>
  base64OfText(text).replaceAll('+', '-').replaceAll('/', '_').replace(/=+$/, '')

/** The key id, with the length of a real one. */
export const KEY = 'the-key-of-this-cluster-which-nobody-has-me'

const HEADER = urlText(JSON.stringify({ alg: 'RS256', kid: KEY }))

const LETTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_'

/** A 256-byte signature, the size of an RS256 one. */
export function signature(draw: Draw, body: string): string {
  const own = draw('token signature', body)
  let text = ''
  for (let i = 0; i < 341; i++) text += LETTERS[Math.floor(draw('letter', own, i) * LETTERS.length)]
  return `${text}A`
}

export function signed(claims: Claims | Plain, draw: Draw): string {
  const body = `${HEADER}.${urlText(JSON.stringify(claims))}`
  return `${body}.${signature(draw, body)}`
}

/** A legacy token for the named Secret. */
export const secretToken = ({ namespace, name, uid }: Account, secret: string, draw: Draw): string =>
  signed(
    {
      iss: 'kubernetes/serviceaccount',
      [`${PLAIN}namespace`]: namespace,
      [`${PLAIN}secret.name`]: secret,
      [`${PLAIN}service-account.name`]: name,
      [`${PLAIN}service-account.uid`]: uid,
      sub: `system:serviceaccount:${namespace}:${name}`,
    },
    draw,
  )

/** Converts legacy claims to the current format. */
const endless = (plain: Plain): Claims => ({
  iss: plain.iss!,
  aud: [AUDIENCE],
  exp: Number.MAX_SAFE_INTEGER,
  iat: 0,
  nbf: 0,
  sub: plain.sub!,
  'kubernetes.io': {
    namespace: plain[`${PLAIN}namespace`]!,
    serviceaccount: { name: plain[`${PLAIN}service-account.name`]!, uid: plain[`${PLAIN}service-account.uid`]! },
    secret: { name: plain[`${PLAIN}secret.name`]! },
  },
})

/** Returns the claims if the signature is valid. */
export function claimsOf(token: string, draw: Draw): Claims | undefined {
  const [header, payload = '', proof] = token.split('.')
  if (header !== HEADER || proof !== signature(draw, `${header}.${payload}`)) return undefined
  const text = payload.replaceAll('-', '+').replaceAll('_', '/')
  const claims = JSON.parse(textOfBase64(text.padEnd(Math.ceil(text.length / 4) * 4, '='))) as Claims
  return 'kubernetes.io' in claims ? claims : endless(claims)
}

interface Wish {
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

export function tokenClaims({ namespace, name, uid }: Account, wish: Wish, { draw, now }: At): Claims {
  const issued = Math.floor((EPOCH + now) / 1000)
  return {
    aud: wish.audiences.length > 0 ? wish.audiences : [AUDIENCE],
    exp: issued + wish.expirationSeconds,
    iat: issued,
    iss: AUDIENCE,
    jti: randomUid(draw, 'token', namespace, name, now),
    'kubernetes.io': { namespace, ...wish.bound, serviceaccount: { name, uid } },
    nbf: issued,
    sub: `system:serviceaccount:${namespace}:${name}`,
  }
}
