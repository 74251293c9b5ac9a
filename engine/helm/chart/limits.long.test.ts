/** Small charts that expand without bound end at a limit. */
import { gzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { memoryClient } from '../../../tests/fuzz/memory-client.ts'
import { newBudget } from '../../std/budget.ts'
import { ARCHIVE_END, fileMember } from '../../std/ustar.ts'
import { unpackChart } from '../archive.ts'
import { helm } from '../helm.ts'

const times = (count, item) => Array.from({ length: count }, (_, index) => item(index))
const head = (name, dependencies = []) => JSON.stringify({ apiVersion: 'v2', name, version: '1.0.0', dependencies })
const aliases = (name, count) => times(count, (index) => ({ name, version: '1.0.0', alias: `a${index}` }))
const template = (files) => helm(['template', 'r', 'c'], memoryClient(files))

/** Charts named c, each inside the one before. */
const chain = (depth, dependencies) =>
  Object.fromEntries(
    times(depth + 1, (at) => [`c/${'charts/c/'.repeat(at)}Chart.yaml`, head('c', at < depth ? dependencies : [])]),
  )

const withSubchart = (dependencies, files) => ({
  'c/Chart.yaml': head('c', dependencies),
  'c/charts/s/Chart.yaml': head('s'),
  ...files,
})

/** A member whose content is a binary string. */
const member = (name, bytes) =>
  fileMember(name, 0o644, 'x'.repeat(bytes.length)).slice(0, 512) +
  bytes.padEnd(Math.ceil(bytes.length / 512) * 512, '\0')
const gzipped = (tar) => gzipSync(Buffer.from(tar, 'latin1'), { level: 1 }).toString('latin1')
const archive = (files) =>
  gzipped(
    Object.entries({ 'Chart.yaml': head('s'), ...files })
      .map(([name, bytes]) => member(`s/${name}`, bytes))
      .join('') + ARCHIVE_END,
  )

const imports = (parents) => parents.map((parent) => ({ child: 'v', parent }))

test.each([
  ['aliases at every level', () => chain(14, aliases('c', 4)), 'subcharts of a Helm chart, counting each alias'],
  ['deep nesting', () => chain(60, []), 'nested subcharts'],
  [
    'globals for many aliases',
    () =>
      withSubchart(aliases('s', 900), { 'c/values.yaml': JSON.stringify({ global: { list: times(5000, () => 1) } }) }),
    'values of a Helm chart and its subcharts',
  ],
  [
    'a large CRD under many aliases',
    () => withSubchart(aliases('s', 900), { 'c/charts/s/crds/a.yaml': '#'.repeat(100_000) }),
    'characters in the templates and CRDs of subcharts',
  ],
  [
    'import-values at every level',
    () => ({
      ...chain(12, [{ name: 'c', version: '1.0.0', 'import-values': imports(times(8, (index) => `v.k${index}`)) }]),
      [`c/${'charts/c/'.repeat(12)}values.yaml`]: JSON.stringify({ v: { list: times(1000, () => 1) } }),
    }),
    'values of a Helm chart and its subcharts',
  ],
  [
    'import-values into a very long path',
    () =>
      withSubchart([{ name: 's', version: '1.0.0', 'import-values': imports([`${'a.'.repeat(50_000)}a`]) }], {
        'c/charts/s/values.yaml': 'v: {a: 1}',
      }),
    'levels of nesting',
  ],
  [
    'an archive of zeros',
    () => ({ 'c/Chart.yaml': head('c'), 'c/charts/s.tgz': gzipped('\0'.repeat(4_000_000)).repeat(250) }),
    'bytes of a Helm chart, with its subcharts unpacked',
  ],
  [
    'a large file in an archive',
    () => ({ 'c/Chart.yaml': head('c'), 'c/charts/s.tgz': archive({ z: '\0'.repeat(6_000_000) }) }),
    'bytes of one file in a Helm chart archive',
  ],
])('%s is an error', (_name, files, limit) => {
  const { code, err } = template(files())
  expect(err).toContain(limit)
  expect(code).toBe(1)
})

test('nested archives share one budget', () => {
  const inner = archive({ z: '\0'.repeat(100_000) })
  const outer = archive(Object.fromEntries(times(20, (index) => [`charts/s${index}.tgz`, inner])))
  expect(() => unpackChart('s.tgz', outer, newBudget({ what: 'bytes', max: 1_000_000 }))).toThrow(
    'limit of 1000000 bytes',
  )
})

test('an archive with a negative size ends', () => {
  const tar = member('s/Chart.yaml', head('s'))
  const damaged = gzipped(`${tar.slice(0, 124)}-0000001000\0${tar.slice(136)}`)
  expect(template({ 'c/Chart.yaml': head('c'), 'c/charts/s.tgz': damaged }).err).toContain('no files in chart archive')
})

test('a hundred aliases of one subchart render', () => {
  const { out } = template(
    withSubchart(aliases('s', 100), { 'c/charts/s/templates/a.yaml': 'name: {{ .Chart.Name }}' }),
  )
  expect(out.match(/^name: a\d+$/gm)).toHaveLength(100)
})
