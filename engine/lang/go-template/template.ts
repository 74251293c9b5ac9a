/**
 * Go's text/template over JSON objects, for `-o go-template`, with Go's error messages.
 *
 * Upstream: k8s.io/cli-runtime/pkg/printers/template.go
 */

import { textOfUtf8 } from '../../std/base64.ts'
import { strictBase64 } from '../../std/bytes.ts'
import type { JsonValue } from '../../std/json-value.ts'
import { BUILT_IN } from './built-in.ts'
import { functions, withCosts } from './call.ts'
import { catchTemplateError, fail, isTemplateError } from './errors.ts'
import { addTemplate, execute, type Printed, type TemplateSet } from './execute.ts'
import { CONSTANT, newMeter } from './meter.ts'
import { fromJson, isInteger, isList, isMap, type Value } from './values.ts'

export interface TemplateParseError {
  readonly problem: string
}

export interface Template {
  readonly source: string
  readonly set: TemplateSet
}

function base64Decode(text: string): string {
  const bytes = strictBase64(text)
  if ('corruptAt' in bytes) return fail(`base64 decode failed: illegal base64 data at input byte ${bytes.corruptAt}`)
  return textOfUtf8(bytes)
}

function exists(value: Value, ...keys: readonly Value[]): boolean {
  let current = value
  for (const key of keys) {
    const found = isMap(current)
      ? typeof key === 'string' && Object.hasOwn(current, key)
        ? current[key]
        : undefined
      : isList(current) && isInteger(key)
        ? current[Number(key)]
        : undefined
    if (found === undefined || found === null) return false
    current = found
  }
  return true
}

const FUNCTIONS = {
  ...BUILT_IN,
  ...withCosts(functions({ 'exists(any, ...any) bool': exists, 'base64decode(string) string': base64Decode }), [
    [CONSTANT, ['exists']],
  ]),
}

const NAME = 'output'

export function parseTemplate(source: string): Template | TemplateParseError {
  const set: TemplateSet = { definitions: new Map(), functions: FUNCTIONS, missingKey: 'invalid', meter: newMeter() }
  const error = catchTemplateError(() => addTemplate(set, NAME, source))
  return isTemplateError(error) ? { problem: error.message } : { source, set }
}

export interface ExecutionResult {
  readonly out: string
  /** The execution error, if any. */
  readonly problem?: string
}

export function executeTemplate({ set }: Template, data: JsonValue, missingKeyIsError = false): ExecutionResult {
  const into: Printed = { out: '' }
  const missingKey = missingKeyIsError ? 'error' : 'invalid'
  const result = catchTemplateError(() =>
    execute({ ...set, missingKey, meter: newMeter() }, NAME, fromJson(data), into),
  )
  return isTemplateError(result) ? { out: into.out, problem: result.message } : { out: result }
}
