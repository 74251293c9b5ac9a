/**
 * Reads and writes tar archives, which `kubectl cp` also uses. An archive is a binary string with one character per
 * byte.
 *
 * Upstream: POSIX ustar
 * Left out: owners and modification times.
 */
import { textOfUtf8, utf8Bytes } from './base64.ts'

const BLOCK = 512

export interface Member {
  readonly name: string
  readonly mode: number
  readonly kind: string
  readonly bytes: string
}

const textAt = (archive: string, from: number, length: number): string =>
  archive.slice(from, from + length).split('\0', 1)[0]!

const octalAt = (archive: string, from: number, length: number): number =>
  Number.parseInt(textAt(archive, from, length).trim() || '0', 8)

const blocksFor = (size: number): number => Math.ceil(size / BLOCK) * BLOCK

export const DIRECTORY = '5'
const FILE = '0'
const LONG_NAME = 'L'
/** PAX records for the next member, which Go writes for long and non-ASCII names. */
const EXTENDED_HEADER = 'x'

export function membersOf(archive: string): readonly Member[] {
  const members: Member[] = []
  let longName: string | undefined
  for (let at = 0; at + BLOCK <= archive.length && archive[at] !== '\0'; ) {
    const size = octalAt(archive, at + 124, 12)
    const prefix = textAt(archive, at + 345, 155)
    const name = textAt(archive, at, 100)
    const bytes = archive.slice(at + BLOCK, at + BLOCK + size)
    const kind = archive[at + 156]!
    if (kind === LONG_NAME) longName = bytes.replace(/\0+$/, '')
    else if (kind === EXTENDED_HEADER) longName = /^\d+ path=([^\n]*)/m.exec(bytes)?.[1]
    else {
      members.push({
        name: textOfUtf8(bytesIn(longName ?? (prefix ? `${prefix}/${name}` : name))),
        mode: octalAt(archive, at + 100, 8),
        kind,
        bytes,
      })
      longName = undefined
    }
    at += BLOCK + blocksFor(size)
  }
  return members
}

/** Converts bytes to a binary string. */
export const binaryStringOf = (bytes: readonly number[]): string =>
  bytes.map((byte) => String.fromCharCode(byte)).join('')

export const bytesIn = (text: string): number[] => Array.from(text, (char) => char.charCodeAt(0))

const octal = (value: number, width: number): string => `${value.toString(8).padStart(width - 1, '0')}\0`

const padded = (text: string, width: number): string => text.slice(0, width).padEnd(width, '\0')

function headerBlock(name: string, mode: number, size: number, kind: string): string {
  const front = padded(name, 100) + octal(mode, 8) + octal(0, 8) + octal(0, 8) + octal(size, 12) + octal(0, 12)
  const back = `${kind}${'\0'.repeat(100)}ustar\0${'00'}${'\0'.repeat(247)}`
  const sum = bytesIn(front + ' '.repeat(8) + back).reduce((total, byte) => total + byte, 0)
  return `${front}${octal(sum, 7)} ${back}`
}

/** A long name precedes its header as a member of its own, as in GNU tar. */
function headerOf(text: string, mode: number, size: number, kind: string): string {
  const name = binaryStringOf(utf8Bytes(text))
  const header = headerBlock(name, mode, size, kind)
  if (name.length <= 100) return header
  return headerBlock('././@LongLink', 0, name.length + 1, LONG_NAME) + padded(name, blocksFor(name.length + 1)) + header
}

/** Encodes a text file as an archive member. */
export function fileMember(name: string, mode: number, text: string): string {
  const bytes = binaryStringOf(utf8Bytes(text))
  return headerOf(name, mode, bytes.length, FILE) + padded(bytes, blocksFor(bytes.length))
}

export const folderMember = (name: string, mode: number): string => headerOf(`${name}/`, mode, 0, DIRECTORY)

/** The end-of-archive marker. */
export const ARCHIVE_END = '\0'.repeat(2 * BLOCK)
