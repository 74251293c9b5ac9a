/**
 * Bootstrap token Secrets. A joining node uses the token to authenticate, and to verify the signature on the
 * cluster-info ConfigMap.
 *
 * Upstream: staging/src/k8s.io/cluster-bootstrap/token
 */

import type { KubeObject } from '../../../api/object.ts'
import type { Secret } from '../../../api/types.generated.ts'
import { BOOTSTRAP_TOKEN_SECRET_TYPE } from '../../../api/well-known-names.ts'
import { base64OfText, encodeBase64, textOfBase64 } from '../../../std/base64.ts'
import { hmacSha256 } from '../../../std/digests.ts'
import type { HostKeys } from '../../../std/host-keys.ts'
import { getOwn } from '../../../std/own.ts'
import { instantOf, type Millis } from '../../../std/time.ts'

const NAME = /^bootstrap-token-([a-z0-9]{6})$/

export const isBootstrapToken = (secret: KubeObject | undefined): secret is Secret =>
  (secret as Secret | undefined)?.type === BOOTSTRAP_TOKEN_SECRET_TYPE && secret!.metadata.namespace === 'kube-system'

export const tokenField = ({ data }: Secret, field: string): string => textOfBase64(getOwn(data, field) ?? '')

/** The time until the token expires; undefined if it never does. */
export function timeLeft(secret: Secret, now: Millis): Millis | undefined {
  const until = tokenField(secret, 'expiration')
  return until === '' ? undefined : (instantOf(until) ?? now) - now
}

export interface BootstrapToken {
  readonly id: string
  readonly secret: string
}

/** Returns the token if it is valid, unexpired and enabled for this usage. */
export function usableToken(
  secret: Secret,
  usage: 'authentication' | 'signing',
  now: Millis,
): BootstrapToken | undefined {
  const id = tokenField(secret, 'token-id')
  const key = tokenField(secret, 'token-secret')
  const isValid = NAME.exec(secret.metadata.name)?.[1] === id && (timeLeft(secret, now) ?? 1) > 0
  return isValid && key && tokenField(secret, `usage-bootstrap-${usage}`) === 'true' ? { id, secret: key } : undefined
}

export const TOKEN_ALPHABET = 'abcdefghijklmnopqrstuvwxyz0123456789'

/** Derives the secret half of a kubeadm token from the keys of the process that serves the simulated cluster. */
export const derivedSecret = (id: string, { derive }: HostKeys): string =>
  derive(`bootstrap token ${id}`)
    .slice(0, 16)
    .map((byte) => TOKEN_ALPHABET[byte % TOKEN_ALPHABET.length])
    .join('')

/** The key prefix of the signatures in the cluster-info ConfigMap. */
export const JWS_KEY_PREFIX = 'jws-kubeconfig-'

const toBase64Url = (base64: string): string => base64.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')

/** Creates a detached JWS signature. */
export function signDetached(text: string, { id, secret }: BootstrapToken): string {
  const header = toBase64Url(base64OfText(JSON.stringify({ alg: 'HS256', kid: id })))
  const mac = hmacSha256(secret, `${header}.${toBase64Url(base64OfText(text))}`)
  return `${header}..${toBase64Url(encodeBase64(mac))}`
}
