/**
 * Reads the extensions that `-addext`, `-extfile` or `-config` ask for, such as `extendedKeyUsage = serverAuth`.
 *
 * The extensions subjectAltName, basicConstraints, keyUsage and extendedKeyUsage are written, and the others raise a
 * notice. Every self-signed certificate counts as a CA.
 *
 * Upstream: x509v3_config(5) of OpenSSL 3.0
 */
import { utf8Bytes } from '../../../std/base64.ts'
import { derOf, TAGS } from '../../../std/der.ts'
import { parseIpv4 } from '../../../std/ipv4.ts'
import { raiseIgnored } from '../../../std/notice.ts'
import { getOwn, hasOwn } from '../../../std/own.ts'
import {
  type Extension,
  type ExtensionName,
  isAuthorityExtension,
  KEY_USAGES,
  NAME_TAGS,
  PURPOSES,
} from './extensions.ts'
import type { Sections } from './subject.ts'

/** `DNS:shop` is the key `DNS` with the value `shop`. */
type Item = readonly [key: string, value: string]

/** Undefined if an item is invalid. */
type Encoder = (items: readonly Item[]) => readonly number[] | undefined

function ignored(setting: string): readonly number[] {
  raiseIgnored(`openssl: kubefold does not model the extension ${setting}; ignored`)
  return []
}

const sequenceOf = (items: readonly (readonly number[] | undefined)[]): readonly number[] | undefined =>
  items.every((item) => item !== undefined) ? derOf(TAGS.sequence, ...items) : undefined

function encodeName([key, value]: Item): readonly number[] | undefined {
  const kind = key.replace(/\..*/, '')
  if (/^(?:RID|dirName|otherName)$/.test(kind) || (kind === 'IP' && value.includes(':')))
    return ignored(`subjectAltName=${kind}:${value}`)
  const tag = getOwn(NAME_TAGS, kind)
  if (tag === undefined || value === '') return undefined
  if (kind !== 'IP') return derOf(tag, utf8Bytes(value))
  return parseIpv4(value) === undefined ? undefined : derOf(tag, value.split('.').map(Number))
}

const KEY_PURPOSE = [0x2b, 6, 1, 5, 5, 7, 3]

function encodePurpose([name]: Item): readonly number[] | undefined {
  const [arc] = getOwn(PURPOSES, name) ?? []
  if (arc) return derOf(TAGS.object, [...KEY_PURPOSE, arc])
  return /^(?:[\d.]+$|anyExtendedKeyUsage$|ipsec|ms|ns)/.test(name) ? ignored(`extendedKeyUsage=${name}`) : undefined
}

/** The first byte of a bit string counts the unused bits of the last. */
const encodeKeyUsages: Encoder = (items) => {
  const bits = items.map(([name]) => Object.keys(KEY_USAGES).indexOf(name))
  if (bits.includes(-1)) return undefined
  const last = Math.max(...bits)
  const mask = bits.reduce((all, bit) => all | (0x8000 >> bit), 0)
  return derOf(TAGS.bits, [7 - (last % 8), mask >> 8], last >= 8 ? [mask & 0xff] : [])
}

function encodeConstraint([key, value]: Item): readonly number[] | undefined {
  if (key === 'pathlen') return /^\d\d?$/.test(value) ? derOf(TAGS.integer, [Number(value)]) : undefined
  if (key !== 'CA') return undefined
  if (/^(?:TRUE|true|YES|yes|[Yy])$/.test(value)) return derOf(TAGS.boolean, [0xff])
  return /^(?:FALSE|false|NO|no|[Nn])$/.test(value) ? [] : undefined
}

const ENCODERS: Readonly<Record<ExtensionName, Encoder>> = {
  basicConstraints: (items) => sequenceOf(items.map(encodeConstraint)),
  extendedKeyUsage: (items) => sequenceOf(items.map(encodePurpose)),
  keyUsage: encodeKeyUsages,
  subjectAltName: (items) => sequenceOf(items.map(encodeName)),
}

const OTHER_EXTENSIONS =
  /^(?:(?:subject|authority)(?:KeyIdentifier|InfoAccess)|issuerAltName|crlDistributionPoints|freshestCRL|issuingDistributionPoint|certificatePolicies|policy(?:Constraints|Mappings)|inhibitAnyPolicy|nameConstraints|noCheck|tlsfeature|proxyCertInfo|ns[A-Z]\w+|sbgp-\w+|[\d.]+)$/

/** `@section` stands for the entries of that section. */
function itemsOf(text: string, sections: Sections): readonly Item[] {
  if (text.startsWith('@')) return Object.entries(getOwn(sections, text.slice(1)) ?? {})
  return text.split(',').map((item) => {
    const [key = '', ...value] = item.split(':')
    return [key.trim(), value.join(':').trim()]
  })
}

/** Returns the error as a string. */
export function parseExtensions(
  settings: readonly Item[],
  sections: Sections,
  isSelfSigned: boolean,
): readonly Extension[] | string {
  const extensions: Extension[] = []
  for (const [name, text] of settings) {
    if (OTHER_EXTENSIONS.test(name)) {
      ignored(name)
      continue
    }
    const [, critical, rest = ''] = /^(critical\s*,\s*)?(.*)$/s.exec(text) ?? []
    const items = itemsOf(rest, sections)
    const value = hasOwn(ENCODERS, name) && items.length > 0 && ENCODERS[name as ExtensionName](items)
    if (!value)
      return `error:11000080:X509 V3 routines:X509V3_EXT_nconf_int:error in extension:name=${name}, value=${text}`
    const extension = { name: name as ExtensionName, isCritical: critical !== undefined, value }
    // The simulated clients trust a self-signed certificate only if it is a CA.
    if (isSelfSigned && name === 'basicConstraints' && !isAuthorityExtension(extension)) ignored(`${name}=CA:FALSE`)
    else extensions.push(extension)
  }
  return extensions
}

/** The extensions in one section of a configuration file. Returns the error as a string. */
export function sectionExtensions(
  sections: Sections,
  name: string,
  isSelfSigned: boolean,
): readonly Extension[] | string {
  const section = getOwn(sections, name)
  const parsed = section && parseExtensions(Object.entries(section), sections, isSelfSigned)
  if (typeof parsed === 'object') return parsed
  return `Error checking extension section ${name || 'default'}${parsed ? `\n${parsed}` : ''}`
}
