/**
 * The lines of a source file that a report may quote. Each document is parsed, and each of its scalars is shown or masked according to
 * its position. Comments are left out, and a document that cannot be parsed is quoted without its values.
 */
import { isMap, isScalar, isSeq, parseDocument, type Scalar } from 'yaml'
import { isCredentialFlag, isCredentialKey, isSecretDigest, MASK, maskCredentials } from './credentials.ts'
import { isInlineValue, isValuesText } from './inline-values.ts'
import { keysOnly } from './keys-only.ts'
import { holdsSecret } from './secret-data.ts'
import type { Secrets } from './secrets.ts'

export interface QuotableSource {
  /** Lines keep their numbers. Those of a document that holds a Secret are empty. */
  readonly lines: readonly string[]
  /** Where a column of the original line is in the masked one. Both are counted from zero. */
  readonly columnOf: (lineIndex: number, column: number) => number
}

export const isSeparator = (line: string): boolean => /^---(\s|$)/.test(line)

/**
 * What the position of a scalar says about it:
 * - `key` and `field`: it is shown, except for the copies of secrets in it;
 * - `value`: it may end up in a Secret, and is shown only if it is known not to;
 * - `document`: it is YAML text itself, such as a patch;
 * - `credential`: it is masked.
 */
type Role = 'key' | 'field' | 'value' | 'document' | 'credential'

interface SourceScalar {
  readonly node: Scalar.Parsed
  readonly role: Role
}

interface Context {
  readonly secrets: Secrets
  readonly isTemplate: boolean
  /** The document has fields, although it may have no `apiVersion`. */
  readonly isConfiguration: boolean
}

const ACTION = /\{\{.*?\}\}/gs

/** Stands for the characters of a template's action while the template is parsed as YAML. It is for private use. */
const FILLER = '\ue000'

/** Gives a template the syntax of YAML without moving anything. Actions that have their lines to themselves become blank. */
const withoutActions = (template: string): string =>
  template
    .replace(ACTION, (action) => action.replace(/./g, FILLER))
    .replace(/^[ \ue000]+$/gm, (line) => ' '.repeat(line.length))

const textAt = (node: unknown, key: string): string | undefined => {
  const value = isMap(node) ? node.get(key) : undefined
  return value === undefined ? undefined : String(value)
}

interface Position {
  readonly path: readonly string[]
  /** The role of a scalar here, unless its key says otherwise. */
  readonly role: Role
}

function roleOfField(owner: unknown, path: readonly string[], inherited: Role): Role {
  const key = path.at(-1)!
  const name = key === 'value' ? (textAt(owner, 'name') ?? textAt(owner, 'path')?.split('/').at(-1)) : key
  if (isCredentialKey(name ?? '') || key.endsWith('last-applied-configuration')) return 'credential'
  if (isSecretDigest(key, textAt(owner, key))) return 'credential'
  if (inherited === 'value') return /^(?:op|path|from)$/.test(key) && textAt(owner, 'op') ? 'field' : 'value'
  if (isValuesText(path) || key === 'patch' || /values.*\.ya?ml$/.test(key)) return 'document'
  const isUnknownData = key === 'data' && path.length === 1 && textAt(owner, 'kind') !== 'ConfigMap'
  return isInlineValue(path) || isUnknownData ? 'value' : 'field'
}

/** The role that the contents of a collection have. Below `secret:`, for example, are the fields of a volume. */
function roleInside({ path, role }: Position, outer: Role): Role {
  if (role === 'value' || outer === 'value' || isInlineValue(path)) return 'value'
  return 'field'
}

