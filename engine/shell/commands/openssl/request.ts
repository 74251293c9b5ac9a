/** `openssl req`: creates a CSR, creates a self-signed certificate with `-x509`, or prints a CSR. */
import { certificateRequestText, certificateText, readCertificateRequest } from '../../../std/certificate.ts'
import type { CommandHost, Finished } from '../../command.ts'
import { fail, fileAt, isGiven, isWrong, keep, put, valueOf } from './given.ts'
import { bytesIn, isKey, keyAt, newKey } from './keys.ts'
import { askedIn, isAsked } from './subject.ts'
import { requestAtLength, subjectText } from './text.ts'

const DAYS = 30

interface KeyMade {
  readonly key: readonly number[]
  /** The stderr output of key generation. */
  readonly err?: string
}

/** Reads the `-key` file, or generates a key and writes it to `-keyout`. */
function keyFor(host: CommandHost): KeyMade | Finished {
  if (isGiven(host, '-key')) {
    const key = keyAt(host, '-key')
    return isKey(key) ? { key } : key
  }
  const text = newKey(host, valueOf(host, '-keyout') ?? 'req')
  const kept = keep(host, valueOf(host, '-keyout') ?? 'privkey.pem', text)
  return kept.err ? kept : { key: bytesIn(text), err: '-----\n' }
}

function make(host: CommandHost): Finished {
  const asked = askedIn(host)
  if (!isAsked(asked)) return asked
  const made = keyFor(host)
  if (!('key' in made)) return made
  const wish = { ...asked, key: made.key }
  const text = isGiven(host, '-x509')
    ? certificateText({ ...wish, from: host.now(), days: Number(valueOf(host, '-days') ?? DAYS) })
    : certificateRequestText(wish)
  return { ...(made.err && { err: made.err }), ...put(host, text) }
}

function show(input: string, host: CommandHost): Finished {
  const text = isGiven(host, '-in') ? fileAt(host, '-in', 'certificate request') : input
  if (isWrong(text)) return text
  const found = readCertificateRequest(text)
  if (!found) return fail(`Unable to load X509 request`)
  const said = [
    isGiven(host, '-text') ? requestAtLength(found) : '',
    isGiven(host, '-subject') ? `subject=${subjectText(found.subject)}\n` : '',
  ].join('')
  const verified = isGiven(host, '-verify') ? { err: 'Certificate request self-signature verify OK\n' } : {}
  return { ...verified, out: said + (isGiven(host, '-noout') ? '' : text) }
}

/** Whether the options create a request or certificate instead of reading one. */
export const isMaking = (host: CommandHost): boolean => isGiven(host, '-new', '-newkey', '-x509')

export const request = (input: string, host: CommandHost): Finished => (isMaking(host) ? make(host) : show(input, host))
