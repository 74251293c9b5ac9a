/**
 * Maps a field of a rendered object to the line to edit: the value that it came from, or else its template.
 *
 * A field has its `steps`, which are its path in the object, and may have a `word`, which is the scalar within it that a finding is about.
 * A `LocatedValue` is a Helm value with its `layer`, the values file or GitOps object that sets it.
 *
 * A finding in a subchart that is an archive points at the dependency in Chart.yaml. Helm's own message about invalid
 * YAML names a line of the rendered document, which can differ from the line of the finding.
 */
import { memoizeWithDependency } from '../../../std/cache.ts'
import { isList, isMap, jsonEquals } from '../../../std/json-value.ts'
import type { Place } from '../../model/findings/finding.ts'
import { KEY_OF_FIELD, type Manifest, PRINTER_OF_FIELD } from '../../model/objects/manifest.ts'
import { fileAt, subchartsIn } from '../charts/helm-findings.ts'
import {
  type LocatedValue,
  placeInGivenItem,
  placeOfNearestSource,
  placeOfSource,
  type RenderedField,
  valuesNamedIn,
} from '../charts/value-positions.ts'
import { follow, lazyManifest, pathStepsOf, startOf } from '../files/positions.ts'
import type { RenderedDocument } from './rendered-documents.ts'
import {
  type ChartOutput,
  lineThatWrote,
  offsetIn,
  placeInArchivedTemplate,
  placeInTemplate,
  startOfDocument,
  type TemplateLine,
} from './template-lines.ts'

/** The values that the templates of a subchart can see, with paths as those templates write them. */
function visibleTo(values: readonly LocatedValue[], subcharts: readonly string[]): readonly LocatedValue[] {
  if (subcharts.length === 0) return values
  return values.flatMap((given) => {
    if (given.path[0] === 'global') return [given]
    if (given.path.length <= subcharts.length || subcharts.some((name, index) => given.path[index] !== name)) return []
    const placeOf = (path: readonly string[]): Place => given.layer.placeOf([...subcharts, ...path])
    return [{ ...given, path: given.path.slice(subcharts.length), layer: { ...given.layer, placeOf } }]
  })
}

const withoutChartDefaults = memoizeWithDependency((values: readonly LocatedValue[], chart: ChartOutput['chart']) =>
  values.filter(({ layer }) => layer.values !== chart.values),
)

