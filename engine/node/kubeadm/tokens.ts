/**
 * `kubeadm token`: manages bootstrap tokens and prints the join command.
 *
 * Upstream: cmd/kubeadm/app/cmd/token.go, cmd/kubeadm/app/phases/bootstraptoken/node/token.go
 */
import type { Secret } from '../../api/types.generated.ts'
import { isToken, said } from '../../kinds/core/secret/bootstrap-token.ts'
import { base64OfText } from '../../std/base64.ts'
import { publicKeyIn } from '../../std/certificate.ts'
import { sha256 } from '../../std/digests.ts'
import type { Draw } from '../../std/draw.ts'
import { humanDuration } from '../../std/human-duration.ts'
import { alignRows } from '../../std/table.ts'
import { instantOf, type Millis, timestamp } from '../../std/time.ts'
import { JOINING } from './objects.ts'
import { ADMIN, askAsAdmin, connectionFrom, type Desk, type Step, type Told, textAt } from './workflow.ts'

const TOKEN = /^([a-z0-9]{6})\.([a-z0-9]{16})$/
const PATTERN = '"\\\\A([a-z0-9]{6})\\\\.([a-z0-9]{16})\\\\z"'
const ID_PATTERN = '"\\\\A([a-z0-9]{6})\\\\z"'

const LETTERS = 'abcdefghijklmnopqrstuvwxyz0123456789'

export function newToken(draw: Draw, now: Millis): string {
  const letters = Array.from({ length: 22 }, (_, at) => LETTERS[Math.floor(draw('token', now, at) * LETTERS.length)])
  return `${letters.slice(0, 6).join('')}.${letters.slice(6).join('')}`
}

export const newTokenAt = ({ host, now }: Desk): string => newToken(host.draw, now)

export interface TokenWish {
  readonly token: string
  readonly description?: string
  /** The TTL. 0 means that the token never expires. */
  readonly lasts: Millis
  readonly usages?: readonly string[]
  readonly groups?: readonly string[]
}

const USAGES = ['signing', 'authentication']

function dataOf({ token, description, lasts, usages = USAGES, groups = [JOINING] }: TokenWish, now: Millis) {
  const [, id = '', secret = ''] = TOKEN.exec(token) ?? []
  const texts = {
    ...(groups.length > 0 && { 'auth-extra-groups': groups.join(',') }),
    ...(description && { description }),
    ...(lasts > 0 && { expiration: timestamp(now + lasts) }),
    'token-id': id,
    'token-secret': secret,
    ...Object.fromEntries(usages.map((usage) => [`usage-bootstrap-${usage}`, 'true'])),
  }
  return Object.fromEntries(Object.entries(texts).map(([field, text]) => [field, base64OfText(text)]))
}

const SECRETS = '/api/v1/namespaces/kube-system/secrets'

export const createToken = (desk: Desk, wish: TokenWish): Told => {
  const id = wish.token.slice(0, 6)
  const { code, message } = askAsAdmin(desk, [
    'POST',
    SECRETS,
    {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: `bootstrap-token-${id}`, namespace: 'kube-system' },
      type: 'bootstrap.kubernetes.io/token',
      data: dataOf(wish, desk.now),
    },
  ])
  if (code === 409) return { fails: `a token with id "${id}" already exists` }
  return code === 201 ? {} : { fails: message }
}

/** The value for `--discovery-token-ca-cert-hash`. */
export const hashOfAuthority = (certificate: string): string => `sha256:${sha256(publicKeyIn(certificate))}`

interface JoinLine {
  /** Wraps the command over several lines. */
  readonly breaks?: true
  /** Adds `--control-plane`. */
  readonly leads?: true
  readonly certificateKey?: string
}

export function joinLine(desk: Desk, token: string, { breaks, leads, certificateKey }: JoinLine = {}): string {
  const server = connectionFrom(desk, ADMIN)?.server.replace('https://', '')
  const hash = hashOfAuthority(textAt(desk, '/etc/kubernetes/pki/ca.crt') ?? '')
  const next = breaks ? '\\\n\t' : ''
  const leading = `${next}--control-plane ${certificateKey ? `--certificate-key ${certificateKey}` : ''}`
  return `kubeadm join ${server} --token ${token} ${next}--discovery-token-ca-cert-hash ${hash} ${leads ? leading : ''}`
}

/** Fails unless admin.conf is present, as it is on control plane nodes. */
export const needsAdmin: Step = (desk) =>
  connectionFrom(desk, ADMIN)
    ? {}
    : { fails: `failed to load admin kubeconfig: open ${ADMIN}: no such file or directory` }

const create: Step = (desk) => {
  const { flags, words } = desk
  const token = words[0] ?? newTokenAt(desk)
  if (!TOKEN.test(token)) return { fails: `the bootstrap token "${token}" was not of the form ${PATTERN}` }
  const description = flags.text('description')
  const { fails } = createToken(desk, {
    token,
    ...(description && { description }),
    lasts: flags.number('ttl'),
    usages: flags.list('usages'),
    groups: flags.list('groups'),
  })
  if (fails) return { fails }
  const certificateKey = flags.text('certificate-key')
  const line = () => joinLine(desk, token, certificateKey ? { leads: true, certificateKey } : {})
  if (flags.on('print-join-command')) return { out: `${line()}\n` }
  return certificateKey ? { fails: 'cannot use --certificate-key without --print-join-command' } : { out: `${token}\n` }
}

const HEADS = ['TOKEN', 'TTL', 'EXPIRES', 'USAGES', 'DESCRIPTION', 'EXTRA GROUPS']

function rowOf(secret: Secret, now: Millis): readonly string[] {
  const until = said(secret, 'expiration')
  const usages = ['authentication', 'signing'].filter((usage) => said(secret, `usage-bootstrap-${usage}`) === 'true')
  return [
    `${said(secret, 'token-id')}.${said(secret, 'token-secret')}`,
    until ? humanDuration((instantOf(until) ?? now) - now) : '<forever>',
    until || '<never>',
    usages.join(','),
    said(secret, 'description') || '<none>',
    said(secret, 'auth-extra-groups') || '<none>',
  ]
}

const list: Step = (desk) => {
  const { code, body, message } = askAsAdmin(desk, ['GET', SECRETS])
  if (code !== 200) return { fails: `failed to list bootstrap tokens: ${message}` }
  const tokens = (body as { readonly items: readonly Secret[] }).items.filter(isToken)
  if (tokens.length === 0) return {}
  return { out: alignRows([HEADS, ...tokens.map((secret) => rowOf(secret, desk.now))]) }
}

const remove: Step = (desk) => {
  const { words } = desk
  if (words.length === 0)
    return { fails: `missing argument; 'token delete' is missing token of form ${PATTERN} or ${ID_PATTERN}` }
  let out = ''
  for (const word of words) {
    const id = TOKEN.exec(word)?.[1] ?? /^[a-z0-9]{6}$/.exec(word)?.[0]
    if (!id) return { out, fails: `given token didn't match pattern ${PATTERN} or ${ID_PATTERN}` }
    const { code, message } = askAsAdmin(desk, ['DELETE', `${SECRETS}/bootstrap-token-${id}`])
    if (code !== 200) return { out, fails: `failed to delete bootstrap token "${id}": ${message}` }
    out += `bootstrap token "${id}" deleted\n`
  }
  return { out }
}

const generate: Step = (desk) => ({ out: `${newTokenAt(desk)}\n` })

export const TOKEN_STEPS = {
  create: [needsAdmin, create],
  delete: [needsAdmin, remove],
  generate: [generate],
  list: [needsAdmin, list],
} as const
