import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Ajv } from 'ajv'
import { afterAll, describe, expect, test } from 'vitest'
import { parse } from 'yaml'
import { classifyFile } from '../../../engine/check/load/discovery/classify.ts'
import { withFieldTables } from '../../../engine/check/schema/field-table.ts'
import { jsonSchemaOf, jsonSchemaText } from '../../../engine/check/schema/json-schema.ts'
import { readExploration } from './read.ts'
import { explorationSchema } from './schema.ts'

const pageOf = (name: string): string => readFileSync(join(import.meta.dirname, '../../../docs', name), 'utf8')
const page = pageOf('exploration-file.md')
const example = /```yaml\n(.*?)```/s.exec(pageOf('operators.md'))![1]!

describe('generated files (update them with `vitest run cli/explore/process/read --update`)', () => {
  test('the JSON Schema is current', () =>
    expect(jsonSchemaText(explorationSchema)).toMatchFileSnapshot('../../schemas/exploration.json'))

  test('the tables are current', () =>
    expect(withFieldTables(page, explorationSchema)).toMatchFileSnapshot('../../../docs/exploration-file.md'))

  test('the JSON Schema accepts the example, but not a misspelt field', () => {
    const isValid = new Ajv({ allowUnionTypes: true }).compile(jsonSchemaOf(explorationSchema))
    expect([example, example.replace('install', 'instal')].map((text) => isValid(parse(text)))).toEqual([true, false])
  })
})

test.each([true, false])('`kubefold check` skips an Exploration (named: %s)', (isNamed) => {
  expect(classifyFile('e.yaml', example, isNamed)).toMatchObject({
    manifests: [],
    findings: [],
    skipped: [{ reason: 'an Exploration, which `kubefold explore` runs' }],
  })
})

describe('an error names the line, the cause and the fix', () => {
  const folder = mkdtempSync(join(tmpdir(), 'exploration-'))
  afterAll(() => rmSync(folder, { recursive: true }))
  const VALID = `apiVersion: kubefold/v1
kind: Exploration
controller:
  command: [manager]
steps:
  - { name: one, run: kubectl get pods }
`
  const inController = (line: string) => VALID.replace('steps:', `  ${line}\nsteps:`)

  test.each([
    [inController('replace: a/b'), 5, /unknown field "replace".*"replaces"/s],
    [inController('serviceAccount: operator'), 5, /NAMESPACE\/NAME/],
    [inController('env: { KUBECONFIG: /home/me/config }'), 5, /cannot be set.*Remove it/s],
    [inController('webhooks: { certDir: $(WEBHOOK_CERT_DIR) }'), 5, /cannot use.*fixed folder/s],
    [inController('files: { ../x: y }'), 5, /is not a file name/],
    [inController('metrics: http://example.com:80/metrics'), 5, /URL on loopback/],
    [VALID.replace('manager', 'manager, $(KUBECONFG)'), 4, /unknown variable.*"KUBECONFIG"/s],
    [`${VALID}  - { name: one, run: "true" }`, 7, /already in use/],
    [`${VALID}  - { name: two }`, 7, /exactly one of apply, delete, run/],
    [`${VALID}  - { name: two, run: "echo 'a" }`, 7, /invalid shell syntax/],
    [`${VALID}install: [nowhere]`, 7, /does not exist.*relative to the folder/s],
    [`${VALID}expect: [{ eventually: ready, after: on1 }]`, 7, /no step named "on1"/],
    [`${VALID}ignore: [{}]`, 7, /would ignore everything/],
    [`${VALID}steps: []`, 7, /duplicate key/],
    [`${VALID}---\nkind: Pod`, 8, /single YAML document/],
    [VALID.replace('Exploration', 'Check'), 2, /kubefold check/],
  ])('case %#', (text, line, message) => {
    const file = join(folder, 'e.yaml')
    writeFileSync(file, text)
    expect(() => readExploration(file)).toThrow(`e.yaml:${line}:`)
    expect(() => readExploration(file)).toThrow(message)
  })
})