/** The value that the line of a template fills in for the field. */
function placeOfValueBehindLine(
  values: readonly LocatedValue[],
  field: RenderedField,
  { text, nextText, isLiteral }: TemplateLine,
): Place | undefined {
  const named = valuesNamedIn(text)
  const within = named.length > 0 ? named : undefined
  if (!isLiteral) return placeOfSource(values, field, within)
  const { value } = follow(field.object, field.steps)
  const isBlock = (isMap(value) || isList(value)) && !field.word
  // The template writes this list item itself, so a finding about the whole item stays at its dash.
  const isWholeListItem = isBlock && typeof field.steps.at(-1) !== 'string'
  if (isWholeListItem) return undefined
  // A line without an action is the template's own text, and so is the line to edit.
  const isFilledIn = text.includes('{{') || (/:\s*$/.test(text) && /^\s*\{\{/.test(nextText))
  return isFilledIn ? placeOfSource(values, field, within) : undefined
}

/** The API server rejects `requests` as a whole. If the release sets exactly one of its entries, that is the line to edit. */
function placeOfQuantity(values: readonly LocatedValue[], field: RenderedField): Place | undefined {
  const { value } = follow(field.object, field.steps)
  if (!/^(requests|limits)$/.test(String(field.steps.at(-1))) || !isMap(value) || field.word) return undefined
  const isSetAsWhole = values.some((given) => jsonEquals(given.value, value))
  if (isSetAsWhole) return undefined
  const places = Object.keys(value).flatMap(
    (key) => placeOfSource(values, { ...field, steps: [...field.steps, key] }) ?? [],
  )
  return places.length === 1 ? places[0] : undefined
}

/** The offset of a field in its document. A word that is only a part of a scalar is looked for in the lines of the field. */
function offsetOfField(text: string, parsed: Manifest, { object, steps, word }: RenderedField): number {
  const { path } = follow(object, steps)
  const key = parsed.placeOf(path)
  const start = offsetIn(text, key)
  if (!word) return start
  const exact = offsetIn(text, parsed.placeOf(path, word))
  const part = text.indexOf(word, start)
  if (exact !== start || part < 0) return exact
  const lines = text
    .slice(start, part + 1)
    .split('\n')
    .slice(1)
  const leavesField = (line: string): boolean => !/^\s*(#|$)/.test(line) && /^[\s-]*/.exec(line)![0].length < key.column
  return lines.length === 0 || lines.some(leavesField) ? start : part
}

/** @param offset Returns the offset of the field in the output of the template. */
function placeOfRenderedField(
  output: ChartOutput,
  helmPath: string,
  field: RenderedField,
  offset: () => number,
): Place {
  const { source, chart } = output
  const file = fileAt(source, chart, helmPath)
  // The file of an object identifies it, so that is never a file of named templates, which many objects share.
  if (file?.source && field.steps.length === 0) return placeInTemplate(output, helmPath, offset())
  const values = visibleTo(source.locatedValues(), subchartsIn(helmPath))
  const ofRelease = withoutChartDefaults(values, chart)
  const given = placeOfQuantity(ofRelease, field) ?? (field.word ? undefined : placeInGivenItem(ofRelease, field))
  if (given) return given
  // A template without a `source` is in an archive or a download, and cannot be edited.
  if (!file?.source)
    return (
      placeOfNearestSource(values, field) ??
      placeInArchivedTemplate(output, helmPath, field.steps.length > 0 ? offset() : undefined)
    )
  const line = lineThatWrote(output, helmPath, offset())
  return line ? (placeOfValueBehindLine(values, field, line) ?? line.place) : startOf(file.source)
}

/** One action prints the key, and another the value: `{{ $key }}: {{ $value }}`. */
const PRINTED_ENTRY = /\}\}[^\s{]*\s*:\s+\{\{/

/**
 * The line of an editable template that has the key of a field as its own text. No value can then correct that key. For
 * `PRINTER_OF_FIELD`, a line that prints the value by itself counts too: after a printed key, or as an item of a list that the template
 * writes, as in `- {{ .Values.port }}`.
 */
function placeOfKeyOrPrinter(
  output: ChartOutput,
  helmPath: string,
  { steps }: RenderedField,
  offset: () => number,
  word: string,
): Place | undefined {
  if (!fileAt(output.source, output.chart, helmPath)?.source) return undefined
  const line = lineThatWrote(output, helmPath, offset())
  if (!line || line.isLiteral) return line?.place
  if (word !== PRINTER_OF_FIELD) return undefined
  const printsValueAlone =
    typeof steps.at(-1) === 'string'
      ? PRINTED_ENTRY.test(line.text)
      : lineThatWrote(output, helmPath, offset() - 1)?.isLiteral
  return printsValueAlone ? line.place : undefined
}

export function renderedManifests(output: ChartOutput, document: RenderedDocument): readonly Manifest[] {
  return document.manifests.map((parsed) =>
    lazyManifest(parsed.object, (path, word) => {
      const asksForLine = word === KEY_OF_FIELD || word === PRINTER_OF_FIELD
      const field = {
        object: parsed.object,
        steps: pathStepsOf(parsed.object, path),
        word: asksForLine ? undefined : word,
      }
      const offset = (): number => startOfDocument(output, document) + offsetOfField(document.text, parsed, field)
      const inTemplate = asksForLine ? placeOfKeyOrPrinter(output, document.path, field, offset, word) : undefined
      return inTemplate ?? placeOfRenderedField(output, document.path, field, offset)
    }),
  )
}
