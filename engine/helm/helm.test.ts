/**
 * Compares an umbrella chart (conditions, aliases, tags, globals, imports and a library chart) with the output of Helm
 * 4.2.0.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { cluster } from '../index.ts'

const { files, printed } = JSON.parse(readFileSync(join(import.meta.dirname, 'testdata/charts.json'), 'utf8')) as {
  readonly files: Readonly<Record<string, string>>
  readonly printed: Readonly<Record<string, string>>
}

/** The terminal does not preserve trailing spaces. */
const lines = (text: string): readonly string[] => text.split('\n').map((line) => line.trimEnd())

test('renders complete charts like Helm', () => {
  const { run } = cluster({ nodes: 1, files })
  const cases = Object.entries(printed)
  expect(cases.length).toBeGreaterThan(10)
  for (const [line, expected] of cases) {
    const words = line.split(' ').map((word) => `'${word}'`)
    const { out, err } = run(`helm template ${words.join(' ')}`)
    expect([line, ...lines((out + err).trimEnd())]).toEqual([line, ...lines(expected.trimEnd())])
  }
})
