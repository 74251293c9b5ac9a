/**
 * Extracts the description and the commented-out examples of each value from the comments of a values.yaml, so that the search can
 * try realistic values.
 */
import { isList, isMap, type JsonValue, jsonAtPath } from '../../../std/json-value.ts'
import { parseYaml } from '../../../std/yaml.ts'
import type { ValuePath } from '../../model/findings/values-candidate.ts'

export interface Documented {
  readonly path: ValuePath
  readonly description: string
  readonly examples: readonly JsonValue[]
}

interface KeyLine {
  readonly path: ValuePath
  readonly column: number
  readonly line: number
  /** The text after the colon. */
  readonly rest: string
}

/** ` name: value`. The groups are the indentation, the key in each of its three styles of quoting, and the value. */
const KEY_LINE = /^( *)(?:"([^"]+)"|'([^']+)'|([\w./-]+)):(?: +(.*))?$/
/** ` # name: value`. The groups are the indentation, the comment marker with its spaces, and the key. */
const COMMENTED_KEY = /^( *)(#+ *)([a-z][\w.-]*):(?: |$)/
/** `[]`, `{}`, null or nothing, perhaps before a comment. */
const EMPTY_VALUE_TEXT = /^(\[\]|\{\}|null|~|) *(#.*)?$/
/** Longer examples are cut, which bounds the work for one key. */
const MAX_COMMENT_LINES = 60

const isComment = (line: string | undefined): boolean => line?.trimStart().startsWith('#') ?? false
const leadingSpaces = (line: string): number => line.length - line.trimStart().length
/** The column at which the text of a comment starts. */
const textColumnOf = (line: string): number => /^ *#+ */.exec(line)![0].length

/** The comment lines next to a line, in the order of the file. */
function commentsFrom(lines: readonly string[], start: number, step: 1 | -1): readonly string[] {
  const found: string[] = []
  for (let at = start; isComment(lines[at]) && found.length < MAX_COMMENT_LINES; at += step) found.push(lines[at]!)
  return step === 1 ? found : found.reverse()
}

/** Rejects prose that happens to parse as YAML, and examples with placeholders for the reader to fill in. */
function isUsable(value: JsonValue): boolean {
  // `<your-domain>`, `...`, `$TOKEN`, `xxx`
  if (typeof value === 'string') return !/<[\w -]+>|\.\.\.|^\$\w|xxx/i.test(value)
  if (isList(value)) return value.every((item) => item !== null && isUsable(item))
  if (!isMap(value)) return true
  // `Ref: https://…`, `For example: …`, `@default: …`
  const isProse = (key: string) => /\s|^(ref|see|note|example|e\.g\.?|default|todo)$|^[<@]/i.test(key)
  return Object.entries(value).every(([key, item]) => !isProse(key) && isUsable(item))
}

/** The value of the longest run of lines that is an example. Prose may follow it. */
function longestExample(lines: readonly string[]): { readonly value: JsonValue; readonly length: number } | undefined {
  for (let length = lines.length; length > 0; length--) {
    // An example that is cut inside an entry would lack fields.
    const next = lines[length]
    if (next !== undefined && leadingSpaces(next) > leadingSpaces(lines[0]!)) continue
    const parsed = parseYaml(lines.slice(0, length).join('\n'), { allowsRepeated: true })
    if (parsed.ok && typeof parsed.value === 'object' && parsed.value !== null && isUsable(parsed.value))
      return { value: parsed.value, length }
  }
  return undefined
}

/** The entries that are commented out below an empty list or map. */
function exampleBelow(lines: readonly string[], key: KeyLine): ReturnType<typeof longestExample> {
  const block = commentsFrom(lines, key.line + 1, 1)
  // The first line that looks like an item or a key.
  const start = block.findIndex((line) => /^ *# *(- |["']?[\w./-]+["']?:( |$))/.test(line))
  const first = block[start]
  if (first === undefined) return undefined
  const isItem = /^ *# *- /.test(first)
  // The comment, or its text after `# `, is indented further than the key.
  const isInside = leadingSpaces(first) > key.column || textColumnOf(first) > key.column + 2
  const isRepeated = COMMENTED_KEY.exec(first)?.[3] === key.path.at(-1)
  const directlyFollowsKey = start === 0 && (isItem || !mayDescribeNextKey(lines, key))
  if (isRepeated || !(isInside || directlyFollowsKey)) return undefined
  const found = longestExample(block.slice(start).map((line) => line.replace('#', ' ')))
  const hasOtherShape = key.rest.startsWith(isItem ? '{' : '[')
  return found && !hasOtherShape ? { value: found.value, length: start + found.length } : undefined
}

/**
 * Whether the comments below a key may be about something else. Only below `{}`, and if no key follows them directly,
 * are they taken for the key's own entries.
 */
const mayDescribeNextKey = (lines: readonly string[], key: KeyLine): boolean =>
  !key.rest.startsWith('{') || KEY_LINE.test(lines[key.line + 1 + commentsFrom(lines, key.line + 1, 1).length] ?? '')

/** A key that is commented out with its value, and the number of its lines. */
function commentedKey(lines: readonly string[], at: number, name: string) {
  const [first, ...rest] = commentsFrom(lines, at, 1) as [string, ...string[]]
  const column = textColumnOf(first)
  const marker = /^ *#+/.exec(first)![0]
  const belongs = (line: string) => textColumnOf(line) > column || line.slice(column).startsWith('- ')
  const end = rest.findIndex((line) => !line.startsWith(marker) || !belongs(line))
  const block = [first, ...rest.slice(0, end < 0 ? rest.length : end)].map((line) => line.slice(marker.length))
  return { value: jsonAtPath(longestExample(block)?.value, name), length: block.length }
}

function keyDescription(lines: readonly string[], { line, path, rest }: KeyLine): string {
  const above = commentsFrom(lines, line - 1, -1)
  // One block can hold the `@param` lines of several keys.
  const params = above.filter((comment) => comment.includes('@param '))
  const isOwn = (comment: string) => !params.includes(comment) || comment.includes(`@param ${path.join('.')} `)
  return [...above.filter(isOwn), rest.split(' #')[1] ?? ''].join('\n')
}

/** A longer marker, as in `#     name: web`, belongs to a line inside an example, and not to a key of the values. */
const MAX_MARKER_LENGTH = 4

/** The state of one pass over a values.yaml. */
interface CommentScan {
  readonly lines: readonly string[]
  readonly documented: Map<string, Documented>
  /** The last key and the keys around it, outermost first. */
  openKeys: readonly KeyLine[]
  /** Lines from this column on are inside a list or a block scalar, and are skipped. */
  skipFromColumn: number
}

function addDocumentation(
  { documented }: CommentScan,
  path: ValuePath,
  description: string,
  example?: JsonValue,
): void {
  const known = documented.get(JSON.stringify(path))
  const added = example === undefined || example === null ? [] : [example]
  documented.set(JSON.stringify(path), {
    path,
    description: (known?.description ?? '') + description,
    examples: [...(known?.examples ?? []), ...added],
  })
}

const keysAround = ({ openKeys }: CommentScan, column: number): readonly KeyLine[] =>
  openKeys.filter((key) => key.column < column)

/** Reads a comment, which may start a key that is commented out. Returns the number of lines that it has read. */
function scanComment(scan: CommentScan, at: number): number {
  const line = scan.lines[at]!
  const [, , marker, name] = COMMENTED_KEY.exec(line) ?? []
  if (name === undefined) return 1
  const { value, length } = commentedKey(scan.lines, at, name)
  const parentPath = keysAround(scan, leadingSpaces(line)).at(-1)?.path ?? []
  if (marker!.length <= MAX_MARKER_LENGTH) addDocumentation(scan, [...parentPath, name], '', value)
  return length
}

/** Reads a line of YAML, and the example below it if it is an empty key. Returns the number of lines that it has read. */
function scanContent(scan: CommentScan, at: number): number {
  const { lines } = scan
  const column = leadingSpaces(lines[at]!)
  const [, , doubleQuoted, singleQuoted, unquoted, rest = ''] = KEY_LINE.exec(lines[at]!.trimEnd()) ?? []
  const name = doubleQuoted ?? singleQuoted ?? unquoted
  const startsBlockScalar = /^[|>]/.test(rest)
  scan.skipFromColumn = name === undefined || startsBlockScalar ? column + 1 : Number.POSITIVE_INFINITY
  if (name === undefined) return 1
  const outer = keysAround(scan, column)
  const key: KeyLine = { path: [...(outer.at(-1)?.path ?? []), name], column, line: at, rest }
  scan.openKeys = [...outer, key]
  const hasChildren = rest === '' && leadingSpaces(nextContent(lines, at)) > column
  const example = EMPTY_VALUE_TEXT.test(rest) && !hasChildren ? exampleBelow(lines, key) : undefined
  addDocumentation(scan, key.path, keyDescription(lines, key), example?.value)
  return 1 + (example?.length ?? 0)
}

function scanLine(scan: CommentScan, at: number): number {
  const line = scan.lines[at]!
  if (line.trim() === '' || leadingSpaces(line) >= scan.skipFromColumn) return 1
  // Bitnami's convention: `## @param image.tag The tag of the image`.
  const [, dottedPath, description] = /@param ([\w.-]+) (.*)/.exec(line) ?? []
  if (dottedPath) addDocumentation(scan, dottedPath.split('.'), `${description}\n`)
  return isComment(line) ? scanComment(scan, at) : scanContent(scan, at)
}

/** The documentation by `JSON.stringify(path)`, also of keys that are only commented out. */
export function documentationOf(text: string): ReadonlyMap<string, Documented> {
  const lines = text.split(/\r?\n/)
  const scan: CommentScan = { lines, documented: new Map(), openKeys: [], skipFromColumn: Number.POSITIVE_INFINITY }
  let at = 0
  while (at < lines.length) at += scanLine(scan, at)
  return scan.documented
}

function nextContent(lines: readonly string[], after: number): string {
  let at = after + 1
  while (at < lines.length && (isComment(lines[at]) || lines[at]!.trim() === '')) at++
  return lines[at] ?? ''
}

/** The words that a description offers beside the current one, as in "Allowed values: `soft` or `hard`". */
export function offeredWords(description: string, current: string): readonly string[] {
  const lists = description.matchAll(
    /\b(?:(?:allowed|valid|possible|supported) (?:values|options)|one of|either|options are)\b(?: are| is)?:?(.{1,200})/gi,
  )
  return [...lists].flatMap(([, list]) => {
    const quoted = [...list!.matchAll(/[`"']([\w-]+)[`"']/g)].map(([, word]) => word!)
    const bare = list!
      .replace(/\. .*|\.$|[()[\]]/g, '')
      .split(/,? or |,|\|/)
      .map((word) => word.trim())
    // A list that lacks the current word is about something else.
    if (quoted.length > 1) return current === '' || quoted.includes(current) ? quoted : []
    return bare.includes(current) && bare.every((word) => /^[\w-]+$/.test(word)) ? bare : []
  })
}
