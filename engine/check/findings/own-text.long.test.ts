/**
 * No logic of the checker looks for words in a message, except in the files that parse the text of Helm, the API server and other
 * components. `cli/check/rule-examples.long.test.ts` also runs each rule's example with all texts written backwards.
 */
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'

const CHECKER = join(import.meta.dirname, '..')
const PARSER_HEADER = ' * Parses text from: '

const TEXT = String.raw`\b(?:message|because|fix|headline(?:WithRule)?\(\w+\))`
const SEARCHES_IN_TEXT = [
  new RegExp(String.raw`\.(?:test|exec)\([\w.?!]*${TEXT}`),
  new RegExp(String.raw`${TEXT}[!?]?\.(?:includes|startsWith|endsWith|match|matchAll|search|indexOf|some|find)\(`),
  new RegExp(`${TEXT} [!=]== ['\`][^']`),
]

const searchesInText = (line) => !line.includes('typeof') && SEARCHES_IN_TEXT.some((pattern) => pattern.test(line))

test.each([
  '/is immutable/.test(finding.message)',
  "message.startsWith('not checked')",
  "finding.because?.some((line) => line.includes('Multi-Attach'))",
  "one.fix === 'Correct that error.'",
])('the scan recognises %s', (line) => expect(searchesInText(line)).toBe(true))

test('only the parsers of other components search in a message', () => {
  const sources = globSync('**/*.ts', { cwd: CHECKER }).filter((file) => !file.endsWith('.test.ts'))
  const searches = sources.flatMap((file) => {
    const source = readFileSync(join(CHECKER, file), 'utf8')
    if (source.includes(PARSER_HEADER)) return []
    return source
      .split('\n')
      .filter(searchesInText)
      .map((line) => `${file}: ${line.trim()}`)
  })
  expect(searches).toEqual([])
})
