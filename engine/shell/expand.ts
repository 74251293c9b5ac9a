/**
 * Word expansion: parameters, command substitutions (whose output was collected beforehand), arithmetic, field
 * splitting of unquoted text, and globbing.
 */
import { evaluate } from './arithmetic.ts'
import type { Elements } from './arrays.ts'
import { absolutePath, isFileFailure, type ShellFiles } from './command.ts'
import { matchesPattern, replacePattern, withoutPrefix, withoutSuffix } from './pattern.ts'
import type { Operation, Script, Word, WordPart } from './syntax.ts'

/** The shell state that expansion reads and modifies. */
export interface Expansion {
  readonly get: (name: string) => string | undefined
  readonly set: (name: string, value: string) => void
  readonly elements: (name: string) => Elements
  /** Evaluates an array subscript. */
  readonly keyOf: (name: string, index: string) => string
  readonly positional: readonly string[]
  /** The outputs of the command substitutions, in source order. */
  readonly outputs: string[]
  /** The number of process substitutions written to /dev/fd so far. */
  processSubstitutionCount: number
  readonly files: ShellFiles
  readonly directory: string
}

export interface ExpansionError {
  readonly expansion: string
}

/** The scripts inside words, in the order in which `expandWords` uses their outputs. */
export const substitutionsIn = (words: readonly Word[]): readonly Script[] =>
  words.flatMap((word) => word.flatMap(substitutionsInPart))

function substitutionsInPart(part: WordPart): readonly Script[] {
  if (part.is === 'substitution') return [part.script]
  if (part.is === 'arithmetic') return substitutionsIn([part.text])
  if (part.is !== 'parameter') return []
  const { index = [], operation } = part
  return substitutionsIn([index, operation?.word ?? [], operation?.second ?? []])
}

/** A run of characters with the same quoting. `splits` marks it for field splitting. */
interface Piece {
  readonly text: string
  readonly quoted: boolean
  readonly splits: boolean
}

const trimmedOutput = (text: string): string => text.replace(/\n+$/, '')

function expandToString(word: Word, expansion: Expansion): string {
  return word
    .map((part) =>
      piecesOf(part, expansion)
        .map((piece) => piece.text)
        .join(' '),
    )
    .join('')
}

/** Expands a word without field splitting: an assignment value, a redirection target, a `case` subject. */
export const expandText = (word: Word, expansion: Expansion): string =>
  expandTilde(expandToString(word, expansion), word, expansion)

function expandTilde(text: string, word: Word, expansion: Expansion): string {
  const first = word[0]
  if (first?.is !== 'text' || first.quoted || !/^~(\/|$)/.test(first.text)) return text
  return (expansion.get('HOME') ?? '~') + text.slice(1)
}

function parameterText(name: string, expansion: Expansion): string | undefined {
  if (name === '@' || name === '*')
    return expansion.positional.length === 0 ? undefined : expansion.positional.join(' ')
  if (name === '#') return String(expansion.positional.length)
  if (/^[1-9]\d*$/.test(name)) return expansion.positional[Number(name) - 1]
  return expansion.get(name)
}

function applyOperation(name: string, operation: Operation, expansion: Expansion): string {
  const value = parameterText(name, expansion)
  const word = expandToString(operation.word, expansion)
  const second = operation.second ? expandToString(operation.second, expansion) : ''
  const missing = value === undefined || (operation.colon && value === '')
  switch (operation.kind) {
    case '-':
      return missing ? word : value
    case '+':
      return missing ? '' : word
    case '=':
      if (missing) expansion.set(name, word)
      return missing ? word : value
    case '?':
      if (missing) throw { expansion: `${name}: ${word || 'parameter null or not set'}` } satisfies ExpansionError
      return value
    default:
      return transformValue(value ?? '', operation, word, second, expansion)
  }
}

function transformValue(
  value: string,
  operation: Operation,
  word: string,
  second: string,
  expansion: Expansion,
): string {
  switch (operation.kind) {
    case 'length':
      return String(value.length)
    case '#':
    case '##':
      return withoutPrefix(value, word, operation.kind === '##')
    case '%':
    case '%%':
      return withoutSuffix(value, word, operation.kind === '%%')
    case '/':
    case '//':
      return replacePattern(value, word, second, operation.kind === '//')
    case '^':
      return value.charAt(0).toUpperCase() + value.slice(1)
    case ',':
      return value.charAt(0).toLowerCase() + value.slice(1)
    case '^^':
      return value.toUpperCase()
    case ',,':
      return value.toLowerCase()
    default:
      return substring(value, calculate(word, expansion), operation.second ? calculate(second, expansion) : undefined)
  }
}

