/** Scans anchors, aliases, tags and directives. */
import { type Cursor, failScan, finishLine, isBlank, isSeparator, peekCode, skipBlanks, take } from './cursor.ts'

const NAME = /[\w-]*/y
const URI = /[\w\-;/?:@&=+$,.!~*'()[\]%]*/y
const TAG_HANDLE = /!(?:[\w-]*!)?/y

/** Scans `&name` or `*name` and returns the name. */
export function scanAnchor(cursor: Cursor): string {
  cursor.at++
  const name = take(cursor, NAME)
  const isComplete = isSeparator(peekCode(cursor)) || '?:,]}%@`'.includes(cursor.text[cursor.at]!)
  return name !== '' && isComplete ? name : failScan(cursor, 'did not find expected alphabetic or numeric character')
}

function scanUri(cursor: Cursor, isOptional = false): string {
  const uri = take(cursor, URI)
  if (uri === '' && !isOptional) failScan(cursor, 'did not find expected tag URI')
  if (/%(?![\da-f]{2})/i.test(uri)) failScan(cursor, 'did not find URI escaped octet')
  return uri.replace(/%(..)/g, (_escape, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)))
}

function expectSeparator(cursor: Cursor): void {
  if (!isSeparator(peekCode(cursor))) failScan(cursor, 'did not find expected whitespace or line break')
}

/** Scans a tag and returns its handle and suffix, separated by a space. A verbatim tag (`!<uri>`) has an empty handle. */
export function scanTag(cursor: Cursor): string {
  const isVerbatim = take(cursor, /!</y) !== ''
  const handle = isVerbatim ? '' : take(cursor, TAG_HANDLE)
  const suffix = scanUri(cursor, handle === '!')
  if (isVerbatim && take(cursor, />/y) === '') failScan(cursor, "did not find the expected '>'")
  expectSeparator(cursor)
  return handle === '!' && suffix === '' ? ' !' : `${handle} ${suffix}`
}

function scanVersionNumber(cursor: Cursor): number {
  const digits = take(cursor, /\d*/y) || failScan(cursor, 'did not find expected version number')
  return digits.length > 2 ? failScan(cursor, 'found extremely long version number') : Number(digits)
}

function scanVersion(cursor: Cursor): string {
  const major = scanVersionNumber(cursor)
  if (take(cursor, /\./y) === '') failScan(cursor, "did not find expected digit or '.' character")
  return `${major}.${scanVersionNumber(cursor)}`
}

function scanTagPrefix(cursor: Cursor): string {
  const handle = take(cursor, TAG_HANDLE)
  if (handle === '' || (handle === '!' && take(cursor, NAME) !== '')) failScan(cursor, "did not find expected '!'")
  if (!isBlank(peekCode(cursor))) failScan(cursor, 'did not find expected whitespace')
  skipBlanks(cursor)
  const prefix = scanUri(cursor)
  expectSeparator(cursor)
  return `${handle} ${prefix}`
}

/** Scans a directive and returns `YAML <version>` or `TAG <handle> <prefix>`. */
export function scanDirective(cursor: Cursor): string {
  cursor.at++
  const name = take(cursor, NAME) || failScan(cursor, 'could not find expected directive name')
  if (!isSeparator(peekCode(cursor))) failScan(cursor, 'found unexpected non-alphabetical character')
  if (name !== 'YAML' && name !== 'TAG') failScan(cursor, 'found unknown directive name')
  skipBlanks(cursor)
  const parameters = name === 'YAML' ? scanVersion(cursor) : scanTagPrefix(cursor)
  finishLine(cursor)
  return `${name} ${parameters}`
}
