import fc from 'fast-check'
import { expect, test } from 'vitest'
import { shops } from '../../../tests/bench/shop.ts'
import { stringifyJson } from '../int64.ts'
import { splitYaml } from '../yaml.ts'
import { decodeDocument } from './decode.ts'
import { parseDocument } from './parser.ts'
import { readSimpleDocument } from './simple-document.ts'

/** Returns whether the text is simple. If it is, the parser must read the same from it. */
function compareWithParser(text: string): boolean {
  const simple = readSimpleDocument(text)
  if (!simple) return false
  const { root, ignoredFrom } = parseDocument(text)
  const { value, duplicates } = decodeDocument(root!)
  expect([simple.value, simple.line, 1, undefined, []]).toEqual([
    value,
    root!.line,
    root!.column,
    ignoredFrom,
    duplicates,
  ])
  expect(stringifyJson(simple.value)).toBe(stringifyJson(value))
  return true
}

test('ordinary manifests are simple', () => {
  expect(splitYaml(shops(1, 'names')).filter(({ text }) => !compareWithParser(text))).toEqual([])
})

const STARTS = ['a:', 'b:', 'c.d/e:', 'constructor:', '- a:', '-  b:', '-', '- -', 'on:', '1:', '<<:', '', '#', '...']

const VALUES = [
  ...['x', 'x y ', 'x #y', 'x#y', '# c', 'x: y', 'x:', 'x:y', 'x: #y', '-x', '--', '- x', '-', '$(X)', 'x, [y]', '...'],
  ...['1', '-0', '0644', '1e3', '.inf', '.nan', '9007199254740993', 'yes', 'null', '~', '{}', '[]', '[x]', '{} x'],
  ...[
    '""',
    "''",
    '"x" #y',
    '"x"#y',
    '"x" y',
    '"x": y',
    '"x #y"',
    '"\\n"',
    "'x''y'",
    '"x',
    '|',
    '&a x',
    '*a',
    '!!str 1',
  ],
]

test('every start of a line with every value is read as the parser reads it', () => {
  const texts = STARTS.flatMap((start) =>
    VALUES.flatMap((value) => ['', 'k:\n', 'k:\n  ', 'k: v\n  '].map((before) => `${before}${start} ${value}\n`)),
  )
  expect(texts.filter(compareWithParser).length).toBeGreaterThan(300)
})

test('any indentation is read as the parser reads it', () => {
  const content = fc.constantFrom('a:', 'b:', 'a: x', 'c: x', '-', '- x', '- a:', '- b: x', '-  c: x', '# c', '', 'x')
  const line = fc.tuple(fc.constantFrom('', '', ' ', '  ', '  ', '   ', '    '), content).map((parts) => parts.join(''))
  const texts = fc.sample(fc.array(line, { maxLength: 6 }), { numRuns: 8000, seed: 1 })
  expect(texts.filter((lines) => compareWithParser(`k:\n${lines.join('\n')}\n`)).length).toBeGreaterThan(2000)
})

test('a simple document with any text inserted is read as the parser reads it', () => {
  const simple = `a: x y\nb:\n- c: "x"\n  d: 1 # c\n-\n  - 'x'\ne:\n  f: {}\n  g:\n`
  const words = ['__proto__: x\n', 'toString: x\n', '<<: {}\n', 'a: y\n', '\n  ', '---', '...', '1e999', '9'.repeat(19)]
  const insertion = fc.tuple(
    fc.nat(simple.length - 1),
    fc.constantFrom(...' \n\t\r\x85\xa0\u2028\ufeff#:-?,.\'"\\|>&*!%@`{}[]_0xn', ...words),
  )
  const texts = fc
    .sample(fc.array(insertion, { minLength: 1, maxLength: 3 }), { numRuns: 5000, seed: 1 })
    .map((insertions) => insertions.reduce((text, [at, added]) => text.slice(0, at) + added + text.slice(at), simple))
  expect(texts.filter(compareWithParser).length).toBeGreaterThan(300)
})

test("nesting beyond the parser's limit is not simple", () => {
  const nested = (levels: number) => Array.from({ length: levels }, (_item, at) => `${' '.repeat(at)}a:\n`).join('')
  expect([200, 1001].map((levels) => compareWithParser(nested(levels)))).toEqual([true, false])
})
