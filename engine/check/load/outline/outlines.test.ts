import { expect, test } from 'vitest'
import { tree } from '../fixtures.ts'
import { putOff } from './deferrable.ts'
import { mayDefine, mentions, outlinesOf } from './outlines.ts'
import { outlineOf } from './units.ts'

const outlineWith = (...sources) => ({ unit: 'web', deferred: sources.map((texts) => ({ texts })) })

test.each([
  [[['kind: Secret', 'name: db']], 'Secret', 'db', true],
  [[['kind: Secret'], ['name: db']], 'Secret', 'db', false],
  [[['kind: ConfigMap', 'name: db']], 'Secret', 'db', false],
  [[['kind: StorageClass']], 'StorageClass', undefined, true],
  [[['configMapGenerator: [{name: db}]\nnamePrefix: tenant-']], 'ConfigMap', 'tenant-db', true],
  [[['configMapGenerator: [{name: db}]\nnamePrefix: tenant-']], 'ConfigMap', 'shop-db', false],
  [[['kind: Namespace\nnamePrefix: tenant-']], 'Namespace', 'tenant-db', false],
])('the sources %j may define the %s %s: %s', (sources, kind, word, expected) =>
  expect(mayDefine(outlineWith(...sources), { kind, word })).toBe(expected),
)

test('an outline mentions the words of all its sources', () =>
  expect(['db', 'cache'].map((word) => mentions(outlineWith(['web'], ['name: db']), word))).toEqual([true, false]))

test('the applications of a unit share one outline', () => {
  const outline = outlineWith([''])
  expect(outlinesOf([{ outline }, {}, { outline }])).toEqual([outline])
})

test.each([
  ['one that can be deferred', [{ texts: [] }], true],
  ['none', [], false],
  ['one that must be rendered beside one that can be deferred', [{ texts: [] }, undefined], false],
])('whether a unit has an outline if its sources are %s', (_, sources, expected) => {
  const render = ({ files }) => {
    for (const source of sources) putOff(files.deferral, source)
    return {}
  }
  expect(outlineOf({ files: tree() }, 'web', render) !== undefined).toBe(expected)
})
