import fc from 'fast-check'
import { expect, test } from 'vitest'
import { deleteSorted, emptySorted, getSorted, type Sorted, setSorted, sortedEntries, sortedKeys } from './sorted.ts'
import { subtreesBetween, visitDifferences, visitSubtreeDifferences } from './sorted-differences.ts'

type Edit = readonly [key: number, value: number | undefined]

const edits = fc.array(fc.tuple(fc.nat(300), fc.option(fc.nat(5), { nil: undefined })), { maxLength: 200, size: 'max' })

const edited = (map: Sorted<number, number>, list: readonly Edit[]): Sorted<number, number> =>
  list.reduce(
    (state, [key, value]) => (value === undefined ? deleteSorted(state, key) : setSorted(state, key, value)),
    map,
  )

test('reports exactly the differences between two versions, in order', () => {
  fc.assert(
    fc.property(edits, edits, (first, second) => {
      const before = edited(emptySorted<number, number>(), first)
      const after = edited(before, second)
      const reported = new Map<number, readonly [number | undefined, number | undefined]>()
      visitDifferences(before, after, (key, old, now) => void reported.set(key, [old, now]))
      expect([...reported.keys()]).toEqual([...reported.keys()].sort((one, other) => one - other))
      const keys = new Set([...sortedEntries(before), ...sortedEntries(after)].map(([key]) => key))
      for (const key of keys) {
        const old = getSorted(before, key)
        const now = getSorted(after, key)
        expect(reported.get(key)).toEqual(old === now ? undefined : [old, now])
      }
    }),
  )
})

test('subtrees that cover a key range report every difference in it', () => {
  fc.assert(
    fc.property(edits, edits, fc.nat(300), fc.nat(100), (first, second, from, length) => {
      const before = edited(emptySorted<number, number>(), first)
      const after = edited(before, second)
      const all = new Set<number>()
      const some = new Set<number>()
      const within = (map: Sorted<number, number>) => sortedKeys(map, from, from + length)
      const parts = (map: Sorted<number, number>) =>
        within(map).length > 0 ? subtreesBetween(map, within(map)[0]!, within(map).at(-1)!) : []
      visitDifferences(before, after, (key) => void all.add(key))
      visitSubtreeDifferences(parts(before), parts(after), (key) => void some.add(key))
      for (const key of all) if (from <= key && key < from + length) expect(some.has(key)).toBe(true)
    }),
  )
})

test('reports only the changed key of a large map', () => {
  const before = edited(
    emptySorted<number, number>(),
    Array.from({ length: 5000 }, (_, key) => [key, key]),
  )
  const reported: number[] = []
  visitDifferences(before, setSorted(before, 4321, -1), (key) => void reported.push(key))
  expect(reported).toEqual([4321])
})

test('reports keys inserted in the middle', () => {
  const grown = Array.from({ length: 5000 }, (_, key): Edit => [key * 2, key])
  const added = Array.from({ length: 40 }, (_, at): Edit => [4001 + at * 2, at])
  const before = edited(emptySorted<number, number>(), grown)
  const reported: number[] = []
  visitDifferences(before, edited(before, added), (key) => void reported.push(key))
  expect(reported).toEqual(added.map(([key]) => key))
})

test('maps that share nothing are compared, however differently they are built', () => {
  const rising = Array.from({ length: 3000 }, (_, key): Edit => [key, key])
  const before = edited(emptySorted<number, number>(), rising)
  const after = edited(emptySorted<number, number>(), [...rising.slice(1).toReversed(), [1500, -1], [3000, 0]])
  const reported: unknown[] = []
  visitDifferences(before, after, (...difference) => void reported.push(difference))
  expect(reported).toEqual([
    [0, 0, undefined],
    [1500, 1500, -1],
    [3000, undefined, 0],
  ])
})
