import { expect, test } from 'vitest'
import { fieldPath } from '../../model/objects/manifest.ts'
import { editsBetween, fieldName, pathIn, withEdit } from './field-edits.ts'

test.each([
  [{}, 'a[0].b', 1, { a: [{ b: 1 }] }],
  [{}, 'a[1]', 1, { a: { 1: 1 } }],
  [{ a: { b: 1 } }, 'a[0]', 2, { a: { b: 1, 0: 2 } }],
  [{ a: [1] }, 'a[1]', 2, { a: [1, 2] }],
  [{ a: [1, 2] }, 'a[0]', undefined, { a: [2] }],
  [{ a: 1, b: 2 }, 'a', undefined, { b: 2 }],
  [{}, 'a.b', undefined, {}],
  [{ a: 'x' }, 'a.b', 1, { a: { b: 1 } }],
])('in %j, setting %s to %j gives %j', (object, path, value, after) => {
  expect(withEdit(object, { path: fieldPath(path), value })).toStrictEqual(after)
})

test.each([
  [{ a: { b: 1, c: 1 } }, { a: { b: 1, d: 2 } }, ['a.d', 'a.c']],
  [{ a: [1, 2] }, { a: [1, 3] }, ['a[1]']],
  [{ a: [1] }, { a: [1, 2] }, ['a[1]']],
  [{ a: [1, 2] }, { a: [1] }, ['a']],
  [{ a: [1] }, { a: 'xz' }, ['a']],
  [{ a: {} }, { a: [1] }, ['a']],
])('from %j to %j, the edits are of %j', (before, after, fields) => {
  expect(editsBetween(before, after).map(({ path }) => fieldName(path))).toEqual(fields)
})

test.each([
  [
    [{ name: 'b' }, { name: 'a' }],
    ['items', '1', 'port'],
  ],
  [[{ name: 'b' }], undefined],
])('a field of the item "a" among %j is at %j', (items, path) => {
  expect(pathIn({ items }, { items: [{ name: 'a' }] }, ['items', '0', 'port'])).toEqual(path)
})
