/**
 * Maps a position in the output of a chart to the line of the template that wrote it, with the source maps of the render.
 *
 * A source map lists the pieces that a template wrote, each with its `Origin`, a position in a template. Its offsets count the text as it
 * was written, before Helm removed `<no value>`.
 */
import type { Chart } from '../../../helm/chart/chart.ts'
import { splitManifests } from '../../../helm/manifests.ts'
import { type Origin, originsAt, outputOf, type SourceMap } from '../../../lang/go-template/source-map.ts'
import { boundedWeakCache } from '../../../std/cache.ts'
import { groupBy } from '../../../std/group-by.ts'
import { isMap } from '../../../std/json-value.ts'
import type { Position } from '../../../std/yaml/problem.ts'
import { parseYaml } from '../../../std/yaml.ts'
import { isRemotePath } from '../../model/files/remote-source.ts'
import type { Place } from '../../model/findings/finding.ts'
import type { HelmError } from '../../model/findings/helm-error.ts'
import { type ChartOrigin, fileAt, placeOfArchived, placeOfArchivedLine } from '../charts/helm-findings.ts'
import { startOf } from '../files/positions.ts'
import { actionThatBrokeYaml, underindentedKey } from './yaml-cause.ts'

/** One render of a chart. */
export interface ChartOutput {
  readonly source: ChartOrigin
  readonly chart: Chart
  /** By the path under which Helm reports a template. */
  readonly sourceMaps: ReadonlyMap<string, SourceMap>
}

/** A YAML document in the output of a template. */
export interface OutputDocument {
  readonly path: string
  readonly text: string
  /** The number of earlier documents of the template that have the same text. */
  readonly repeats: () => number
}

export interface TemplateLine {
  readonly place: Place
  /** The line has the text itself. Otherwise one of its actions printed it. */
  readonly isLiteral: boolean
  readonly text: string
  readonly nextText: string
}

/** Helm removes this from the output of a template. */
const NO_VALUE = '<no value>'

interface Layout {
  /** The documents by their text, with their offsets in Helm's output. */
  readonly documents: ReadonlyMap<string, readonly { readonly start: number }[]>
  /** The offsets of `NO_VALUE` in what the template wrote. */
  readonly removed: readonly number[]
}

const layouts = boundedWeakCache<SourceMap, Layout>()

function layoutOf(map: SourceMap): Layout {
  const known = layouts.get(map)
  if (known) return known
  const written = outputOf(map)
  const output = written.replaceAll(NO_VALUE, '')
  let end = 0
  const documents = splitManifests(output).map((text) => {
    const start = output.indexOf(text, end)
    end = start + text.length
    return { text, start }
  })
  const removed = [...written.matchAll(/<no value>/g)].map(({ index }) => index)
  const layout = { documents: groupBy(documents, ({ text }) => text), removed }
  layouts.set(map, layout)
  return layout
}

/** Converts an offset in Helm's output to one in the source map, by adding each `NO_VALUE` that was removed before it. */
const writtenOffset = (map: SourceMap, offset: number): number =>
  layoutOf(map).removed.reduce((at, start) => (start <= at ? at + NO_VALUE.length : at), offset)

const originsInOutput = (map: SourceMap, offset: number): readonly Origin[] =>
  originsAt(map, writtenOffset(map, offset))

/** The offset of a position. One that is past the end is that of the last character. */
export function offsetIn(text: string, { line, column }: Position): number {
  const lineStart = text.split('\n', line - 1).reduce((sum, { length }) => sum + length + 1, 0)
  return Math.min(lineStart + column - 1, text.trimEnd().length - 1)
}

/** The offset of a document in the output of its template. It is infinite if the source map ends before. */
export function startOfDocument({ sourceMaps }: ChartOutput, { path, text, repeats }: OutputDocument): number {
  const same = layoutOf(sourceMaps.get(path) ?? []).documents.get(text) ?? []
  return same[same.length > 1 ? repeats() : 0]?.start ?? Number.POSITIVE_INFINITY
}

/** An action is reported at its opening braces, if they are on the same line. */
function positionOf({ source, at, isLiteral }: Origin): Position {
  const lines = source.text.slice(0, at).split('\n')
  const before = lines.at(-1)!
  const column = isLiteral || !before.includes('{{') ? before.length : before.lastIndexOf('{{')
  return { line: lines.length, column: column + 1 }
}

/** The innermost line that wrote a character of a template's output and that the user can edit. It may be in an included file. */
export function lineThatWrote(output: ChartOutput, path: string, offset: number): TemplateLine | undefined {
  for (const origin of originsInOutput(output.sourceMaps.get(path) ?? [], offset).toReversed()) {
    const { name } = origin.source
    const file = fileAt(output.source, output.chart, name)?.source
    if (file === undefined || (name !== path && isRemotePath(file))) continue
    const place = { file, ...positionOf(origin) }
    const [text = '', nextText = ''] = origin.source.text.split('\n', place.line + 1).slice(place.line - 1)
    return { place, isLiteral: origin.isLiteral, text, nextText }
  }
  return undefined
}

function positionInTemplate(map: SourceMap, path: string, offset: number): Position | undefined {
  const origin = originsInOutput(map, offset).findLast(({ source }) => source.name === path)
  return origin && positionOf(origin)
}

/** Like `lineThatWrote`, but it stays in the file that Helm rendered, at the action that includes another. */
export function placeInTemplate({ source, chart, sourceMaps }: ChartOutput, path: string, offset: number): Place {
  const file = fileAt(source, chart, path)?.source
  if (file === undefined) return placeOfArchived(source, path)
  return { ...startOf(file), ...positionInTemplate(sourceMaps.get(path) ?? [], path, offset) }
}

/** The entry of the dependency, with the line of its template that wrote the character at `offset`. */
export function placeInArchivedTemplate(
  { source, chart, sourceMaps }: ChartOutput,
  path: string,
  offset?: number,
): Place {
  const position = offset === undefined ? undefined : positionInTemplate(sourceMaps.get(path) ?? [], path, offset)
  return placeOfArchivedLine(source, chart, path, position?.line)
}

function positionOfYamlCause(map: SourceMap, path: string, offset: number): Position | undefined {
  const written = writtenOffset(map, offset)
  const cause = actionThatBrokeYaml(map, written) ?? underindentedKey(map, written)
  return cause?.source.name === path ? positionOf(cause) : positionInTemplate(map, path, offset)
}

/** The offset at which a document stops being the YAML of an object. */
function offsetOfProblem(text: string): number | undefined {
  const read = parseYaml(text, { allowsRepeated: true })
  if (read.ok) return read.value === null || isMap(read.value) ? undefined : 0
  const { line, column = 1 } = read.problem
  return line === 0 ? 0 : offsetIn(text, { line, column })
}

/** Where the template wrote the invalid YAML that an error is about. Helm itself names a line of one rendered document. */
export function positionOfInvalidYaml(
  sourceMaps: ChartOutput['sourceMaps'] | undefined,
  { isYamlError, position }: HelmError,
): Position | undefined {
  if (!isYamlError || !position || position.line !== undefined) return undefined
  const map = sourceMaps?.get(position.helmPath) ?? []
  for (const [text, [first]] of layoutOf(map).documents) {
    const offset = offsetOfProblem(text)
    if (offset !== undefined) return positionOfYamlCause(map, position.helmPath, first!.start + offset)
  }
  return undefined
}
