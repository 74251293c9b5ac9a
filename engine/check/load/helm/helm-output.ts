/** Finds the mistakes in rendered YAML that Helm accepts: duplicate keys, and a `---` that is glued to other text. */
import type { Files } from '../../../helm/chart/chart.ts'
import { groupBy } from '../../../std/group-by.ts'
import { decodeDocument } from '../../../std/yaml/decode.ts'
import type { YamlNode } from '../../../std/yaml/node.ts'
import { parseSyntax } from '../../../std/yaml.ts'
import { gluedSeparatorRule } from '../../findings/helm/glued-separator.ts'
import { type DuplicateKeyCause, duplicateKeyRule } from '../../findings/manifests/duplicate-key.ts'
import { createFinding } from '../../findings/rule.ts'
import { isRemotePath } from '../../model/files/remote-source.ts'
import type { Finding, Place } from '../../model/findings/finding.ts'
import { type FieldPath, pathText, titleOf } from '../../model/objects/identity.ts'
import { fileAt } from '../charts/helm-findings.ts'
import { lazyManifest } from '../files/positions.ts'
import type { RenderedDocument } from './rendered-documents.ts'
import { type ChartOutput, offsetIn, placeInTemplate, startOfDocument } from './template-lines.ts'

/** `{{- end -}}` before `---` removes the line break between them. */
const TRIMS_BEFORE = /(?:-\}\}\s*|\}\})---/

const placeInDocument = (output: ChartOutput, document: RenderedDocument, offset: number): Place =>
  placeInTemplate(output, document.path, startOfDocument(output, document) + offset)

/** Reports a line such as `---apiVersion: v1`. Helm splits documents there, and YAML parsers do not. */
function gluedToNext(output: ChartOutput, path: string, text: string): readonly Finding[] {
  const match = /^---[ \t]*[^\s#].*/m.exec(text)
  if (!match) return []
  const file = fileAt(output.source, output.chart, path)?.source
  const isEditable = file !== undefined && !isRemotePath(file)
  const place = placeInTemplate(output, path, match.index)
  return [createFinding(gluedSeparatorRule, { place }, { type: 'glued-to-next', line: match[0], isEditable })]
}

/** Reports a line such as `port: 80---`. */
const gluedToPrevious = (place: Place, type: 'merges-objects' | 'extends-last-value'): Finding =>
  createFinding(gluedSeparatorRule, { place }, { type })

interface KeyAtPath {
  readonly key: YamlNode
  readonly path: FieldPath
  readonly losesNothing?: boolean
}

/** The paths of some keys in a syntax tree. */
function pathsOfKeys(node: YamlNode, keys: ReadonlySet<YamlNode>, path: FieldPath): readonly KeyAtPath[] {
  if (node.kind === 'sequence') return node.children.flatMap((item, at) => pathsOfKeys(item, keys, [...path, at]))
  if (node.kind !== 'mapping') return []
  // The children of a mapping are its keys and values in turn.
  return node.children.flatMap((child, at) => {
    const inner = [...path, node.children[at - (at % 2)]!.text]
    if (at % 2 === 1) return pathsOfKeys(child, keys, inner)
    return keys.has(child) ? [{ key: child, path: inner }] : []
  })
}

function duplicatesIn(text: string): readonly KeyAtPath[] {
  const root = parseSyntax(text)[0]?.root
  if (!root) return []
  const byKey = new Map(decodeDocument(root).duplicates.map((duplicate) => [duplicate.key, duplicate]))
  return pathsOfKeys(root, new Set(byKey.keys()), []).map((found) => ({
    ...found,
    losesNothing: byKey.get(found.key)!.losesNothing,
  }))
}

/** The most duplicate keys that are reported for one document. */
const MAX_DUPLICATES = 20

function duplicateFindings(output: ChartOutput, document: RenderedDocument): readonly Finding[] {
  const { text, manifests } = document
  const byPath = groupBy(duplicatesIn(text), ({ path }) => pathText(path))
  const finding = ({ key }: KeyAtPath, cause: DuplicateKeyCause): Finding => {
    const place = placeInDocument(output, document, offsetIn(text, key))
    const title = titleOf(lazyManifest(manifests.length === 1 ? manifests[0]!.object : {}, () => place))
    return createFinding(duplicateKeyRule, { place, object: title }, cause)
  }
  // A document with two `metadata` and two `kind` keys is two objects without a separator between them.
  const secondKind = byPath.get('kind')?.[0]
  if (secondKind && byPath.has('metadata')) {
    const glued = text.search(/(?<=\S)--- *$/m)
    if (glued >= 0) return [gluedToPrevious(placeInDocument(output, document, glued), 'merges-objects')]
    return [finding(secondKind, { type: 'missing-separator', key: 'kind' })]
  }
  return [...byPath.values()].slice(0, MAX_DUPLICATES).map((repeats) => {
    const [repeat] = repeats
    const { path } = repeat!
    return finding(repeat!, {
      type: 'in-rendered-object',
      key: String(path.at(-1)),
      parent: pathText(path.slice(0, -1)),
      losesNothing: repeats.every(({ losesNothing }) => losesNothing),
    })
  })
}

function documentFindings(output: ChartOutput, document: RenderedDocument): readonly Finding[] {
  const found = document.hasDuplicateKeys ? duplicateFindings(output, document) : []
  const text = document.text.trimEnd()
  // `port: 80---`. Only the end of the text is searched, here and for a comment below, because a document may be large.
  const endsGlued = /[^\s-]---$/.test(text.slice(-4))
  if (!endsGlued || found.some(({ rule }) => rule === 'glued-separator')) return found
  // A value or a comment may end with dashes on purpose, so the template must show the mistake too.
  const template = fileAt(output.source, output.chart, document.path)?.text ?? ''
  if (!TRIMS_BEFORE.test(template) || /#.*$/.test(text.slice(-200))) return found
  return [...found, gluedToPrevious(placeInDocument(output, document, text.lastIndexOf('---')), 'extends-last-value')]
}

/** The findings for one render of a chart. `files` holds the output of each template. */
export const outputFindings = (
  output: ChartOutput,
  documents: readonly RenderedDocument[],
  files: Files,
): readonly Finding[] => [
  ...documents.flatMap((document) => documentFindings(output, document)),
  ...Object.entries(files).flatMap(([path, text]) => gluedToNext(output, path, text)),
]
