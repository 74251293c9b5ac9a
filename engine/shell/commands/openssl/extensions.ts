/**
 * The X.509 extensions of certificates and CSRs, in DER and as `-text` prints them.
 *
 * Upstream: RFC 5280; crypto/x509/v3_*.c of OpenSSL 3.0
 */
import { textOfUtf8 } from '../../../std/base64.ts'
import { pemBytes, pemText } from '../../../std/certificate.ts'
import { type DerValue, derOf, derValues, TAGS } from '../../../std/der.ts'

/** The tags of the kinds of alternative names. */
export const NAME_TAGS: Readonly<Record<string, number>> = { email: 0x81, DNS: 0x82, URI: 0x86, IP: 0x87 }

/** In the order of their bits. */
export const KEY_USAGES: Readonly<Record<string, string>> = {
  digitalSignature: 'Digital Signature',
  nonRepudiation: 'Non Repudiation',
  keyEncipherment: 'Key Encipherment',
  dataEncipherment: 'Data Encipherment',
  keyAgreement: 'Key Agreement',
  keyCertSign: 'Certificate Sign',
  cRLSign: 'CRL Sign',
  encipherOnly: 'Encipher Only',
  decipherOnly: 'Decipher Only',
}

/** Each with the last arc of its OID. */
export const PURPOSES: Readonly<Record<string, readonly [arc: number, title: string]>> = {
  serverAuth: [1, 'TLS Web Server Authentication'],
  clientAuth: [2, 'TLS Web Client Authentication'],
  codeSigning: [3, 'Code Signing'],
  emailProtection: [4, 'E-mail Protection'],
  timeStamping: [8, 'Time Stamping'],
  OCSPSigning: [9, 'OCSP Signing'],
}

const childrenOf = (value: DerValue | undefined): readonly DerValue[] => derValues(value?.bytes ?? [])

const encoded = ({ tag, bytes }: DerValue): readonly number[] => derOf(tag, bytes)

function formatName({ tag, bytes }: DerValue): string {
  if (tag === NAME_TAGS.IP) return `IP Address:${bytes.join('.')}`
  const kind = Object.keys(NAME_TAGS).find((name) => NAME_TAGS[name] === tag)
  return kind ? `${kind}:${textOfUtf8(bytes)}` : 'othername:<unsupported>'
}

const formatPurpose = ({ bytes }: DerValue): string =>
  Object.values(PURPOSES).find(([arc]) => arc === bytes.at(-1))?.[1] ?? '<unsupported>'

const formatKeyUsages = ({ bytes }: DerValue): readonly string[] =>
  Object.values(KEY_USAGES).filter((_, bit) => (bytes[1 + (bit >> 3)] ?? 0) & (0x80 >> (bit % 8)))

function formatConstraints(value: DerValue): readonly string[] {
  const fields = childrenOf(value)
  const length = fields.find(({ tag }) => tag === TAGS.integer)
  return [fields[0]?.tag === TAGS.boolean ? 'CA:TRUE' : 'CA:FALSE', ...(length ? [`pathlen:${length.bytes[0]}`] : [])]
}

/** `arc` is the last one of the OID, under 2.5.29. */
const KINDS = {
  keyUsage: { arc: 15, title: 'Key Usage', format: formatKeyUsages },
  subjectAltName: {
    arc: 17,
    title: 'Subject Alternative Name',
    format: (value: DerValue) => childrenOf(value).map(formatName),
  },
  basicConstraints: { arc: 19, title: 'Basic Constraints', format: formatConstraints },
  extendedKeyUsage: {
    arc: 37,
    title: 'Extended Key Usage',
    format: (value: DerValue) => childrenOf(value).map(formatPurpose),
  },
} as const

export type ExtensionName = keyof typeof KINDS

export interface Extension {
  readonly name: ExtensionName
  readonly isCritical: boolean
  /** In DER. */
  readonly value: readonly number[]
}

const identifierOf = (name: ExtensionName): readonly number[] => [0x55, 29, KINDS[name].arc]

export const isAuthorityExtension = ({ name, value }: Extension): boolean =>
  name === 'basicConstraints' && value[2] === TAGS.boolean

export function formatExtension({ name, isCritical, value }: Extension, indent = ''): string {
  const { title, format } = KINDS[name]
  const items = derValues(value).flatMap((one) => format(one))
  return `${indent}X509v3 ${title}: ${isCritical ? 'critical' : ''}\n${indent}    ${items.join(', ')}\n`
}

type Title = 'CERTIFICATE' | 'CERTIFICATE REQUEST'

/** The field of the signed part that holds the extensions. */
const FIELD_TAGS = { CERTIFICATE: 0xa3, 'CERTIFICATE REQUEST': 0xa0 } as const

const EXTENSION_REQUEST = [0x2a, 0x86, 0x48, 0x86, 0xf7, 13, 1, 9, 14]

const partsOf = (text: string, title: Title): readonly DerValue[] => childrenOf(derValues(pemBytes(text, title))[0])

/** Leaves out the extensions of other kinds. */
export function extensionsIn(text: string, title: Title): readonly Extension[] {
  const [first] = childrenOf(childrenOf(partsOf(text, title)[0]).find(({ tag }) => tag === FIELD_TAGS[title]))
  const list = title === 'CERTIFICATE' ? first : childrenOf(childrenOf(first)[1])[0]
  return childrenOf(list)
    .map(childrenOf)
    .flatMap((fields) =>
      (Object.keys(KINDS) as readonly ExtensionName[])
        .filter((name) => identifierOf(name).join() === fields[0]?.bytes.join())
        .map((name) => ({ name, isCritical: fields.length > 2, value: fields.at(-1)!.bytes })),
    )
}

const encodeExtension = ({ name, isCritical, value }: Extension): readonly number[] =>
  derOf(
    TAGS.sequence,
    derOf(TAGS.object, identifierOf(name)),
    isCritical ? derOf(TAGS.boolean, [0xff]) : [],
    derOf(TAGS.bytes, value),
  )

/** Adds extensions to a certificate or a CSR, in place of those with the same names. */
export function withExtensions(text: string, title: Title, added: readonly Extension[]): string {
  if (added.length === 0) return text
  const all = new Map([...extensionsIn(text, title), ...added].map((extension) => [extension.name, extension]))
  const list = derOf(TAGS.sequence, ...[...all.values()].map(encodeExtension))
  const field =
    title === 'CERTIFICATE' ? list : derOf(TAGS.sequence, derOf(TAGS.object, EXTENSION_REQUEST), derOf(TAGS.set, list))
  const [body, ...signature] = partsOf(text, title)
  const others = childrenOf(body).filter(({ tag }) => tag !== FIELD_TAGS[title])
  const signed = derOf(TAGS.sequence, ...others.map(encoded), derOf(FIELD_TAGS[title], field))
  return pemText(title, derOf(TAGS.sequence, signed, ...signature.map(encoded)))
}
