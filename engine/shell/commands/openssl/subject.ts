/**
 * Parses a certificate's subject and extensions from `-subj /O=dev/CN=dana`, `-addext
 * subjectAltName=DNS:shop` or a `-config` file.
 */

import type { Subject } from '../../../std/certificate.ts'
import { raiseIgnored, raiseRefusal } from '../../../std/notice.ts'
import type { CommandHost, CommandResult } from '../../command.ts'
import { parseExtensions, sectionExtensions } from './extension-settings.ts'
import type { Extension } from './extensions.ts'
import { fail, hasOption, isFailure, optionValue, readOptionFile } from './options.ts'

export interface RequestedIdentity {
  readonly subject: Subject
  readonly extensions: readonly Extension[]
}

export type Sections = Readonly<Record<string, Readonly<Record<string, string>>>>

/** Parses an OpenSSL configuration file. Entries before the first section go into the section ''. */
export function parseConfig(text: string): Sections {
  const sections: Record<string, Record<string, string>> = { '': {} }
  let current = sections['']!
  for (const line of text.split('\n').map((raw) => raw.replace(/#.*/, '').trim())) {
    const [, section] = /^\[\s*(.*?)\s*\]$/.exec(line) ?? []
    const [, name, value = ''] = /^([^=]+?)\s*=\s*(.*)$/.exec(line) ?? []
    if (section !== undefined) current = sections[section] ??= {}
    else if (name !== undefined) current[name] = value
  }
  return sections
}

const SHORT_NAMES: Readonly<Record<string, string>> = {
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
  return SHORT_NAMES[plain] ?? plain
}

const SUPPORTED_ATTRIBUTES = /^(C|ST|L|O|OU|CN)$/

function isSupported(attribute: string): boolean {
  if (SUPPORTED_ATTRIBUTES.test(attribute)) return true
  // Settings such as `commonName_max` belong to the prompts.
  if (!attribute.includes('_'))
    raiseIgnored(`openssl: kubefold does not model the subject attribute ${attribute}; ignored`)
  return false
}

const subjectOf = (pairs: Subject): Subject =>
  pairs
    .map(([name, value, isJoined = false]) => [attributeOf(name.trim()), value.trim(), isJoined] as const)
    .filter(([name]) => isSupported(name))

/** `/` separates attributes, `+` joins them, and a backslash escapes either. */
const ATTRIBUTE = /([/+])([^=/+]+)=((?:\\.|[^\\/+])*)/gs

/** Adds the leading slash, and drops the parts that are not attributes. */
export const wellFormedSubject = (text: string): string =>
  (`/${text}`.match(ATTRIBUTE) ?? []).join('').replace(/^\+/, '/')

function subjOptionError(text: string): string | undefined {
  if (!text.startsWith('/'))
    return `req: subject name is expected to be in the format /type0=value0/type1=value1/type2=... where characters may be escaped by \\. This name is not in that format: '${text}'`
  const rest = text.replace(ATTRIBUTE, '')
  return /^\/?$/.test(rest)
    ? undefined
    : raiseRefusal(`openssl: kubefold does not model the part "${rest}" of the subject, which has no "="`)
}

const parseSubjOption = (text: string): Subject =>
  subjectOf(
    [...text.matchAll(ATTRIBUTE)].map(
      ([, separator, name = '', value = '']) => [name, value.replace(/\\(.)/gs, '$1'), separator === '+'] as const,
    ),
  )

/** `-extensions` and `-reqexts` mean the same. Without `-config`, they name a section of the system's file, which does not exist here. */
function sectionOption(host: CommandHost): string | undefined {
  const option = ['-extensions', '-reqexts'].find((one) => hasOption(host, one))
  if (!option) return undefined
  if (hasOption(host, '-config')) return optionValue(host, option)
  raiseIgnored(`openssl: kubefold does not model the option ${option}; ignored`)
  return undefined
}

/** By default, a certificate gets the section that `x509_extensions` names, and a CSR that of `req_extensions`. */
function requestedExtensions(host: CommandHost, sections: Sections): readonly Extension[] | string {
  const isSelfSigned = hasOption(host, '-x509')
  const section = sectionOption(host) ?? sections.req?.[isSelfSigned ? 'x509_extensions' : 'req_extensions']
  const configured = section === undefined ? [] : sectionExtensions(sections, section, isSelfSigned)
  if (typeof configured === 'string') return configured
  const lines = host.argv.filter((_, at) => host.argv[at - 1] === '-addext')
  const added = parseExtensions(Object.entries(parseConfig(lines.join('\n'))['']!), sections, isSelfSigned)
  return typeof added === 'string'
    ? `Error checking extensions defined using -addext\n${added}`
    : [...configured, ...added]
}

export function parseIdentity(host: CommandHost): RequestedIdentity | CommandResult {
  const text = hasOption(host, '-config') ? readOptionFile(host, '-config', 'configuration') : ''
  if (isFailure(text))
    return fail(`Can't open "${optionValue(host, '-config')}" for reading, No such file or directory`)
  const sections = parseConfig(text)
  const { req = {} } = sections
  const line = optionValue(host, '-subj')
  const error = line && subjOptionError(line)
  if (error) return fail(error)
  const subject =
    line === undefined ? subjectOf(Object.entries(sections[req.distinguished_name ?? ''] ?? {})) : parseSubjOption(line)
  if (subject.length === 0)
    return fail(
      raiseRefusal('openssl: kubefold does not prompt for a subject: pass -subj /O=GROUP/CN=NAME or a -config file'),
    )
  const extensions = requestedExtensions(host, sections)
  return typeof extensions === 'string' ? fail(extensions) : { subject, extensions }
}

export const isIdentity = (value: RequestedIdentity | CommandResult): value is RequestedIdentity => 'subject' in value
