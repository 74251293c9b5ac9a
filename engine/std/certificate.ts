/**
 * Encodes and parses X.509 certificates and CSRs. The PEM and DER formats are real, so other tools can read them, but
 * nothing is signed and keys are a few random bytes.
 *
 * Upstream: RFC 5280, RFC 7468
 */
import { decodeBase64, encodeBase64, textOfUtf8, utf8Bytes } from './base64.ts'
import { type DerValue, derOf, derValues, TAGS } from './der.ts'
import { wildcardOf } from './host.ts'
import { type Millis, timestamp } from './time.ts'

/** A distinguished name: `[['O', 'dev'], ['CN', 'dana']]`. A joined attribute is in one set with the previous one, as in `O=dev+O=ops`. */
export type Subject = readonly (readonly [attribute: string, value: string, isJoined?: boolean])[]

/** A common name with an optional organization, or a full subject. */
type SubjectOptions = { readonly commonName: string; readonly organization?: string } | { readonly subject: Subject }

/** The extended key usages, in the order of their OIDs. */
const USAGES = ['server', 'client'] as const

export type Usage = (typeof USAGES)[number]

interface IssueOptions {
  readonly usages?: readonly Usage[]
  /** If unset, the certificate is a self-signed CA. */
  readonly issuer?: string
  readonly names: readonly string[]
  readonly from: Millis
  readonly days: number
  readonly key: readonly number[]
}

export type CertificateOptions = SubjectOptions & IssueOptions

export interface Certificate {
  readonly commonName: string
  readonly organizations: readonly string[]
  readonly subject: Subject
  readonly issuer: string
  readonly isAuthority: boolean
  readonly usages?: readonly Usage[]
  readonly names: readonly string[]
  /** `2026-01-05T09:00:00Z` */
  readonly from: string
  readonly until: string
}

/** Subject attributes, by the last arc of their OID under 2.5.4. */
const ATTRIBUTES: Readonly<Record<string, number>> = { C: 6, ST: 8, L: 7, O: 10, OU: 11, CN: 3 }

const ALTERNATIVE_NAMES = [0x55, 29, 17]
const CONSTRAINTS = [0x55, 29, 19]
const EXTENDED_USAGE = [0x55, 29, 37]
const KEY_PURPOSE = [0x2b, 6, 1, 5, 5, 7, 3]
const EXTENSION_REQUEST = [0x2a, 0x86, 0x48, 0x86, 0xf7, 13, 1, 9, 14]
const RSA = derOf(TAGS.sequence, derOf(TAGS.object, [0x2a, 0x86, 0x48, 0x86, 0xf7, 13, 1, 1, 1]), [5, 0])
const SHA256_WITH_RSA = derOf(TAGS.sequence, derOf(TAGS.object, [0x2a, 0x86, 0x48, 0x86, 0xf7, 13, 1, 1, 11]), [5, 0])

const compareBytes = (one: readonly number[], other: readonly number[]): number =>
  one.map((byte, at) => byte - (other[at] ?? 0)).find(Boolean) ?? 0

/** DER sorts the members of a set by their bytes, so shorter values come first. */
function nameOf(subject: Subject): readonly number[] {
  const sets: (readonly number[])[][] = []
  for (const [attribute, value, isJoined] of subject) {
    if (!isJoined || sets.length === 0) sets.push([])
    sets
      .at(-1)!
      .push(
        derOf(TAGS.sequence, derOf(TAGS.object, [0x55, 4, ATTRIBUTES[attribute]!]), derOf(TAGS.text, utf8Bytes(value))),
      )
  }
  return derOf(TAGS.sequence, ...sets.map((members) => derOf(TAGS.set, ...members.sort(compareBytes))))
}

/** The subject as Go writes it: in a fixed order, with one set for the values of each attribute, and only the last common name. */
export const asGoSubject = (subject: Subject): Subject =>
  Object.keys(ATTRIBUTES).flatMap((attribute) =>
    attributeValues(subject, attribute)
      .slice(attribute === 'CN' ? -1 : 0)
      .map((value, at) => [attribute, value, at > 0] as const),
  )

function subjectFor(identity: SubjectOptions): Subject {
  if ('subject' in identity) return identity.subject
  const { commonName, organization } = identity
  return [...(organization ? [['O', organization] as const] : []), ['CN', commonName]]
}

/** UTCTime (`260105090000Z`), or GeneralizedTime from 2050 on. */
function timeOf(at: Millis): readonly number[] {
  const digits = timestamp(at).replaceAll(/[-:T]/g, '')
  return digits < '2050' ? derOf(TAGS.time, utf8Bytes(digits.slice(2))) : derOf(TAGS.longTime, utf8Bytes(digits))
}

const ADDRESS = /^\d+\.\d+\.\d+\.\d+$/

const alternativeOf = (name: string): readonly number[] =>
  ADDRESS.test(name) ? derOf(0x87, name.split('.').map(Number)) : derOf(0x82, utf8Bytes(name))

const extension = (identifier: readonly number[], value: readonly number[]): readonly number[] =>
  derOf(TAGS.sequence, derOf(TAGS.object, identifier), derOf(TAGS.bytes, value))

