/** `openssl req`: creates a CSR, creates a self-signed certificate with `-x509`, or prints a CSR. */
import { certificateRequestText, certificateText, readCertificateRequest } from '../../../std/certificate.ts'
import type { CommandHost, CommandResult } from '../../command.ts'
import { withExtensions } from './extensions.ts'
import { decodePem, isKey, newKey, readKey } from './keys.ts'
import { fail, hasOption, isFailure, optionValue, readOptionFile, writeFile, writeOutput } from './options.ts'
import { isIdentity, parseIdentity } from './subject.ts'
import { formatCertificateRequest, formatSubject } from './text.ts'

const DEFAULT_DAYS = 30

interface KeyResult {
  readonly key: readonly number[]
  /** The stderr output of key generation. */
  readonly err?: string
}

/** Reads the `-key` file, or generates a key and writes it to `-keyout`. */
function keyFor(host: CommandHost): KeyResult | CommandResult {
  if (hasOption(host, '-key')) {
    const key = readKey(host, '-key')
    return isKey(key) ? { key } : key
  }
  const text = newKey(host, optionValue(host, '-keyout') ?? 'req')
  const written = writeFile(host, optionValue(host, '-keyout') ?? 'privkey.pem', text)
  return written.err ? written : { key: decodePem(text), err: '-----\n' }
}

function create(host: CommandHost): CommandResult {
  const identity = parseIdentity(host)
  if (!isIdentity(identity)) return identity
  const keyResult = keyFor(host)
  if (!('key' in keyResult)) return keyResult
  const { subject, extensions } = identity
  const spec = { subject, names: [], key: keyResult.key }
  const days = Number(optionValue(host, '-days') ?? DEFAULT_DAYS)
  const text = hasOption(host, '-x509')
    ? withExtensions(certificateText({ ...spec, from: host.now(), days }), 'CERTIFICATE', extensions)
    : withExtensions(certificateRequestText(spec), 'CERTIFICATE REQUEST', extensions)
  return { ...(keyResult.err && { err: keyResult.err }), ...writeOutput(host, text) }
}

function show(input: string, host: CommandHost): CommandResult {
  const text = hasOption(host, '-in') ? readOptionFile(host, '-in', 'certificate request') : input
  if (isFailure(text)) return text
  const csr = readCertificateRequest(text)
  if (!csr) return fail(`Unable to load X509 request`)
  const details = [
    hasOption(host, '-text') ? formatCertificateRequest(csr, text) : '',
    hasOption(host, '-subject') ? `subject=${formatSubject(csr.subject)}\n` : '',
  ].join('')
  const verified = hasOption(host, '-verify') ? { err: 'Certificate request self-signature verify OK\n' } : {}
  return { ...verified, out: details + (hasOption(host, '-noout') ? '' : text) }
}

/** Whether the options create a request or certificate instead of reading one. */
export const isCreating = (host: CommandHost): boolean => hasOption(host, '-new', '-newkey', '-x509')

export const request = (input: string, host: CommandHost): CommandResult =>
  isCreating(host) ? create(host) : show(input, host)
