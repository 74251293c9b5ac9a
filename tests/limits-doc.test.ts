/** `docs/limits.md` lists every `Limit` that the source declares. Update it with `vitest run limits-doc --update`. */
import { globSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

const DECLARATION = /: Limit = \{\s*what: (['"`])(.*?)\1,\s*max: ([\d_ *e+-]+?),?\s*\}/gs

const sources = globSync(['engine/**/*.ts', 'cli/**/*.ts'])
  .filter((path) => !path.endsWith('.test.ts'))
  .map((path) => path.replaceAll('\\', '/'))
  .sort()
  .map((path) => ({ path, text: readFileSync(path, 'utf8') }))

const evaluate = (product: string) =>
  product.split('*').reduce((result, factor) => result * Number(factor.replaceAll('_', '')), 1)

const rows = sources.flatMap(({ path, text }) =>
  [...text.matchAll(DECLARATION)].map(
    ([, , what, max]) => `| ${evaluate(max).toLocaleString('en')} | ${what} | \`${path}\` |\n`,
  ),
)

test('every limit is declared with a literal description and maximum', () => {
  const unreadable = sources.filter(
    ({ text }) => text.match(/: Limit = \{/g)?.length !== text.match(DECLARATION)?.length,
  )
  expect(unreadable.map(({ path }) => path)).toEqual([])
  expect(rows.join('')).not.toContain('NaN')
})

test('the table is current', () => {
  const table = `| Limit | Of | Declared in |\n|---:|---|---|\n${rows.join('')}`
  const page = readFileSync('docs/limits.md', 'utf8').replace(
    /(<!-- limits -->\n)(\|.*\n)*/,
    (_, marker) => marker + table,
  )
  return expect(page).toMatchFileSnapshot('../docs/limits.md')
})