function substring(value: string, offset: number, length: number | undefined): string {
  const start = offset < 0 ? Math.max(0, value.length + offset) : offset
  if (length === undefined) return value.slice(start)
  return value.slice(start, length < 0 ? value.length + length : start + length)
}

function calculate(text: string, expansion: Expansion): number {
  const value = evaluate(text, { get: (name) => expansion.get(name) ?? '', set: expansion.set })
  if (typeof value === 'number') return value
  throw { expansion: value.arithmetic } satisfies ExpansionError
}

/** bash numbers process substitutions downward from this descriptor. */
const FIRST_DESCRIPTOR = 63

/** Writes the output of a process substitution to /dev/fd and returns the path. */
function writeProcessSubstitution(text: string, expansion: Expansion): string {
  const path = `/dev/fd/${FIRST_DESCRIPTOR - expansion.processSubstitutionCount++}`
  for (const directory of ['/dev', '/dev/fd']) expansion.files.makeDirectory(directory)
  expansion.files.write(path, text)
  return path
}

/** Expands `${name[@]}` to the array's values, keys, count or a slice. */
function allElements(part: Parameter, expansion: Expansion): readonly string[] {
  const { name, operation, keys } = part
  const texts = expansion.elements(name).map(([key, value]) => (keys ? key : value))
  if (!operation) return texts
  if (operation.kind === 'length') return [String(texts.length)]
  const [word, second] = [operation.word, operation.second ?? []].map((operand) =>
    expandToString(operand, expansion),
  ) as [string, string]
  if (operation.kind !== 'slice') return texts.map((text) => transformValue(text, operation, word, second, expansion))
  const from = calculate(word, expansion)
  return texts.slice(from, second === '' ? undefined : from + calculate(second, expansion))
}

type Parameter = Extract<WordPart, { is: 'parameter' }>

function elementTexts(part: Parameter, index: string, expansion: Expansion): readonly string[] {
  const { name, operation, quoted } = part
  if (index === '*' && quoted) return [allElements(part, expansion).join(' ')]
  if (index === '@' || index === '*') return allElements(part, expansion)
  const element = `${name}[${expansion.keyOf(name, index)}]`
  return [operation ? applyOperation(element, operation, expansion) : (expansion.get(element) ?? '')]
}

function piecesOf(part: WordPart, expansion: Expansion): readonly Piece[] {
  const { quoted } = part
  const piece = (text: string, splits: boolean): Piece => ({ text, quoted, splits: splits && !quoted })
  switch (part.is) {
    case 'text':
      return [piece(part.text, false)]
    case 'substitution':
      if (part.isFile) return [piece(writeProcessSubstitution(expansion.outputs.shift() ?? '', expansion), false)]
      return [piece(trimmedOutput(expansion.outputs.shift() ?? ''), true)]
    case 'arithmetic':
      return [piece(String(calculate(expandToString(part.text, expansion), expansion)), true)]
    case 'parameter':
      if (part.index)
        return elementTexts(part, expandToString(part.index, expansion), expansion).map((text) => piece(text, true))
      if (part.name === '@' && !part.operation) return expansion.positional.map((text) => piece(text, true))
      return [
        piece(
          part.operation
            ? applyOperation(part.name, part.operation, expansion)
            : (parameterText(part.name, expansion) ?? ''),
          true,
        ),
      ]
  }
}

/** A field under construction, with a quoting flag for each character. */
interface Field {
  text: string
  quoted: boolean[]
  /** Whether the field exists, even if it is only `""`. */
  present: boolean
}

const newField = (): Field => ({ text: '', quoted: [], present: false })

function append(field: Field, text: string, quoted: boolean): void {
  field.text += text
  for (let i = 0; i < text.length; i++) field.quoted.push(quoted)
  if (text !== '' || quoted) field.present = true
}

function fieldsOf(word: Word, expansion: Expansion): Field[] {
  const fields = [newField()]
  for (const part of word) {
    const pieces = piecesOf(part, expansion)
    if (pieces.length === 0) continue
    for (const [index, piece] of pieces.entries()) {
      if (index > 0) fields.push(newField())
      if (piece.splits) appendSplit(fields, piece.text)
      else append(fields.at(-1)!, piece.text, piece.quoted)
    }
  }
  return fields.filter((field) => field.present)
}

