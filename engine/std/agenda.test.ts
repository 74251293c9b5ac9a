import fc from 'fast-check'
import { expect, test } from 'vitest'
import { type Agenda, emptyAgenda, schedule, takeNext, upcoming } from './agenda.ts'

test('returns items in time order, FIFO within one millisecond', () => {
  fc.assert(
    fc.property(fc.array(fc.option(fc.nat(20), { nil: undefined, freq: 3 })), (steps) => {
      let agenda: Agenda<number> = emptyAgenda()
      let naive: { due: number; item: number }[] = []
      let now = 0
      for (const [item, delay] of steps.entries()) {
        if (delay !== undefined) {
          const due = now + delay
          agenda = schedule(agenda, due, item)
          naive.push({ due, item })
          continue
        }
        naive = naive.toSorted((a, b) => a.due - b.due || a.item - b.item)
        const expected = naive.shift()
        const taken = takeNext(agenda)
        expect(taken?.item).toBe(expected?.item)
        if (taken) ({ due: now, rest: agenda } = taken)
      }
      const left = naive.toSorted((a, b) => a.due - b.due || a.item - b.item)
      expect(upcoming(agenda)).toEqual(left.map(({ due, item }) => [due, item]))
      expect(agenda.size).toBe(left.length)
    }),
  )
})
