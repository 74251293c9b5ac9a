/** The lines of a file around a finding, without the values of Secrets. */

import type { Finding } from '../../../engine/check/manifests/finding.ts'
import { weakCache } from '../../../engine/std/cache.ts'
import { printable } from './printable.ts'
import type { Paint, Tone } from './style.ts'

const LINES_BEFORE = 2
const LINES_AFTER = 1
const MAX_WIDTH = 120
const MINIFIED_LENGTH = 10_000

const isSeparator = (line: string): boolean => /^---(\s|$)/.test(line)

/** The range of the YAML document that contains the line at `index`. */
function documentAround(lines: readonly string[], index: number): readonly [start: number, end: number] {
  let [start, end] = [index, index + 1]
  while (start > 0 && !isSeparator(lines[start - 1]!)) start--
  while (end < lines.length && !isSeparator(lines[end]!)) end++
  return [start, end]
}

/** Judged by the text, because the document may be a template or invalid YAML. References to Secrets have no data. */
const holdsSecret = (document: string): boolean =>
  /\bkind["']?\s*:?\s*["']?Secret(List)?\b|\bstringData\b|\bsecretGenerator\b/i.test(document) &&
  /\b(data|stringData|literals)\b|^kind:\s*["']?Secret/im.test(document)

interface SourceDocument {
  readonly start: number
  readonly end: number
  readonly hasSecret: boolean
}

/** The document of each file that was looked at last: a large List is one document with many findings. */
const lastDocuments = weakCache<readonly string[], SourceDocument>()

function documentAt(lines: readonly string[], index: number): SourceDocument {
  const last = lastDocuments.get(lines)
  if (last && last.start <= index && index < last.end) return last
  const [start, end] = documentAround(lines, index)
  const document = { start, end, hasSecret: holdsSecret(lines.slice(start, end).join('\n')) }
  lastDocuments.set(lines, document)
  return document
}

const CREDENTIAL = /(?:password|passwd|secret|token|credentials?|(?:api|access|private|secret)[_-]?key)/.source
const CREDENTIAL_FIELD = new RegExp(`(${CREDENTIAL}["']?(?::\\s+|:(?=")|=))(?!(?:true|false)\\b|[{|>\\s]).+`, 'i')
const CREDENTIAL_NAME = new RegExp(`\\bname["']?:\\s*["']?[\\w.-]*${CREDENTIAL}`, 'i')

/** Hides what looks like a credential outside a Secret: in a field, an environment variable or a URL. */
function masked(lines: readonly string[], index: number): string {
  const line = lines[index]!.replace(/(:\/\/[^\s:/@]*:)[^\s@]+@/g, '$1***@').replace(CREDENTIAL_FIELD, '$1***')
  const nameLine = /^\s*- /.test(line) ? (/^\s*- value/.test(line) ? lines[index + 1] : '') : lines[index - 1]
  return CREDENTIAL_NAME.test(`${nameLine}\n${line}`) ? line.replace(/(\bvalue["']?:\s*)\S.*/, '$1***') : line
}

/** The part of a line that is shown, if the first `offset` characters are scrolled out of view. */
function clipped(line: string, offset: number): string {
  const shown = line.slice(offset, offset + MAX_WIDTH)
  return `${offset > 0 && shown ? '…' : ''}${printable(shown)}${line.length > offset + MAX_WIDTH ? '…' : ''}`.trimEnd()
}

/** Where the key or value that starts at `column` is in the clipped line. */
function markOf(line: string, column: number, offset: number): Excerpt['mark'] {
  const token = /^(?:"[^"]*"|'[^']*'|[^\s,{}[\]]+?(?=:?(?:[\s,{}[\]]|$)))/.exec(line.slice(column, offset + MAX_WIDTH))
  const start = printable(line.slice(offset, column)).length + (offset > 0 ? 1 : 0)
  return [start, start + printable(token?.[0] ?? '^').length]
}

export interface Excerpt {
  /** Blank lines are left out. */
  readonly lines: readonly { readonly number: number; readonly text: string }[]
  /** The number of the finding's line, and the range of its text that the finding is about. */
  readonly line: number
  readonly mark: readonly [start: number, end: number]
}

type SourceLines = (file: string) => readonly string[]

/** Undefined if the line is missing or minified, or if its document holds a Secret. */
export function excerptOf({ place, object }: Finding, sourceLines: SourceLines): Excerpt | undefined {
  if (object?.startsWith('Secret ')) return undefined
  const [lines, index] = [sourceLines(place.file), place.line - 1]
  const target = lines[index] ?? ''
  if (target.length > MINIFIED_LENGTH || !target.trim() || isSeparator(target)) return undefined
  const { start, end, hasSecret } = documentAt(lines, index)
  if (hasSecret) return undefined
  const [first, last] = [Math.max(start, index - LINES_BEFORE), Math.min(end - 1, index + LINES_AFTER)]
  const column = Math.min(Math.max(place.column - 1, target.search(/\S/)), masked(lines, index).length)
  const offset = column < MAX_WIDTH - 20 ? 0 : column - MAX_WIDTH / 2
  const shown = lines.slice(first, last + 1).flatMap((line, position) => {
    const current = first + position
    return line.trim() ? [{ number: current + 1, text: clipped(masked(lines, current), offset) }] : []
  })
  return { lines: shown, line: place.line, mark: markOf(masked(lines, index), column, offset) }
}

/** The excerpt with a gutter, and with carets under the mark. */
export function codeFrame({ lines, line, mark: [start, end] }: Excerpt, tone: Tone, paint: Paint): readonly string[] {
  const width = Math.max(3, String(lines.at(-1)!.number).length)
  const gutter = (label: number | string): string => paint('dim', `${String(label).padStart(width)} |`)
  const carets = `${gutter('')} ${' '.repeat(start)}${paint(tone, '^'.repeat(end - start))}`
  return lines.flatMap(({ number, text }) => [`${gutter(number)} ${text}`, ...(number === line ? [carets] : [])])
}
