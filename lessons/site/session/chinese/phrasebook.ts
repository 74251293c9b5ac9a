/**
 * Translates a line that the engine has printed. The engine prints the same text in every language, because pipes, stored worlds and
 * graders read it, so the line is recognised by its English pattern.
 */

/**
 * Chinese patterns by their English ones. In English, `{}` is any text, which is kept, `{n}` a number, `{*}` a phrase of the same book,
 * `{,}` a list of such phrases, `{.}` several that end in full stops or question marks, and `(s)` a plural ending. `{;}` is one or more of the book's items,
 * between semicolons. Unlike the others, it matches only if the first is known, so a pattern with it needs little fixed text.
 * In Chinese, `{}` takes these values in order, and `{2}` takes the second.
 */
export type Patterns = Readonly<Record<string, string>>

/** Returns a text that it does not know unchanged. */
export type Translate = (text: string) => string

const TOKEN = /(\{[n*,.;]?\}|\(s\))/

const TOKEN_SOURCES: Readonly<Record<string, string>> = {
  '{}': '(.*?)',
  '{n}': '(\\d[\\d,]*)',
  '{*}': '(.+?)',
  '{,}': '(.+?)',
  '{.}': '(.+?[.?])',
  '{;}': '(.+?)',
  '(s)': 's?',
}

/** No message is longer, and matching a long line of the user's data would be slow. */
const MAX_LENGTH = 1000

interface Entry {
  readonly literals: readonly string[]
  readonly holes: readonly string[]
  readonly english: RegExp
  readonly chinese: string
}

function entryOf([english, chinese]: readonly [string, string]): Entry {
  const parts = english.split(TOKEN)
  const sources = parts.map((part, at) => (at % 2 ? TOKEN_SOURCES[part] : part.replace(/[^\w ]/g, '\\$&')))
  return {
    literals: parts.filter((_, at) => at % 2 === 0),
    holes: parts.filter((part, at) => at % 2 === 1 && part !== '(s)'),
    english: new RegExp(`^${sources.join('')}$`),
    chinese,
  }
}

/** The pattern with the most fixed text comes first. */
const entriesOf = (patterns: Patterns): readonly Entry[] =>
  Object.entries(patterns)
    .map(entryOf)
    .sort((one, other) => other.literals.join('').length - one.literals.join('').length)

const NEEDS_SPACE = /\p{sc=Han}[!-~]|[!-~]\p{sc=Han}/u

/** Puts a space where a Chinese character meets a Latin one at the edge of a value. */
function fill(pattern: string, values: readonly string[]): string {
  return pattern
    .split(/\{(\d?)\}/)
    .map((part, at) => (at % 2 ? values[part ? Number(part) - 1 : at >> 1]! : part))
    .reduce((text, part) => text + (NEEDS_SPACE.test(text.slice(-1) + part.slice(0, 1)) ? ' ' : '') + part)
}

/** A sentence matches a whole text. A phrase matches only a part of a sentence or of another phrase. */
export function phrasebook(sentences: Patterns, phrases: Patterns, items: Patterns = {}): Translate {
  // A fixed beginning is tried first, because the user's own words after it may end like another sentence.
  const outer = entriesOf(sentences).toSorted((one, other) => Number(!one.literals[0]) - Number(!other.literals[0]))
  const inner = entriesOf(phrases)
  const listed = entriesOf(items)
  const phrase: Translate = (text) => translate(inner, text)
  const item: Translate = (text) => translate(listed, text)
  function translateHole(hole: string, text: string): string {
    if (hole === '{,}')
      return text
        .split(/, | and /)
        .map(phrase)
        .join('、')
    if (hole === '{.}')
      return text
        .split(/(?<=[.?]) /)
        .map(phrase)
        .join(' ')
        .replace(/(?<=[。？]) /g, '')
    if (hole === '{;}') return text.split('; ').map(item).join('；')
    return hole === '{*}' ? phrase(text) : text
  }
  function translate(entries: readonly Entry[], text: string): string {
    for (const { literals, holes, english, chinese } of entries) {
      const match = literals.every((literal) => text.includes(literal)) && english.exec(text)
      if (!match) continue
      const values = holes.map((hole, at) => translateHole(hole, match[at + 1]!))
      const startsUnknown = (at: number): boolean => values[at]!.split('；')[0] === match[at + 1]!.split('; ')[0]
      if (holes.some((hole, at) => hole === '{;}' && startsUnknown(at))) continue
      return fill(chinese, values)
    }
    return text
  }
  return (text) => (text.length > MAX_LENGTH ? text : translate(outer, text))
}
