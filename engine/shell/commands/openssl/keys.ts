/** The openssl subcommands for keys (`genrsa`, `genpkey`, `ecparam -genkey`, `rsa`, `pkey`), plus `dgst` and `rand`. */
import { decodeBase64, encodeBase64, textOfUtf8, utf8Bytes } from '../../../std/base64.ts'
import { pemText } from '../../../std/certificate.ts'
import { md5, sha1, sha256, sha512 } from '../../../std/digests.ts'
import type { CommandHost, CommandResult } from '../../command.ts'
import { bytesOf } from '../bytes.ts'
import { fail, hasOption, isFailure, optionValue, readOptionFile, writeOutput } from './options.ts'

const KEY_BYTES = 32

const randomBytes = ({ draw, now }: CommandHost, purpose: string, count: number): readonly number[] =>
  Array.from({ length: count }, (_, at) => Math.floor(draw(purpose, now(), at) * 256))

const PRIVATE = 'PRIVATE KEY'

/** `purpose` makes keys that are generated at the same instant differ. */
export const newKey = (host: CommandHost, purpose: string): string =>
  pemText(PRIVATE, randomBytes(host, `key ${purpose}`, KEY_BYTES))

/** Decodes the first PEM block. */
export const decodePem = (pem: string): readonly number[] =>
  decodeBase64((/-----BEGIN [^-]*-----([^-]*)/.exec(pem)?.[1] ?? '').replaceAll(/\s/g, ''))

/** Reads the private key named by an option such as `-key` or `-signkey`. */
export function readKey(host: CommandHost, option: string): readonly number[] | CommandResult {
  const text = readOptionFile(host, option, 'private key')
  if (isFailure(text)) return text
  return text.includes(PRIVATE) ? decodePem(text) : fail(`Could not read private key from ${optionValue(host, option)}`)
}

export const isKey = (value: readonly number[] | CommandResult): value is readonly number[] => Array.isArray(value)

export const generateKey = (host: CommandHost): CommandResult =>
  writeOutput(host, newKey(host, optionValue(host, '-out') ?? ''))

/** Converts a key: `rsa -in KEY -pubout`, or `rsa -pubin -outform der` on stdin. */
export function convertKey(input: string, host: CommandHost): CommandResult {
  const text = hasOption(host, '-in')
    ? readOptionFile(host, '-in', hasOption(host, '-pubin') ? 'public key' : 'private key')
    : input
  if (isFailure(text)) return text
  const title = hasOption(host, '-pubin', '-pubout') ? 'PUBLIC KEY' : PRIVATE
  const out = /^der$/i.test(optionValue(host, '-outform') ?? '')
    ? textOfUtf8(decodePem(text))
    : pemText(title, decodePem(text))
  return { err: 'writing RSA key\n', ...(hasOption(host, '-noout') ? {} : writeOutput(host, out)) }
}

const DIGESTS: Readonly<Record<string, readonly [name: string, (bytes: readonly number[]) => string]>> = {
  '-md5': ['MD5', md5],
  '-sha1': ['SHA1', sha1],
  '-sha256': ['SHA2-256', sha256],
  '-sha512': ['SHA2-512', sha512],
}

/** `dgst -sha256 FILE` */
export function digest(input: string, host: CommandHost): CommandResult {
  const [name, sum] = DIGESTS[host.argv.find((arg) => Object.hasOwn(DIGESTS, arg)) ?? '-sha256']!
  const file = host.argv.slice(2).find((arg) => !arg.startsWith('-'))
  const text = file === undefined ? input : readOptionFile({ ...host, argv: ['-in', file] }, '-in', 'file')
  return isFailure(text) ? text : { out: `${name}(${file ?? 'stdin'})= ${sum(bytesOf(text))}\n` }
}

/** `rand -base64 32`, `rand -hex 16` */
export function random(host: CommandHost): CommandResult {
  const bytes = randomBytes(host, 'rand', Number(host.argv.at(-1)))
  if (hasOption(host, '-hex'))
    return writeOutput(host, `${bytes.map((byte) => byte.toString(16).padStart(2, '0')).join('')}\n`)
  return writeOutput(host, hasOption(host, '-base64') ? `${encodeBase64(bytes)}\n` : textOfUtf8(bytes))
}

/** Formats hex digits as `E7:81:FF`. */
export const colonHex = (digits: string): string => (digits.toUpperCase().match(/../g) ?? []).join(':')

export const fingerprint = (text: string): string => colonHex(sha1(utf8Bytes(text)))
