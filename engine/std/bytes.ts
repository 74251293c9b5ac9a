/** Functions for data that may or may not be valid UTF-8, such as the values of ConfigMaps and Secrets. */
import { decodeBase64, textOfUtf8 } from './base64.ts'

/** The lone surrogates that represent invalid UTF-8 bytes. */
const RAW_BYTES = /[\udc80-\udcff]/u

/** Whether the string is valid UTF-8. */
export const isText = (text: string): boolean => !RAW_BYTES.test(text)

/** Decodes UTF-8; undefined if the bytes are invalid. */
export function utf8TextOf(bytes: readonly number[]): string | undefined {
  const text = textOfUtf8(bytes)
  return isText(text) ? text : undefined
}

const NOT_BASE64 = /[^A-Za-z0-9+/]/

/** Decodes base64 as strictly as Go does. Returns the bytes, or the offset of the invalid character. */
export function strictBase64(text: string): readonly number[] | { readonly corruptAt: number } {
  const compact = text.replace(/[\r\n]/g, '')
  const body = compact.replace(/={1,2}$/, '')
  const invalidAt = body.search(NOT_BASE64)
  if (invalidAt >= 0) return { corruptAt: invalidAt }
  return compact.length % 4 === 0 ? decodeBase64(compact) : { corruptAt: body.length - (body.length % 4) }
}
