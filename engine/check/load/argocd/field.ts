/**
 * Reads values from Argo CD objects while keeping track of their place (file, line and column) for error messages. The objects have not
 * been validated, so any field may have any type.
 */

import { lazy, memoizeByText } from '../../../std/cache.ts'
import { isList, isMap, type JsonValue, jsonAtPath } from '../../../std/json-value.ts'
import { explainYaml } from '../../../std/yaml/explain.ts'
import { locate } from '../../../std/yaml/locate.ts'
import { parseYaml } from '../../../std/yaml.ts'
import { invalidYamlRule } from '../../findings/manifests/invalid-yaml.ts'
import { createFinding } from '../../findings/rule.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import type { Finding, FindingLocation, Place } from '../../model/findings/finding.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { pathStepsOf, placeInText, startOf } from '../files/positions.ts'
import { syntaxTreesOf } from '../files/syntax-trees.ts'
import { fileText } from '../files/text.ts'

/** A value, which is undefined if the field is missing or null, with the places of its parts. */
export interface LocatedField {
  readonly value: JsonValue | undefined
  /** The place of a path below this field. */
  readonly placeOf: (path: readonly string[]) => Place
}

export const locatedManifest = ({ object, placeOf }: Manifest): LocatedField => ({ value: object, placeOf })

/** The field at a path below another one. */
export const locatedAt = ({ value, placeOf }: LocatedField, ...path: readonly string[]): LocatedField => ({
  value: jsonAtPath(value, ...path) ?? undefined,
  placeOf: (rest) => placeOf([...path, ...rest]),
})

export const fieldPlace = ({ placeOf }: LocatedField, ...path: readonly string[]): Place => placeOf(path)

/** The location of a finding about the field. It names no object, because the messages of Argo CD's rules start with the title. */
export const locationOfField = ({ placeOf }: LocatedField, ...path: readonly string[]): FindingLocation => ({
  place: placeOf(path),
})

/** A string, a number or a boolean, as text. Anything else is empty, which Argo CD treats as not set. */
export function textOrEmptyAt(field: LocatedField, ...path: readonly string[]): string {
  const { value } = locatedAt(field, ...path)
  return value === undefined || typeof value === 'object' ? '' : String(value)
}

/** Whether the text has a placeholder, a variable, a template or a SOPS value, and so differs in the cluster. */
export const isUnresolved = (text: string): boolean => /[<$]|\{\{|ENC\[/.test(text)

export const isTrueAt = (field: LocatedField, ...path: readonly string[]): boolean =>
  locatedAt(field, ...path).value === true

/** The items of a list, each with its place. Empty if the field is not a list. */
export function locatedItemsAt(field: LocatedField, ...path: readonly string[]): readonly LocatedField[] {
  const list = locatedAt(field, ...path)
  return isList(list.value) ? list.value.map((_, index) => locatedAt(list, String(index))) : []
}

/** The items of a list, as text. */
export const textItemsAt = (field: LocatedField, ...path: readonly string[]): readonly string[] =>
  locatedItemsAt(field, ...path).map((item) => textOrEmptyAt(item))

/** The entries of a map, such as labels, with each value as text. */
export function textsByKey(field: LocatedField, ...path: readonly string[]): Readonly<Record<string, string>> {
  const map = locatedAt(field, ...path)
  return Object.fromEntries(Object.keys(isMap(map.value) ? map.value : {}).map((key) => [key, textOrEmptyAt(map, key)]))
}

/** Tells the result of a read from the finding that explains why it failed. */
export const isFinding = (result: unknown): result is Finding =>
  typeof result === 'object' && result !== null && 'severity' in result

/** Many Applications read the same values file, and each search for a place reads the inline values again. */
export const parseSharedYaml = memoizeByText((text) => parseYaml(text, { allowsRepeated: true }))

/** The first document of a YAML or JSON file. */
export function locatedFile(files: FileTree, file: string): LocatedField | Finding {
  const text = fileText(files, file)
  const parsed = parseSharedYaml(text)
  if (!parsed.ok) {
    const { line, mistake } = explainYaml(text, parsed.problem)
    const parserError = parsed.problem.message
    return createFinding(
      invalidYamlRule,
      { place: startOf(file, line) },
      { type: 'syntax-error', parserError, mistake },
    )
  }
  const placeOf = (path: readonly string[]): Place => {
    const root = syntaxTreesOf(text)[0]?.root
    const { line, column } = root ? locate(root, path) : startOf(file)
    return { file, line, column }
  }
  return { value: parsed.value ?? undefined, placeOf }
}

const linesOfText = memoizeByText((text): readonly string[] => text.split(/\r?\n/))

/** The lines of the literal block (`key: |`) that starts at a place. */
function blockAt(files: FileTree, { file, line, column }: Place): readonly string[] {
  const lines = linesOfText(fileText(files, file, 'scan'))
  const head = lines[line - 1] ?? ''
  // `values: |`, with an optional anchor, indicators such as `|-`, and a comment.
  const startsLiteralBlock = /:\s+(&\S+\s+)?\|[-+\d]*\s*(#.*)?$/.test(head)
  if (!startsLiteralBlock) return []
  const rest = lines.slice(line)
  // An empty line, or a template action such as `{{- end }}`, does not end the block, whatever its indentation.
  const end = rest.findIndex((blockLine) => !/^\s*(\{\{|$)/.test(blockLine) && blockLine.search(/\S/) < column)
  return end < 0 ? rest : rest.slice(0, end)
}

/** The YAML document in a string, such as `values: |`. `text` replaces the string if that is a template. */
export function locatedYamlString(
  files: FileTree,
  field: LocatedField,
  text = textOrEmptyAt(field),
): LocatedField | Finding {
  const parsed = parseSharedYaml(text)
  if (!parsed.ok) {
    const start = fieldPlace(field)
    const isLiteral = blockAt(files, start).length >= text.trimEnd().split('\n').length
    const { line, mistake } = explainYaml(text, parsed.problem)
    const place = isLiteral ? startOf(start.file, start.line + line) : start
    return createFinding(
      invalidYamlRule,
      { place },
      { type: 'syntax-error-in-string', parserError: parsed.problem.message, mistake },
    )
  }
  const ownPlace = lazy(() => fieldPlace(field))
  const placeOf = (path: readonly string[]): Place => {
    const start = field.placeOf(path)
    const block = blockAt(files, start)
    if (block.length === 0 || start.line !== ownPlace().line) return start
    // The block is no manifest, so there is no object (`{}`) whose kind and name would select one of its documents.
    const inner = placeInText(start.file, block.join('\n'), {}, pathStepsOf(parsed.value, path))
    return { ...inner, line: start.line + inner.line }
  }
  return { value: parsed.value ?? undefined, placeOf }
}
