/**
 * A readline-style line editor with immutable state: text, cursor, history and kill buffer. It is independent of
 * rendering.
 */

export interface Line {
  readonly text: string
  /** In UTF-16 code units, never inside a surrogate pair. */
  readonly cursor: number
  /** The kill buffer of ctrl-k, ctrl-u and ctrl-w. */
  readonly cut: string
  readonly before: readonly string[]
  /** The index in the history (`before`). Equal to its length while editing a new line. */
  readonly at: number
  /** The unfinished line, saved while browsing the history. */
  readonly draft: string
  /** The state of a reverse search (ctrl-r). */
  readonly search: { readonly query: string; readonly found: number } | undefined
}

export const newLine = (before: readonly string[] = []): Line => ({
  text: '',
  cursor: 0,
  cut: '',
  before,
  at: before.length,
  draft: '',
  search: undefined,
})

const withText = (line: Line, text: string, cursor = text.length): Line => ({ ...line, text, cursor })

export const insert = (line: Line, text: string): Line =>
  withText(line, line.text.slice(0, line.cursor) + text + line.text.slice(line.cursor), line.cursor + text.length)

/** Replaces the text between `from` and the cursor. */
export const replaceFrom = (line: Line, from: number, text: string): Line =>
  withText(line, line.text.slice(0, from) + text + line.text.slice(line.cursor), from + text.length)

/** Submits the line, adding it to the history unless it is empty or a repeat. */
export function submitLine({ text, before }: Line): Line {
  const lines = text.split('\n').filter((one) => one.trim() !== '')
  const history = lines.length === 0 || lines.at(-1) === before.at(-1) ? before : [...before, ...lines]
  return newLine(history)
}

const leftOf = ({ text, cursor }: Line): number => cursor - ([...text.slice(0, cursor)].at(-1)?.length ?? 0)
const rightOf = ({ text, cursor }: Line): number => cursor + ([...text.slice(cursor)][0]?.length ?? 0)

const wordLeft = ({ text, cursor }: Line): number =>
  text.slice(0, cursor).replace(/[\p{L}\p{N}_]*[^\p{L}\p{N}_]*$/u, '').length
const shellWordLeft = ({ text, cursor }: Line): number => text.slice(0, cursor).replace(/\S*\s*$/, '').length
const wordRight = ({ text, cursor }: Line): number =>
  cursor + (/^[^\p{L}\p{N}_]*[\p{L}\p{N}_]*/u.exec(text.slice(cursor))?.[0].length ?? 0)

function cutBetween(line: Line, from: number, to: number): Line {
  const cut = line.text.slice(from, to)
  return cut === '' ? line : { ...withText(line, line.text.slice(0, from) + line.text.slice(to), from), cut }
}

const moveCursor = (line: Line, cursor: number): Line => ({ ...line, cursor })

const eraseRange = (line: Line, from: number, to: number): Line =>
  withText(line, line.text.slice(0, from) + line.text.slice(to), from)

function previousHistory(line: Line): Line {
  if (line.at === 0) return line
  const draft = line.at === line.before.length ? line.text : line.draft
  return { ...withText(line, line.before[line.at - 1]!), at: line.at - 1, draft }
}

function nextHistory(line: Line): Line {
  if (line.at === line.before.length) return line
  return { ...withText(line, line.before[line.at + 1] ?? line.draft), at: line.at + 1 }
}

function searchHistory(line: Line, query: string, from: number): Line {
  const found = query === '' ? -1 : line.before.findLastIndex((text, index) => index <= from && text.includes(query))
  if (found < 0) return { ...line, search: { query, found: line.search?.found ?? line.before.length } }
  const text = line.before[found]!
  return { ...withText(line, text, text.indexOf(query)), at: found, search: { query, found } }
}

const searchOlder = (line: Line): Line =>
  line.search
    ? searchHistory(line, line.search.query, line.search.found - 1)
    : { ...line, search: { query: '', found: line.before.length } }

const KEYS: Readonly<Record<string, (line: Line) => Line>> = {
  'ctrl-a': (line) => moveCursor(line, 0),
  'ctrl-b': (line) => moveCursor(line, leftOf(line)),
  'ctrl-d': (line) => eraseRange(line, line.cursor, rightOf(line)),
  'ctrl-e': (line) => moveCursor(line, line.text.length),
  'ctrl-f': (line) => moveCursor(line, rightOf(line)),
  'ctrl-h': (line) => eraseRange(line, leftOf(line), line.cursor),
  'ctrl-k': (line) => cutBetween(line, line.cursor, line.text.length),
  'ctrl-n': nextHistory,
  'ctrl-p': previousHistory,
  'ctrl-r': searchOlder,
  'ctrl-u': (line) => cutBetween(line, 0, line.cursor),
  'ctrl-w': (line) => cutBetween(line, shellWordLeft(line), line.cursor),
  'ctrl-y': (line) => insert(line, line.cut),
  'alt-b': (line) => moveCursor(line, wordLeft(line)),
  'alt-d': (line) => cutBetween(line, line.cursor, wordRight(line)),
  'alt-f': (line) => moveCursor(line, wordRight(line)),
  'alt-backspace': (line) => cutBetween(line, wordLeft(line), line.cursor),
  backspace: (line) => eraseRange(line, leftOf(line), line.cursor),
  delete: (line) => eraseRange(line, line.cursor, rightOf(line)),
  down: nextHistory,
  end: (line) => moveCursor(line, line.text.length),
  home: (line) => moveCursor(line, 0),
  left: (line) => moveCursor(line, leftOf(line)),
  right: (line) => moveCursor(line, rightOf(line)),
  up: previousHistory,
}

const leaveSearch = (line: Line): Line => (line.search ? { ...line, search: undefined } : line)

/** Applies an editing key. An unknown key leaves the text unchanged. */
export function applyKey(line: Line, key: string): Line {
  const { search } = line
  if (search && key === 'backspace') return searchHistory(line, search.query.slice(0, -1), line.before.length - 1)
  if (search && (key === 'ctrl-g' || key === 'escape'))
    return { ...withText(leaveSearch(line), line.draft), at: line.before.length }
  const change = KEYS[key]
  return change ? change(key === 'ctrl-r' ? line : leaveSearch(line)) : leaveSearch(line)
}

/** Inserts typed or pasted text, or extends the query during a search. */
export function applyText(line: Line, text: string): Line {
  if (!line.search) return insert(line, text)
  return searchHistory(line, line.search.query + text, line.before.length - 1)
}

/** The prompt during a reverse search. */
export const searchPrompt = ({ search }: Line): string | undefined => search && `(reverse-i-search)\`${search.query}': `

export function commonPrefix(words: readonly string[]): string {
  let common = words[0] ?? ''
  for (const word of words) while (!word.startsWith(common)) common = common.slice(0, -1)
  return common
}
