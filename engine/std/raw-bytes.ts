/** Builds text from single bytes, such as those of `\xc3\xa9`. `base64.ts` describes how text holds bytes that are not UTF-8. */
import { textOfUtf8, utf8Bytes } from './base64.ts'

export const textOfByte = (byte: number): string => textOfUtf8([byte & 255])

const SEQUENCE = /[\udcc2-\udcf4][\udc80-\udcbf]{1,3}/gu

/** Turns adjacent raw bytes that form a UTF-8 sequence into its character, so that equal bytes are equal text. */
export const joinBytes = (text: string): string => text.replace(SEQUENCE, (bytes) => textOfUtf8(utf8Bytes(bytes)))

export const startsInsideCharacter = (text: string): boolean => /^[\udc80-\udcbf]/.test(text)

/** Concatenates two texts, completing a character whose bytes are split between them. */
export function appendBytes(before: string, after: string): string {
  const [rest] = /^[\udc80-\udcbf]{1,3}/.exec(after) ?? []
  if (rest === undefined) return before + after
  const [start = ''] = /[\udcc2-\udcf4][\udc80-\udcbf]{0,2}$/u.exec(before.slice(-4)) ?? []
  return before.slice(0, before.length - start.length) + joinBytes(start + rest) + after.slice(rest.length)
}
