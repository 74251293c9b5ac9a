/**
 * Reads the objects in a YAML or JSON file as kubectl does, and finds the line of any of their fields. Syntax trees are not kept: a
 * document is parsed again when the place of one of its fields is needed.
 */

import { optimizationsEnabled } from '../../../std/cache.ts'
import { isList, isMap, type JsonObject, type JsonValue } from '../../../std/json-value.ts'
import { type AliasUse, type DuplicateKey, decodeDocument, newAliasUse } from '../../../std/yaml/decode.ts'
import { explainYaml } from '../../../std/yaml/explain.ts'
import { locate } from '../../../std/yaml/locate.ts'
import type { YamlNode } from '../../../std/yaml/node.ts'
import { catchProblem, type Position } from '../../../std/yaml/problem.ts'
import { readSimpleDocument } from '../../../std/yaml/simple-document.ts'
import { parseSyntax, splitYaml, YAML_LIMIT, type YamlPart, type YamlProblem } from '../../../std/yaml.ts'
import { duplicateKeyRule } from '../../findings/manifests/duplicate-key.ts'
import { ignoredContentRule } from '../../findings/manifests/ignored-content.ts'
import { invalidYamlRule } from '../../findings/manifests/invalid-yaml.ts'
import { notAnObjectRule } from '../../findings/manifests/not-an-object.ts'
import { createFinding } from '../../findings/rule.ts'
import type { Finding, Place } from '../../model/findings/finding.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { syntaxTreesOf } from './syntax-trees.ts'
import { taggedCondition } from './tagged-condition.ts'

export interface ParsedManifests {
  readonly manifests: readonly Manifest[]
  readonly findings: readonly Finding[]
}

/** One YAML document, or one value of a JSON stream. */
interface Document {
  readonly placeAt: (position: Position) => Place
  readonly start: Place
  readonly root: () => YamlNode
}

const combine = (results: readonly ParsedManifests[]): ParsedManifests => ({
  manifests: results.flatMap(({ manifests }) => manifests),
  findings: results.flatMap(({ findings }) => findings),
})

const onlyFindings = (...findings: readonly Finding[]): ParsedManifests => ({ manifests: [], findings })

const placeInPart = (part: YamlPart, file: string, { line, column }: Position): Place => ({
  file,
  line: part.firstLine + line - 1,
  column,
})

/** A part is the text between two `---` lines. It has several documents if it is a stream of JSON values. */
function lazyDocuments(part: YamlPart, file: string): (index: number, start: Place) => Document {
  return (index, start) => ({
    start,
    placeAt: (position) => placeInPart(part, file, position),
    root: () => syntaxTreesOf(part.text)[index]!.root!,
  })
}

const placeOfPath = (document: Document, path: readonly string[], word?: string): Place =>
  path.length === 0 && !word ? document.start : document.placeAt(locate(document.root(), path, word))

function yamlTypeName(value: JsonValue): string {
  if (isList(value)) return 'list'
  return typeof value === 'bigint' ? 'number' : typeof value
}

const notAnObject = (value: JsonValue, place: Place): Finding =>
  createFinding(notAnObjectRule, { place }, { type: 'not-a-mapping', found: yamlTypeName(value) })

/** The items of a typed list such as PodList may omit their apiVersion and kind. */
const withTypeOf = ({ apiVersion, kind }: JsonObject, item: JsonValue): JsonValue =>
  isMap(item) && kind !== 'List' && apiVersion !== undefined && !('kind' in item || 'apiVersion' in item)
    ? { apiVersion, kind: String(kind).replace(/List$/, ''), ...item }
    : item

/** The items of a List, or undefined for any other object. A custom resource such as AccessList has no `items`. */
function listItems(object: JsonObject): readonly JsonValue[] | undefined {
  const { kind, items } = object
  if (typeof kind !== 'string' || !kind.endsWith('List')) return undefined
  if (isList(items)) return items.map((item) => withTypeOf(object, item))
  return items === null || (items === undefined && kind === 'List') ? [] : undefined
}

const readItems = (items: readonly JsonValue[], document: Document, path: readonly string[]): ParsedManifests =>
  combine(items.map((item, index) => readObject(item, document, [...path, String(index)])))

