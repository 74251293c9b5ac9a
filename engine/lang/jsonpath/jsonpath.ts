/**
 * kubectl's JSONPath dialect: a template with `{…}` expressions, ranges, filters and slices. The leading `$` is
 * optional, dots in keys are escaped, and missing keys can print nothing.
 *
 * Upstream: staging/src/k8s.io/client-go/util/jsonpath
 */
import { type Budget, newBudget, spend, TEXT_LENGTH } from '../../std/budget.ts'
import { goJsonOf, goValue } from '../../std/go-value.ts'
import { isList, isMap, type JsonValue } from '../../std/json-value.ts'
import { type FindOptions, findResults } from './evaluate.ts'
import { isJsonPathError, type JsonPath, type JsonPathError, jsonPathError, withinLimits } from './syntax.ts'

export { type FindOptions, findResults } from './evaluate.ts'
export { parseJsonPath } from './parse.ts'
export { isJsonPathError, type JsonPath, type JsonPathError } from './syntax.ts'

export const printOne = (value: JsonValue): string =>
  isList(value) || isMap(value) ? goJsonOf(value) : value === null ? '<nil>' : goValue(value)

const formatResult = (value: JsonValue): string => (value === null ? 'null' : printOne(value))

/** Formats every result, and stops as soon as the text would be too long. */
function printResults(
  all: readonly (readonly JsonValue[])[] | JsonPathError,
  format: (results: readonly JsonValue[]) => string,
): string | JsonPathError {
  if (isJsonPathError(all)) return all
  return withinLimits(() => {
    const size = newBudget(TEXT_LENGTH)
    for (const results of all) spendOnText(results, size)
    return all.map(format).join('')
  })
}

/** Counts about as many characters as a value takes in JSON. A template can select the same large value many times. */
function spendOnText(value: JsonValue, size: Budget): void {
  spend(size, typeof value === 'string' ? value.length + 1 : 4)
  if (isList(value)) for (const item of value) spendOnText(item, size)
  else if (isMap(value))
    for (const key of Object.keys(value)) {
      spend(size, key.length + 4)
      spendOnText(value[key]!, size)
    }
}

/** What `-o jsonpath` prints. */
export function printJsonPath(path: JsonPath, data: JsonValue, options: FindOptions): string | JsonPathError {
  return printResults(findResults(path, data, options), (results) => results.map(formatResult).join(' '))
}

/** What `-o jsonpath-as-json` prints: every expression as a list. */
export function printJsonPathAsJson(path: JsonPath, data: JsonValue, options: FindOptions): string | JsonPathError {
  return printResults(findResults(path, data, options), (results) => `${goJsonOf(results, { indent: '    ' })}\n`)
}

const RELAXED = /^\{\.?([^{}]+)\}$|^\.?([^{}]+)$/

/** Expands `x.y`, `.x.y` and `{x.y}` to `{.x.y}`, for --sort-by and custom columns. */
export function relaxedJsonPath(text: string): string | JsonPathError {
  if (text === '') return text
  const match = RELAXED.exec(text)
  if (!match)
    return jsonPathError(
      `unexpected path string, expected a 'name1.name2' or '.name1.name2' or '{name1.name2}' or '{.name1.name2}'`,
    )
  return `{.${match[1] || match[2]}}`
}
