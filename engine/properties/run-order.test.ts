/** The order of runs skips and repeats nothing. */
import { expect, test } from 'vitest'
import { itemInTurn, positionOfRun } from './run-order.ts'

const upTo = (count: number): readonly number[] => [...Array(count).keys()]

const positions = upTo(1200).map((run) => positionOfRun(run))

test.each(['single', 'aimed', 'burst', 'long'])('%s runs are numbered consecutively across phases', (wanted) => {
  const turns = positions.filter(({ type }) => type === wanted).map(({ turn }) => turn)
  expect(turns).not.toEqual([])
  expect(turns).toEqual(upTo(turns.length))
})

test('a search begins with short runs, and in the end half of its runs are long', () => {
  expect(positions.slice(0, 100).filter(({ type }) => type === 'long')).toEqual([])
  expect(positions.slice(600).filter(({ type }) => type === 'long')).toHaveLength(300)
})

test('each round has every item once, in an order that depends on the seed and the round', () => {
  const items = upTo(10)
  const order = (seed: number, round: number) => items.map((turn) => itemInTurn(items, seed, 'test', 10 * round + turn))
  const orders = [order(1, 0), order(1, 1), order(2, 0)]
  for (const one of orders) expect(one.toSorted()).toEqual(items)
  expect(new Set(orders.map(String)).size).toBe(3)
})

test('a heavier item tends to come first', () => {
  const first = upTo(100).map((seed) => itemInTurn([1, 10], seed, 'test', 0, (weight) => weight))
  expect(first.filter((weight) => weight === 10).length).toBeGreaterThan(80)
})
