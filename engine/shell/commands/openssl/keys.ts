/** The openssl subcommands for keys (`genrsa`, `genpkey`, `ecparam -genkey`, `rsa`, `pkey`), plus `dgst` and `rand`. */
import { decodeBase64, encodeBase64, textOfUtf8, utf8Bytes } from '../../../std/base64.ts'
import { pemText } from '../../../std/certificate.ts'
import { md5, sha1, sha256, sha512 } from '../../../std/digests.ts'
import type { CommandHost, Finished } from '../../command.ts'
import { bytesOf } from '../hexdump.ts'
import { fail, fileAt, isGiven, isWrong, put, valueOf } from './given.ts'

const KEY_BYTES = 32

const drawn = ({ draw, now }: CommandHost, purpose: string, count: number): readonly number[] =>
  Array.from({ length: count }, (_, at) => Math.floor(draw(purpose, now(), at) * 256))

const PRIVATE = 'PRIVATE KEY'

/** `purpose` makes keys that are generated at the same instant differ. */
export const newKey = (host: CommandHost, purpose: string): string =>
  pemText(PRIVATE, drawn(host, `key ${purpose}`, KEY_BYTES))

/** Decodes the first PEM block. */
export const bytesIn = (pem: string): readonly number[] =>
  decodeBase64((/-----BEGIN [^-]*-----([^-]*)/.exec(pem)?.[1] ?? '').replaceAll(/\s/g, ''))

/** Reads the private key named by an option such as `-key` or `-signkey`. */
export function keyAt(host: CommandHost, option: string): readonly number[] | Finished {
  const text = fileAt(host, option, 'private key')
  if (isWrong(text)) return text
  return text.includes(PRIVATE) ? bytesIn(text) : fail(`Could not read private key from ${valueOf(host, option)}`)
}

export const isKey = (value: readonly number[] | Finished): value is readonly number[] => Array.isArray(value)

export const makeKey = (host: CommandHost): Finished => put(host, newKey(host, valueOf(host, '-out') ?? ''))

/** Converts a key: `rsa -in KEY -pubout`, or `rsa -pubin -outform der` on stdin. */
export function changeKey(input: string, host: CommandHost): Finished {
  const text = isGiven(host, '-in')
    ? fileAt(host, '-in', isGiven(host, '-pubin') ? 'public key' : 'private key')
    : input
  if (isWrong(text)) return text
  const title = isGiven(host, '-pubin', '-pubout') ? 'PUBLIC KEY' : PRIVATE
  const out = /^der$/i.test(valueOf(host, '-outform') ?? '') ? textOfUtf8(bytesIn(text)) : pemText(title, bytesIn(text))
  return { err: 'writing RSA key\n', ...(isGiven(host, '-noout') ? {} : put(host, out)) }
}

const DIGESTS: Readonly<Record<string, readonly [name: string, (bytes: readonly number[]) => string]>> = {
  '-md5': ['MD5', md5],
  '-sha1': ['SHA1', sha1],
  '-sha256': ['SHA2-256', sha256],
  '-sha512': ['SHA2-512', sha512],
}

/** `dgst -sha256 FILE` */
export function digest(input: string, host: CommandHost): Finished {
  const [name, sum] = DIGESTS[host.argv.find((word) => Object.hasOwn(DIGESTS, word)) ?? '-sha256']!
  const file = host.argv.slice(2).find((word) => !word.startsWith('-'))
  const text = file === undefined ? input : fileAt({ ...host, argv: ['-in', file] }, '-in', 'file')
  return isWrong(text) ? text : { out: `${name}(${file ?? 'stdin'})= ${sum(bytesOf(text))}\n` }
}

/** `rand -base64 32`, `rand -hex 16` */
export function random(host: CommandHost): Finished {
  const bytes = drawn(host, 'rand', Number(host.argv.at(-1)))
  if (isGiven(host, '-hex')) return put(host, `${bytes.map((byte) => byte.toString(16).padStart(2, '0')).join('')}\n`)
  return put(host, isGiven(host, '-base64') ? `${encodeBase64(bytes)}\n` : textOfUtf8(bytes))
}

/** Formats hex digits as `E7:81:FF`. */
export const pairs = (digits: string): string => (digits.toUpperCase().match(/../g) ?? []).join(':')

export const fingerprint = (text: string): string => pairs(sha1(utf8Bytes(text)))
