import fc from 'fast-check'
import { expect } from 'vitest'
import { runLine } from '../text-tools/run-line.ts'
import { fuzz, HARD_WORDS, mutations } from './fuzz.ts'

const quote = (word: string): string => `'${word.replaceAll("'", "'\\''")}'`

function expectOrdinaryEnd(words: readonly string[]): void {
  expect(runLine(`${words.map(quote).join(' ')} < b`)[1]).not.toContain('internal error')
}

const wordsFrom = (text: string) => fc.array(fc.constantFrom(...text.split(' '), '', ...HARD_WORDS), { maxLength: 7 })

const SED_SCRIPTS = [
  's/\\(fo*\\)\\(b\\)\\?/\\U\\1&\\x41/2gpI',
  ':a;N;$!ba;s/\\n/,/g',
  '/foo/,+1{h;x;G;l 5};0,/a/d;2~3!=',
  '1i\\\ntext\n$a end\n2c x\n3r b\n4R b\n5w out',
  'y/ab/\\n\\\\/;$!N;P;D;F;z;T;q3',
]

fuzz(
  'sed ends with output or an error',
  fc.tuple(fc.constantFrom('-n', '-E', '-s', '-z', '-i'), mutations(SED_SCRIPTS, [...';{}/\\,!$&[]\n0sdnpw'])),
  ([option, script]) => expectOrdinaryEnd(['sed', option, '-e', script, 'a', 'b']),
)

const COMMAND_WORDS = {
  grep: '-o -w -x -v -c -n -b -i -E -F -P -z -r -l -L -e -f -A -m -2 -- --color=always --include a b bin d - foo o* \\( [ (?=o) 1',
  expr: '( ) + - * / % : | & < = length substr index match 0 1 -7 abc \\(.\\) [',
  find: '. d ( ) ! -o -a -name -regex -type -size -perm -maxdepth -prune -print0 -delete -quit f * [ 1',
  test: '( ) ! -a -o = != =~ -eq -lt -nt -ef -f -z -t -v a 1',
}

for (const [name, words] of Object.entries(COMMAND_WORDS))
  fuzz(`${name} ends with output or an error`, wordsFrom(words), (args) => expectOrdinaryEnd([name, ...args]))
