/**
 * `kubeadm token`: manages bootstrap tokens and prints the join command.
 *
 * Upstream: cmd/kubeadm/app/cmd/token.go, cmd/kubeadm/app/phases/bootstraptoken/node/token.go
 */

import type { Secret } from '../../api/types.generated.ts'
import { BOOTSTRAP_TOKEN_SECRET_TYPE } from '../../api/well-known-names.ts'
import { derivedSecret, isBootstrapToken, TOKEN_ALPHABET, tokenField } from '../../kinds/core/secret/bootstrap-token.ts'
import { base64OfText } from '../../std/base64.ts'
import { publicKeyIn } from '../../std/certificate.ts'
import { sha256 } from '../../std/digests.ts'
import type { Draw } from '../../std/draw.ts'
import { humanDuration } from '../../std/human-duration.ts'
import { alignRows } from '../../std/tabwriter.ts'
import { instantOf, type Millis, timestamp } from '../../std/time.ts'
import { BOOTSTRAP_GROUP } from './objects.ts'
import {
  ADMIN_KUBECONFIG,
  callAsAdmin,
  connectionFrom,
  type KubeadmContext,
  type Step,
  type StepResult,
  textAt,
} from './workflow.ts'

const TOKEN = /^([a-z0-9]{6})\.([a-z0-9]{16})$/
const PATTERN = '"\\\\A([a-z0-9]{6})\\\\.([a-z0-9]{16})\\\\z"'
const ID_PATTERN = '"\\\\A([a-z0-9]{6})\\\\z"'

export function newToken(draw: Draw, now: Millis, ...attempt: readonly number[]): string {
  const chars = Array.from(
    { length: 22 },
    (_, at) => TOKEN_ALPHABET[Math.floor(draw('token', now, at, ...attempt) * TOKEN_ALPHABET.length)],
  )
  return `${chars.slice(0, 6).join('')}.${chars.slice(6).join('')}`
}

/** Draws a token whose ID is not in use, so that two commands at one instant get different tokens. */
export function newTokenAt(ctx: KubeadmContext): string {
  const isTaken = (token: string) =>
    callAsAdmin(ctx, ['GET', `${SECRETS}/bootstrap-token-${token.slice(0, 6)}`]).code === 200
  let token = newToken(ctx.host.draw, ctx.now)
  for (let attempt = 1; isTaken(token); attempt++) token = newToken(ctx.host.draw, ctx.now, attempt)
  const id = token.slice(0, 6)
  const { hostKeys } = ctx.host
  return hostKeys ? `${id}.${derivedSecret(id, hostKeys)}` : token
}

export interface TokenSpec {
  readonly token: string
  readonly description?: string
  /** The TTL. 0 means that the token never expires. */
  readonly ttl: Millis
  readonly usages?: readonly string[]
  readonly groups?: readonly string[]
}

const USAGES = ['signing', 'authentication']

function dataOf({ token, description, ttl, usages = USAGES, groups = [BOOTSTRAP_GROUP] }: TokenSpec, now: Millis) {
  const [, id = '', secret = ''] = TOKEN.exec(token) ?? []
  const texts = {
    ...(groups.length > 0 && { 'auth-extra-groups': groups.join(',') }),
    ...(description && { description }),
    ...(ttl > 0 && { expiration: timestamp(now + ttl) }),
    'token-id': id,
    'token-secret': secret,
    ...Object.fromEntries(usages.map((usage) => [`usage-bootstrap-${usage}`, 'true'])),
  }
  return Object.fromEntries(Object.entries(texts).map(([field, text]) => [field, base64OfText(text)]))
}

const SECRETS = '/api/v1/namespaces/kube-system/secrets'

export const createToken = (ctx: KubeadmContext, spec: TokenSpec): StepResult => {
  if (!TOKEN.test(spec.token))
    return { fatalError: `the bootstrap token "${spec.token}" was not of the form ${PATTERN}` }
  const id = spec.token.slice(0, 6)
  const { code, message } = callAsAdmin(ctx, [
    'POST',
    SECRETS,
    {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: `bootstrap-token-${id}`, namespace: 'kube-system' },
      type: BOOTSTRAP_TOKEN_SECRET_TYPE,
      data: dataOf(spec, ctx.now),
    },
  ])
  if (code === 409) return { fatalError: `a token with id "${id}" already exists` }
  return code === 201 ? {} : { fatalError: message }
}

/** The value for `--discovery-token-ca-cert-hash`. */
export const caCertHash = (certificate: string): string => `sha256:${sha256(publicKeyIn(certificate))}`

