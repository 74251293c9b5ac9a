/** `docs/limits.md` lists every `Limit` that the source declares. Update it with `vitest run limits-doc --update`. */

import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { globWithSlashes } from '../helpers/glob.ts'

const DECLARATION = /: Limit = \{\s*what: (['"`])(.*?)\1,\s*max: ([\d_ *e+-]+?),?\s*\}/gs

const sources = globWithSlashes(['engine/**/*.ts', 'cli/**/*.ts', 'lessons/shared/**/*.ts'])
  .filter((path) => !path.endsWith('.test.ts'))
  .sort()
  .map((path) => ({ path, text: readFileSync(path, 'utf8') }))

const evaluate = (product: string) =>
  product.split('*').reduce((result, factor) => result * Number(factor.replaceAll('_', '')), 1)

/** The headings of the list. A limit goes under the first one whose pattern matches the path of its source file. */
const AREAS: readonly (readonly [title: string, path: RegExp])[] = [
  ['The API server and CEL', /^engine\/(api|apiserver|lang\/cel)\//],
  ['The checker', /^engine\/check\//],
  ['Helm and Go templates', /^engine\/(helm|lang\/go-template)\//],
  ['Kustomize', /^engine\/kubectl\/kustomize\//],
  ['Containers', /^engine\/(images|node)\//],
  ['The shell and its tools', /^engine\/shell\//],
  ['Grading', /^cli\/grade\//],
  ['Other limits', /./],
]

const limits = sources.flatMap(({ path, text }) =>
  [...text.matchAll(DECLARATION)].map(([, , what, max]) => ({
    area: AREAS.find(([, pattern]) => pattern.test(path))![0],
    line: `- ${evaluate(max).toLocaleString('en')} ${what}\n`,
  })),
)

const sections = AREAS.map(([title]) => {
  const lines = limits.filter(({ area }) => area === title).map(({ line }) => line)
  return `\n### ${title}\n\n${lines.join('')}`
})

test('every limit is declared with a literal description and maximum', () => {
  const unreadable = sources.filter(
    ({ text }) => text.match(/: Limit = \{/g)?.length !== text.match(DECLARATION)?.length,
  )
  expect(unreadable.map(({ path }) => path)).toEqual([])
  expect(sections.join('')).not.toContain('NaN')
})

test('the list is current', () => {
  const page = readFileSync('docs/limits.md', 'utf8').replace(
    /(<!-- limits -->\n).*/s,
    (_, marker) => marker + sections.join(''),
  )
  return expect(page).toMatchFileSnapshot('../../docs/limits.md')
})
