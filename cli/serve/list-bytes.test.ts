import { expect, test } from 'vitest'
import { storedInteger, stringifyJson } from '../../engine/std/int64.ts'
import { listBytes } from './list-bytes.ts'

test('a list has the same bytes as its plain serialisation, also when items are cached', () => {
  const items = [{ text: '名 "]}' }, { count: storedInteger(2n ** 60n) }]
  for (const body of [{ kind: 'List', items }, { items: items.toReversed() }, { items: [items[0]] }])
    expect(String(listBytes(body))).toBe(`${stringifyJson(body)}\n`)
  expect([{ items: [] }, { items: [1] }, { items, kind: 'List' }].map(listBytes)).toEqual([
    undefined,
    undefined,
    undefined,
  ])
})