interface JoinCommandOptions {
  /** Wraps the command over several lines. */
  readonly wrapsLines?: true
  /** Adds `--control-plane`. */
  readonly isControlPlane?: true
  readonly certificateKey?: string
}

export function joinCommand(
  ctx: KubeadmContext,
  token: string,
  { wrapsLines, isControlPlane, certificateKey }: JoinCommandOptions = {},
): string {
  const server = connectionFrom(ctx, ADMIN_KUBECONFIG)?.server.replace('https://', '')
  const hash = caCertHash(textAt(ctx, '/etc/kubernetes/pki/ca.crt') ?? '')
  const next = wrapsLines ? '\\\n\t' : ''
  const controlPlaneFlags = `${next}--control-plane ${certificateKey ? `--certificate-key ${certificateKey}` : ''}`
  return `kubeadm join ${server} --token ${token} ${next}--discovery-token-ca-cert-hash ${hash} ${isControlPlane ? controlPlaneFlags : ''}`
}

/** Fails unless admin.conf is present, as it is on control plane nodes. */
export const requireAdminKubeconfig: Step = (ctx) =>
  connectionFrom(ctx, ADMIN_KUBECONFIG)
    ? {}
    : { fatalError: `failed to load admin kubeconfig: open ${ADMIN_KUBECONFIG}: no such file or directory` }

const create: Step = (ctx) => {
  const { flags, args } = ctx
  const token = args[0] ?? newTokenAt(ctx)
  const description = flags.text('description')
  const { fatalError } = createToken(ctx, {
    token,
    ...(description && { description }),
    ttl: flags.number('ttl'),
    usages: flags.list('usages'),
    groups: flags.list('groups'),
  })
  if (fatalError) return { fatalError }
  const certificateKey = flags.text('certificate-key')
  const line = () => joinCommand(ctx, token, certificateKey ? { isControlPlane: true, certificateKey } : {})
  if (flags.on('print-join-command')) return { out: `${line()}\n` }
  return certificateKey
    ? { fatalError: 'cannot use --certificate-key without --print-join-command' }
    : { out: `${token}\n` }
}

const HEADINGS = ['TOKEN', 'TTL', 'EXPIRES', 'USAGES', 'DESCRIPTION', 'EXTRA GROUPS']

function rowOf(secret: Secret, now: Millis): readonly string[] {
  const until = tokenField(secret, 'expiration')
  const usages = ['authentication', 'signing'].filter(
    (usage) => tokenField(secret, `usage-bootstrap-${usage}`) === 'true',
  )
  return [
    `${tokenField(secret, 'token-id')}.${tokenField(secret, 'token-secret')}`,
    until ? humanDuration((instantOf(until) ?? now) - now) : '<forever>',
    until || '<never>',
    usages.join(','),
    tokenField(secret, 'description') || '<none>',
    tokenField(secret, 'auth-extra-groups') || '<none>',
  ]
}

const list: Step = (ctx) => {
  const { code, body, message } = callAsAdmin(ctx, ['GET', SECRETS])
  if (code !== 200) return { fatalError: `failed to list bootstrap tokens: ${message}` }
  const tokens = (body as { readonly items: readonly Secret[] }).items.filter(isBootstrapToken)
  if (tokens.length === 0) return {}
  return { out: alignRows([HEADINGS, ...tokens.map((secret) => rowOf(secret, ctx.now))]) }
}

const remove: Step = (ctx) => {
  const { args } = ctx
  if (args.length === 0)
    return { fatalError: `missing argument; 'token delete' is missing token of form ${PATTERN} or ${ID_PATTERN}` }
  let out = ''
  for (const arg of args) {
    const id = TOKEN.exec(arg)?.[1] ?? /^[a-z0-9]{6}$/.exec(arg)?.[0]
    if (!id) return { out, fatalError: `given token didn't match pattern ${PATTERN} or ${ID_PATTERN}` }
    const { code, message } = callAsAdmin(ctx, ['DELETE', `${SECRETS}/bootstrap-token-${id}`])
    if (code !== 200) return { out, fatalError: `failed to delete bootstrap token "${id}": ${message}` }
    out += `bootstrap token "${id}" deleted\n`
  }
  return { out }
}

const generate: Step = (ctx) => ({ out: `${newTokenAt(ctx)}\n` })

export const TOKEN_STEPS = {
  create: [requireAdminKubeconfig, create],
  delete: [requireAdminKubeconfig, remove],
  generate: [generate],
  list: [requireAdminKubeconfig, list],
} as const