function readObject(value: JsonValue, document: Document, path: readonly string[]): ParsedManifests {
  if (value === null) return onlyFindings()
  if (!isMap(value)) return onlyFindings(notAnObject(value, placeOfPath(document, path)))
  const items = listItems(value)
  if (items) return readItems(items, document, [...path, 'items'])
  const placeOf: Manifest['placeOf'] = (field, word) => placeOfPath(document, [...path, ...field], word)
  return { manifests: [{ object: value, place: placeOf([]), placeOf }], findings: [] }
}

const hasTypeMeta = (value: JsonValue): boolean => isMap(value) && ('kind' in value || 'apiVersion' in value)

/** A .json file without `kind` and `apiVersion`, such as package.json, is reported as unrelated instead of as an invalid manifest. */
function readTopLevelValue(value: JsonValue, document: Document, { isJsonArray = false } = {}): ParsedManifests {
  if (isJsonArray && isList(value) && value.some(hasTypeMeta)) return readItems(value, document, [])
  if (!document.start.file.endsWith('.json') || value === null || hasTypeMeta(value))
    return readObject(value, document, [])
  return onlyFindings(createFinding(notAnObjectRule, { place: document.start }, { type: 'unrelated-json' }))
}

/** kubectl converts YAML to JSON before the API server validates it, so even `--validate=strict` accepts a duplicate key. */
const duplicateKey = ({ name, key, earlierKey, losesNothing }: DuplicateKey, { placeAt }: Document): Finding =>
  createFinding(
    duplicateKeyRule,
    { place: placeAt(key) },
    { type: 'in-file', key: name, earlierLine: placeAt(earlierKey).line, losesNothing },
  )

const ignoredContent = (place: Place): Finding =>
  createFinding(ignoredContentRule, { place }, { type: 'after-end-of-document' })

function invalidYaml(problem: YamlProblem, part: YamlPart, file: string): Finding {
  const { mistake, ...position } = explainYaml(part.text, problem)
  const place = placeInPart(part, file, position)
  return createFinding(invalidYamlRule, { place }, { type: 'syntax-error', parserError: problem.message, mistake })
}

const unquotedNegation = (place: Place): Finding =>
  createFinding(invalidYamlRule, { place }, { type: 'unquoted-negation' })

function readDocuments(part: YamlPart, file: string, aliases: AliasUse): ParsedManifests {
  const documentAt = lazyDocuments(part, file)
  // Fast path: most manifests use so little of YAML that they need no syntax tree.
  const simple = optimizationsEnabled() && part.text.length <= YAML_LIMIT ? readSimpleDocument(part.text) : undefined
  if (simple)
    return readTopLevelValue(simple.value, documentAt(0, placeInPart(part, file, { line: simple.line, column: 1 })))
  // A top-level list of manifests is accepted only in JSON syntax, which starts with `[{"`.
  const isJsonArray = /^\s*\[\s*\{\s*"/.test(part.text)
  const results = parseSyntax(part.text).map(({ root, ignoredFrom }, index) => {
    if (!root) return onlyFindings()
    const document = documentAt(index, placeInPart(part, file, root))
    const { value, duplicates } = decodeDocument(root, /* keepsWords */ false, aliases)
    const warnings = duplicates.map((duplicate) => duplicateKey(duplicate, document))
    if (ignoredFrom) warnings.push(ignoredContent(document.placeAt(ignoredFrom)))
    return combine([readTopLevelValue(value, document, { isJsonArray }), { manifests: [], findings: warnings }])
  })
  return combine(results)
}

function readPart(part: YamlPart, file: string, aliases: AliasUse): ParsedManifests {
  if (part.onSeparatorLine !== undefined) {
    const message = `invalid Yaml document separator: ${part.onSeparatorLine}`
    return onlyFindings(invalidYaml({ line: 1, message, fullMessage: message }, part, file))
  }
  // In a Check, YAML would read the `!` of an unquoted condition such as `always: !reaches(…)` as a tag, and lose the negation.
  const tag = taggedCondition(part.text)
  if (tag) return onlyFindings(unquotedNegation(placeInPart(part, file, tag)))
  const read = catchProblem(() => readDocuments(part, file, aliases))
  return 'problem' in read ? onlyFindings(invalidYaml(read.problem, part, file)) : read
}

/** Reads YAML documents, concatenated JSON objects or a JSON array of objects. Lists are replaced by their items. */
export function readManifests(text: string, file: string): ParsedManifests {
  // Counts what YAML aliases expand to, so that the limit on it applies to the whole file.
  const aliases = newAliasUse()
  return combine(splitYaml(text).map((part) => readPart(part, file, aliases)))
}
