/** A chart made of charts, with conditions, other names, tags, globals, imports and a library, as the real Helm 4.2.0 renders it. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { cluster } from '../index.ts'

const { files, printed } = JSON.parse(readFileSync(join(import.meta.dirname, 'testdata/charts.json'), 'utf8')) as {
  readonly files: Readonly<Record<string, string>>
  readonly printed: Readonly<Record<string, string>>
}

/** Blanks at the end of a line are not kept by a terminal's screen. */
const lines = (text: string): readonly string[] => text.split('\n').map((line) => line.trimEnd())

test('renders complete charts like Helm', () => {
  const { run } = cluster({ nodes: 1, files })
  const cases = Object.entries(printed)
  expect(cases.length).toBeGreaterThan(10)
  for (const [line, wanted] of cases) {
    const words = line.split(' ').map((word) => `'${word}'`)
    const { out, err } = run(`helm template ${words.join(' ')}`)
    expect([line, ...lines((out + err).trimEnd())]).toEqual([line, ...lines(wanted.trimEnd())])
  }
})
