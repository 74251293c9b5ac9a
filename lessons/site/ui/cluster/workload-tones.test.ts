import { expect, test } from 'vitest'
import { tonesOf } from './workload-tones.ts'

test('the order of workloads does not change their colours', () => {
  expect(tonesOf(['web', 'db', 'catalog'])).toEqual(tonesOf(['catalog', 'db', 'web']).toReversed())
})

test('a second version gets a free colour, and never that of another workload of the Tea Shop', () => {
  const tones = tonesOf(['web', 'web', 'catalog', 'catalog', 'cart', 'db'])
  expect(new Set(tones).size).toBe(6)
  expect(tones.at(-1)).toBe(tonesOf(['db'])[0])
})

test('a version differs from the one before it when no colour is free', () => {
  const tones = tonesOf(Array(8).fill('catalog'))
  expect(tones.filter((tone, at) => tone === tones[at - 1])).toEqual([])
})