function appendSplit(fields: Field[], text: string): void {
  const parts = text.split(/[ \t\n]+/)
  for (const [index, part] of parts.entries()) {
    if (index > 0) fields.push(newField())
    append(fields.at(-1)!, part, false)
  }
}

const hasPattern = (field: Field): boolean =>
  [...field.text].some((char, index) => '*?['.includes(char) && !field.quoted[index])

/** Expands a glob to sorted paths, or to the pattern itself if nothing matches. */
function expandGlob(field: Field, expansion: Expansion): readonly string[] {
  if (!hasPattern(field)) return [field.text]
  const parts = field.text.split('/')
  let found = [field.text.startsWith('/') ? '/' : '']
  let from = 0
  for (const [index, part] of parts.entries()) {
    const quoted = field.quoted.slice(from, from + part.length)
    from += part.length + 1
    if (index === 0 && part === '') continue
    found = found.flatMap((path) => matchesIn(path, part, quoted, expansion))
  }
  return found.length > 0 ? found : [field.text]
}

function matchesIn(path: string, part: string, quoted: readonly boolean[], expansion: Expansion): readonly string[] {
  const prefix = path === '' || path.endsWith('/') ? path : `${path}/`
  if (!/[*?[]/.test(part))
    return [prefix + part].filter((name) => expansion.files.stat(absolutePath(expansion.directory, name)))
  const names = expansion.files.list(absolutePath(expansion.directory, path || '.'))
  if (isFileFailure(names)) return []
  return names
    .filter((name) => (part.startsWith('.') || !name.startsWith('.')) && matchesPattern(name, part, quoted))
    .toSorted()
    .map((name) => prefix + name)
}

const RANGE = /^(-?\d+|[a-zA-Z])\.\.(-?\d+|[a-zA-Z])(?:\.\.(-?\d+))?$/
const BRACES = /^(.*?)\{([^{}]*,[^{}]*|(?:-?\d+\.\.-?\d+|[a-zA-Z]\.\.[a-zA-Z])(?:\.\.-?\d+)?)\}(.*)$/s

/**
 * Brace expansion (`a{b,c}d`, `{1..3}`, `{a..e..2}`). It runs first, and only on words without quotes or other
 * expansions.
 */
function expandBraces(word: Word): readonly Word[] {
  const [only, ...more] = word
  if (only?.is !== 'text' || only.quoted || more.length > 0) return [word]
  return expandBraceText(only.text).map((text) => [{ ...only, text }])
}

function expandBraceText(text: string): readonly string[] {
  const match = BRACES.exec(text)
  if (!match) return [text]
  const [, before = '', inside = '', after = ''] = match
  return choices(inside).flatMap((choice) => expandBraceText(`${before}${choice}${after}`))
}

function choices(inside: string): readonly string[] {
  const [, first = '', last = '', step = '1'] = RANGE.exec(inside) ?? []
  const isNumber = /\d$/.test(first)
  if (first === '') return inside.split(',')
  const [from, to] = [first, last].map((text) => (isNumber ? Number(text) : text.charCodeAt(0))) as [number, number]
  const stride = Math.abs(Number(step)) || 1
  const count = Math.min(Math.floor(Math.abs(to - from) / stride) + 1, 10_000)
  return Array.from({ length: count }, (_, i) => {
    const value = from + (to < from ? -i : i) * stride
    return isNumber ? String(value) : String.fromCharCode(value)
  })
}

/** Expands words to arguments. */
export const expandWords = (words: readonly Word[], expansion: Expansion): readonly string[] =>
  words
    .flatMap(expandBraces)
    .flatMap((word) =>
      fieldsOf(word, expansion).flatMap((field) =>
        expandGlob({ ...field, ...expandTildeInField(field, word, expansion) }, expansion),
      ),
    )

function expandTildeInField(field: Field, word: Word, expansion: Expansion): Partial<Field> {
  const text = expandTilde(field.text, word, expansion)
  if (text === field.text) return {}
  return { text, quoted: Array.from({ length: text.length }, () => true) }
}

/** Expands a glob or a regular expression, and records which characters are quoted and so literal. */
export const expandPattern = (word: Word, expansion: Expansion): Field => mergedField(word, expansion)

function mergedField(word: Word, expansion: Expansion): Field {
  const field = newField()
  for (const part of word) for (const piece of piecesOf(part, expansion)) append(field, piece.text, piece.quoted)
  return field
}
