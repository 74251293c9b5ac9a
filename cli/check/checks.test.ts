import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { Ajv } from 'ajv'
import { describe, expect, test } from 'vitest'
import { parse } from 'yaml'
import { checkJsonSchema } from '../../engine/check/checks/file/editor-schema.ts'
import { readCheckFile } from '../../engine/check/checks/file/read-check.ts'

describe('generated files (update them with `vitest run cli/check/checks --update`)', () => {
  const page = readFileSync(join(import.meta.dirname, '../../docs/check-file.md'), 'utf8')

  test('the JSON Schema is current', () =>
    expect(`${JSON.stringify(checkJsonSchema(), null, 2)}\n`).toMatchFileSnapshot('../schemas/check.json'))

  test('the JSON Schema and the reader agree on the documented example, an alias and a misspelt field', () => {
    const example = /```yaml.*?\n(.*?)```/s.exec(page)![1]!
    const withField = (name: string) => example.replace('  faults:\n', `  faults:\n    ${name}: 2\n`)
    const documents = [example, withField('most'), withField('maximum')].map((text) => parse(text))
    const isValid = new Ajv({ allowUnionTypes: true, code: { optimize: false } }).compile(checkJsonSchema())
    expect(documents.map((document) => isValid(document))).toEqual([true, true, false])
    expect(documents.map((document) => readCheckFile(document).errors.length)).toEqual([0, 0, 1])
  })
})
