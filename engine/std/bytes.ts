/** Functions for data that may or may not be valid UTF-8, such as the values of ConfigMaps and Secrets. */
import { decodeBase64, textOfUtf8 } from './base64.ts'

/** The lone surrogates that represent invalid UTF-8 bytes. */
const NO_LETTERS = /[\udc80-\udcff]/u

/** Whether the string is valid UTF-8. */
export const isText = (text: string): boolean => !NO_LETTERS.test(text)

/** Decodes UTF-8; undefined if the bytes are invalid. */
export function utf8TextOf(bytes: readonly number[]): string | undefined {
  const text = textOfUtf8(bytes)
  return isText(text) ? text : undefined
}

const NOT_BASE64 = /[^A-Za-z0-9+/]/

/** Decodes base64 as strictly as Go does. Returns the bytes, or the offset of the invalid character. */
export function strictBase64(text: string): readonly number[] | { readonly corruptAt: number } {
  const whole = text.replace(/[\r\n]/g, '')
  const body = whole.replace(/={1,2}$/, '')
  const wrong = body.search(NOT_BASE64)
  if (wrong >= 0) return { corruptAt: wrong }
  return whole.length % 4 === 0 ? decodeBase64(whole) : { corruptAt: body.length - (body.length % 4) }
}
