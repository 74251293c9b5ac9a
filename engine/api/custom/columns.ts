/**
 * additionalPrinterColumns and selectableFields of custom resources. A missing or mistyped value gives an empty cell.
 *
 * Upstream: staging/src/k8s.io/apiextensions-apiserver/pkg/registry/customresource/tableconvertor
 */

import { findResults, isJsonPathError, type JsonPath, parseJsonPath, printOne } from '../../lang/jsonpath/jsonpath.ts'
import { humanDuration } from '../../std/human-duration.ts'
import { isJsonString, isLargeInteger } from '../../std/int64.ts'
import type { JsonValue } from '../../std/json-value.ts'
import { type Millis, parseUnix } from '../../std/time.ts'
import type { AnyStrategy, Cell, Column } from '../kind.ts'
import type { KubeObject } from '../object.ts'
import type { CustomResourceColumnDefinition } from '../types.generated.ts'

const NAME: Column = { name: 'Name', type: 'string', format: 'name' }

const AGE: CustomResourceColumnDefinition = { name: 'Age', type: 'date', jsonPath: '.metadata.creationTimestamp' }

/** The first value at a path; undefined when there is none. */
export function firstAt(object: KubeObject, path: JsonPath): JsonValue | undefined {
  const found = findResults(path, object as KubeObject & JsonValue, { allowMissingKeys: true })
  return isJsonPathError(found) ? undefined : found[0]?.[0]
}

function formatAge(value: JsonValue, nowUnix: Millis): string | null {
  if (!isJsonString(value)) return null
  if (value === '') return '<unknown>'
  const then = parseUnix(value)
  return then === undefined ? '<invalid>' : humanDuration(nowUnix - then)
}

const CELLS: Readonly<Record<string, (value: JsonValue, nowUnix: Millis) => Cell>> = {
  string: printOne,
  integer: (value) => (typeof value === 'number' ? Math.trunc(value) : isLargeInteger(value) ? value : null),
  number: (value) => (typeof value === 'number' || isLargeInteger(value) ? Number(value) : null),
  boolean: (value) => (typeof value === 'boolean' ? value : null),
  date: formatAge,
}

interface PrinterColumn {
  readonly column: Column
  readonly cell: (object: KubeObject, nowUnix: Millis) => Cell
}

function compileColumn({
  name,
  type,
  format,
  description,
  jsonPath,
  priority,
}: CustomResourceColumnDefinition): PrinterColumn {
  const path = parseJsonPath(`{${jsonPath}}`)
  const columnDescription = description || (jsonPath === AGE.jsonPath ? undefined : defaultDescription(jsonPath))
  return {
    column: {
      name,
      type: type as Column['type'],
      ...(format && { format }),
      ...(priority && { wide: true as const }),
      ...(columnDescription !== undefined && { description: columnDescription }),
    },
    cell: (object, nowUnix) => {
      const value = isJsonPathError(path) ? undefined : firstAt(object, path)
      return value === undefined ? null : CELLS[type]!(value, nowUnix)
    },
  }
}

const defaultDescription = (path: string): string => `Custom resource definition column (in JSONPath format): ${path}`

export function customColumns(
  definitions: readonly CustomResourceColumnDefinition[] = [],
): Pick<AnyStrategy, 'columns' | 'row'> {
  const all = (definitions.length > 0 ? definitions : [AGE]).map(compileColumn)
  return {
    columns: [NAME, ...all.map(({ column }) => column)],
    row: (object, nowUnix) => [object.metadata.name, ...all.map(({ cell }) => cell(object, nowUnix))],
  }
}

const textOf = (value: JsonValue | undefined): string => (value === undefined || value === null ? '' : printOne(value))

/** Field selector accessors for the CRD's selectableFields. */
export function selectableFields(
  paths: readonly { readonly jsonPath: string }[] = [],
): NonNullable<AnyStrategy['fields']> {
  return Object.fromEntries(
    paths.map(({ jsonPath }) => {
      const path = parseJsonPath(`{${jsonPath}}`)
      const read = (object: KubeObject): string => (isJsonPathError(path) ? '' : textOf(firstAt(object, path)))
      return [jsonPath.replace(/^\./, ''), read]
    }),
  )
}