const purposeOf = (usage: Usage): readonly number[] => derOf(TAGS.object, [...KEY_PURPOSE, USAGES.indexOf(usage) + 1])

const extensionsOf = (
  names: readonly string[],
  isAuthority: boolean,
  usages: readonly Usage[] = [],
): readonly number[] =>
  derOf(
    TAGS.sequence,
    ...(usages.length > 0 ? [extension(EXTENDED_USAGE, derOf(TAGS.sequence, ...usages.map(purposeOf)))] : []),
    ...(isAuthority ? [extension(CONSTRAINTS, derOf(TAGS.sequence, derOf(TAGS.boolean, [0xff])))] : []),
    ...(names.length > 0 ? [extension(ALTERNATIVE_NAMES, derOf(TAGS.sequence, ...names.map(alternativeOf)))] : []),
  )

const LINE = /.{1,64}/g

export const pemText = (title: string, bytes: readonly number[]): string =>
  `-----BEGIN ${title}-----\n${encodeBase64(bytes).match(LINE)!.join('\n')}\n-----END ${title}-----\n`

const DAY: Millis = 24 * 60 * 60 * 1000

export function certificateText(options: CertificateOptions): string {
  const { issuer, names, from, days, key, usages = [] } = options
  const isAuthority = issuer === undefined
  const name = nameOf(subjectFor(options))
  const body = derOf(
    TAGS.sequence,
    derOf(0xa0, [2, 1, 2]),
    derOf(TAGS.integer, [1, ...key.slice(0, 8)]),
    SHA256_WITH_RSA,
    issuer === undefined ? name : nameOf([['CN', issuer]]),
    derOf(TAGS.sequence, timeOf(from), timeOf(from + days * DAY)),
    name,
    derOf(TAGS.sequence, RSA, derOf(TAGS.bits, [0, ...key])),
    ...(names.length + usages.length > 0 || isAuthority ? [derOf(0xa3, extensionsOf(names, isAuthority, usages))] : []),
  )
  return pemText('CERTIFICATE', derOf(TAGS.sequence, body, SHA256_WITH_RSA, derOf(TAGS.bits, [0, ...key])))
}

/** Encodes a certificate signing request as PEM. */
export function certificateRequestText({
  key,
  names = [],
  ...identity
}: SubjectOptions & Pick<IssueOptions, 'key'> & Partial<Pick<IssueOptions, 'names'>>): string {
  const requested =
    names.length > 0
      ? [derOf(TAGS.sequence, derOf(TAGS.object, EXTENSION_REQUEST), derOf(TAGS.set, extensionsOf(names, false)))]
      : []
  const body = derOf(
    TAGS.sequence,
    derOf(TAGS.integer, [0]),
    nameOf(subjectFor(identity)),
    derOf(TAGS.sequence, RSA, derOf(TAGS.bits, [0, ...key])),
    derOf(0xa0, ...requested),
  )
  return pemText('CERTIFICATE REQUEST', derOf(TAGS.sequence, body, SHA256_WITH_RSA, derOf(TAGS.bits, [0, ...key])))
}

const childrenOf = (value: DerValue | undefined): readonly DerValue[] => derValues(value?.bytes ?? [])

const NAMES = new Map(Object.entries(ATTRIBUTES).map(([name, number]) => [number, name]))

const subjectIn = (name: DerValue | undefined): Subject =>
  childrenOf(name).flatMap((set) =>
    childrenOf(set)
      .map(childrenOf)
      .flatMap(([identifier, value], at): Subject => {
        const attribute = NAMES.get(identifier?.bytes[2] ?? 0)
        const text = textOfUtf8(value?.bytes ?? [])
        return attribute ? [at > 0 ? [attribute, text, true] : [attribute, text]] : []
      }),
  )

const attributeValues = (subject: Subject, key: string): readonly string[] =>
  subject.filter(([attribute]) => attribute === key).map(([, value]) => value)

const extensionIn = (extensions: DerValue | undefined, key: readonly number[]): readonly DerValue[] => {
  const found = childrenOf(extensions)
    .map(childrenOf)
    .find(([identifier]) => identifier?.bytes.join() === key.join())
  return childrenOf(childrenOf(found?.at(-1))[0])
}

const namesIn = (extensions: DerValue | undefined): readonly string[] =>
  extensionIn(extensions, ALTERNATIVE_NAMES)
    .filter(({ tag }) => tag === 0x82 || tag === 0x87)
    .map(({ tag, bytes }) => (tag === 0x82 ? textOfUtf8(bytes) : bytes.join('.')))

function timestampIn(value: DerValue | undefined): string {
  const digits = textOfUtf8(value?.bytes ?? [])
  const [, year, month, day, hour, minute, second] =
    /^(\d{4})(\d{2})(\d{2})(\d{2})(\d{2})(\d{2})Z$/.exec(value?.tag === TAGS.time ? `20${digits}` : digits) ?? []
  return year === undefined ? '' : `${year}-${month}-${day}T${hour}:${minute}:${second}Z`
}

