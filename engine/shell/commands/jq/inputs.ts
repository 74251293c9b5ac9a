/** Parses jq's input, a stream of concatenated JSON values, with jq's error messages. */
import type { Json } from './json.ts'

/** A value and the number of lines read when it was complete. */
export interface Input {
  readonly value: Json
  readonly line: number
}

export interface InputError {
  readonly parseError: string
}

const BLANK = /\s*/y

/** A scalar extends to the next punctuation or whitespace. */
const SCALAR = /[^\s"[\]{},:]+/y

const STRING = /"(?:[^"\\]|\\.)*"/sy

const matchAt = (pattern: RegExp, text: string, at: number): string | undefined => {
  pattern.lastIndex = at
  return pattern.exec(text)?.[0]
}

/** Finds the end of the value that starts at `from`. Returns undefined if it is unterminated. */
function endOf(text: string, from: number): number | undefined {
  const first = text.charAt(from)
  if (first === '"') {
    const string = matchAt(STRING, text, from)
    return string === undefined ? undefined : from + string.length
  }
  if (first !== '{' && first !== '[') return from + (matchAt(SCALAR, text, from)?.length ?? 1)
  let depth = 0
  for (let at = from; at < text.length; at++) {
    const char = text.charAt(at)
    if (char === '"') {
      const string = matchAt(STRING, text, at)
      if (string === undefined) return undefined
      at += string.length - 1
    } else if (char === '{' || char === '[') depth++
    else if ((char === '}' || char === ']') && --depth === 0) return at + 1
  }
  return undefined
}

/** Formats a position as jq does. */
function formatPosition(text: string, at: number): string {
  const before = text.slice(0, at).split('\n')
  return `line ${before.length}, column ${before.at(-1)!.length}`
}

/** Finds the position after the first invalid literal. */
function findInvalidLiteral(text: string, from: number): number {
  for (let at = from; at < text.length; ) {
    const string = text.charAt(at) === '"' ? matchAt(STRING, text, at) : undefined
    const word = string ?? matchAt(SCALAR, text, at)
    if (word !== undefined && string === undefined && !/^(true|false|null|-?\d[\d.eE+-]*)$/.test(word))
      return at + word.length + 1
    at += word?.length ?? 1
  }
  return text.length
}

function parseOne(text: string, from: number, to: number): { readonly value: Json } | InputError {
  try {
    return { value: JSON.parse(text.slice(from, to)) as Json }
  } catch {
    return {
      parseError: `parse error: Invalid numeric literal at ${formatPosition(text, findInvalidLiteral(text, from))}`,
    }
  }
}

const linesUpTo = (text: string, end: number): number => {
  const newline = text.indexOf('\n', end - 1)
  return text.slice(0, newline < 0 ? text.length : newline + 1).split('\n').length - 1
}

/** Parses all values. The last entry may be a parse error. */
export function parseInputs(text: string): readonly (Input | InputError)[] {
  const inputs: (Input | InputError)[] = []
  for (let at = 0; ; ) {
    at += matchAt(BLANK, text, at)!.length
    if (at >= text.length) return inputs
    const end = endOf(text, at)
    if (end === undefined)
      return [
        ...inputs,
        { parseError: `parse error: Unfinished JSON term at EOF at ${formatPosition(text, text.length)}` },
      ]
    const parsed = parseOne(text, at, end)
    if ('parseError' in parsed) return [...inputs, parsed]
    inputs.push({ ...parsed, line: linesUpTo(text, end) })
    at = end
  }
}
