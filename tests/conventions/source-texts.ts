/** Finds out whether the strings of a program can spell a text. It scans the source, because parsing the whole engine would be too slow. */

const COMMENT = /\/\/.*|\/\*[\s\S]*?\*\//
const REGULAR_EXPRESSION = /(?<=[(,=:!&|?[>] ?|return |^ *)\/(?:\\.|\[(?:\\.|[^\]\\\n])*\]|[^/\\\n[])+\//
const QUOTED = /'(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"/

/** From the backtick or the brace that begins it, to the backtick or the `${` that ends it. */
const TEMPLATE_TEXT = /.((?:\\[\s\S]|[^`\\$]|\$(?!\{))*)(`|\$\{)/y

/** The quoted strings, and the texts between the values of templates. */
export function stringsIn(source: string): readonly string[] {
  const token = new RegExp(`[{}\`]|${QUOTED.source}|(?=/)(?:${COMMENT.source}|${REGULAR_EXPRESSION.source})`, 'gm')
  const strings: string[] = []
  const openBraces: string[] = []
  for (let match = token.exec(source); match; match = token.exec(source)) {
    const [text] = match
    if (text === '{') openBraces.push(text)
    else if (text[0] === "'" || text[0] === '"') strings.push(text.slice(1, -1))
    else if (text === '`' || (text === '}' && openBraces.pop() === '${')) {
      TEMPLATE_TEXT.lastIndex = match.index
      const [, content = '', end] = TEMPLATE_TEXT.exec(source) ?? []
      if (end === undefined) throw new Error(`a template does not end: ${source.slice(match.index, match.index + 80)}`)
      strings.push(content)
      if (end === '${') openBraces.push(end)
      token.lastIndex = TEMPLATE_TEXT.lastIndex
    }
  }
  return strings.map((text) => text.replaceAll('\\n', '\n').replace(/\\(.)/g, '$1'))
}

/** A message may be joined from several strings, but not in the middle of a word. */
const SEAM = /(?<=.)(?:(?<=\W)|(?=\W))(?=.)/g

/** One string on each line. The lines and the columns of a string count as strings too. */
const listing = (strings: readonly string[]): string =>
  `\n${[...new Set(strings.flatMap((text) => text.split(/\n| {2,}/)).map((text) => text.trim()))].join('\n')}\n`

/** Whether the text runs from the end of one string, through whole ones, into the start of another. */
function isJoined(text: string, listed: string): boolean {
  if (listed.includes(text)) return true
  return [...text.matchAll(SEAM)].some(({ index }) => {
    const head = text.slice(0, index).replace(/ $/, '')
    const rest = text.slice(index).replace(/^ /, '')
    return head.trim() !== '' && listed.includes(`${head}\n`) && isJoined(`\n${rest}`, listed)
  })
}

/**
 * Returns a test of whether a text is part of a string, or is joined from the strings of one file. Those of all files together could
 * spell almost anything. A line break before or after the text demands that a string starts or ends there.
 */
export function speller(files: readonly (readonly string[])[]): (text: string) => boolean {
  const listings = files.map(listing)
  const all = listing(files.flat())
  return (text) => {
    if (all.includes(text)) return true
    const words = (text.match(/\w+/g) ?? []).toSorted((one, other) => other.length - one.length)
    return listings.some((listed) => words.every((word) => listed.includes(word)) && isJoined(text, listed))
  }
}
