import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import { Ajv } from 'ajv'
import { describe, expect, onTestFinished, test } from 'vitest'
import { parse } from 'yaml'
import { readConfig } from '../../engine/check/config/read.ts'
import { configSchema } from '../../engine/check/config/schema.ts'
import { DEFAULT_CONFIG } from '../../engine/check/model/applications/config.ts'
import { jsonSchemaOf, jsonSchemaText } from '../../engine/check/schema/json-schema.ts'
import { UsageError } from '../arguments/command.ts'
import { errorText } from '../process/printable.ts'
import { loadConfig } from './config.ts'

function folderWith(files: Readonly<Record<string, string>>): string {
  const folder = mkdtempSync(join(tmpdir(), 'kubefold-config-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
  return folder
}

describe('loadConfig', () => {
  test('returns the defaults if there is no Config', async () => {
    expect(await loadConfig([folderWith({})])).toBe(DEFAULT_CONFIG)
  })

  test('takes the nearest Config above a file or folder', async () => {
    const root = folderWith({
      'kubefold.yaml': 'exclude: [outer]',
      'a/kubefold.yml': 'exclude: [inner]',
      'a/b/c.yaml': '',
    })
    const config = await loadConfig([join(root, 'a/b/c.yaml'), join(root, 'a')])
    expect([config.exclude, resolve(config.directory)]).toEqual([['inner'], join(root, 'a')])
  })

  test('needs --config if the paths have different Configs', async () => {
    const root = folderWith({ 'a/kubefold.yaml': 'exclude: [a]', 'b/kubefold.yaml': 'exclude: [b]' })
    const paths = [join(root, 'a'), join(root, 'b')]
    await expect(loadConfig(paths)).rejects.toThrow('choose one with --config')
    expect((await loadConfig(paths, join(root, 'b/kubefold.yaml'))).exclude).toEqual(['b'])
  })

  test('the escape sequences of an invalid file do not reach the terminal', async () => {
    const root = folderWith({ 'kubefold.yaml': 'kind: Config\n"\\e[8mhidden": 1\nsources: [\\x1b[31m]' })
    const other = folderWith({ 'kubefold.yaml': 'kind: Config\n"\\e[8mhidden": 1' })
    for (const folder of [root, other]) {
      const error = await loadConfig([folder]).catch((thrown) => thrown)
      expect(errorText(error.message)).toContain('is not a valid Config')
      expect(errorText(error.message)).not.toContain('\x1b')
    }
  })

  test('reports an invalid or missing file as a usage problem', async () => {
    const root = folderWith({ 'kubefold.yaml': 'kind: Config\nsources: [gone]' })
    await expect(loadConfig([root])).rejects.toThrow(UsageError)
    await expect(loadConfig([root])).rejects.toThrow(
      /kubefold\.yaml:2:11: error: sources\[0\]\.path: .* does not exist/,
    )
    await expect(loadConfig([root], join(root, 'other.yaml'))).rejects.toThrow('other.yaml": it does not exist')
  })
})

describe('generated files (update them with `vitest run cli/check/config --update`)', () => {
  const page = readFileSync(join(import.meta.dirname, '../../docs/config.md'), 'utf8')

  test('the JSON Schema is current', () =>
    expect(jsonSchemaText(configSchema)).toMatchFileSnapshot('../schemas/config.json'))

  test('the JSON Schema and the reader both accept the documented example and reject a misspelt field', () => {
    const example = /```yaml.*?\n(.*?)```/s.exec(page)![1]!
    const misspelt = example.replace('startup: 20s', 'startUp: 20s')
    const isValid = new Ajv({ allowUnionTypes: true }).compile(jsonSchemaOf(configSchema))
    expect([isValid(parse(example)), isValid(parse(misspelt))]).toEqual([true, false])
    expect(['config' in readConfig(example), 'config' in readConfig(misspelt)]).toEqual([true, false])
  })
})
