import fc from 'fast-check'
import { expect, test } from 'vitest'
import { selectHost } from './select-host.ts'

test('ties are broken by heap order', () => {
  expect(selectHost([471, 471, 471, 471, 471])).toBe(0)
  expect(selectHost([469, 471, 471, 471, 471])).toBe(1)
  expect(selectHost([469, 469, 471, 471, 471])).toBe(3)
})

/** Reference implementation: builds a real heap, as upstream does, and returns its root. */
function topOfHeap(scores: readonly number[]): number {
  const heap = scores.map((_, index) => index)
  const score = (position: number) => scores[heap[position]!] ?? Number.NEGATIVE_INFINITY
  const sink = (parent: number): void => {
    const left = 2 * parent + 1
    const child = score(left + 1) > score(left) ? left + 1 : left
    if (!(score(child) > score(parent))) return
    const lower = heap[child]!
    heap[child] = heap[parent]!
    heap[parent] = lower
    sink(child)
  }
  for (let parent = (scores.length >> 1) - 1; parent >= 0; parent--) sink(parent)
  return heap[0]!
}

test('the selected node is the root of a max-heap of the scores', () => {
  fc.assert(
    fc.property(fc.array(fc.nat(5), { minLength: 1, maxLength: 200 }), (scores) => {
      expect(selectHost(scores)).toBe(topOfHeap(scores))
    }),
  )
})
