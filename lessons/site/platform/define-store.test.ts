import { expect, test, vi } from 'vitest'
import { withFreshStorage } from '../../../tests/helpers/fresh-storage.ts'
import { memoryStorage } from '../../../tests/helpers/memory-storage.ts'
import { defineStore, fieldsOf, readText, type Store, type StoreDeclaration } from './define-store.ts'
import { load, store } from './storage.ts'

withFreshStorage()

type Note = { readonly text: string }

/** Version 1 called the text `title`. */
const notes = (options: Partial<StoreDeclaration<Note>> = {}): Store<Note> =>
  defineStore<Note>({
    key: 'note',
    version: 2,
    read(stored, version) {
      const text = readText(fieldsOf(stored)[version === 1 ? 'title' : 'text'])
      return text === undefined ? undefined : { text }
    },
    ...options,
  })

test.each([
  [{}, '{"version":2,"text":"a"}'],
  [{ format: 'kubefold note' }, '{"format":"kubefold note 2","text":"a"}'],
  [{ version: undefined }, '{"text":"a"}'],
])('a store with %j writes %s', (options, text) => {
  expect(notes(options).save({ text: 'a' })).toBe(true)
  expect([localStorage.getItem('kubefold.note'), notes(options).text()]).toEqual([text, text])
})

test('an earlier version is migrated, and a value is always written as the latest', () => {
  store('localStorage', 'note', { version: 1, title: 'a' })
  expect(notes().load()).toEqual({ version: 2, text: 'a' })
  expect(notes({ format: 'note' }).parse({ format: 'note 1', title: 'a' })).toEqual({ format: 'note 2', text: 'a' })
  notes().save({ version: 1, text: 'b' } as Note)
  expect(notes().load()).toEqual({ version: 2, text: 'b' })
})

test.each([0, 3, 1.5, '2', null, undefined])('the version %j is unreadable', (version) => {
  expect(notes().parse({ version, title: 'a', text: 'a' })).toBeUndefined()
})

test.each(['note 3', 'note 02', 'note2', 'memo 2', 2, undefined])('the format %j is unreadable', (format) => {
  expect(notes({ format: 'note' }).parse({ format, version: 2, text: 'a' })).toBeUndefined()
})

test('a store can open a value without a version as version 1', () => {
  const { parse } = notes({ opensUntagged: true })
  const stored = [{ title: 'a' }, { version: 2, text: 'b' }, { version: 3, title: 'c' }, null]
  expect(stored.map((value) => parse(value)?.text)).toEqual(['a', 'b', undefined, undefined])
})

test('an absent entry is not read, and a falsy value is one', () => {
  const setting = defineStore<unknown>({ key: 'flag', read: (stored) => stored === true })
  expect(setting.load()).toBeUndefined()
  setting.save(false)
  expect(setting.load()).toBe(false)
})

const STORED = [undefined, null, { version: 2, text: 'valid' }, { version: 2, text: 5 }, { version: 3 }]

test.each([
  [undefined, [true, true, true, true, true]],
  ['later-versions', [true, true, true, true, false]],
  ['unreadable', [true, true, true, false, false]],
] as const)('protecting %s keeps such values from a save, but not from removal', (protects, expected) => {
  const note = notes({ protects })
  for (const [index, stored] of STORED.entries()) {
    store('localStorage', 'note', stored)
    expect(note.save({ text: 'new' })).toBe(expected[index])
    expect(load('localStorage', 'note')).toEqual(expected[index] ? { version: 2, text: 'new' } : stored)
    expect([note.save(undefined), note.text()]).toEqual([true, undefined])
  }
})

test('a key with * has an entry for each id, and another key has only its own', () => {
  const family = notes({ key: 'note.*', area: 'sessionStorage' })
  for (const id of ['a', 'b/c']) family.at(id).save({ text: id })
  expect([family.ids(), family.at('b/c').load()?.text, family.at('a').name]).toEqual([['a', 'b/c'], 'b/c', 'note.a'])
  expect([localStorage.length, notes().ids()]).toEqual([0, []])
  notes().save({ text: 'a' })
  expect([notes().ids(), family.ids()]).toEqual([[''], ['a', 'b/c']])
})

test('a rejected write is reported to the caller', () => {
  vi.stubGlobal('localStorage', memoryStorage({}, 1))
  expect(notes().save({ text: 'a' })).toBe(false)
})
