/** `base64`, used to encode and decode Secret values. */
import { decodeBase64, encodeBase64, textOfUtf8 } from '../../std/base64.ts'
import { enforce } from '../../std/budget.ts'
import type { CommandResult } from '../command.ts'
import { allText, joinLines, numberProblem, parseArguments, usageError } from './arguments.ts'
import { BINARY_SIZE, bytesOf, chunksOf } from './bytes.ts'
import { filter } from './filter.ts'
import { streaming } from './streaming.ts'

function encode(text: string, width: number): string {
  const encoded = chunksOf(bytesOf(text), 3 * 1024)
    .map((chunk) => encodeBase64(chunk))
    .join('')
  return width === 0 ? encoded : joinLines(chunksOf(encoded, width))
}

/** Like GNU base64, it prints what it decoded before an error. Padded pieces may follow each other, and the last needs no padding. */
function decode(text: string, ignoresGarbage: boolean): CommandResult {
  enforce(BINARY_SIZE, text.length)
  const compact = text.replace(ignoresGarbage ? /[^A-Za-z0-9+/=]+/g : /[\r\n]+/g, '')
  const pieces = /^[A-Za-z0-9+/=]*/.exec(compact)![0].match(/[^=]+={0,2}|=/g) ?? []
  const invalid = pieces.findIndex((piece) => (piece.endsWith('=') ? piece.length % 4 !== 0 : piece.length % 4 === 1))
  const decoded = pieces.slice(0, invalid < 0 ? undefined : invalid + 1).flatMap((piece) => {
    const digits = piece.replace(/=+$/, '')
    const usable = digits.length % 4 === 1 ? digits.slice(0, -1) : digits
    return decodeBase64(usable.padEnd(Math.ceil(usable.length / 4) * 4, '='))
  })
  const isValid = invalid < 0 && pieces.join('') === compact
  return { out: textOfUtf8(decoded), ...(!isValid && { err: 'base64: invalid input\n', code: 1 }) }
}

const OPTIONS = { flags: 'di', values: 'w', long: { decode: 'd', wrap: 'w', 'ignore-garbage': 'i' } }

const buffered = filter({
  description: 'Encode in base64, or decode with -d.',
  grammar: OPTIONS,
  usageCode: 1,
  run: (texts, args) => {
    const { flags, values, operands } = args
    const problem = operands.length > 1 ? `extra operand ‘${operands[1]}’` : numberProblem(args, 'w')
    if (problem) return usageError(`base64: ${problem}`, 1)
    return flags.has('d')
      ? decode(allText(texts), flags.has('i'))
      : { out: encode(allText(texts), Number(values.w ?? 76)) }
  },
})

/** ASCII input is encoded as it arrives, in pieces that fill whole lines. */
export const base64 = streaming(buffered, {
  readyLength: ({ argv }, text) => {
    const args = parseArguments(argv, OPTIONS)
    if (typeof args === 'string' || args.flags.has('d') || /[^\0-\x7f]/.test(text)) return 0
    return text.length - (text.length % (3 * (Number(args.values.w ?? 76) || 1)))
  },
})
