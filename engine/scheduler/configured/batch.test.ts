import fc from 'fast-check'
import { expect, test } from 'vitest'
import { selectHost } from '../select-host.ts'
import { rankByHeap } from './batch.ts'

const scores = fc.array(fc.integer({ min: 0, max: 3 }), { minLength: 1, maxLength: 40 })

test('a ranking starts with the selected host and is sorted by descending score', () =>
  fc.assert(
    fc.property(scores, (all) => {
      const ranking = rankByHeap(all)
      expect(ranking[0]).toBe(selectHost(all))
      expect(ranking.toSorted((a, b) => a - b)).toEqual(all.map((_, index) => index))
      const ranked = ranking.map((index) => all[index]!)
      expect(ranked).toEqual(ranked.toSorted((a, b) => b - a))
    }),
  ))