function scalarsOf(node: unknown, position: Position, outer: Role): readonly SourceScalar[] {
  if (isScalar(node)) return [{ node: node as Scalar.Parsed, role: position.role }]
  const inside = roleInside(position, outer)
  if (isSeq(node))
    return node.items.flatMap((item, index) => {
      const previous = node.items[index - 1]
      const followsFlag =
        isScalar(previous) && isCredentialFlag(String(previous.value)) && !String(item).startsWith('-')
      const role = followsFlag || position.role === 'credential' ? 'credential' : inside
      return scalarsOf(item, { path: [...position.path, String(index)], role }, inside)
    })
  if (!isMap(node)) return []
  return node.items.flatMap(({ key, value }) => {
    const path = [...position.path, String(key)]
    const role = roleOfField(node, path, inside)
    // In `password: {abc}` and `{password: a,bc}`, YAML reads the password, or a part of it, as a key without a value.
    const keyRole = isScalar(key) && value !== null ? 'key' : 'value'
    return [...scalarsOf(key, { path, role: keyRole }, 'value'), ...scalarsOf(value, { path, role }, inside)]
  })
}

const BLOCK_HEADER = /^[|>][^\n]*\n/

/** Keeps the header of a block scalar, and the indentation of each line. */
function maskedWhole(source: string): string {
  const header = BLOCK_HEADER.exec(source)?.[0] ?? ''
  return withoutComments(header) + source.slice(header.length).replace(/\S[^\n]*/g, MASK)
}

