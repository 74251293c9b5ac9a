/**
 * `base64`, used to encode and decode Secret values, and `gzip`.
 *
 * Left out: gzip on files; it works only on stdin.
 */
import { decodeBase64, encodeBase64, textOfUtf8 } from '../../std/base64.ts'
import { isGzip, gzip as pack, gunzip as unpack } from '../../std/gzip.ts'
import { bufferedCommand, type Command, type CommandResult } from '../command.ts'
import { joinLines, parseArguments, readFiles, usageError } from './arguments.ts'
import { bytesOf } from './hexdump.ts'

const GRAMMAR = { flags: 'di', values: 'w', long: { decode: 'd', wrap: 'w', 'ignore-garbage': 'i' } } as const

const wrapLines = (text: string, width: number): string =>
  width === 0
    ? text
    : joinLines(
        Array.from({ length: Math.ceil(text.length / width) }, (_, line) =>
          text.slice(line * width, (line + 1) * width),
        ),
      )

function decode(text: string): CommandResult {
  const compact = text.replace(/\s+/g, '')
  if (!/^[A-Za-z0-9+/]*={0,2}$/.test(compact)) return { err: 'base64: invalid input\n', code: 1 }
  return { out: textOfUtf8(decodeBase64(compact.padEnd(Math.ceil(compact.length / 4) * 4, '='))) }
}

export const base64 = bufferedCommand(
  (host) => {
    const args = parseArguments(host.argv, GRAMMAR)
    return typeof args !== 'string' && (args.operands.length === 0 || args.operands[0] === '-')
  },
  (input, host) => {
    const args = parseArguments(host.argv, GRAMMAR)
    if (typeof args === 'string') return usageError(args, 1)
    const { texts, err } = readFiles(host, args.operands, input)
    if (err) return { err, code: 1 }
    const text = texts.map((file) => file.text).join('')
    return args.flags.has('d')
      ? decode(text)
      : { out: wrapLines(encodeBase64(bytesOf(text)), Number(args.values.w ?? 76)) }
  },
  'Encode in base64, or decode with -d.',
) as Command

const GZIP_OPTIONS = { flags: 'cdfkq', long: { decompress: 'd', stdout: 'c' } } as const

function runGzip(name: string, input: string, decompresses: boolean): CommandResult {
  if (!decompresses) return { out: textOfUtf8(pack(bytesOf(input))) }
  const bytes = bytesOf(input)
  if (!isGzip(bytes)) return { err: `${name}: stdin: not in gzip format\n`, code: 1 }
  const unpacked = unpack(bytes)
  return unpacked
    ? { out: textOfUtf8(unpacked) }
    : { err: `${name}: stdin: invalid compressed data--format violated\n`, code: 1 }
}

/** `gunzip` and `zcat` are `gzip -d`. */
const gzipCommand = (alwaysDecompresses: boolean, description: string): Command =>
  bufferedCommand(
    () => true,
    (input, { argv }) => {
      const args = parseArguments(argv, GZIP_OPTIONS)
      if (typeof args === 'string') return usageError(args, 1)
      if (args.operands.some((operand) => operand !== '-'))
        return { err: `${argv[0]}: kubefold supports only standard input\n`, code: 1 }
      return runGzip(argv[0]!, input, alwaysDecompresses || args.flags.has('d'))
    },
    description,
  ) as Command

export const gzip = gzipCommand(false, 'Compress standard input, or decompress it with -d.')
export const gunzip = gzipCommand(true, 'Decompress standard input.')
