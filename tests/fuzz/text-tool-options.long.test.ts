import fc from 'fast-check'
import { expect } from 'vitest'
import { quoted, runLine } from '../helpers/text-tools.ts'
import { fuzz, HARD_WORDS } from './fuzz.ts'

/** Each tool with the letters of its options. */
const TOOLS = Object.entries({
  base64: 'diw',
  basename: 'as',
  cat: 'nAbs',
  chmod: 'R',
  cmp: 's',
  column: 'tsoN',
  comm: '123',
  cp: 'rpuv',
  cut: 'dfcbsz',
  date: 'dIRru',
  diff: 'uUcCbwBi',
  fold: 'ws',
  gzip: 'cdfkt9',
  head: 'ncqv',
  hexdump: 'Cnv',
  ls: 'lRhtS',
  nl: 'bwsnvi',
  paste: 'sd',
  seq: 'wsf',
  sort: 'ktnhVguo',
  stat: 'c',
  tail: 'ncq',
  tee: 'a',
  tr: 'dsct',
  uniq: 'cdDfsw',
  wc: 'lwcmL',
  xargs: 'nLId0a',
})

const VALUES = [
  'f',
  'g',
  '.',
  '-',
  '--',
  '',
  '0',
  '1',
  '3',
  '-2',
  '+2',
  '1,2',
  '2-',
  '2.2n',
  '1K',
  'a-z',
  '[a*]',
  '[:alpha:]',
  '\\',
  '%g',
  '%.99f',
  '+%-V%99N',
  '@-1',
  '1 month',
  '--constructor',
  '--__proto__=1',
]

const commandLines = fc.constantFrom(...TOOLS).chain(([tool, letters]) => {
  const option = fc.constantFrom(...letters).map((letter) => `-${letter}`)
  const value = fc.constantFrom(...VALUES, ...(tool === 'seq' ? HARD_WORDS.slice(0, 4) : HARD_WORDS))
  return fc.array(fc.oneof(option, value), { maxLength: 5 }).map((args) => [tool, ...args.map(quoted)].join(' '))
})

fuzz(
  'the text tools survive any options',
  commandLines,
  (line) => {
    const { out, err, code } = runLine(`${line} < g`)
    expect(err).not.toContain('internal error')
    expect(out).not.toMatch(/undefined|NaN|native code/)
    expect(code).toBeDefined()
  },
  3,
)
