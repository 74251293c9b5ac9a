/** Runs every TypeScript example of docs/library.md against the source of the library. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'

const ROOT = join(import.meta.dirname, '..')
const page = readFileSync(join(ROOT, 'docs/library.md'), 'utf8')
const examples = [...page.matchAll(/^```ts\r?\n(.*?)^```/gms)]
const folder = mkdtempSync(join(tmpdir(), 'kubefold-docs-'))

afterAll(() => rmSync(folder, { recursive: true }))

test('the page has examples', () => expect(examples.length).toBeGreaterThan(5))

for (const { 1: code = '', index } of examples) {
  const line = page.slice(0, index).split('\n').length
  const file = join(folder, `line-${line}.ts`)
  writeFileSync(file, code.replace("'kubefold'", JSON.stringify(join(ROOT, 'engine/index.ts'))))
  const load = async (): Promise<void> => void (await import(file))
  // An example either declares tests, or asserts while it is imported.
  if (code.includes("from 'vitest'")) describe(`docs/library.md:${line}`, load)
  else test(`docs/library.md:${line}`, load)
}
