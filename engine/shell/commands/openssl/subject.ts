/**
 * Parses a certificate's subject and subject alternative names from `-subj /O=dev/CN=dana`, `-addext
 * subjectAltName=DNS:shop` or a `-config` file.
 */
import type { Subject } from '../../../std/certificate.ts'
import type { CommandHost, Finished } from '../../command.ts'
import { fail, fileAt, isGiven, isWrong, valueOf } from './given.ts'

export interface Asked {
  readonly subject: Subject
  readonly names: readonly string[]
}

type Section = Readonly<Record<string, string>>

/** Parses an OpenSSL configuration file. Entries before the first section go into the section ''. */
export function readConfiguration(text: string): Readonly<Record<string, Section>> {
  const sections: Record<string, Record<string, string>> = { '': {} }
  let current = sections['']!
  for (const line of text.split('\n').map((one) => one.replace(/#.*/, '').trim())) {
    const [, section] = /^\[\s*(.*?)\s*\]$/.exec(line) ?? []
    const [, name, value = ''] = /^([^=]+?)\s*=\s*(.*)$/.exec(line) ?? []
    if (section !== undefined) current = sections[section] ??= {}
    else if (name !== undefined) current[name] = value
  }
  return sections
}

/** Parses `DNS:shop,IP:10.0.0.1`, or `@section` with one name per entry. */
export function alternativeNames(text: string, sections: Readonly<Record<string, Section>> = {}): readonly string[] {
  if (text.startsWith('@')) return Object.values(sections[text.slice(1)] ?? {})
  return [...text.matchAll(/(?:DNS|IP|IP Address):([^,\s]+)/g)].map(([, name]) => name!)
}

const LONG: Readonly<Record<string, string>> = {
  commonName: 'CN',
  countryName: 'C',
  localityName: 'L',
  organizationName: 'O',
  organizationalUnitName: 'OU',
  stateOrProvinceName: 'ST',
}

/** Repeated attributes may have a numeric prefix: `0.O = dev`. */
const attributeOf = (name: string): string => {
  const plain = name.replace(/^\d+\./, '')
  return LONG[plain] ?? plain
}

const KNOWN = /^(C|ST|L|O|OU|CN)$/

const subjectOf = (pairs: readonly (readonly [string, string])[]): Subject =>
  pairs.map(([name, value]) => [attributeOf(name.trim()), value.trim()] as const).filter(([name]) => KNOWN.test(name))

const inLine = (text: string): Subject =>
  subjectOf(
    text
      .split('/')
      .filter(Boolean)
      .map((part) => part.split(/=(.*)/s) as unknown as readonly [string, string]),
  )

/** The `req` settings that name an extensions section. */
const EXTENSIONS = ['req_extensions', 'x509_extensions']

export function askedIn(host: CommandHost): Asked | Finished {
  const text = isGiven(host, '-config') ? fileAt(host, '-config', 'configuration') : ''
  if (isWrong(text)) return fail(`Can't open "${valueOf(host, '-config')}" for reading, No such file or directory`)
  const sections = readConfiguration(text)
  const { req = {} } = sections
  const line = valueOf(host, '-subj')
  const subject =
    line === undefined ? subjectOf(Object.entries(sections[req.distinguished_name ?? ''] ?? {})) : inLine(line)
  if (subject.length === 0)
    return fail('openssl: kubefold does not prompt for a subject: pass -subj /O=GROUP/CN=NAME or a -config file')
  const wanted = EXTENSIONS.flatMap((name) => sections[req[name] ?? '']?.subjectAltName ?? [])
  const added = (valueOf(host, '-addext') ?? '').replace(/^subjectAltName\s*=\s*/, '')
  return { subject, names: alternativeNames(wanted[0] ?? added, sections) }
}

export const isAsked = (value: Asked | Finished): value is Asked => 'subject' in value
