/** Maps a position inside a string field to the line to edit: in a block scalar, or in a file that kustomize or Helm read. */
import type { Position } from '../../../std/yaml/problem.ts'
import { referenceFinder } from '../../load/files/kustomize-references.ts'
import { kustomizationFile } from '../../load/files/source-folders.ts'
import { fileText } from '../../load/files/text.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import { baseName, join, parentOf } from '../../model/files/paths.ts'
import type { Place } from '../../model/findings/finding.ts'
import type { EmbeddedValue } from './values.ts'

export type StringField = Pick<EmbeddedValue, 'manifest' | 'path' | 'text'>

/** The lines that a value was made from. */
interface ValueSource {
  readonly file: string
  readonly firstLine: number
  readonly lines: readonly string[]
}

const indentOf = (line: string): number => line.length - line.trimStart().length

function generatorInput(files: FileTree, { file }: Place, { path, text }: StringField): string | undefined {
  const folder = parentOf(file)
  if (baseName(kustomizationFile(files, folder) ?? '') !== baseName(file)) return undefined
  const inputs = referenceFinder(files)(folder).filter(({ field }) => field.endsWith('Generator'))
  const named = inputs.filter((input) => baseName(input.path) === path.at(-1))
  const identical = [...named, ...inputs].find((input) => fileText(files, input.path) === text)
  // Flux may have substituted variables since.
  return (identical ?? named.find((input) => fileText(files, input.path).includes('${')))?.path
}

function chartInput({ file }: Place, template: string): string | undefined {
  const name = /\.Files\.(?:Get|Glob) "([^"*]+)"/.exec(template)?.[1]
  const folderStart = file.lastIndexOf('templates/')
  if (name === undefined || name.includes('..') || folderStart < 0) return undefined
  return join(file.slice(0, folderStart) || '.', name)
}

function sourceOfValue(files: FileTree, place: Place, field: StringField): ValueSource {
  const [keyLine = '', ...following] = fileText(files, place.file)
    .split('\n')
    .slice(place.line - 1)
  const keyIndent = keyLine.search(/[^\s-]/)
  // The actions of a template can have any indentation.
  const end = following.findIndex((line) => indentOf(line) <= keyIndent && !/^\s*(\{\{|$)/.test(line))
  const block = end < 0 ? following : following.slice(0, end)
  const file = generatorInput(files, place, field) ?? chartInput(place, `${keyLine}${block[0] ?? ''}`)
  if (file !== undefined) return { file, firstLine: 1, lines: fileText(files, file).split('\n') }
  if (!/:\s+[|>]/.test(keyLine)) return { file: place.file, firstLine: place.line, lines: [keyLine, ...block] }
  return { file: place.file, firstLine: place.line + 1, lines: block }
}

/** Whether a line of the source can have become this line of the value. */
function canProduce(source: string | undefined, line: string | undefined): boolean {
  if (source === undefined || line === undefined) return false
  const [literal = '', ...others] = source.trim().split(/\{\{|\$\{/)
  return source.trim() === line.trim() || (others.length > 0 && literal !== '' && line.trim().startsWith(literal))
}

const NEIGHBOURS = [-3, -2, -1, 1, 2, 3]

/** A template adds and removes lines. Of the lines that fit, this takes the one whose neighbours fit best, and then the nearest. */
function indexInSource(source: readonly string[], lines: readonly string[], wanted: number): number | undefined {
  const candidates = source.flatMap((line, index) => {
    if (!canProduce(line, lines[wanted])) return []
    const fits = NEIGHBOURS.filter((step) => canProduce(source[index + step], lines[wanted + step])).length
    return [{ index, fits, distance: Math.abs(index - wanted) }]
  })
  return candidates.sort((one, other) => other.fits - one.fits || one.distance - other.distance)[0]?.index
}

/** A variable in a quoted name or address does not affect the syntax around it. */
const QUOTED_WORD = /"[\w${}./:@-]+"/g

export interface PlaceInValue {
  /** That of the field, if the line has none of its own, as in base64. */
  readonly place: Place
  /** The variables, such as `${PORT}`, that were substituted in this line. */
  readonly variables: readonly string[]
}

export function placeInValue(tree: FileTree | undefined, field: StringField, position: Position): PlaceInValue {
  const ofField = field.manifest.placeOf(field.path)
  if (!tree) return { place: ofField, variables: [] }
  const source = sourceOfValue(tree.outsideShardInputs ?? tree, ofField, field)
  const lines = field.text.split('\n')
  const line = lines[position.line - 1] ?? ''
  const index = indexInSource(source.lines, lines, position.line - 1)
  const written = index === undefined ? source.lines.join('\n') : source.lines[index]!
  const variables = Array.from(written.replace(QUOTED_WORD, '').matchAll(/\$\{(\w+)/g))
    .filter(([reference]) => !field.text.includes(reference))
    .map(([, name]) => name!)
  if (index === undefined) return { place: ofField, variables }
  const columnInText = written.trim() === line.trim() ? Math.max(position.column - indentOf(line), 1) : 1
  const place = { file: source.file, line: source.firstLine + index, column: indentOf(written) + columnInText }
  return { place, variables }
}
