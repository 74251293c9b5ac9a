import { readFileSync } from 'node:fs'
import fc from 'fast-check'
import { expect } from 'vitest'
import { BUILTINS } from '../../engine/shell/builtins.ts'
import { freezePlain } from '../../engine/std/plain.ts'
import { runScript } from '../shell/run-script.ts'
import { fuzz, HARD_WORDS, mutations } from './fuzz.ts'

const SAMPLES = readFileSync(new URL('../shell/one-liners.txt', import.meta.url), 'utf8')
  .split('\n\n')
  .map((text) => text.split('\n')[0]!)
  .filter((script) => !/\/dev\/(zero|urandom)|2000/.test(script))

const TOKENS = [
  ...'$(){}[]<>|&;"\'`\\#!*?=-:%/@, \n',
  '$(',
  '${',
  '((',
  '))',
  '<<E\n',
  '$@',
  ' break ',
  ' return ',
  ' exec ',
]

const word = fc.constantFrom(
  ...HARD_WORDS,
  ...Object.keys(BUILTINS),
  ...[...'adefnprstuvAiN-'].map((letter) => `-${letter}`),
  ...[
    'x',
    'f',
    '0',
    '1',
    '-1',
    '""',
    'x=1',
    'a[1]',
    'a[x',
    'a[-9]=1',
    'a[9223372036854775807]=1',
    'a=(1 2)',
    '%1',
    '%s',
    '%*d',
    '$!',
    '$$',
  ],
  ...[
    '"$@"',
    '${a[@]:1}',
    '${!x}',
    '${x//1/$x}',
    '$((x++))',
    '{1..3}',
    '*',
    'EXIT',
    'ERR',
    'TERM',
    '>f',
    '<f',
    '2>&1',
    '<&-',
    '>&9',
  ],
)

const { script } = fc.letrec<{ script: string; command: string }>((tie) => ({
  script: fc
    .array(fc.tuple(tie('command'), fc.constantFrom('; ', '; ', ' & ', ' | ', ' && ', ' || ')), {
      minLength: 1,
      maxLength: 3,
    })
    .map((items) => `${items.flat().join('')}:`),
  command: fc.oneof(
    { maxDepth: 3 },
    {
      weight: 3,
      arbitrary: fc
        .tuple(
          fc.constantFrom(...Object.keys(BUILTINS), 'f', 'sleep 1', 'cat', 'env', 'timeout 1', 'xargs'),
          fc.array(word, { maxLength: 4 }),
        )
        .map((words) => words.flat().join(' ')),
    },
    fc
      .tuple(
        fc.constantFrom(
          '( % )',
          '{ %; } >f',
          'f() { %; }',
          'x=$( % )',
          'if %; then :; fi',
          'for x in 1 2; do %; done',
          "trap '%' EXIT ERR TERM",
        ),
        tie('script'),
      )
      .map(([form, body]) => form.replace('%', () => body)),
  ),
}))

function check(text: string): void {
  for (const interactive of [false, true])
    expect(runScript(text, { slices: 4, host: { interactive }, between: freezePlain }).stderr).not.toContain(
      'internal error',
    )
}

fuzz('mutated shell scripts cause no internal error', mutations(SAMPLES, TOKENS), check)

fuzz('generated shell scripts cause no internal error', script, check)
