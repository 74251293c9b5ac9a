/**
 * Parses and matches field selectors such as `status.phase=Running`. The operators are `=`, `==` and `!=`. In values,
 * `\`, `,` and `=` are escaped with a backslash.
 *
 * Upstream: staging/src/k8s.io/apimachinery/pkg/fields/selector.go
 */
export interface FieldRequirement {
  readonly field: string
  readonly equal: boolean
  readonly value: string
}

export type FieldSelector = readonly FieldRequirement[]

export interface FieldSelectorError {
  readonly error: string
}

/** Cuts at commas that are not escaped. */
function termsOf(text: string): readonly string[] {
  const terms: string[] = []
  let start = 0
  for (let i = 0; i < text.length; i++) {
    if (text[i] === '\\') i++
    else if (text[i] === ',') {
      terms.push(text.slice(start, i))
      start = i + 1
    }
  }
  return [...terms, text.slice(start)]
}

const OPERATORS = ['!=', '==', '='] as const

type Term = readonly [field: string, operator: string, value: string]

/** A field selector is split at its first operator. */
function splitTerm(term: string): Term | undefined {
  for (let i = 0; i < term.length; i++) {
    const operator = OPERATORS.find((candidate) => term.startsWith(candidate, i))
    if (operator) return [term.slice(0, i), operator, term.slice(i + operator.length)]
  }
  return undefined
}

type Unescaped = { readonly value: string } | FieldSelectorError

const ESCAPABLE = '\\,='

function unescaped(text: string): Unescaped {
  let value = ''
  for (let i = 0; i < text.length; i++) {
    const char = text.charAt(i)
    if (char !== '\\') {
      if (ESCAPABLE.includes(char)) return { error: `unescaped character in value: ${char.charCodeAt(0)}` }
      value += char
      continue
    }
    const next = text.charAt(++i)
    if (next === '' || !ESCAPABLE.includes(next)) return { error: `invalid escape sequence: \\${next}` }
    value += next
  }
  return { value }
}

/** Terms are sorted first, as upstream, which determines the error that is reported. */
export function parseFieldSelector(text: string): FieldSelector | FieldSelectorError {
  const requirements: FieldRequirement[] = []
  for (const term of [...termsOf(text)].sort()) {
    if (term === '') continue
    const split = splitTerm(term)
    if (!split) return { error: `invalid selector: '${text}'; can't understand '${term}'` }
    const [field, operator, escaped] = split
    const result = unescaped(escaped)
    if ('error' in result) return { error: `invalid field selector: ${result.error}` }
    const isEmptyTerm = field === '' && result.value === ''
    if (!isEmptyTerm) requirements.push({ field, equal: operator !== '!=', value: result.value })
  }
  return requirements
}

/** A missing field compares as the empty string. */
export function matchesFields(selector: FieldSelector, read: (field: string) => string): boolean {
  for (const { field, equal, value } of selector) if ((read(field) === value) !== equal) return false
  return true
}
