import fc from 'fast-check'
import { expect, test } from 'vitest'
import { boundaryOf, failureToShow } from './boundary.ts'
import { isEveryValue, sampledValues, valueBetween } from './values.ts'

const range = (from: number, to: number, step = 1) => ({ from, to, step })

test.each([
  [range(1, 4), undefined, [1, 2, 3, 4]],
  [range(0, 10, 4), undefined, [0, 4, 8, 10]],
  [range(0.1, 0.4, 0.1), 0.3, [0.1, 0.2, 0.3, 0.4]],
  [range(0, 80), 33, [0, 10, 20, 30, 33, 40, 50, 60, 70, 80]],
  [range(1, 3), 7, [1, 2, 3]],
])('%j with the written value %s samples %j', (given, written, values) => {
  expect(sampledValues(given, written)).toEqual(values)
})

test('halving until no value is left between neighbours reaches every value once', () => {
  const steps = fc.constantFrom(1, 7, 0.1, 1 / 60)
  fc.assert(
    fc.property(fc.nat(50), fc.integer({ min: 1, max: 60 }), steps, (first, count, step) => {
      const given = range(first * step, (first + count) * step, step)
      const between = (low, high) => {
        const middle = valueBetween(given, low, high)
        return middle === undefined ? [] : [...between(low, middle), middle, ...between(middle, high)]
      }
      const all = [given.from, ...between(given.from, given.to), given.to]
      expect(all).toHaveLength(count + 1)
      expect(isEveryValue(given, all)).toBe(true)
      expect(isEveryValue(given, all.toSpliced(1, 1))).toBe(false)
    }),
  )
})

const VERDICTS = { h: 'held', b: 'broken', n: 'not ready', u: 'undecided' }

test.each([
  ['bbhh', { type: 'from', value: 3 }, 2],
  ['hhbn', { type: 'up-to', value: 2 }, 3],
  ['buhh', { type: 'from', value: 3 }, 1],
  ['hhh', { type: 'everywhere' }, undefined],
  ['bnb', { type: 'nowhere' }, 1],
  ['bbhbh', { type: 'not-monotonic' }, 2],
  ['bhuh', { type: 'partly-decided' }, 1],
  ['hhu', { type: 'partly-decided' }, undefined],
  ['uu', { type: 'partly-decided' }, undefined],
])('the results %s have the boundary %j, and show the failure at %s', (letters, boundary, shown) => {
  const trials = [...letters].map((letter, index) => ({ value: index + 1, verdict: VERDICTS[letter] }))
  expect([boundaryOf(trials), failureToShow(trials, 1)?.value]).toEqual([boundary, shown])
})
