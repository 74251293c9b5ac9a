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
import { instantOf, seconds } from '../../../std/time.ts'
import type { CommandHost, Finished } from '../../command.ts'
import { fail, fileAt, isGiven, isWrong, keep, put, valueOf } from './given.ts'
import { bytesIn, fingerprint, isKey, keyAt, pairs } from './keys.ts'
import { alternativeNames, readConfiguration } from './subject.ts'
import { certificateAtLength, certificateDate, namesText, subjectText } from './text.ts'

const serialOf = (text: string): string => sha256(text).slice(0, 40).toUpperCase()

const sha256Of = (text: string): string => `sha256 Fingerprint=${pairs(sha256(bytesIn(text)))}\n`

/** The output of each display option. They are printed in command-line order. */
const TOLD: Readonly<Record<string, (found: Certificate, text: string, host: CommandHost) => string>> = {
  '-text': certificateAtLength,
  '-subject': ({ subject }) => `subject=${subjectText(subject)}\n`,
  '-issuer': ({ issuer }) => `issuer=CN = ${issuer}\n`,
  '-dates': ({ from, until }) => `notBefore=${certificateDate(from)}\nnotAfter=${certificateDate(until)}\n`,
  '-startdate': ({ from }) => `notBefore=${certificateDate(from)}\n`,
  '-enddate': ({ until }) => `notAfter=${certificateDate(until)}\n`,
  '-serial': (_found, text) => `serial=${serialOf(text)}\n`,
  '-fingerprint': (_found, text, host) =>
    isGiven(host, '-sha256') ? sha256Of(text) : `SHA1 Fingerprint=${fingerprint(text)}\n`,
  '-pubkey': (_found, text) => pemText('PUBLIC KEY', publicKeyIn(text)),
  '-ext': ({ names }) => `X509v3 Subject Alternative Name: \n    ${namesText(names)}\n`,
}

/** `-checkend SECONDS`: whether the certificate is still valid after that time. */
function checkEnd({ until }: Certificate, host: CommandHost): Finished {
  const then = host.now() + seconds(Number(valueOf(host, '-checkend')))
  return (instantOf(until) ?? 0) > then
    ? { out: 'Certificate will not expire\n' }
    : { out: 'Certificate will expire\n', code: 1 }
}

function show(input: string, host: CommandHost): Finished {
  const text = isGiven(host, '-in') ? fileAt(host, '-in', 'certificate') : input
  if (isWrong(text)) return text
  const found = readCertificate(text)
  if (!found)
    return fail(`Could not read certificate from ${valueOf(host, '-in') ?? '<stdin>'}\nUnable to load certificate`)
  const { out: end = '', ...rest } = isGiven(host, '-checkend') ? checkEnd(found, host) : {}
  const told = host.argv.map((word) => TOLD[word]?.(found, text, host) ?? '').join('')
  return { ...rest, ...put(host, told + end + (isGiven(host, '-noout') ? '' : text)) }
}

const DAYS = 30

/** Subject alternative names come only from `-extfile`; those in the CSR are not copied. */
function namesFor(host: CommandHost): readonly string[] | Finished {
  if (!isGiven(host, '-extfile')) return []
  const text = fileAt(host, '-extfile', 'extensions')
  if (isWrong(text)) return text
  const sections = readConfiguration(text)
  return alternativeNames(sections[valueOf(host, '-extensions') ?? '']?.subjectAltName ?? '', sections)
}

const isList = (value: readonly string[] | Finished): value is readonly string[] => Array.isArray(value)

function sign(input: string, host: CommandHost): Finished {
  const text = isGiven(host, '-in') ? fileAt(host, '-in', 'certificate request') : input
  if (isWrong(text)) return text
  const asked = readCertificateRequest(text)
  if (!asked) return fail('Unable to load certificate request')
  const authority = isGiven(host, '-CA') ? fileAt(host, '-CA', 'CA certificate') : ''
  if (isWrong(authority)) return authority
  const key = keyAt(host, isGiven(host, '-CA') ? '-CAkey' : isGiven(host, '-signkey') ? '-signkey' : '-key')
  if (!isKey(key)) return key
  const names = namesFor(host)
  if (!isList(names)) return names
  const issuer = readCertificate(authority)?.commonName
  const days = Number(valueOf(host, '-days') ?? DAYS)
  const made = certificateText({
    ...asked,
    names,
    from: host.now(),
    days,
    ...(issuer !== undefined && { issuer }),
  })
  if (isGiven(host, '-CAcreateserial'))
    keep(host, valueOf(host, '-CA')!.replace(/\.\w+$/, '.srl'), `${serialOf(made)}\n`)
  return { err: `Certificate request self-signature ok\nsubject=${subjectText(asked.subject)}\n`, ...put(host, made) }
}

export const isSigning = (host: CommandHost): boolean => isGiven(host, '-req')

export const x509 = (input: string, host: CommandHost): Finished =>
  isSigning(host) ? sign(input, host) : show(input, host)

/** `verify -CAfile CA CERTIFICATE` */
export function verify(host: CommandHost): Finished {
  const name = host.argv.at(-1) ?? ''
  const text = fileAt({ ...host, argv: ['-in', name] }, '-in', 'certificate')
  const authority = isGiven(host, '-CAfile') ? fileAt(host, '-CAfile', 'CA certificate') : ''
  if (isWrong(text)) return text
  if (isWrong(authority)) return authority
  const found = readCertificate(text)
  if (!found) return fail(`Could not read certificate from ${name}`, 2)
  const trusted = readCertificate(authority)
  if (trusted?.commonName === found.issuer) return { out: `${name}: OK\n` }
  const isOwn = found.issuer === found.commonName && found.isAuthority
  const why = isOwn
    ? 'error 18 at 0 depth lookup: self-signed certificate'
    : 'error 20 at 0 depth lookup: unable to get local issuer certificate'
  return fail(`${subjectText(found.subject)}\n${why}\nerror ${name}: verification failed`, 2)
}
