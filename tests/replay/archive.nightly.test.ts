import { expect, test } from 'vitest'
import { archiveNames, packFiles, readArchive, readRecordings, textOf, unpackFiles } from './archive.ts'
import { helpDifference, withoutHelpProse } from './kubectl/help.ts'

test('packing keeps every byte and does not depend on the order of the files', () => {
  const text = new TextEncoder().encode('wörld\n')
  const binary = Uint8Array.of(0, 255, 128)
  const packed = packFiles({ 'a/b.json': text, c: binary })
  expect(packFiles({ c: binary, 'a/b.json': text })).toEqual(packed)
  const unpacked = unpackFiles(packed)
  expect(Object.keys(unpacked)).toEqual(['a/b.json', 'c'])
  expect([textOf(unpacked['a/b.json']), [...unpacked.c]]).toEqual(['wörld\n', [0, 255, 128]])
})

test('a help text without its prose is compared as before', () => {
  const help =
    'Prose.\n\nAvailable Commands:\n  one   Prose.\n\nOptions:\n    -a, --all=false:\n\tProse.\n\nUsage:\n  kubectl x\n'
  const facts = withoutHelpProse(help)
  expect(facts).not.toContain('Prose')
  expect(helpDifference(facts, help)).toBeUndefined()
  expect(helpDifference(facts, help.replace('=false', '=true'))).toBe('lacks -a, --all=false:')
  expect(helpDifference(facts, help.replace('one', 'two'))).toBe('lacks one')
})

test('the packed help texts and OpenAPI documents have no prose', () => {
  const lines = readRecordings('kubectl', /^offline/)
    .get('offline.jsonl')
    .trim()
    .split('\n')
  const help = lines.map((line) => JSON.parse(line)).filter(({ group }) => group === 'help')
  const documents = [...readRecordings('api', /^openapi\//)]
  expect(help.length).toBeGreaterThan(70)
  expect(documents.length).toBeGreaterThan(40)
  expect(help.filter(({ stdout, stderr }) => stdout !== withoutHelpProse(stdout) || stderr !== '')).toEqual([])
  expect(documents.filter(([, text]) => text.includes('"description":"')).map(([path]) => path)).toEqual([])
})

test.each(archiveNames())('%s contains no private key and no path of a development machine', (name) => {
  const forbidden = /BEGIN [A-Z ]*PRIVATE KEY|\/work\/(main|shared)|\/root\/\.|\/var\/tmp\//
  const files = Object.entries(readArchive(name))
  expect(files.length).toBeGreaterThan(0)
  expect(files.filter(([, bytes]) => forbidden.test(textOf(bytes))).map(([path]) => path)).toEqual([])
})
