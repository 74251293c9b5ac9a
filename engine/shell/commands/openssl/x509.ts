/** `openssl x509` prints a certificate or signs a CSR. `openssl verify` checks a certificate against a CA. */

import {
  type Certificate,
  certificateText,
  pemText,
  publicKeyIn,
  readCertificate,
  readCertificateRequest,
} from '../../../std/certificate.ts'
import { sha256 } from '../../../std/digests.ts'
import { raiseIgnored } from '../../../std/notice.ts'
import { instantOf, seconds } from '../../../std/time.ts'
import type { CommandHost, CommandResult } from '../../command.ts'
import { sectionExtensions } from './extension-settings.ts'
import { type Extension, formatExtension, withExtensions } from './extensions.ts'
import { colonHex, decodePem, fingerprint, isKey, readKey } from './keys.ts'
import { fail, hasOption, isFailure, optionValue, readOptionFile, writeFile, writeOutput } from './options.ts'
import { parseConfig } from './subject.ts'
import {
  certificateDate,
  certificateExtensions,
  formatCertificate,
  formatIssuer,
  formatSubject,
  isSelfSigned,
} from './text.ts'

const serialOf = (text: string): string => sha256(text).slice(0, 40).toUpperCase()

const sha256Of = (text: string): string => `sha256 Fingerprint=${colonHex(sha256(decodePem(text)))}\n`

function extensionText(certificate: Certificate, text: string, name: string): string {
  const extension = certificateExtensions(certificate, text).find((one) => one.name === name)
  if (!extension && name !== 'subjectAltName')
    raiseIgnored(`openssl: kubefold does not model the extension ${name} of this certificate`)
  return extension ? formatExtension(extension) : ''
}

/** The output of each display option. They are printed in command-line order. */
const DISPLAY_OPTIONS: Readonly<Record<string, (certificate: Certificate, text: string, host: CommandHost) => string>> =
  {
    '-text': formatCertificate,
    '-subject': ({ subject }) => `subject=${formatSubject(subject)}\n`,
    '-issuer': (found) => `issuer=${formatIssuer(found)}\n`,
    '-dates': ({ from, until }) => `notBefore=${certificateDate(from)}\nnotAfter=${certificateDate(until)}\n`,
    '-startdate': ({ from }) => `notBefore=${certificateDate(from)}\n`,
    '-enddate': ({ until }) => `notAfter=${certificateDate(until)}\n`,
    '-serial': (_found, text) => `serial=${serialOf(text)}\n`,
    '-fingerprint': (_found, text, host) =>
      hasOption(host, '-sha256') ? sha256Of(text) : `SHA1 Fingerprint=${fingerprint(text)}\n`,
    '-pubkey': (_found, text) => pemText('PUBLIC KEY', publicKeyIn(text)),
    '-ext': (found, text, host) =>
      (optionValue(host, '-ext') ?? '')
        .split(',')
        .map((name) => extensionText(found, text, name))
        .join(''),
  }

/** `-checkend SECONDS`: whether the certificate is still valid after that time. */
function checkEnd({ until }: Certificate, host: CommandHost): CommandResult {
  const then = host.now() + seconds(Number(optionValue(host, '-checkend')))
  return (instantOf(until) ?? 0) > then
    ? { out: 'Certificate will not expire\n' }
    : { out: 'Certificate will expire\n', code: 1 }
}

function show(input: string, host: CommandHost): CommandResult {
  const text = hasOption(host, '-in') ? readOptionFile(host, '-in', 'certificate') : input
  if (isFailure(text)) return text
  const certificate = readCertificate(text)
  if (!certificate)
    return fail(`Could not read certificate from ${optionValue(host, '-in') ?? '<stdin>'}\nUnable to load certificate`)
  const { out: end = '', ...rest } = hasOption(host, '-checkend') ? checkEnd(certificate, host) : {}
  const details = host.argv.map((arg) => DISPLAY_OPTIONS[arg]?.(certificate, text, host) ?? '').join('')
  return { ...rest, ...writeOutput(host, details + end + (hasOption(host, '-noout') ? '' : text)) }
}

