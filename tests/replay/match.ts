/** Deep-compares a recorded value with an actual one and reports the path of the first difference. */
import { type Bindings, matchText, substitute } from './symbols.ts'

const formatValue = (value: unknown): string =>
  value === undefined ? 'nothing' : (JSON.stringify(value) ?? 'nothing').slice(0, 300)

const formatDifference = (path: string, expected: unknown, actual: unknown): string =>
  `${path || '.'}: expected ${formatValue(expected)}, got ${formatValue(actual)}`

const isMap = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

function matchLists(
  expected: readonly unknown[],
  actual: unknown,
  bindings: Bindings,
  path: string,
): string | undefined {
  if (!Array.isArray(actual)) return formatDifference(path, expected, actual)
  if (actual.length !== expected.length)
    return `${path}: expected ${expected.length} items, got ${actual.length}: ${formatValue(expected)}, ${formatValue(actual)}`
  for (const [i, item] of expected.entries()) {
    const difference = matchValue(item, actual[i], bindings, `${path}[${i}]`)
    if (difference) return difference
  }
  return undefined
}

function matchMaps(
  expected: Readonly<Record<string, unknown>>,
  actual: unknown,
  bindings: Bindings,
  path: string,
): string | undefined {
  if (!isMap(actual)) return formatDifference(path, expected, actual)
  const seen = new Set<string>()
  for (const [recorded, value] of Object.entries(expected)) {
    const key = recorded.includes('$') ? substitute(recorded, bindings) : recorded
    seen.add(key)
    if (!(key in actual)) return formatDifference(`${path}.${key}`, value, undefined)
    const difference = matchValue(value, actual[key], bindings, `${path}.${key}`)
    if (difference) return difference
  }
  const extraKey = Object.keys(actual).find((key) => !seen.has(key))
  return extraKey === undefined ? undefined : formatDifference(`${path}.${extraKey}`, undefined, actual[extraKey])
}

/** Returns the first difference, or undefined if the values match. Key order is ignored. */
export function matchValue(expected: unknown, actual: unknown, bindings: Bindings, path = ''): string | undefined {
  if (typeof expected === 'string') {
    const text = typeof actual === 'number' && expected.startsWith('$port') ? String(actual) : actual
    return typeof text === 'string' && matchText(expected, text, bindings)
      ? undefined
      : formatDifference(path, expected, actual)
  }
  if (Array.isArray(expected)) return matchLists(expected, actual, bindings, path)
  if (isMap(expected)) return matchMaps(expected, actual, bindings, path)
  return expected === actual ? undefined : formatDifference(path, expected, actual)
}

const STEP = /\[([^\]=]+)=([^\]]*)\]|\[(\d+)\]|#|(?:[^.[\]\\#]|\\.)+/g

/** The value at `spec.containers[0].image`, `conditions.[type=Ready].status`, `items.#`. */
export function valueAtPath(value: unknown, path: string): unknown {
  let found = value
  for (const [step, key, keyValue, index] of path.matchAll(STEP)) {
    if (found === undefined || found === null) return undefined
    if (step === '#') found = Array.isArray(found) ? found.length : undefined
    else if (index !== undefined) found = (found as readonly unknown[])[Number(index)]
    else if (key !== undefined)
      found = (found as readonly Record<string, unknown>[]).find?.((item) => String(item[key]) === keyValue)
    else found = (found as Record<string, unknown>)[step.replace(/\\(.)/g, '$1')]
  }
  return found
}

/** Compares only the given paths. An expected null means that the field is absent. */
export function matchPaths(
  only: Readonly<Record<string, unknown>>,
  actual: unknown,
  bindings: Bindings,
): string | undefined {
  for (const [path, expected] of Object.entries(only)) {
    const found = valueAtPath(actual, path)
    if (expected === null && (found === undefined || found === null)) continue
    const difference = matchValue(expected, found, bindings, path)
    if (difference) return difference
  }
  return undefined
}
