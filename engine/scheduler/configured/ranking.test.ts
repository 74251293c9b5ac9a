import fc from 'fast-check'
import { expect, test } from 'vitest'
import { best } from '../best.ts'
import { emptied } from './ranking.ts'

const scores = fc.array(fc.integer({ min: 0, max: 3 }), { minLength: 1, maxLength: 40 })

test('a ranking starts with the selected host and is sorted by descending score', () =>
  fc.assert(
    fc.property(scores, (all) => {
      const ranking = emptied(all)
      expect(ranking[0]).toBe(best(all))
      expect(ranking.toSorted((a, b) => a - b)).toEqual(all.map((_, place) => place))
      const ranked = ranking.map((place) => all[place]!)
      expect(ranked).toEqual(ranked.toSorted((a, b) => b - a))
    }),
  ))
