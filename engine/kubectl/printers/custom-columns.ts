/**
 * The custom-columns printer: `-o custom-columns=NAME:.metadata.name,…`.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/cmd/get/customcolumn.go
 */

import {
  findResults,
  isJsonPathError,
  type JsonPath,
  type JsonPathError,
  parseJsonPath,
  relaxedJsonPath,
} from '../../lang/jsonpath/jsonpath.ts'
import { goValue } from '../../std/go-value.ts'
import type { JsonObject } from '../../std/json-value.ts'
import { isKubectlError, type KubectlError, kubectlError } from '../errors.ts'

export interface CustomColumn {
  readonly header: string
  /** A parse error is reported only when the first object is printed. */
  readonly path: JsonPath | JsonPathError
}

function pathFor(spec: string): CustomColumn['path'] | KubectlError {
  const relaxed = relaxedJsonPath(spec)
  if (isJsonPathError(relaxed)) return kubectlError(relaxed.problem)
  return parseJsonPath(relaxed)
}

/** Parses a column specification from the command line. */
export function parseColumns(spec: string): readonly CustomColumn[] | KubectlError {
  if (spec === '') return kubectlError('custom-columns format specified but no custom columns given')
  const columns: CustomColumn[] = []
  for (const part of spec.split(',')) {
    const colon = part.indexOf(':')
    if (colon < 0) return kubectlError(`unexpected custom-columns spec: ${part}, expected <header>:<json-path-expr>`)
    const path = pathFor(part.slice(colon + 1))
    if (isKubectlError(path)) return path
    columns.push({ header: part.slice(0, colon), path })
  }
  return columns
}

/** Parses a column file: headers on the first line, paths on the second. */
export function parseColumnFile(text: string): readonly CustomColumn[] | KubectlError {
  const [headers, paths] = text
    .split('\n')
    .filter((line) => line.trim() !== '')
    .map((line) => line.trim().split(/\s+/))
  if (!headers)
    return kubectlError(
      'invalid template, missing header line. Expected format is one line of space separated headers, one line of space separated column specs.',
    )
  if (!paths)
    return kubectlError(
      'invalid template, missing spec line. Expected format is one line of space separated headers, one line of space separated column specs.',
    )
  if (headers.length !== paths.length)
    return kubectlError(`number of headers (${headers.length}) and field specifications (${paths.length}) don't match`)
  const columns: CustomColumn[] = []
  for (const [index, header] of headers.entries()) {
    const path = pathFor(paths[index]!)
    if (isKubectlError(path)) return path
    columns.push({ header, path })
  }
  return columns
}

/** Evaluates the columns for one object. */
export function customCells(columns: readonly CustomColumn[], object: JsonObject): readonly string[] | KubectlError {
  const cells: string[] = []
  for (const { path } of columns) {
    if (isJsonPathError(path)) return kubectlError(path.problem)
    const found = findResults(path, object, { allowMissingKeys: true })
    if (isJsonPathError(found)) return kubectlError(found.problem)
    const values = found.flat()
    cells.push(values.length === 0 ? '<none>' : values.map(goValue).join(','))
  }
  return cells
}
