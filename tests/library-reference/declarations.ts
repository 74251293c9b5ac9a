/** Reads the declarations of the library and their doc comments from its sources. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { type ESTree, parseSync } from 'vite'

const ENGINE = join(import.meta.dirname, '../../engine')

export interface Documented {
  readonly name: string
  /** The type, or the signatures of a function with one on each line. */
  readonly type: string
  readonly description: string
  readonly defaultValue: string | undefined
  readonly example: string | undefined
}

export interface Member extends Documented {
  readonly isOptional: boolean
  readonly isFunction: boolean
  /** The fields of its own type that have a comment. */
  readonly fields: readonly Member[]
}

export interface Declaration extends Documented {
  readonly kind: 'value' | 'interface' | 'alias'
  readonly bases: readonly string[]
  readonly members: readonly Member[]
}

interface Source {
  readonly text: string
  readonly comments: readonly { readonly value: string; readonly end: number }[]
}

function commentBefore({ text, comments }: Source, start: number): Omit<Documented, 'name' | 'type'> {
  const last = comments.findLast(({ value, end }) => end <= start && value.startsWith('*'))
  const isAdjacent = last && /^(?:\s|\/\/.*\n)*$/.test(text.slice(last.end, start))
  const [description = '', ...tags] = (isAdjacent ? last.value : '').replace(/^ *\* ?/gm, '').split(/^(?=@\w)/m)
  const tag = (name: string): string | undefined =>
    tags
      .find((one) => one.startsWith(name))
      ?.slice(name.length)
      .trim()
  return { description: description.trim(), defaultValue: tag('@defaultValue'), example: tag('@example') }
}

/** Leaves out what a caller does not need to read. */
const simplified = (type: string): string => type.replace(/\breadonly /g, '').replace(/NoInfer<(\w+)>/g, '$1')

const oneLine = (type: string): string =>
  simplified(type)
    .replace(/\/\*\*[\s\S]*?\*\//g, '')
    .replace(/([(<])\n\s*|,?\n\s*(?=[)>])/g, '$1')
    .replace(/(?<=[^{,\s])\s*\n\s*(?=\w)/g, '; ')
    .replace(/\s+/g, ' ')

const textOf = ({ text }: Source, { start, end }: ESTree.Span): string => text.slice(start, end)

function membersOf(source: Source, signatures: readonly ESTree.TSSignature[]): Member[] {
  return signatures.flatMap((signature): Member[] => {
    if (signature.type !== 'TSPropertySignature') return []
    const type = signature.typeAnnotation!.typeAnnotation
    const item = type.type === 'TSTypeOperator' ? type.typeAnnotation : type
    const literal = item.type === 'TSArrayType' ? item.elementType : item
    const parts = literal.type === 'TSTypeLiteral' ? literal.members : []
    const overloads = parts.filter((part) => part.type === 'TSCallSignatureDeclaration')
    const text = (overloads.length > 0 ? overloads : [type]).map((one) => oneLine(textOf(source, one))).join('\n')
    const member = {
      ...commentBefore(source, signature.start),
      name: textOf(source, signature.key),
      type: signature.optional ? text.replace(/ \| undefined$/, '') : text,
      isOptional: signature.optional,
      isFunction: overloads.length > 0 || type.type === 'TSFunctionType',
      fields: membersOf(source, parts).filter(({ description }) => description),
    }
    return [member]
  })
}

function signatureOf(
  source: Source,
  { typeParameters, params, returnType }: ESTree.Function | ESTree.ArrowFunctionExpression,
): string {
  const parameters = params.map((one) => textOf(source, one).replace(/^(\w+)(:.*) = .*/, '$1?$2'))
  const generics = typeParameters ? textOf(source, typeParameters) : ''
  const result = returnType ? textOf(source, returnType) : ''
  return oneLine(`${generics}(${parameters.join(', ')})${result}`)
}

type Shape = Pick<Declaration, 'name' | 'kind' | 'type'> & Partial<Declaration>

function shapeOf(source: Source, node: ESTree.Node): Shape | undefined {
  if (node.type === 'FunctionDeclaration')
    return { name: node.id!.name, kind: 'value', type: signatureOf(source, node) }
  if (node.type === 'TSTypeAliasDeclaration')
    return { name: node.id.name, kind: 'alias', type: simplified(textOf(source, node)) }
  if (node.type === 'TSInterfaceDeclaration') {
    const bases = node.extends.map(({ expression }) => textOf(source, expression))
    return { name: node.id.name, kind: 'interface', type: '', bases, members: membersOf(source, node.body.body) }
  }
  if (node.type !== 'VariableDeclaration') return undefined
  const { id, init } = node.declarations[0]!
  const [, name = '', declared] = /^(\w*)(?:: ([\s\S]*))?/.exec(textOf(source, id))!
  const inferred = init?.type === 'ArrowFunctionExpression' ? signatureOf(source, init) : ''
  return { name, kind: 'value', type: declared ? oneLine(declared) : inferred }
}

function parse(file: string): { readonly source: Source; readonly body: ESTree.Program['body'] } {
  const text = readFileSync(join(ENGINE, file), 'utf8')
  const { program, comments } = parseSync(file, text)
  return { source: { text, comments }, body: program.body }
}

/** The top-level declarations of a file, whose path is relative to `engine/`. */
export function declarationsIn(file: string): Declaration[] {
  const { source, body } = parse(file)
  return body.flatMap((statement) => {
    const shape = shapeOf(source, (statement.type === 'ExportNamedDeclaration' && statement.declaration) || statement)
    return shape ? { bases: [], members: [], ...commentBefore(source, statement.start), ...shape } : []
  })
}

/** The names that the package exports, as they are declared. */
export function exportedNames(): string[] {
  const { source, body } = parse('index.ts')
  return body.flatMap((statement) =>
    statement.type === 'ExportNamedDeclaration' ? statement.specifiers.map(({ local }) => textOf(source, local)) : [],
  )
}
