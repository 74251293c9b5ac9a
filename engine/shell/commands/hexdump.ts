/**
 * `hexdump -C`, used to check whether a Secret is stored in etcd encrypted or as plain text.
 *
 * Left out: other formats.
 */
import { utf8Bytes } from '../../std/base64.ts'
import { bytesIn } from '../../std/ustar.ts'
import { joinLines } from './arguments.ts'
import { filter } from './filter.ts'

const WIDTH = 16

const hex = (value: number, digits: number): string => value.toString(16).padStart(digits, '0')

const printableChar = (byte: number): string => (byte >= 32 && byte < 127 ? String.fromCharCode(byte) : '.')

function formatRow(bytes: readonly number[]): string {
  const halves = [bytes.slice(0, WIDTH / 2), bytes.slice(WIDTH / 2)]
  const numbers = halves.map((half) => half.map((byte) => hex(byte, 2)).join(' ')).join('  ')
  return `${numbers.padEnd(3 * WIDTH)}  |${bytes.map(printableChar).join('')}|`
}

/** Archives are binary strings with one character per byte; other text is UTF-8. */
const isArchive = (text: string): boolean => text.includes('\0') && !/[^\0-\xff]/.test(text)

export const bytesOf = (text: string): readonly number[] => (isArchive(text) ? bytesIn(text) : utf8Bytes(text))

/** Repeated rows are collapsed into `*`. */
function formatDump(bytes: readonly number[]): readonly string[] {
  const lines: string[] = []
  let last = ''
  for (let at = 0; at < bytes.length; at += WIDTH) {
    const text = formatRow(bytes.slice(at, at + WIDTH))
    if (text !== last) lines.push(`${hex(at, 8)}  ${text}`)
    else if (lines.at(-1) !== '*') lines.push('*')
    last = text
  }
  return bytes.length > 0 ? [...lines, hex(bytes.length, 8)] : lines
}

export const hexdump = filter({
  description: 'Show bytes in hexadecimal and ASCII: hexdump -C.',
  grammar: { flags: 'Cv', values: 'n' },
  run: (texts, { flags, values }) => {
    if (!flags.has('C')) return { err: 'hexdump: kubefold supports only `hexdump -C`\n', code: 1 }
    const bytes = texts.flatMap(({ text }) => bytesOf(text))
    return { out: joinLines(formatDump(values.n === undefined ? bytes : bytes.slice(0, Number(values.n)))) }
  },
})