/** `{{ .Values.password | quote }}` and `$(PASSWORD)` only say where a value comes from. */
function isReference(node: Scalar.Parsed, source: string): boolean {
  const text = String(node.value)
  if (/^\$[({]\w+[)}]$/.test(text)) return true
  return /^[\s\ue000]*$/.test(text) && !/\bdefault\s+["`\d]|\{\{-?\s*["`]/.test(source)
}

/** Replaces the lines of a literal block scalar. */
function asBlock(source: string, text: string): string {
  const [header = '', ...lines] = source.split('\n')
  const indent = /^ */.exec(lines.find((line) => line.trim()) ?? '')![0]
  const newLines = text.split('\n')
  return [withoutComments(header), ...lines.map((line, index) => line && indent + (newLines[index] ?? ''))].join('\n')
}

function withoutCopies(node: Scalar.Parsed, source: string, { secrets }: Context): string {
  const maskedText = (text: string): string => maskCredentials(secrets.mask(text).split('\n')).join('\n')
  const value = node.source
  const masked = maskedText(value)
  if (masked === value) return maskedText(source)
  if (node.type === 'BLOCK_LITERAL' && !value.includes(FILLER)) return asBlock(source, masked)
  // Escapes and folded lines make the source differ from the value.
  if (value.includes(FILLER) || !source.includes(value)) return maskedWhole(source)
  return source.replace(value, () => masked)
}

function shownScalar({ node, role }: SourceScalar, source: string, context: Context): string {
  const hasNoContent = node.value === null || typeof node.value === 'boolean' || node.source === ''
  if (hasNoContent || isReference(node, source)) return context.secrets.mask(source)
  // With its colon, a key such as `namespace` is not taken for a copy of a short word.
  if (role === 'key') return context.secrets.mask(`${source}:`).replace(/:$/, '')
  if (role === 'field') return withoutCopies(node, source, context)
  if (role === 'value' && context.secrets.isPublicValue(String(node.value))) return withoutCopies(node, source, context)
  if (role !== 'document' || node.type !== 'BLOCK_LITERAL') return maskedWhole(source)
  const header = BLOCK_HEADER.exec(source)?.[0] ?? ''
  return withoutComments(header) + maskedDocument(source.slice(header.length), { ...context, isConfiguration: false })
}

const withoutComments = (text: string): string => text.replace(/(?:^|[ \t]+)#.*/gm, '')

/** What is between two scalars is punctuation, comments, tags, anchors and the actions of a template. */
const shownGap = (source: string, { secrets }: Context): string =>
  secrets
    .mask(withoutComments(source))
    // YAML reads an unquoted password that starts with `!` as a tag, and one that starts with `&` as an anchor.
    .replace(/(?<=^|[\s[{,])(?:!(?!!(?:str|int|bool|float|binary)\b)|&)[^\s,\]}]+/g, MASK)

/** A document without a type is a file of values, a JSON patch, or something unknown. */
const isObject = (root: unknown): boolean =>
  isMap(root) && (root.has('apiVersion') || (root.has('kind') && root.has('metadata')))

/** A part of the source, and what is shown in its place. */
type Replacement = readonly [source: string, shown: string]

const MAX_PARSED_LENGTH = 1_000_000

function replacementsIn(text: string, context: Context): readonly Replacement[] {
  const syntax = context.isTemplate ? withoutActions(text) : text
  const parsed =
    text.length <= MAX_PARSED_LENGTH ? parseDocument(syntax, { uniqueKeys: false, prettyErrors: false }) : undefined
  const hasUnknownAlias = (): boolean =>
    Array.from(syntax.matchAll(/(?<=[:,[-] |\[)\*([^\s,\]}]+)/g)).some(([, name]) => !syntax.includes(`&${name}`))
  if (!parsed || parsed.errors.length > 0 || hasUnknownAlias())
    return [[text, context.secrets.mask(keysOnly(text, context.isTemplate))]]
  const role = context.isConfiguration || isObject(parsed.contents) ? 'field' : 'value'
  const replacements: Replacement[] = []
  let offset = 0
  for (const scalar of scalarsOf(parsed.contents, { path: [], role }, role)) {
    const [start, end] = scalar.node.range
    if (start < offset || start === end) continue
    const gap = text.slice(offset, start)
    const source = text.slice(start, end)
    replacements.push([gap, shownGap(gap, context)], [source, shownScalar(scalar, source, context)])
    offset = end
  }
  const rest = text.slice(offset)
  return [...replacements, [rest, shownGap(rest, context)]]
}

const maskedDocument = (text: string, context: Context): string =>
  replacementsIn(text, context)
    .map(([, shown]) => shown)
    .join('')

/** Each document starts with its separator. */
function documentsOf(lines: readonly string[]): readonly string[] {
  const starts = lines.flatMap((line, index) => (index === 0 || isSeparator(line) ? [index] : []))
  return starts.map((start, index) => `${lines.slice(start, starts[index + 1]).join('\n')}\n`)
}

const blanked = (document: string): Replacement => [
  document,
  document.replace(/.+/g, (line) => (isSeparator(line) ? '---' : '')),
]

/** Adds up how much the replacements before the column, on its line, have changed the length of that line. */
function movedColumn(replacements: readonly Replacement[], lineIndex: number, column: number): number {
  let line = 0
  let sourceColumn = 0
  let shownColumn = 0
  for (const [source, shown] of replacements) {
    const sourceLines = source.split('\n')
    if (line + sourceLines.length > lineIndex) {
      const sourcePart = sourceLines[lineIndex - line]!
      const shownPart = shown.split('\n')[lineIndex - line] ?? ''
      const isLast = lineIndex - line < sourceLines.length - 1
      if (isLast || column < sourceColumn + sourcePart.length)
        return shownColumn + Math.min(column - sourceColumn, shownPart.length)
      sourceColumn += sourcePart.length
      shownColumn += shownPart.length
    }
    line += sourceLines.length - 1
  }
  return column
}

const NOT_QUOTED: QuotableSource = { lines: [], columnOf: (_, column) => column }

const CONFIGURATION_FILE =
  /(?:^|[/:])(?:kustomization\.ya?ml|Kustomization|kubefold\.ya?ml|Chart\.yaml|requirements\.yaml)$/

export function maskSource(file: string, text: string, secrets: Secrets): QuotableSource {
  // Environment files hold the values of generated Secrets.
  if (/\.(env|properties)\b[^/]*$/.test(file)) return NOT_QUOTED
  const isTemplate = /(?:^|[/:])templates\//.test(file)
  const context = { secrets, isTemplate, isConfiguration: CONFIGURATION_FILE.test(file) }
  const replacements = documentsOf(text.split(/\r\n?|\n/)).flatMap((document) =>
    holdsSecret(document) ? [blanked(document)] : replacementsIn(document, context),
  )
  const masked = replacements.map(([, shown]) => shown).join('')
  return {
    lines: masked.split('\n').slice(0, -1),
    columnOf: (lineIndex, column) => movedColumn(replacements, lineIndex, column),
  }
}
