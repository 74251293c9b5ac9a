import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { ACCURACY_PAGE } from './accuracy-table.ts'

test("the README's share of reproduced recordings is that of the weakest area, rounded down", () => {
  const counts = readFileSync(ACCURACY_PAGE, 'utf8')
    .replaceAll(',', '')
    .matchAll(/\| (\d+) of (\d+) \|/g)
  const lowest = Math.min(...[...counts].map(([, agreeing, all]) => agreeing / all))
  const readme = readFileSync(join(import.meta.dirname, '../../README.md'), 'utf8')
  expect(readme).toContain(`It reproduces ${Math.floor(lowest * 1000) / 10} % or more of the recordings`)
})
