/**
 * Shares control plane certificates with joining nodes through the encrypted kubeadm-certs Secret, which expires after
 * two hours.
 *
 * Upstream: cmd/kubeadm/app/phases/copycerts
 * Left out: AES; a simple keyed stream cipher is used instead.
 */
import type { Secret } from '../../api/types.generated.ts'
import { decodeBase64, encodeBase64, textOfUtf8, utf8Bytes } from '../../std/base64.ts'
import { signature } from '../../std/digests.ts'
import { hours } from '../../std/time.ts'
import type { Answer } from '../host/api-client.ts'
import { PKI } from './certificates.ts'
import { JOINING, readable } from './objects.ts'
import { createToken, newTokenAt } from './tokens.ts'
import { apply, askAsAdmin, type Desk, type Notes, type Step, type Told, textAt } from './workflow.ts'

const NAME = 'kubeadm-certs'
const PLACE = `Secret "${NAME}" in the "kube-system" Namespace`
export const SECRET = `/api/v1/namespaces/kube-system/secrets/${NAME}`

/** The files that all control plane nodes share. */
const SHARED = [
  'ca.crt',
  'ca.key',
  'front-proxy-ca.crt',
  'front-proxy-ca.key',
  'sa.pub',
  'sa.key',
  'etcd/ca.crt',
  'etcd/ca.key',
]

const KEY_BYTES = 32
const DIGITS = '0123456789abcdef'

const newKey = ({ host, now }: Desk): string =>
  Array.from({ length: 2 * KEY_BYTES }, (_, at) => DIGITS[Math.floor(host.draw('certificate-key', now, at) * 16)]).join(
    '',
  )

/** Validates a certificate key. An empty key means that none was given. */
function keyProblem(key: string): string | undefined {
  const says = (why: string) => `certificateKey: Invalid value: "${key}": ${why}`
  const wrong = /[^0-9a-fA-F]/.exec(key)?.[0]
  if (wrong) return says(`certificate key decoding error: encoding/hex: invalid byte: ${codeOf(wrong)} '${wrong}'`)
  if (key.length % 2 === 1) return says('certificate key decoding error: encoding/hex: odd length hex string')
  return key === '' || key.length === 2 * KEY_BYTES
    ? undefined
    : says(`invalid certificate key size ${key.length / 2}, the key must be an AES key of size ${KEY_BYTES}`)
}

export const keyMakesSense: Step = ({ flags }) => {
  const fails = keyProblem(flags.text('certificate-key'))
  return fails ? { fails } : {}
}

const codeOf = (letter: string): string => `U+${letter.codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0')}`

/** XORs with a keystream, so applying it twice restores the input. */
const veiled = (bytes: readonly number[], key: string): readonly number[] => {
  let veil: readonly number[] = []
  return bytes.map((byte, at) => {
    if (at % KEY_BYTES === 0) veil = signature(key, String(at))
    return byte ^ veil[at % KEY_BYTES]!
  })
}

const sealed = (text: string, key: string): string =>
  encodeBase64([...signature(key, text), ...veiled(utf8Bytes(text), key)])

/** Returns undefined if the key is wrong. */
function opened(seal: string, key: string): string | undefined {
  const bytes = decodeBase64(seal)
  const text = textOfUtf8(veiled(bytes.slice(KEY_BYTES), key))
  return signature(key, text).every((byte, at) => byte === bytes[at]) ? text : undefined
}

const inSecret = (path: string): string => path.replace('/', '-')

/** Creates the short-lived token that owns the Secret, so that the Secret is garbage-collected when it expires. */
function ownerIn(desk: Desk): object | string {
  const token = newTokenAt(desk)
  const description = 'Proxy for managing TTL for the kubeadm-certs secret'
  const { fails } = createToken(desk, { token, description, lasts: hours(2), usages: [], groups: [] })
  if (fails) return fails
  const name = `bootstrap-token-${token.slice(0, 6)}`
  const { metadata } = askAsAdmin(desk, ['GET', SECRET.replace(NAME, name)]).body as unknown as Secret
  return { apiVersion: 'v1', kind: 'Secret', name, uid: metadata.uid, controller: true, blockOwnerDeletion: true }
}

function upload(desk: Desk, key: string): string | undefined {
  const owner = ownerIn(desk)
  if (typeof owner === 'string') return owner
  const data = Object.fromEntries(
    SHARED.map((path) => [inSecret(path), sealed(textAt(desk, `${PKI}/${path}`) ?? '', key)]),
  )
  const metadata = { name: NAME, namespace: 'kube-system', ownerReferences: [owner] }
  const object = { apiVersion: 'v1', kind: 'Secret', metadata, data }
  return apply(desk, [
    { object, resource: 'secrets', namespace: 'kube-system' },
    ...readable('kube-system', 'kubeadm:kubeadm-certs', NAME, [JOINING], 'secrets'),
  ])
}

export const uploadingCertificates: Step = (desk): Told => {
  const { flags } = desk
  if (!flags.on('upload-certs')) return { out: '[upload-certs] Skipping phase. Please see --upload-certs\n' }
  const certificateKey = flags.text('certificate-key') || newKey(desk)
  const out = `[upload-certs] Storing the certificates in ${PLACE}\n`
  const problem = upload(desk, certificateKey)
  if (problem) return { out, fails: `error execution phase upload-certs: error uploading certs: ${problem}` }
  return { out: `${out}[upload-certs] Using certificate key:\n${certificateKey}\n`, keeps: { certificateKey } }
}

const GONE = `Secret "${NAME}" was not found in the "kube-system" Namespace. This Secret might have expired. Please, run \`kubeadm init phase upload-certs --upload-certs\` on a control plane to generate a new one`

const texts = ({ data = {} }: Secret, key: string): Notes | undefined => {
  const found = SHARED.map((path) => [`${PKI}/${path}`, opened(data[inSecret(path)] ?? '', key)] as const)
  return found.every(([, text]) => text !== undefined) ? (Object.fromEntries(found) as Notes) : undefined
}

export const DOWNLOADING = `[download-certs] Downloading the certificates in ${PLACE}\n`

/** Decrypts the uploaded files, or returns an error message. */
export function downloaded({ code, body, message }: Answer, key: string): Notes | string {
  if (code === 404) return `error downloading the secret: ${GONE}`
  if (code !== 200) return `error downloading the secret: ${message}`
  const found = texts(body as unknown as Secret, key)
  return found ?? 'error decoding secret data with provided key: cipher: message authentication failed'
}