const DEFAULT_DAYS = 30

/** Extensions come only from `-extfile`; those in the CSR are not copied. */
function extensionsFor(host: CommandHost): readonly Extension[] | CommandResult {
  if (!hasOption(host, '-extfile')) return []
  const text = readOptionFile(host, '-extfile', 'extensions')
  if (isFailure(text)) return text
  const sections = parseConfig(text)
  const name = optionValue(host, '-extensions') ?? sections['']!.extensions ?? ''
  const extensions = sectionExtensions(sections, name, !hasOption(host, '-CA'))
  return typeof extensions === 'string' ? fail(extensions) : extensions
}

const isList = (value: readonly Extension[] | CommandResult): value is readonly Extension[] => Array.isArray(value)

function sign(input: string, host: CommandHost): CommandResult {
  const text = hasOption(host, '-in') ? readOptionFile(host, '-in', 'certificate request') : input
  if (isFailure(text)) return text
  const csr = readCertificateRequest(text)
  if (!csr) return fail('Unable to load certificate request')
  const authority = hasOption(host, '-CA') ? readOptionFile(host, '-CA', 'CA certificate') : ''
  if (isFailure(authority)) return authority
  const key = readKey(host, hasOption(host, '-CA') ? '-CAkey' : hasOption(host, '-signkey') ? '-signkey' : '-key')
  if (!isKey(key)) return key
  const extensions = extensionsFor(host)
  if (!isList(extensions)) return extensions
  const issuer = readCertificate(authority)?.commonName
  const days = Number(optionValue(host, '-days') ?? DEFAULT_DAYS)
  const plain = certificateText({
    ...csr,
    names: [],
    from: host.now(),
    days,
    ...(issuer !== undefined && { issuer }),
  })
  const signed = withExtensions(plain, 'CERTIFICATE', extensions)
  if (hasOption(host, '-CAcreateserial'))
    writeFile(host, optionValue(host, '-CA')!.replace(/\.\w+$/, '.srl'), `${serialOf(signed)}\n`)
  return {
    err: `Certificate request self-signature ok\nsubject=${formatSubject(csr.subject)}\n`,
    ...writeOutput(host, signed),
  }
}

export const isSigning = (host: CommandHost): boolean => hasOption(host, '-req')

export const x509 = (input: string, host: CommandHost): CommandResult =>
  isSigning(host) ? sign(input, host) : show(input, host)

function verificationError(certificate: Certificate, bundle: string, host: CommandHost): string | undefined {
  const issuer = bundle
    .split(/(?=-----BEGIN )/)
    .map(readCertificate)
    .find((trusted) => trusted?.commonName === certificate.issuer)
  if (!issuer)
    return isSelfSigned(certificate)
      ? 'error 18 at 0 depth lookup: self-signed certificate'
      : 'error 20 at 0 depth lookup: unable to get local issuer certificate'
  const hasExpired = (instantOf(certificate.until) ?? 0) < host.now()
  return hasExpired ? 'error 10 at 0 depth lookup: certificate has expired' : undefined
}

/** `verify -CAfile CA CERTIFICATE` */
export function verify(host: CommandHost): CommandResult {
  const name = host.argv.at(-1) ?? ''
  const text = readOptionFile({ ...host, argv: ['-in', name] }, '-in', 'certificate')
  const authority = hasOption(host, '-CAfile') ? readOptionFile(host, '-CAfile', 'CA certificate') : ''
  if (isFailure(text)) return text
  if (isFailure(authority)) return authority
  const certificate = readCertificate(text)
  if (!certificate) return fail(`Could not read certificate from ${name}`, 2)
  const reason = verificationError(certificate, authority, host)
  if (!reason) return { out: `${name}: OK\n` }
  return fail(`${formatSubject(certificate.subject)}\n${reason}\nerror ${name}: verification failed`, 2)
}