/** Decodes the first PEM block of type `title`. */
export function pemBytes(text: string, title: string): readonly number[] {
  const encoded =
    [...text.matchAll(/-----BEGIN ([^-]+)-----([^-]*)-----END \1-----/g)].find(([, type]) => type === title)?.[2] ?? ''
  return decodeBase64(encoded.replaceAll(/\s/g, ''))
}

const bodyIn = (text: string, title: string): readonly DerValue[] =>
  childrenOf(childrenOf(derValues(pemBytes(text, title))[0])[0])

const fieldsIn = (text: string): readonly DerValue[] => bodyIn(text, 'CERTIFICATE').filter(({ tag }) => tag !== 0xa0)

/** The public key of the first certificate, as `openssl x509 -pubkey` prints it; empty if there is none. */
export function publicKeyIn(text: string): readonly number[] {
  const key = fieldsIn(text)[5]
  return key ? derOf(key.tag, key.bytes) : []
}

const KEY_BODY = /-----BEGIN [A-Z ]*PRIVATE KEY-----([^-]*)-----END/

/** Whether a private key matches a certificate. Only RSA keys, which contain the public modulus, are checked. */
function isKeyOf(keyText: string, certificate: string): boolean {
  const [algorithm, bits] = childrenOf(fieldsIn(certificate)[5])
  if (!algorithm || !bits || derOf(TAGS.sequence, algorithm.bytes).join() !== RSA.join()) return true
  const third = Math.floor(bits.bytes.length / 3)
  const key = decodeBase64(KEY_BODY.exec(keyText)?.[1]?.replaceAll(/\s/g, '') ?? '')
  return key.join().includes(bits.bytes.slice(third, 2 * third).join())
}

/** Parses the first certificate; undefined if there is none or it is malformed. */
export function readCertificate(text: string): Certificate | undefined {
  const fields = fieldsIn(text)
  const [, , issuer, validity, subject] = fields
  if (!subject) return undefined
  const [from, until] = childrenOf(validity).map(timestampIn)
  const [extensions] = childrenOf(fields.find(({ tag }) => tag === 0xa3))
  const attributes = subjectIn(subject)
  const usages = extensionIn(extensions, EXTENDED_USAGE).flatMap(({ bytes }) => USAGES[(bytes.at(-1) ?? 0) - 1] ?? [])
  return {
    commonName: attributeValues(attributes, 'CN').at(-1) ?? '',
    organizations: attributeValues(attributes, 'O'),
    subject: attributes,
    issuer: attributeValues(subjectIn(issuer), 'CN').at(-1) ?? '',
    isAuthority: extensionIn(extensions, CONSTRAINTS)[0]?.tag === TAGS.boolean,
    names: namesIn(extensions),
    ...(usages.length > 0 && { usages }),
    from: from ?? '',
    until: until ?? '',
  }
}

export interface CertificateRequest {
  readonly subject: Subject
  readonly names: readonly string[]
  readonly key: readonly number[]
}

/** Parses the first CSR; undefined if there is none. */
export function readCertificateRequest(text: string): CertificateRequest | undefined {
  const [, subject, key, attributes] = bodyIn(text, 'CERTIFICATE REQUEST')
  if (!subject) return undefined
  const [, requested] = childrenOf(childrenOf(attributes)[0])
  return {
    subject: subjectIn(subject),
    names: namesIn(childrenOf(requested)[0]),
    key: childrenOf(key)[1]?.bytes.slice(1) ?? [],
  }
}

/** Matches a host against the SANs, or against the common name if there are no SANs. */
export const matchesHostname = ({ names, commonName }: Certificate, host: string): boolean =>
  (names.length > 0 ? names : [commonName]).some((name) => name === host || name === wildcardOf(host))

const PEM = /-----BEGIN ([A-Z ]+)-----/

/** Validates a certificate and key by their first PEM blocks, with the error messages of Go's crypto/tls. */
export function validateKeyPair(cert: string, key: string): string | undefined {
  const certType = PEM.exec(cert)?.[1]
  if (!certType) return 'tls: failed to find any PEM data in certificate input'
  if (certType.endsWith('PRIVATE KEY'))
    return 'tls: failed to find certificate PEM data in certificate input, but did find a private key; PEM inputs may have been switched'
  if (certType !== 'CERTIFICATE')
    return `tls: failed to find "CERTIFICATE" PEM block in certificate input after skipping PEM blocks of the following types: [${certType}]`
  const keyType = PEM.exec(key)?.[1]
  if (!keyType) return 'tls: failed to find any PEM data in key input'
  if (keyType === 'CERTIFICATE') return 'tls: found a certificate rather than a key in the PEM for the private key'
  return isKeyOf(key, cert) ? undefined : 'tls: private key does not match public key'
}

/** Whether an authority in a bundle of certificates has issued this one. */
export const isIssuedByBundle = ({ issuer }: Certificate, bundle: string): boolean =>
  bundle
    .split(/(?=-----BEGIN )/)
    .map(readCertificate)
    .some((authority) => authority?.isAuthority === true && authority.commonName === issuer)
