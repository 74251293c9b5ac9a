/** Mistakes in `vary` and `explanation` are reported with their place, and the proofs play the variants. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import '../../engine/parts/index.ts'
import { readExerciseFolder, variantOf } from './folder.ts'
import { solutionProofOf } from './proofs.ts'
import { formatExercise } from './show.ts'

const root = mkdtempSync(join(tmpdir(), 'kubefold-vary-'))

afterAll(() => rmSync(root, { recursive: true }))

function folderWith(vary, matter = '') {
  const check = '{ object: { resource: configmaps, name: orders-db } }'
  writeFileSync(
    join(root, 'exercise.yaml'),
    `id: a/b\nvary:\n  ${vary}\nworld: { nodes: 0 }\ntasks: { one: { check: ${check} } }\n`,
  )
  writeFileSync(
    join(root, 'en.mdx'),
    `---\ntasks: { one: Create \`orders-db\`. It returns nothing. }\n${matter}\n---\n`,
  )
  writeFileSync(
    join(root, 'solution.sh'),
    'kubectl create configmap orders-db --from-literal=quotes-db=blue --from-literal=a="b\\ngreen"\n',
  )
  return readExerciseFolder(root)
}

test.each([
  ['order: [billing]', 'vary.order: "order" occurs nowhere'],
  ['{ orders: [billing], orders-db: [cache] }', 'vary.orders: "orders" occurs nowhere'],
  ['orders: [billing, quotes]', 'vary.orders: "orders-db" becomes "quotes-db", which is already a name in solution.sh'],
  ['orders-db: [green]', '"orders-db" becomes "green", which is already a name in solution.sh'],
  ['{ orders-db: [red], blue: [red] }', /becomes "red", which "(blue|orders-db)" also becomes/],
])('vary: %s is reported', (vary, message) => expect(() => folderWith(vary)).toThrow(message))

test('a value that makes two message keys the same is reported', () => {
  expect(() => folderWith('orders: [billing]', 'messages: { no-orders: One., no-billing: Two. }')).toThrow(
    '"no-orders" becomes "no-billing", which is already a name in en.mdx',
  )
})

test('a variant that does not exist is reported', () => {
  expect(() => variantOf(folderWith('orders: [billing]'), 2)).toThrow('has no variant 2. Choose one from 0 to 1')
})

test('an incomplete explanation is reported', () => {
  expect(() => folderWith('orders: [billing]', 'explanation: { approach: Look., shortcut: " " }')).toThrow(
    /en.mdx: explanation.shortcut: missing.*\n.*en.mdx: explanation.pitfall: missing/,
  )
})

test('a word of the prose is no collision, and a variant can be printed', () => {
  expect(formatExercise(variantOf(folderWith('orders: [returns]'), 1))).toMatch(
    /variant 1 \(of 0 to 1\)\n {2}orders -> returns\n[\s\S]*one: Create `returns-db`[\s\S]*configmap returns-db/,
  )
})

test('each further seed proves the next variant', () => {
  const folder = folderWith('orders: [billing, INVALID]')
  const problems = (seeds) => solutionProofOf(folder, seeds).run().problems
  expect(problems(2)).toEqual([])
  expect(problems(3)[0]).toContain('task "one" is not met with seed 3 in variant 2')
})
