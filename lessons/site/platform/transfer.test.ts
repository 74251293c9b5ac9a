import { expect, test } from 'vitest'
import { withFreshStorage } from '../../../tests/helpers/fresh-storage.ts'
import { defineStore, fieldsOf, readText } from './define-store.ts'
import { load, store, storedNames } from './storage.ts'
import { transferOf } from './transfer.ts'

withFreshStorage()

const name = defineStore<string>({ key: 'name', read: readText })
const names = defineStore<string>({ key: 'name.*', read: readText })
const join = (local: string | undefined, imported: string): string => (local ?? '') + imported
const OPTIONS = { field: 'names', merge: join }

test('a single entry is exported, merged and erased', () => {
  const { file, erase } = transferOf(name, OPTIONS)
  expect([file!.field, file!.write()]).toEqual(['names', undefined])
  name.save('a')
  names.at('other').save('b')
  const part = file!.read(file!.write())!
  expect([part.count, name.load(), part.merge(), name.load()]).toEqual([1, 'a', true, 'aa'])
  erase!()
  expect(storedNames()).toEqual(['name.other'])
})

test('a store can outlast erasing, and have another form in the file', () => {
  const { file, erase } = transferOf(name, {
    ...OPTIONS,
    outlastsErasing: true,
    toFile: (local) => [local],
    fromFile: (value) => readText(fieldsOf(value)[0]),
    count: ([imported]) => imported!.length,
  })
  name.save('abc')
  expect([erase, file!.write(), file!.read(['de'])?.count, file!.read(5)]).toEqual([undefined, ['abc'], 2, undefined])
})

const table = () => transferOf(names, { ...OPTIONS, idPrefix: 'x.', includes: (id) => id !== 'foreign', maxEntries: 2 })

test('a table exports its readable entries, and leaves foreign ones alone', () => {
  for (const id of ['a', 'foreign']) names.at(id).save(id)
  store('localStorage', 'name.damaged', 5)
  expect(JSON.stringify(table().file!.write())).toBe('{"x.a":"a"}')
  const part = table().file!.read({ 'x.a': '1', 'x.b': '2' })!
  expect([part.count, part.merge(), names.at('a').load(), names.at('b').load()]).toEqual([2, true, 'a1', '2'])
  table().erase!()
  expect(storedNames()).toEqual(['name.foreign'])
})

test.each([
  [null],
  [[]],
  ['text'],
  [{ 'x.a': 'a', 'x.b': 5 }],
  [{ 'y.a': 'a' }],
  [{ 'x.foreign': 'a' }],
  [{ 'x.a': '', 'x.b': '', 'x.c': '' }],
])('the table %j is invalid', (value) => expect(table().file!.read(value)).toBeUndefined())

test('a merge that fails keeps its entry, and does not stop the others', () => {
  const { file } = transferOf(names, { ...OPTIONS, merge: (local, imported) => (local ? undefined : imported) })
  names.at('a').save('mine')
  expect([file!.read({ a: '1', b: '2' })!.merge(), names.at('a').load(), names.at('b').load()]).toEqual([
    false,
    'mine',
    '2',
  ])
})

test.each([
  [undefined, { version: 2 }],
  ['unreadable', 'damaged'],
] as const)('with the protection %s, an import does not replace %j', (protects, stored) => {
  const record = defineStore<object>({ key: 'record', version: 1, protects, read: fieldsOf })
  store('localStorage', 'record', stored)
  const part = transferOf(record, { field: 'record', merge: (_, imported) => imported }).file!.read({ version: 1 })!
  expect([part.merge(), load('localStorage', 'record')]).toEqual([false, stored])
})
