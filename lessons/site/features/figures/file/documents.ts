/** Parses the documents of a figure's file. Its manifests are read as kubectl reads them, so `0644` is an octal number. */
import { type Document, isNode, parseAllDocuments } from 'yaml'
import { type JsonValue, jsonAtPath } from '#engine/std/json-value.ts'
import { newAliasUse } from '#engine/std/yaml/decode.ts'
import { parseYaml } from '#engine/std/yaml.ts'

/** The line of a field in the file, or of the nearest written field above it. */
export type LineFinder = (path: readonly (string | number)[]) => number

export interface FigureManifest {
  readonly object: JsonValue
  readonly lineOf: LineFinder
}

export interface FigureDocuments {
  readonly definition: unknown
  readonly lineOf: LineFinder
  readonly manifests: readonly FigureManifest[]
}

function lineIn(text: string, document: Document.Parsed | undefined, path: Parameters<LineFinder>[0]): number {
  const node = document?.getIn(path, true)
  if (isNode(node)) return text.slice(0, node.range?.[0]).split('\n').length
  return path.length > 0 ? lineIn(text, document, path.slice(0, -1)) : 1
}

const isNamedObject = (value: JsonValue): boolean =>
  typeof jsonAtPath(value, 'kind') === 'string' && typeof jsonAtPath(value, 'metadata', 'name') === 'string'

function parseManifests(text: string, documents: readonly Document.Parsed[]): readonly FigureManifest[] | string {
  const aliases = newAliasUse()
  const manifests: FigureManifest[] = []
  for (const [index, document] of documents.entries()) {
    const { range } = document
    const parsed = parseYaml(text.slice(range[0], range[2]), { aliases })
    if (!parsed.ok) return `manifest ${index + 1}: ${parsed.problem.message}`
    if (parsed.value === null) continue
    if (!isNamedObject(parsed.value)) return `manifest ${index + 1}: set "kind" and "metadata.name".`
    manifests.push({ object: parsed.value, lineOf: (path) => lineIn(text, document, path) })
  }
  return manifests
}

/** Returns the problem if there is one. */
export function parseFigureDocuments(text: string): FigureDocuments | string {
  const documents = parseAllDocuments(text)
  const [syntaxError] = documents.flatMap(({ errors }) => errors)
  if (syntaxError) return syntaxError.message
  const [first, ...others] = documents
  const manifests = parseManifests(text, others)
  if (typeof manifests === 'string') return manifests
  try {
    // The way through JSON rejects an alias that contains itself.
    const definition = JSON.parse(JSON.stringify(first?.toJS() ?? null))
    return { definition, lineOf: (path) => lineIn(text, first, path), manifests }
  } catch (error) {
    return `the Figure has an invalid alias: ${(error as Error).message}`
  }
}
