/** Finds no-break and other Unicode spaces where YAML needs an ordinary one. Text that is copied from a web page often has them. */

import { isList, isMap, type JsonValue } from '../../../std/json-value.ts'
import { BEFORE_UNUSUAL_SPACE } from '../../../std/yaml/explain.ts'
import { invalidYamlRule } from '../../findings/manifests/invalid-yaml.ts'
import { createFinding } from '../../findings/rule.ts'
import type { ParsedManifests } from './read-manifests.ts'

const SPACE = /[\u00a0\u2000-\u200a\u202f\u3000]/g

/** Each try parses the whole file again. */
const MAX_SUSPECTS_TRIED = 10

/** The keys and lists of a value, without its scalars. */
function structureOf(value: JsonValue): unknown {
  if (isList(value)) return value.map(structureOf)
  return isMap(value) ? Object.entries(value).map(([key, item]) => [key, structureOf(item)]) : 0
}

/** Equal for two readings of a file that have the same structure and as many findings. */
const outlineOf = ({ manifests, findings }: ParsedManifests): string =>
  JSON.stringify([manifests.map(({ object }) => structureOf(object)), findings.length])

/** Reads a file. If such spaces change its structure, they are the only error, and the file is read as if they were ordinary. */
export function readWithOrdinarySpaces(
  text: string,
  file: string,
  read: (text: string) => ParsedManifests,
): ParsedManifests {
  const original = read(text)
  if (text.search(SPACE) < 0) return original
  const lines = text.split('\n')
  const suspects = lines.flatMap((line, index) => (BEFORE_UNUSUAL_SPACE.test(line) ? index : []))
  const repair = (from: number): ParsedManifests =>
    read(
      lines
        .map((line, index) => (index >= from && BEFORE_UNUSUAL_SPACE.test(line) ? line.replace(SPACE, ' ') : line))
        .join('\n'),
    )
  if (suspects.length === 0) return original
  const repaired = repair(0)
  if (outlineOf(repaired) === outlineOf(original)) return original
  // Earlier suspects may be harmless text in a block scalar. The culprit is the first one that must be repaired.
  const index =
    suspects.slice(0, MAX_SUSPECTS_TRIED).find((suspect) => outlineOf(repair(suspect + 1)) !== outlineOf(repaired)) ??
    suspects[0]!
  const column = BEFORE_UNUSUAL_SPACE.exec(lines[index]!)![0].length
  const place = { file, line: index + 1, column: column + 1 }
  const finding = createFinding(
    invalidYamlRule,
    { place },
    { type: 'unusual-space', codePoint: lines[index]!.charCodeAt(column) },
  )
  return { manifests: repaired.manifests, findings: [finding, ...repaired.findings] }
}
