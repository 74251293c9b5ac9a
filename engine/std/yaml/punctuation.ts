/** Undoes the common mistakes in the punctuation of one line of YAML. */

export type Punctuation =
  | 'unusual-space'
  | 'full-width-colon'
  | 'no-space-after-colon'
  | 'no-space-after-dash'
  | 'missing-colon'
  | 'unclosed-quote'
  | 'unclosed-bracket'
  | 'colon-in-value'
  | 'special-first-character'

/** Longer lines hold data, and are not typed by hand. */
const MAX_LINE_LENGTH = 500

/** The indentation, dash and key of a line, and then its value. */
const VALUE = /^( *(?:- +)?(?:[\w./-]+: +)?)(.*)$/

function withValue(line: string, change: (value: string) => string | undefined): string {
  const [, start = '', value = ''] = VALUE.exec(line) ?? []
  const changed = change(value.replace(/ #.*/, '').trimEnd())
  return changed === undefined ? line : start + changed
}

const EMPTY_VALUES: Readonly<Record<string, string>> = { '[': '[]', '{': '{}', '"': '""', "'": "''" }

function hasOpenQuote(value: string): boolean {
  const unquoted = value.replace(/"(?:[^"\\]|\\.)*"|'[^']*'/g, '')
  return /^["'[{]/.test(value) && /["']/.test(unquoted)
}

/** What the value was meant to be does not matter, so the repairs of a value leave an empty one. */
const PUNCTUATION_REPAIRS: Readonly<Record<Punctuation, (line: string) => string>> = {
  'unusual-space': (line) => line.replace(/[\u00a0\u2002-\u200a\u3000]/g, (space) => (space === '\u3000' ? '  ' : ' ')),
  'full-width-colon': (line) => line.replace(/^( *(?:- +)?[\w./-]+)：/, '$1: '),
  'no-space-after-colon': (line) => line.replace(/^( *(?:- +)?[a-zA-Z][\w./-]*):(?=\S)/, '$1: '),
  'no-space-after-dash': (line) => line.replace(/^( *)-(?=[\w"'])/, '$1- '),
  'missing-colon': (line) => line.replace(/^( *(?:- +)?[a-zA-Z][\w./-]*)(?: *[=;] *| +|$)(?=[[{]|(?!.*: ))/, '$1: '),
  'unclosed-quote': (line) => withValue(line, (value) => (hasOpenQuote(value) ? EMPTY_VALUES[value[0]!] : undefined)),
  'unclosed-bracket': (line) =>
    withValue(line, (value) => (/^(?:\[[^\]]*|\{[^}]*)$/.test(value) ? EMPTY_VALUES[value[0]!] : undefined)),
  'colon-in-value': (line) =>
    withValue(line, (value) =>
      /^[^"'[{|>].*:(?: |$)/.test(value) && /^ *(?:- +)?[\w./-]+: /.test(line) ? '""' : undefined,
    ),
  'special-first-character': (line) => withValue(line, (value) => (/^[*@`%]/.test(value) ? '""' : undefined)),
}

export const PUNCTUATION = Object.keys(PUNCTUATION_REPAIRS) as readonly Punctuation[]

/** The parser notices these only at the next quote or bracket, or at the end. */
export const UNCLOSED: readonly Punctuation[] = ['unclosed-quote', 'unclosed-bracket']

/** Returns the same line if it cannot have the mistake. */
export const repairPunctuation = (line: string, mistake: Punctuation): string =>
  line.length > MAX_LINE_LENGTH ? line : PUNCTUATION_REPAIRS[mistake](line)
