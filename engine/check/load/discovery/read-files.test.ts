import { expect, test } from 'vitest'
import { YAML_LIMIT } from '../../../std/yaml.ts'
import { chartAt, refusing, tree, yaml } from '../fixtures.ts'
import { load, titlesOf } from './fixtures.ts'
import { readFile } from './read-files.ts'

const SECRET = yaml('Secret')
const CHECK = yaml('Check.kubefold')
const UNLISTED = 'not listed in any kustomization'
const read = (files, path, isNamed = false) => readFile({ files, options: { stdin: SECRET } }, path, { isNamed })
const ofSize = (size) => ({ ...tree({ 'a.yaml': SECRET }), stat: () => ({ isFolder: false, size }) })

test.each([
  [`larger than ${YAML_LIMIT / 2 ** 20} MiB`, ofSize(YAML_LIMIT + 1), 'split it if it holds manifests'],
  ['not a text file', tree({ 'a.yaml': '\0\0' }), undefined],
])('a file that is %s is skipped, or rejected if it is named', (reason, files, remedy) => {
  expect(read(files, 'a.yaml').skipped).toEqual([{ file: 'a.yaml', reason, remedy }])
  expect(() => read(files, 'a.yaml', true)).toThrow(`"a.yaml" is ${reason}. Leave it out, or name a smaller text file`)
})

test('a file at the size limit is read', () =>
  expect(titlesOf(read(ofSize(YAML_LIMIT), 'a.yaml'))).toEqual(['Secret/web']))

test('CRLF is one line break', () => expect(read(tree({ a: `#\r\n${SECRET}` }), 'a').manifests[0].place.line).toBe(2))

test('a refused link is a finding only if it is named like a manifest', () => {
  const files = refusing(tree(), /./)
  expect(read(files, 'a.yaml')).toMatchObject({ skipped: [], findings: [{ cause: { type: 'refused-path' } }] })
  expect(read(files, 'docs')).toMatchObject({ skipped: [{ reason: 'a symbolic link that is private' }], findings: [] })
  expect(titlesOf(read(files, '<stdin>'))).toEqual(['Secret/web'])
})

test.each([
  ['web/a.yaml', [UNLISTED], SECRET],
  ['web/parts/a.yaml', [UNLISTED], SECRET],
  ['web/patches/a.yaml', [UNLISTED], SECRET],
  ['web/parts/patches/a.yaml', [], SECRET],
  ['web/extra/a.yaml', [], SECRET],
  ['a.yaml', [], SECRET],
  ['web/extra/b.yaml', ['a patch'], yaml('Ingress')],
  ['other/b.yaml', [], yaml('Ingress')],
  ['web/notes.yaml', ['not a Kubernetes manifest'], 'a: b'],
  ['web/patch.yaml', [], CHECK + yaml('Ingress')],
  ['chart/docs/a.yaml', ['in the folder of a chart, but not one of its templates'], SECRET],
  ['chart/docs/large.yaml', ['in the folder of a chart, but not one of its templates'], '#\n'.repeat(60_000) + SECRET],
  ['chart/docs/check.yaml', [], '#\n'.repeat(60_000) + CHECK],
  ['testdata/a.yaml', ['test data'], `# kubefold/\n${SECRET}`],
])('near a kustomization and a chart, the reasons to skip %s are %j', (path, reasons, text) => {
  const { skipped } = load({
    ...chartAt('chart'),
    'web/kustomization.yaml': 'resources: [parts/used.yaml, ../base]',
    'web/parts/used.yaml': yaml('ConfigMap'),
    'base/kustomization.yaml': 'configMapGenerator: [{name: base}]',
    [path]: text,
  })
  expect(skipped.map(({ reason }) => reason)).toEqual(reasons)
})
