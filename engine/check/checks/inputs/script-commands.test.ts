import { expect, test } from 'vitest'
import { parseScript } from '../../../shell/parse.ts'
import { commandsInParsed, wordText } from './script-commands.ts'

/** The first word of each command, with a question mark if it is conditional. */
const namesIn = (script) =>
  commandsInParsed(parseScript(`${script}\n`))
    .map(({ words: [name = []], isConditional }) => wordText(name) + (isConditional ? '?' : ''))
    .join(' ')

test.each([
  ['a | b && c || d $(e)', 'a b c d? e?'],
  ['if a; then b; elif c; then d; else e; fi', 'a b? c d? e?'],
  ['case $(a) in $(b)) c;; esac', 'a b? c?'],
  ['while a; do b; done > $(c)', 'a b c'],
  ['for x in $(a); do (b); { c; }; done', 'a b c'],
  ['f() { a; } > $(b)', 'a b'],
  ['X=$(b) a $(($(c) + 1)) <<EOF\n$(d)\nEOF', 'a b c d'],
  ['[[ $(a) ]] && (($(b)))', 'a b'],
  ["a || sh -c 'b; c'", 'a sh? b? c?'],
  ["a 'unclosed", ''],
])('the commands of %j are %j', (script, names) => {
  expect(namesIn(script)).toBe(names)
})
